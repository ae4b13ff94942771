#ifndef SIM_PLANNING_IMPORT_CLUSTER_LIST_H
#define SIM_PLANNING_IMPORT_CLUSTER_LIST_H
/* The clusters that the files list.  A cluster of vSphere lies in one datacenter of one vCenter, so
 * its name can repeat.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

struct listed_cluster {
  char name[PLANNER_VALUE_ROOM], datacenter[PLANNER_VALUE_ROOM], vcenter[PLANNER_VALUE_ROOM];
  char label[3 * PLANNER_VALUE_ROOM]; /* the name, qualified if it is repeated */
  bool repeated, chosen;
  size_t rows[ROWS_COUNT];
};

struct cluster_list {
  struct listed_cluster items[ESTATE_CLUSTERS_LISTED];
  size_t count;
  bool has_repeated;
};

/* Fills a list that is all zeros. */
void cluster_list_read(struct cluster_list *list, struct estate_reading *reading);

/* Returns the index of the row's cluster: list->count if its name is not listed, and
 * NAME_INDEX_NONE if the name is repeated and the files do not say which cluster is meant. */
size_t cluster_list_find(const struct cluster_list *list, const struct estate_row *row);

/* Whether `wanted` is [VCENTER/][DATACENTER/]NAME of the cluster. */
bool listed_cluster_is(const struct listed_cluster *cluster, const char *wanted);

#endif
