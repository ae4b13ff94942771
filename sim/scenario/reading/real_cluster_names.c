#include "sim/scenario/reading/real_cluster_names.h"
#include "sim/requests/resource_hint.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <stdio.h>
#include <string.h>

/* Returns false if the cluster cannot be opened, or a node may be missing from its list. */
static bool visit_real_nodes(struct scenario *scenario, reader_visit *visit, void *context) {
  HCLUSTER cluster = reader_open(scenario, &(uint32_t){0});
  if (cluster == NULL)
    return false;
  reader_each(scenario, cluster, CLUSTER_ENUM_NODE, visit, context);
  (void)scenario->backend.api->CloseCluster(cluster);
  return scenario->unread.used == 0;
}

struct node_search {
  const char *name;
  bool is_found;
};

static bool is_other_node(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          void *context) {
  struct node_search *search = context;
  (void)scenario, (void)cluster;
  search->is_found = object_name_is(name, search->name);
  return !search->is_found;
}

bool real_cluster_lacks_node(struct scenario *scenario, const char *name) {
  struct node_search search = {.name = name};
  return visit_real_nodes(scenario, is_other_node, &search) && !search.is_found;
}

static bool add_node_to_list(struct scenario *scenario, HCLUSTER cluster, const char *name,
                             void *context) {
  struct text *list = context;
  (void)scenario, (void)cluster;
  text_format(list, "%s%s", list->used > 0 ? ", " : "", name);
  return true;
}

void real_cluster_list_nodes(struct scenario *scenario, struct text *list) {
  (void)visit_real_nodes(scenario, add_node_to_list, list);
}

/* If the role has another name than its VM, the resource may still have its default name. */
static bool find_meant_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                char resource[NAME_BYTES_MAX]) {
  struct resource_reading unused;
  if (reader_vm_resource(scenario, cluster, name, resource))
    return true;
  return snprintf(resource, NAME_BYTES_MAX, "Virtual Machine %s", name) < NAME_BYTES_MAX &&
         reader_resource(scenario, cluster, resource, &unused) == WIN32_SUCCESS;
}

void real_cluster_note_hint(struct scenario *scenario, uint32_t status) {
  char name[NAME_BYTES_MAX], resource[NAME_BYTES_MAX];
  if (scenario->world != NULL || status != WIN32_RESOURCE_NOT_FOUND)
    return;
  memcpy(name, resource_hint_missing, sizeof name);
  resource_hint[0] = '\0';
  HCLUSTER cluster = name[0] != '\0' ? reader_open(scenario, &status) : NULL;
  if (cluster == NULL)
    return;
  if (find_meant_resource(scenario, cluster, name, resource))
    (void)resource_hint_suggest(resource);
  (void)scenario->backend.api->CloseCluster(cluster);
  resource_hint_missing[0] = '\0'; /* the search can have set it */
}
