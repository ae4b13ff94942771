/* Matches the roles exported by Get-ClusterGroup to VMs. */
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/machine_rows.h"
#include "sim/planning/tables/header.h"
#include <stdlib.h>
#include <string.h>

/* As for header_contains(). */
#define NAMES_OF_CORE_GROUPS                                                                       \
  "^clustergr ^groupeducluster ^availablestorage$ ^verfugbarerspeicher$ ^stockagedisponible$ "     \
  "^sddcgroup$"

struct listed_role {
  struct estate_row row; /* one that names its owner, if any does; no source if it has no row */
  struct stated_facts facts;
};

void estate_name_machine_of_role(char name[PLANNER_VALUE_ROOM]) {
  static const char before[] = "SCVMM ", after[] = " Resources";
  size_t length = strlen(name), rest = sizeof before + sizeof after - 2;
  if (length <= rest || strncmp(name, before, sizeof before - 1) != 0 ||
      strcmp(name + length - (sizeof after - 1), after) != 0)
    return;
  memmove(name, name + sizeof before - 1, length - rest);
  name[length - rest] = '\0';
}

/* Of VMs with one name, such as a VM and its replica, the role has the one on its owner. */
static const struct listed_machine *find_machine(const struct estate_row *row,
                                                 char name[PLANNER_VALUE_ROOM]) {
  const struct estate_reading *reading = row->reading;
  const struct listed_machine *found = NULL;
  if (name_index_find(&reading->machine_names, name) == NAME_INDEX_NONE)
    estate_name_machine_of_role(name);
  const struct cell owner = estate_text(row, FIELD_HOST);
  size_t named = name_index_find(&reading->estate->machine_names, name);
  for (size_t i = name_index_find(&reading->machine_names, name); i != NAME_INDEX_NONE;
       i = reading->machines[i].namesake) {
    const struct listed_machine *listed = &reading->machines[i];
    if (listed->built == NAME_INDEX_NONE)
      continue;
    bool is_on_owner =
        host_name_resembles(estate_text(&listed->host_row, FIELD_HOST).text, owner.text);
    if (is_on_owner && listed->built == named)
      return listed;
    found = is_on_owner || (found == NULL && listed->built == named) ? listed : found;
  }
  return found;
}

/* ConvertTo-Json writes the number of ClusterGroupState, and 2 is not a VM's Running.  Unknown (-1)
 * and Pending say nothing about the VM. */
static struct cell role_state(const struct estate_row *row) {
  static const struct cell names[] = {{"Online"}, {"Offline"}, {"Failed"}, {"PartialOnline"}, {""}};
  const struct cell word = estate_text(row, FIELD_STATE);
  uint64_t number = 0;
  if (count_read(word.text, &number) && number < sizeof names / sizeof names[0])
    return names[number];
  return strcmp(word.text, "-1") == 0 || object_name_is(word.text, "Pending") ? (struct cell){""}
                                                                              : word;
}

/* ESTATE_UNSAID if the state does not tell.  With `is_needed`, an unknown word is a fault. */
static uint64_t role_power(const struct estate_row *row, bool is_needed) {
  const struct cell word = role_state(row);
  uint64_t power = ESTATE_UNSAID;
  if (word.text[0] != '\0' && !cell_word_find(WORD_STATE, word.text, &power) && is_needed)
    estate_unknown_word(row->reading, estate_cell_of(row, FIELD_STATE),
                        "a state such as Online, Offline or Failed");
  return power;
}

static bool role_has_failed(const struct estate_row *row) {
  return cell_word_is(WORD_FAILED, role_state(row).text);
}

/* Get-VM cannot list the VMs of a host that is down. */
static void take_role_without_machine(const struct estate_row *row, const char *name,
                                      bool is_machine) {
  struct estate *estate = row->reading->estate;
  string_list_add(&estate->noted[is_machine ? NOTED_ROLES_WITHOUT_SIZE : NOTED_OTHER_GROUPS], name);
  if (is_machine && !estate_lists_name(&estate->left_out, name)) {
    estate_leave_out(estate, name, role_power(row, true) == MACHINE_OFF, role_has_failed(row));
  } else if (is_machine && estate_failed_role_counts(estate, role_has_failed(row)) &&
             !estate_lists_name(&estate->left_out_running, name)) {
    string_list_add(&estate->left_out_running, name);
  }
}

/* Only Online and Offline say whether the VM runs.  A paused VM has a role that is online. */
static void compare_with_machine(const struct estate_row *row,
                                 const struct listed_machine *listed) {
  const struct stated_fact *clustered = facts_find(&listed->facts, FIELD_CLUSTERED);
  const struct stated_fact *state = facts_find(&listed->facts, FIELD_STATE);
  uint64_t power = role_power(row, false);
  if (clustered != NULL && clustered->value == 0)
    estate_disagree(row->reading, clustered->cell, estate_cell_of(row, FIELD_NAME), listed->name);
  if (state != NULL && !cell_word_is(WORD_PARTIAL, role_state(row).text) &&
      power != ESTATE_UNSAID && (power == MACHINE_OFF) != (state->value == MACHINE_OFF))
    estate_disagree(row->reading, state->cell, estate_cell_of(row, FIELD_STATE), listed->name);
}

static struct stated_facts read_role(const struct estate_row *row, bool needs_state) {
  struct stated_facts facts = {0};
  uint64_t priority = ESTATE_UNSAID, failback = ESTATE_UNSAID;
  uint64_t threshold = ESTATE_UNSAID, period = ESTATE_UNSAID;
  struct cell owner = estate_text(row, FIELD_HOST);
  host_name_shorten(owner.text);
  facts_add(&facts, row, FIELD_HOST,
            owner.text[0] == '\0' ? ESTATE_UNSAID : object_name_hash(owner.text));
  if (needs_state)
    facts_add(&facts, row, FIELD_STATE, role_power(row, true));
  (void)estate_word(row, FIELD_PRIORITY, WORD_PRIORITY, &priority);
  (void)estate_word(row, FIELD_FAILBACK, WORD_FAILBACK, &failback);
  (void)estate_count(row, FIELD_THRESHOLD, UINT32_MAX, &threshold);
  (void)estate_count(row, FIELD_PERIOD, UINT32_MAX, &period);
  facts_add(&facts, row, FIELD_PRIORITY, priority);
  facts_add(&facts, row, FIELD_FAILBACK, failback);
  facts_add(&facts, row, FIELD_THRESHOLD, threshold);
  facts_add(&facts, row, FIELD_PERIOD, period);
  return facts;
}

/* Failover Cluster Manager shows a column Type.  Other lists have one too, so unlike GroupType it
 * only tells what a role without a listed VM is. */
static struct cell shown_type(const struct estate_row *row) {
  const struct planner_file *file = row->source->file;
  for (size_t column = 0; column < file->column_count; column++)
    if (header_contains(planner_header(file, column), "^type$ ^typ$"))
      return planner_cell(file, row->index, column);
  return (struct cell){""};
}

/* For a list without GroupType.  Returns true if the role has to count as a VM. */
static bool judge_role_without_type(const struct estate_row *row, const char *name,
                                    struct string_list *unlisted) {
  const struct estate *estate = row->reading->estate;
  const struct cell type = shown_type(row);
  if (header_contains(type.text, "virtu") ||
      estate_failed_role_counts(estate, role_has_failed(row)))
    return true;
  if (type.text[0] == '\0' && role_power(row, false) != MACHINE_OFF &&
      !header_contains(name, NAMES_OF_CORE_GROUPS) && !estate_lists_name(&estate->left_out, name))
    string_list_add(unlisted, name);
  return false;
}

static void take_group(const struct estate_row *row, struct listed_role *roles,
                       struct string_list *unlisted) {
  struct estate *estate = row->reading->estate;
  struct cell name = estate_text(row, FIELD_NAME);
  const struct cell type = estate_text(row, FIELD_TYPE);
  bool is_machine = strcmp(header_letters(type.text).letters, "virtualmachine") == 0 ||
                    strcmp(type.text, "111") == 0;
  const struct listed_machine *listed =
      type.text[0] == '\0' || is_machine ? find_machine(row, name.text) : NULL;
  if (listed == NULL) {
    is_machine =
        type.text[0] == '\0' ? judge_role_without_type(row, name.text, unlisted) : is_machine;
    take_role_without_machine(row, name.text, is_machine);
    return;
  }
  struct estate_machine *machine = &estate->machines[listed->built];
  struct listed_role *role = &roles[listed->built];
  const struct stated_facts facts = read_role(row, !machine->power_said);
  struct contradiction found;
  compare_with_machine(row, listed);
  if (facts_contradict(&role->facts, &facts, &found))
    estate_disagree(row->reading, found.cell, found.other, name.text);
  if (facts_find(&role->facts, FIELD_HOST) == NULL)
    role->row = *row;
  facts_join(&role->facts, &facts, ROUNDING_UP);
  machine->has_failed = machine->has_failed || role_has_failed(row);
}

static void take_owner(const struct estate_row *row, struct estate_machine *machine) {
  struct estate *estate = row->reading->estate;
  const struct cell owner = estate_text(row, FIELD_HOST);
  if (owner.text[0] == '\0' || estate_places(estate->options))
    return;
  if (machine->host == NAME_INDEX_NONE)
    machine->host = estate_host_of(row);
  else if (!host_name_resembles(estate->hosts[machine->host].listed, owner.text))
    string_list_add(&estate->noted[NOTED_OTHER_OWNER], machine->name);
}

static void apply_role(const struct listed_role *role, struct estate_machine *machine) {
  const struct stated_facts *facts = &role->facts;
  const struct stated_fact *priority = facts_find(facts, FIELD_PRIORITY);
  take_owner(&role->row, machine);
  machine->power = (enum machine_power)facts_value(facts, FIELD_STATE, machine->power);
  machine->power_said = machine->power_said || facts_find(facts, FIELD_STATE) != NULL;
  if (priority != NULL) {
    machine->priority = priority->value;
    machine->priority_file = (size_t)(priority->cell.source - role->row.reading->sources);
  }
  machine->failback = facts_value(facts, FIELD_FAILBACK, ESTATE_UNSAID);
  machine->threshold = facts_value(facts, FIELD_THRESHOLD, ESTATE_UNSAID);
  machine->period = facts_value(facts, FIELD_PERIOD, ESTATE_UNSAID);
}

/* A role can have another name than its VM, so the lack of one is only a sign. */
static void apply_roles(struct estate_reading *reading, const struct listed_role *roles) {
  struct string_list without_role = {0};
  for (const struct listed_machine *listed = reading->machines;
       listed < reading->machines + reading->machine_count; listed++) {
    if (listed->built == NAME_INDEX_NONE)
      continue;
    struct estate_machine *machine = &reading->estate->machines[listed->built];
    if (roles[listed->built].row.source != NULL) {
      apply_role(&roles[listed->built], machine);
    } else if (facts_find(&listed->facts, FIELD_CLUSTERED) == NULL) {
      machine->clustered = false;
      string_list_add(&without_role, machine->name);
    }
  }
  estate_guess_about_names(reading->estate, GUESSED_NO_ROLE, &without_role, ESTATE_NAMES_USUAL);
  string_list_free(&without_role);
}

bool estate_take_groups(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct string_list unlisted = {0};
  struct estate_row row = {.reading = reading};
  if (!estate_next_row(&row, ROWS_GROUPS))
    return true;
  struct listed_role *roles = calloc(estate->machine_count + 1, sizeof *roles);
  if (roles == NULL)
    return estate_fail(estate, "out of memory");
  const struct estate_row first = row;
  do
    take_group(&row, roles, &unlisted);
  while (estate_next_row(&row, ROWS_GROUPS));
  apply_roles(reading, roles);
  free(roles);
  estate_doubt_unlisted(&first, &unlisted);
  string_list_free(&unlisted);
  return true;
}
