/* Matches the roles exported by Get-ClusterGroup to VMs. */
#include "sim/estate/estate_rows.h"
#include "sim/estate/host_names.h"
#include "sim/tables/header.h"
#include <string.h>

/* The rows that get a note. */
struct group_remarks {
  struct string_list others, without_machine, elsewhere;
};

/* SCVMM calls the role of web1 "SCVMM web1 Resources". */
static size_t find_machine(const struct estate *estate, char name[PLANNER_VALUE_ROOM]) {
  static const char before[] = "SCVMM ", after[] = " Resources";
  size_t machine = name_index_find(&estate->machine_names, name), length = strlen(name);
  size_t rest = sizeof before + sizeof after - 2;
  if (machine != NAME_INDEX_NONE || length <= rest ||
      strncmp(name, before, sizeof before - 1) != 0 ||
      strcmp(name + length - (sizeof after - 1), after) != 0)
    return machine;
  memmove(name, name + sizeof before - 1, length - rest);
  name[length - rest] = '\0';
  return name_index_find(&estate->machine_names, name);
}

static void take_owner(const struct estate_row *row, struct estate_machine *machine,
                       struct group_remarks *remarks) {
  const struct estate *estate = row->reading->estate;
  char owner[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_HOST, owner);
  if (owner[0] == '\0' || estate_places(estate->options))
    return;
  if (machine->host == NAME_INDEX_NONE)
    machine->host = estate_host_of(row);
  else if (!host_name_resembles(estate->hosts[machine->host].listed, owner))
    string_list_add(&remarks->elsewhere, machine->name);
}

static void take_group(const struct estate_row *row, struct group_remarks *remarks) {
  struct estate *estate = row->reading->estate;
  char name[PLANNER_VALUE_ROOM], type[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_NAME, name);
  estate_field(row, FIELD_TYPE, type);
  bool is_machine =
      strcmp(header_letters(type).letters, "virtualmachine") == 0 || strcmp(type, "111") == 0;
  size_t found = type[0] == '\0' || is_machine ? find_machine(estate, name) : NAME_INDEX_NONE;
  if (found == NAME_INDEX_NONE) {
    /* Get-VM cannot list the VMs of a host that is down. */
    is_machine = is_machine || (type[0] == '\0' && estate_is_stranded(row));
    string_list_add(is_machine ? &remarks->without_machine : &remarks->others, name);
    struct estate_machine unknown = {.power = MACHINE_RUNNING};
    if (is_machine && !estate_lists_name(&estate->left_out, name)) {
      estate_power(row, &unknown);
      estate_leave_out(estate, name, unknown.power == MACHINE_OFF && !unknown.stranded);
    } else if (is_machine && estate_is_stranded(row) &&
               !estate_lists_name(&estate->left_out_running, name)) {
      string_list_add(&estate->left_out_running, name);
    }
    return;
  }
  struct estate_machine *machine = &estate->machines[found];
  machine->clustered = true;
  take_owner(row, machine, remarks);
  if (!machine->power_said)
    estate_power(row, machine);
  machine->stranded =
      machine->stranded || (machine->power == MACHINE_OFF && estate_is_stranded(row));
  (void)estate_word(row, FIELD_PRIORITY, WORD_PRIORITY, &machine->priority);
  (void)estate_word(row, FIELD_FAILBACK, WORD_FAILBACK, &machine->failback);
  (void)estate_count(row, FIELD_THRESHOLD, UINT32_MAX, &machine->threshold);
  (void)estate_count(row, FIELD_PERIOD, UINT32_MAX, &machine->period);
}

void estate_take_groups(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct group_remarks remarks = {0};
  struct estate_row row = {.reading = reading};
  if (!estate_next_row(&row, ROWS_GROUPS))
    return;
  for (size_t i = 0; i < estate->machine_count; i++) /* unless the list has a role for it */
    estate->machines[i].clustered = false;
  do
    take_group(&row, &remarks);
  while (estate_next_row(&row, ROWS_GROUPS));
  estate_note_names(estate, "skipped groups without a VM", &remarks.others);
  estate_note_names(estate, "skipped roles whose VM has no known memory size",
                    &remarks.without_machine);
  estate->guesses[GUESSED_OWNER] = estate_note_names(
      estate, "roles whose owner differs from the host in the VM file (that host is used)",
      &remarks.elsewhere);
  string_list_free(&remarks.others);
  string_list_free(&remarks.without_machine);
  string_list_free(&remarks.elsewhere);
}
