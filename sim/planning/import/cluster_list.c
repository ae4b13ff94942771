#include "sim/planning/import/cluster_list.h"
#include "sim/planning/import/host_names.h"
#include <stdio.h>
#include <string.h>

/* An empty cell contradicts nothing. */
static bool is_in_place(const struct listed_cluster *cluster, const struct estate_row *row) {
  const struct cell datacenter = estate_text(row, FIELD_DATACENTER);
  const struct cell vcenter = estate_text(row, FIELD_VCENTER);
  return (datacenter.text[0] == '\0' || cluster->datacenter[0] == '\0' ||
          object_name_equal(datacenter.text, cluster->datacenter)) &&
         (vcenter.text[0] == '\0' || cluster->vcenter[0] == '\0' ||
          host_name_matches(vcenter.text, cluster->vcenter));
}

static void add_row(struct cluster_list *list, const struct estate_row *row, bool by_place) {
  struct listed_cluster *cluster = list->items;
  bool repeated = false;
  struct cell name = estate_text(row, FIELD_CLUSTER);
  if (name.text[0] == '\0')
    return;
  for (; cluster < list->items + list->count; cluster++) {
    if (!host_name_matches(cluster->name, name.text))
      continue;
    if (!by_place || is_in_place(cluster, row))
      break;
    repeated = cluster->repeated = list->has_repeated = true;
  }
  if (cluster == list->items + ESTATE_CLUSTERS_LISTED) {
    row->reading->estate->has_more_clusters = true;
    return;
  }
  if (cluster == list->items + list->count) {
    memcpy(list->items[list->count++].name, name.text, strlen(name.text) + 1);
    cluster->repeated = repeated;
  }
  if (by_place && cluster->datacenter[0] == '\0')
    memcpy(cluster->datacenter, estate_text(row, FIELD_DATACENTER).text, PLANNER_VALUE_ROOM);
  if (by_place && cluster->vcenter[0] == '\0')
    memcpy(cluster->vcenter, estate_text(row, FIELD_VCENTER).text, PLANNER_VALUE_ROOM);
}

static size_t find_by_cells(const struct cluster_list *list, const struct estate_row *row) {
  size_t found = list->count, named = 0, matches = 0;
  const struct cell name = estate_text(row, FIELD_CLUSTER);
  for (size_t i = 0; name.text[0] != '\0' && i < list->count; i++) {
    if (!host_name_matches(list->items[i].name, name.text))
      continue;
    if (!list->items[i].repeated)
      return i;
    named++;
    if (is_in_place(&list->items[i], row) && matches++ == 0)
      found = i;
  }
  return named == 0 || matches == 1 ? found : NAME_INDEX_NONE;
}

/* If its own cells do not decide, a VM belongs where its host does, and a host where its VMs do. */
size_t cluster_list_find(const struct cluster_list *list, const struct estate_row *row) {
  bool is_host = row->source->columns.rows == ROWS_HOSTS;
  struct estate_row other = {.reading = row->reading};
  size_t found = find_by_cells(list, row);
  const struct cell host = estate_text(row, estate_host_field(row));
  while (found == NAME_INDEX_NONE &&
         estate_next_row(&other, is_host ? ROWS_MACHINES : ROWS_HOSTS)) {
    if (host_name_matches(host.text, estate_text(&other, estate_host_field(&other)).text) &&
        find_by_cells(list, &other) < list->count)
      found = find_by_cells(list, &other);
  }
  return found;
}

static void qualify(const struct listed_cluster *cluster, bool vcenter, bool datacenter,
                    char *out) {
  char label[sizeof cluster->label]; /* `out` may be a part of the cluster */
  vcenter = vcenter && cluster->vcenter[0] != '\0';
  datacenter = datacenter && cluster->datacenter[0] != '\0';
  (void)snprintf(label, sizeof label, "%s%s%s%s%s", vcenter ? cluster->vcenter : "",
                 vcenter ? "/" : "", datacenter ? cluster->datacenter : "", datacenter ? "/" : "",
                 cluster->name);
  memcpy(out, label, strlen(label) + 1);
}

bool listed_cluster_is(const struct listed_cluster *cluster, const char *wanted) {
  char label[sizeof cluster->label];
  for (unsigned parts = 1; parts <= 3; parts++) {
    qualify(cluster, parts & 2, parts & 1, label);
    if (object_name_equal(label, wanted))
      return true;
  }
  return strchr(wanted, '/') == NULL ? host_name_matches(cluster->name, wanted)
                                     : object_name_equal(cluster->name, wanted);
}

static int count_place_columns(struct estate_reading *reading, enum estate_rows rows) {
  struct estate_row row = {.reading = reading};
  return estate_next_row(&row, rows) && estate_has(&row, FIELD_CLUSTER)
             ? estate_has(&row, FIELD_DATACENTER) + estate_has(&row, FIELD_VCENTER)
             : 0;
}

/* Only one kind of row divides a name, because anonymized sheets can disagree about a place. */
static void divide_by_place(struct cluster_list *list, struct estate_reading *reading) {
  int of_hosts = count_place_columns(reading, ROWS_HOSTS);
  int of_machines = count_place_columns(reading, ROWS_MACHINES);
  const char *hypervisor =
      of_hosts + of_machines > 0 ? estate_find_hypervisor(reading, NULL) : NULL;
  if (hypervisor == NULL || strcmp(hypervisor, "VMware") != 0)
    return;
  for (struct estate_row row = {.reading = reading};
       estate_next_row(&row, of_hosts >= of_machines ? ROWS_HOSTS : ROWS_MACHINES);)
    add_row(list, &row, true);
}

void cluster_list_read(struct cluster_list *list, struct estate_reading *reading) {
  for (enum estate_rows rows = 0; rows < ROWS_COUNT; rows++)
    for (struct estate_row row = {.reading = reading}; estate_next_row(&row, rows);)
      add_row(list, &row, false);
  divide_by_place(list, reading);
  for (enum estate_rows rows = 0; rows < ROWS_COUNT; rows++)
    for (struct estate_row row = {.reading = reading}; estate_next_row(&row, rows);) {
      size_t at = cluster_list_find(list, &row);
      if (at < list->count)
        list->items[at].rows[rows]++;
    }
  for (struct listed_cluster *one = list->items; one < list->items + list->count; one++) {
    bool other_vcenter = false;
    for (size_t i = 0; one->repeated && i < list->count; i++)
      other_vcenter = other_vcenter || !host_name_matches(list->items[i].vcenter, one->vcenter);
    qualify(one, other_vcenter, one->repeated, one->label);
  }
}
