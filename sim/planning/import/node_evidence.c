/* Checks that the rows of hosts are nodes.  A footer such as "Free, 184", a spare in the store room
 * or a backup server would otherwise take the VMs of a host that fails. */
#include "sim/planning/import/guest_rows.h"
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/host_rows.h"
#include "sim/planning/import/machine_rows.h"
#include "sim/planning/import/name_set.h"
#include <string.h>

enum evidence {
  EVIDENCE_NONE,
  EVIDENCE_OF_HOST, /* it has a VM */
  EVIDENCE_OF_ROW,  /* it has a state or a cluster */
  EVIDENCE_OF_NODE  /* it has a clustered VM or a role */
};

struct hosts_in_use {
  struct name_set with_machine, with_role;
};

static void add_host_of(const struct estate_row *row, struct name_set *set) {
  char host[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_HOST, host);
  name_set_add_host(set, host);
}

/* SCVMM and vCenter leave the cluster empty for the VMs of a standalone host. */
static bool is_in_no_cluster(const struct estate_row *row) {
  char cluster[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_CLUSTER, cluster);
  return estate_has(row, FIELD_CLUSTER) && cluster[0] == '\0' &&
         row->reading->estate->clusters.items.used > 0;
}

static bool find_hosts_in_use(struct estate_reading *reading, struct hosts_in_use *used) {
  for (const struct listed_machine *listed = reading->machines;
       listed < reading->machines + reading->machine_count; listed++) {
    bool is_clustered =
        (listed->built == NAME_INDEX_NONE || reading->estate->machines[listed->built].clustered) &&
        !is_in_no_cluster(&listed->host_row);
    add_host_of(&listed->host_row, is_clustered ? &used->with_role : &used->with_machine);
  }
  for (struct estate_row row = {.reading = reading}; estate_next_row(&row, ROWS_GROUPS);)
    add_host_of(&row, &used->with_role);
  return name_set_finish(&used->with_machine) && name_set_finish(&used->with_role);
}

static bool set_has_host(const struct name_set *set, const struct estate *estate,
                         const struct listed_host *listed) {
  size_t index = estate_find_host(estate, listed->host.listed);
  return name_set_has_host(set, listed->host.listed) ||
         name_set_has_host(set, index == NAME_INDEX_NONE ? "" : estate->hosts[index].used_as);
}

static enum evidence evidence_of(const struct estate *estate, const struct listed_host *listed,
                                 const struct hosts_in_use *used) {
  if (set_has_host(&used->with_role, estate, listed))
    return EVIDENCE_OF_NODE;
  if (listed->is_member)
    return EVIDENCE_OF_ROW;
  return listed->row.source->columns.rows != ROWS_HOSTS || listed->is_in_use ? EVIDENCE_OF_HOST
                                                                             : EVIDENCE_NONE;
}

/* HV4 and HV1, or esx-north and esx-south. */
static bool are_named_alike(const char *a, const char *b) {
  enum { ALIKE_MIN = 3 };
  size_t same = 0;
  while (a[same] != '\0' && text_lower(a[same]) == text_lower(b[same]))
    same++;
  return same >= ALIKE_MIN || host_name_differs_in_number(a, b) ||
         (strlen(a) == 1 && strlen(b) == 1);
}

/* Without any working host, as in a list of new ones, a row is compared with all others. */
static bool resembles_a_host(const struct estate_reading *reading, const struct listed_host *listed,
                             const struct hosts_in_use *used, bool has_working) {
  bool is_figure = cell_names_figure(listed->host.listed);
  for (const struct listed_host *other = reading->hosts;
       other < reading->hosts + reading->host_count; other++)
    if (other != listed &&
        ((!is_figure && facts_sizes_agree(listed->host.memory, other->host.memory)) ||
         are_named_alike(listed->host.name, other->host.name)) &&
        (!has_working || evidence_of(reading->estate, other, used) != EVIDENCE_NONE))
      return true;
  return false;
}

/* Returns a list of hosts that lacks this one, or NULL: the one that shares most hosts with its
 * own lists.  Get-VMHost cannot list a host that is down. */
static const struct estate_source *find_list_without(struct estate_reading *reading,
                                                     const struct listed_host *listed,
                                                     size_t *shared) {
  const struct estate_source *found = NULL;
  for (size_t i = 0; i < reading->estate->file_count; i++) {
    const struct estate_row row = {reading, &reading->sources[i], 0};
    size_t count = 0;
    if (row.source->columns.rows != ROWS_HOSTS || (listed->tables & estate_table_bit(&row)) != 0 ||
        listed->tables == 0 || listed->host.state >= ESTATE_HOST_UNREACHABLE ||
        estate_rows_read(row.source) == 0)
      continue;
    for (size_t k = 0; k < reading->host_count; k++)
      count += (reading->hosts[k].tables & listed->tables) != 0 &&
               (reading->hosts[k].tables & estate_table_bit(&row)) != 0;
    if (found == NULL || count > *shared) {
      found = row.source;
      *shared = count;
    }
  }
  return found;
}

/* Last year's list has a host that is gone, and the list of nodes lacks a standalone one.  Returns
 * true if another list lacks the host, but may be about other hosts. */
static bool compare_lists(struct estate_reading *reading, const struct listed_host *listed) {
  size_t shared = 0;
  const struct estate_source *other = find_list_without(reading, listed, &shared);
  if (other == NULL || shared < 2)
    return other != NULL;
  estate_miss_row(reading, estate_cell_of(&listed->row, FIELD_NAME), other);
  return false;
}

static void mark_hosts_in_use(struct estate_reading *reading, const struct hosts_in_use *used) {
  for (struct listed_host *listed = reading->hosts; listed < reading->hosts + reading->host_count;
       listed++)
    listed->is_in_use = set_has_host(&used->with_role, reading->estate, listed) ||
                        set_has_host(&used->with_machine, reading->estate, listed);
}

static void check_rows(struct estate_reading *reading, const struct hosts_in_use *used) {
  const struct listed_host *hosts = reading->hosts, *end = hosts + reading->host_count;
  struct string_list doubted = {0};
  bool has_working = false, has_pattern = false;
  for (const struct listed_host *listed = hosts; listed < end && !has_working; listed++)
    has_working = evidence_of(reading->estate, listed, used) != EVIDENCE_NONE;
  for (const struct listed_host *listed = hosts; listed < end && !has_working && !has_pattern;
       listed++)
    has_pattern = resembles_a_host(reading, listed, used, false);
  for (const struct listed_host *listed = hosts; listed < end && (has_working || has_pattern);
       listed++) {
    enum evidence evidence = evidence_of(reading->estate, listed, used);
    bool is_missed = evidence != EVIDENCE_OF_NODE && !reading->estate->options->place &&
                     compare_lists(reading, listed);
    if (evidence == EVIDENCE_OF_NODE || (evidence == EVIDENCE_OF_ROW && !is_missed))
      continue;
    bool resembles =
        evidence != EVIDENCE_NONE || resembles_a_host(reading, listed, used, has_working);
    if (!resembles &&
        (listed->host.processors == ESTATE_UNSAID || cell_names_figure(listed->host.listed)))
      (void)estate_wrong(&listed->row, FIELD_NAME,
                         "expected a host, but the row has no VM or state, and is "
                         "unlike the hosts in its name and size; remove the row, or if it is a "
                         "host, give it a State");
    else if (has_working || !resembles || is_missed)
      string_list_add(&doubted, listed->host.name);
  }
  if (!reading->estate->options->vms_only)
    estate_guess_about_names(reading->estate, GUESSED_NO_NODE, &doubted);
  string_list_free(&doubted);
}

bool estate_check_nodes(struct estate_reading *reading) {
  struct hosts_in_use used = {0};
  bool ok = find_hosts_in_use(reading, &used);
  if (ok)
    mark_hosts_in_use(reading, &used);
  if (ok && !guest_rows_refuse(reading))
    check_rows(reading, &used);
  name_set_free(&used.with_machine);
  name_set_free(&used.with_role);
  return ok || estate_fail(reading->estate, "out of memory");
}
