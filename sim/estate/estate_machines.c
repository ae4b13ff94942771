/* Converts rows to VMs. */
#include "model/hardware/item.h"
#include "sim/estate/estate_rows.h"
#include "sim/estate/host_names.h"
#include <stdio.h>
#include <string.h>

/* The names of the VMs that get a note. */
struct remarks {
  struct string_list renamed, repeated, grown, merged;
};

static uint64_t smaller(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

static uint64_t larger(uint64_t a, uint64_t b) {
  return a > b ? a : b;
}

void estate_leave_out(struct estate *estate, const char *name, bool is_off) {
  string_list_add(&estate->left_out, name);
  if (!is_off)
    string_list_add(&estate->left_out_running, name);
}

bool estate_lists_name(const struct string_list *names, const char *name) {
  const char *other = string_list_next(names, NULL);
  while (other != NULL && !object_name_equal(other, name))
    other = string_list_next(names, other);
  return other != NULL;
}

/* --- memory --- */

static void take_demand(const struct estate_row *row, struct estate_machine *machine) {
  char value[PLANNER_VALUE_ROOM];
  double percent = 0;
  (void)estate_size(row, FIELD_DEMAND, &machine->demand);
  estate_field(row, FIELD_DEMAND_PERCENT, value);
  if (machine->demand == 0 && value[0] != '\0' && !percent_read(value, 100, &percent))
    (void)estate_wrong(row, FIELD_DEMAND_PERCENT, "expected 0 to 100");
  if (machine->demand == 0)
    machine->demand = (machine->memory >> 20) * (uint64_t)percent / 100 << 20;
  machine->demand = smaller(machine->demand, item_definition(HW_VM_MEASURED_DEMAND)->maximum);
}

/* The range is widened to contain what the VM has, because exports round their values. */
static void take_range(const struct estate_row *row, struct estate_machine *machine) {
  const struct item_definition *minimum = item_definition(HW_VM_MEMORY_MINIMUM),
                               *maximum = item_definition(HW_VM_MEMORY_MAXIMUM),
                               *buffer = item_definition(HW_VM_MEMORY_BUFFER);
  (void)estate_size(row, FIELD_MINIMUM, &machine->minimum);
  (void)estate_size(row, FIELD_MAXIMUM, &machine->maximum);
  (void)estate_count(row, FIELD_BUFFER, buffer->maximum, &machine->buffer);
  machine->minimum_said = machine->minimum >= minimum->minimum;
  machine->maximum_said = machine->maximum > 0;
  machine->buffer_said = machine->buffer >= buffer->minimum;
  machine->minimum = smaller(machine->minimum_said ? machine->minimum : minimum->initial,
                             smaller(machine->startup, machine->memory));
  machine->maximum = larger(machine->maximum_said ? machine->maximum : maximum->initial,
                            larger(machine->startup, machine->memory));
  if (!machine->buffer_said)
    machine->buffer = buffer->initial;
  machine->dynamic = machine->minimum >= minimum->minimum && machine->maximum <= maximum->maximum;
}

/* Returns false if a cell is wrong.  The memory stays 0 if the row has none. */
static bool take_memory(const struct estate_row *row, struct estate_machine *machine,
                        bool *has_grown) {
  uint64_t assigned = ESTATE_UNSAID, dynamic = ESTATE_UNSAID;
  bool ok = estate_size(row, FIELD_ASSIGNED, &assigned);
  ok = estate_size(row, FIELD_MEMORY, &machine->startup) && ok;
  (void)estate_word(row, FIELD_DYNAMIC, WORD_DYNAMIC, &dynamic);
  if (assigned == 0 && !machine->power_said) /* as Get-VM writes it */
    machine->power = MACHINE_OFF;
  bool has_assigned = assigned != ESTATE_UNSAID && assigned > 0;
  if (has_assigned && machine->startup == 0)
    machine->startup = assigned;
  machine->memory = has_assigned && machine->power != MACHINE_OFF ? assigned : machine->startup;
  take_demand(row, machine);
  /* If the file says neither this nor the demand, the VM needs the larger size to fail over. */
  *has_grown =
      dynamic == ESTATE_UNSAID && machine->memory > machine->startup && machine->demand == 0;
  if (dynamic == ESTATE_UNSAID ? machine->memory != machine->startup && !*has_grown : dynamic != 0)
    take_range(row, machine);
  if (!machine->dynamic)
    machine->startup = machine->memory;
  machine->only_startup = dynamic != 0 && !has_assigned && machine->demand == 0 &&
                          machine->power != MACHINE_OFF && row->source->columns.has_startup;
  return ok;
}

/* --- names --- */

static bool is_taken(const struct estate *estate, const char *name) {
  return name_index_find(&estate->machine_names, name) != NAME_INDEX_NONE ||
         object_name_equal(name, "Cluster Group") || object_name_equal(name, "Available Storage");
}

/* Whether an earlier file or sheet has a VM of this name that is not on another host. */
static bool is_repeated(const struct estate_row *row, const char *name) {
  const struct estate *estate = row->reading->estate;
  char host[PLANNER_VALUE_ROOM], other_host[PLANNER_VALUE_ROOM];
  size_t index = name_index_find(&estate->machine_names, name);
  if (index == NAME_INDEX_NONE)
    return false;
  const struct estate_row other = {row->reading,
                                   &row->reading->sources[estate->machines[index].file],
                                   estate->machines[index].row};
  estate_field(row, FIELD_HOST, host);
  estate_field(&other, FIELD_HOST, other_host);
  return other.source != row->source &&
         (host[0] == '\0' || other_host[0] == '\0' || host_name_matches(host, other_host));
}

static bool have_same(const struct estate_row *a, const struct estate_row *b,
                      enum estate_field field) {
  char one[PLANNER_VALUE_ROOM], other[PLANNER_VALUE_ROOM];
  estate_field(a, field, one);
  estate_field(b, field, other);
  return strcmp(one, other) == 0;
}

/* Inventory scripts often write a row for each disk or adapter.  Returns the VM that an earlier row
 * of this file has described, or NULL. */
static struct estate_machine *find_same(const struct estate_row *row,
                                        const struct estate_machine *machine) {
  static const enum estate_field fields[] = {FIELD_NAME, FIELD_HOST, FIELD_ID, FIELD_CLUSTER,
                                             FIELD_PROCESSORS};
  struct estate *estate = row->reading->estate;
  for (size_t i = estate->machine_count; i-- > 0 && estate->machines[i].file == machine->file;) {
    struct estate_machine *other = &estate->machines[i];
    bool same = other->memory == machine->memory && other->power == machine->power;
    for (size_t k = 0; same && k < sizeof fields / sizeof fields[0]; k++)
      same = have_same(row, &(struct estate_row){row->reading, row->source, other->row}, fields[k]);
    if (same)
      return other;
  }
  return NULL;
}

/* Hyper-V and VMware allow VMs of the same name, but a cluster's roles need different ones. */
static void give_name(const struct estate *estate, const char *name, size_t row,
                      char out[NAME_BYTES_MAX]) {
  enum { TRIES = 20, KEPT = GROUP_NAME_UNITS_MAX - 12 };
  size_t length = strlen(name);
  memcpy(out, name, length + 1);
  length = length < KEPT ? length : KEPT;
  while ((name[length] & 0xC0) == 0x80) /* inside a character */
    length--;
  for (size_t number = 2; is_taken(estate, out); number += number == TRIES ? row : 1)
    (void)snprintf(out + length, NAME_BYTES_MAX - length, " (%zu)", number);
}

/* --- rows --- */

static void take_host(const struct estate_row *row, struct estate_machine *machine) {
  char name[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_HOST, name);
  if (estate_places(row->reading->estate->options) || !estate_has(row, FIELD_HOST))
    return;
  if (name[0] != '\0')
    machine->host = estate_host_of(row);
  else if (machine->power != MACHINE_OFF)
    (void)estate_wrong(row, FIELD_HOST,
                       "expected the VM's host; use --place to place VMs by free memory");
}

/* Beside cores per socket, a number of processors is the total if it can be, as in PowerCLI. */
static void take_virtual_processors(const struct estate_row *row, struct estate_machine *machine) {
  uint64_t most = item_definition(HW_VM_PROCESSORS)->maximum, count = 0;
  uint64_t sockets = estate_optional_count(row, FIELD_SOCKETS);
  uint64_t per_cpu = estate_optional_count(row, FIELD_CORES_PER_CPU);
  uint64_t cores = per_cpu > 0 ? per_cpu : estate_optional_count(row, FIELD_CORES_PER_SOCKET);
  (void)estate_count(row, FIELD_PROCESSORS, most, &count);
  if (sockets > 0 && (count == 0 || cores > 0)) {
    count = larger(count, sockets * larger(cores, 1));
  } else if (count > 0 && (cores > 1 ? per_cpu > 0 || count % cores != 0
                                     : sockets > 1 && count % sockets != 0)) {
    count *= cores > 1 ? cores : sockets;
    row->reading->estate->guesses[GUESSED_SOCKETS]++;
  }
  machine->processors = count == 0 ? ESTATE_UNSAID : smaller(count, most);
}

static uint64_t disk_of(const struct estate_row *row) {
  char value[PLANNER_VALUE_ROOM];
  uint64_t bytes = 0;
  estate_field(row, FIELD_DISK, value);
  return value[0] != '\0' && size_read(value, &row->source->sizes[FIELD_DISK], &bytes) == NULL
             ? bytes
             : ESTATE_UNSAID;
}

static void merge_row(const struct estate_row *row, struct estate_machine *machine,
                      struct remarks *remarks) {
  uint64_t disk = disk_of(row);
  machine->disk = disk == ESTATE_UNSAID || machine->disk == ESTATE_UNSAID ? ESTATE_UNSAID
                                                                          : machine->disk + disk;
  if (!machine->merged)
    string_list_add(&remarks->merged, machine->name);
  machine->merged = true;
}

static void take_settings(const struct estate_row *row, struct estate_machine *machine) {
  uint64_t delay = ESTATE_UNSAID;
  take_virtual_processors(row, machine);
  machine->disk = disk_of(row);
  (void)estate_boolean(row, FIELD_CLUSTERED, &machine->clustered);
  (void)estate_word(row, FIELD_PRIORITY, WORD_PRIORITY, &machine->priority);
  (void)estate_word(row, FIELD_START_ACTION, WORD_START_ACTION, &machine->start_action);
  (void)estate_count(row, FIELD_START_DELAY, item_definition(HW_VM_START_DELAY)->maximum, &delay);
  machine->start_delay_said = delay != ESTATE_UNSAID;
  machine->start_delay = machine->start_delay_said ? delay : 0;
}

/* Returns false if memory runs out. */
static bool take_machine(const struct estate_row *row, struct remarks *remarks) {
  struct estate *estate = row->reading->estate;
  struct estate_machine *machine = &estate->machines[estate->machine_count];
  char name[PLANNER_VALUE_ROOM];
  bool has_grown = false;
  *machine = (struct estate_machine){.host = NAME_INDEX_NONE,
                                     .clustered = true,
                                     .processors = ESTATE_UNSAID,
                                     .start_action = ESTATE_UNSAID,
                                     .priority = ESTATE_UNSAID,
                                     .failback = ESTATE_UNSAID,
                                     .threshold = ESTATE_UNSAID,
                                     .period = ESTATE_UNSAID,
                                     .file = (size_t)(row->source - row->reading->sources),
                                     .row = row->index};
  estate_field(row, FIELD_NAME, name);
  const char *problem = object_name_check(name, GROUP_NAME_UNITS_MAX);
  bool named = problem == NULL || estate_wrong(row, FIELD_NAME, "invalid VM name: %s", problem);
  if (named && is_repeated(row, name)) {
    string_list_add(&remarks->repeated, name);
    return true;
  }
  estate_power(row, machine);
  if (take_memory(row, machine, &has_grown) && machine->memory == 0) {
    estate_leave_out(estate, name, machine->power == MACHINE_OFF && !machine->stranded);
    return true;
  }
  struct estate_machine *same = named && is_taken(estate, name) ? find_same(row, machine) : NULL;
  if (same != NULL) {
    merge_row(row, same, remarks);
    return true;
  }
  estate->guesses[GUESSED_STARTUP_ONLY] += machine->only_startup;
  take_host(row, machine);
  take_settings(row, machine);
  if (!named || (estate->machine_count == VMS_MAX &&
                 !estate_wrong(row, FIELD_NONE, "a cluster has at most %d VMs", VMS_MAX)))
    return true;
  give_name(estate, name, row->index, machine->name);
  if (strcmp(name, machine->name) != 0)
    string_list_add(&remarks->renamed, machine->name);
  if (has_grown)
    string_list_add(&remarks->grown, machine->name);
  return name_index_add(&estate->machine_names, machine->name, estate->machine_count++);
}

bool estate_take_machines(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct remarks remarks = {0};
  struct estate_row row = {.reading = reading};
  bool ok = true;
  while (ok && estate_next_row(&row, ROWS_MACHINES))
    ok = take_machine(&row, &remarks);
  row = (struct estate_row){.reading = reading};
  if (estate->machine_count == 0 && estate->left_out.items.used > 0 &&
      estate_next_row(&row, ROWS_MACHINES))
    (void)estate_wrong(&row, estate_has(&row, FIELD_MEMORY) ? FIELD_MEMORY : FIELD_ASSIGNED,
                       "expected the VM's memory; for VMs that are off, export MemoryStartup too");
  estate_note_names(estate,
                    "VMs left out because the files give no memory size (for VMs that are off, "
                    "export MemoryStartup)",
                    &estate->left_out);
  estate->guesses[GUESSED_ONE_VM] =
      estate_note_names(estate, "VMs that have several rows", &remarks.merged);
  estate->guesses[GUESSED_SEVERAL_FILES] =
      estate_note_names(estate, "VMs that are in several files or sheets, and taken from the first",
                        &remarks.repeated);
  estate->guesses[GUESSED_SAME_NAME] =
      estate_note_names(estate, "VMs renamed because their name was in use", &remarks.renamed);
  estate->guesses[GUESSED_GROWN] = estate_note_names(
      estate,
      "VMs above their startup memory, assumed to need what they have now (export "
      "DynamicMemoryEnabled)",
      &remarks.grown);
  string_list_free(&remarks.renamed);
  string_list_free(&remarks.repeated);
  string_list_free(&remarks.grown);
  string_list_free(&remarks.merged);
  return (ok && !estate->left_out.items.failed) || estate_fail(estate, "out of memory");
}
