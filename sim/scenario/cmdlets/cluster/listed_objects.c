#include "sim/scenario/cmdlets/cluster/listed_objects.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include <string.h>

struct filter {
  DWORD kind;
  const char *pattern;
  struct string_list hidden;
  reader_visit *visit;
  void *context;
};

static bool hide_volume(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct filter *filter = context;
  struct resource_reading reading;
  if (filter->kind == CLUSTER_ENUM_RESOURCE)
    string_list_add(&filter->hidden, name);
  else if (reader_resource(scenario, cluster, name, &reading) == WIN32_SUCCESS)
    string_list_add(&filter->hidden, reading.group);
  return true;
}

static bool visit_listed(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  const struct filter *filter = context;
  for (const char *hidden = NULL; (hidden = string_list_next(&filter->hidden, hidden)) != NULL;)
    if (strcmp(hidden, name) == 0)
      return true;
  return !name_pattern_matches(filter->pattern, name) ||
         filter->visit(scenario, cluster, name, filter->context);
}

void listed_objects_each(struct scenario *scenario, HCLUSTER cluster, DWORD kind,
                         const char *pattern, reader_visit *visit, void *context) {
  struct filter filter = {.kind = kind, .pattern = pattern, .visit = visit, .context = context};
  /* A volume's group only comes through the pipeline if the user has named it. */
  bool of_groups =
      scenario->pipeline.fed && scenario_given(scenario)->object == CONTROL_OBJECT_GROUP;
  if ((kind == CLUSTER_ENUM_RESOURCE || kind == CLUSTER_ENUM_GROUP) && !of_groups &&
      strcmp(pattern, "*") == 0)
    reader_each(scenario, cluster, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE, hide_volume, &filter);
  if (filter.hidden.items.failed)
    scenario->output.failed = true;
  else
    reader_each(scenario, cluster, kind, visit_listed, &filter);
  string_list_free(&filter.hidden);
}
