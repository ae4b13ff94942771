#include "sim/scenario/reading/real_cluster_names.h"
#include "sim/scenario/reading/cluster_reader.h"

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
