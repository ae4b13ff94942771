#include "sim/scenario/cmdlets/cluster/resource_release.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include <stdio.h>
#include <string.h>

struct resource_release {
  char term[NAME_BYTES_MAX + 2]; /* "[Name]" */
  bool changes, is_refused;
};

/* Returns false if the term is needed somewhere, and not one of several alternatives. */
static bool remove_alternative(char *expression, const char *term) {
  static const char between[] = " or ";
  const size_t gap = strlen(between);
  for (char *at = NULL; (at = strstr(expression, term)) != NULL;) {
    const char *end = at + strlen(term);
    if (strncmp(end, between, gap) == 0)
      end += gap;
    else if ((size_t)(at - expression) >= gap && strncmp(at - gap, between, gap) == 0)
      at -= gap;
    else
      return false;
    memmove(at, end, strlen(end) + 1);
  }
  return true;
}

static bool release_dependent(struct scenario *scenario, HCLUSTER cluster, const char *name,
                              void *context) {
  static char expression[DEPENDENCY_TEXT_MAX];
  struct resource_release *release = context;
  if (reader_dependency(scenario, cluster, name, expression) != WIN32_SUCCESS ||
      strstr(expression, release->term) == NULL)
    return true;
  release->is_refused = !remove_alternative(expression, release->term) ||
                        (release->changes && handles_set_dependency(scenario, cluster, name,
                                                                    expression) != WIN32_SUCCESS);
  return !release->is_refused;
}

bool resource_is_shared_volume(struct scenario *scenario, HCLUSTER cluster, const char *name) {
  return object_control(scenario, cluster, &(struct object_name){CONTROL_OBJECT_RESOURCE, name},
                        NULL, CLUSCTL_RESOURCE_STORAGE_IS_SHARED_VOLUME,
                        &(struct object_buffers){.in = NULL}) == WIN32_SUCCESS;
}

bool resource_release(struct cmdlet *cmdlet, const char *name) {
  struct scenario *scenario = cmdlet->scenario;
  struct resource_release release = {.changes = false};
  struct resource_reading reading;
  char stored[NAME_BYTES_MAX];
  if (reader_resource(scenario, cmdlet->cluster, name, &reading) != WIN32_SUCCESS ||
      (strcmp(reading.type, "Physical Disk") != 0 && strcmp(reading.type, "IP Address") != 0) ||
      resource_is_shared_volume(scenario, cmdlet->cluster, name))
    return false;
  reader_stored_name(scenario, cmdlet->cluster, CLUSTER_ENUM_RESOURCE, name, stored);
  (void)snprintf(release.term, sizeof release.term, "[%s]", stored);
  (void)reader_group_resources(scenario, cmdlet->cluster, reading.group, release_dependent,
                               &release);
  release.changes = true;
  if (!release.is_refused)
    (void)reader_group_resources(scenario, cmdlet->cluster, reading.group, release_dependent,
                                 &release);
  return !release.is_refused;
}
