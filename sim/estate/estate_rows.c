#include "sim/estate/estate_rows.h"
#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void estate_field(const struct estate_source *source, size_t row, enum estate_field field,
                  char value[PLANNER_VALUE_ROOM]) {
  size_t column = source->columns.field[field].column;
  value[0] = '\0';
  if (column != COLUMN_NONE)
    planner_file_value(source->file, row, column, value);
}

bool estate_wrong(struct estate *estate, const struct estate_source *source, size_t row,
                  enum estate_field field, const char *format, ...) {
  char what[600], value[PLANNER_VALUE_ROOM];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(what, sizeof what, format, arguments);
  va_end(arguments);
  estate_field(source, row, field, value);
  planner_file_place(source->file, row, &estate->error);
  if (source->columns.field[field].column != COLUMN_NONE)
    text_format(&estate->error, "%s%s '%s'", source->file->format->line == NULL ? ", " : ": ",
                source->file->format->column(source->file, source->columns.field[field].column),
                value);
  text_format(&estate->error, ": %s", what);
  return false;
}

bool estate_count(struct estate *estate, const struct estate_source *source, size_t row,
                  enum estate_field field, uint64_t *count) {
  char value[PLANNER_VALUE_ROOM];
  estate_field(source, row, field, value);
  return value[0] == '\0' || count_read(value, count) ||
         estate_wrong(estate, source, row, field, "expected a whole number");
}

void estate_short_name(char name[PLANNER_VALUE_ROOM]) {
  size_t digits = strspn(name, "0123456789.");
  if (name[digits] != '\0') /* an IP address keeps its dots */
    name[strcspn(name, ".")] = '\0';
}

/* --- states --- */

static const struct {
  const char *word;
  enum machine_power power;
} states[] = {
#define STATE(word, power) {word, MACHINE_##power},
#include "sim/estate/states.def"
#undef STATE
};

static bool same_word(const char *a, const char *b) {
  for (; *a != '\0' || *b != '\0'; a++, b++)
    if ((*a >= 'A' && *a <= 'Z' ? *a - 'A' + 'a' : *a) != *b)
      return false;
  return true;
}

bool estate_power(struct estate *estate, const struct estate_source *source, size_t row,
                  struct estate_machine *machine) {
  char value[PLANNER_VALUE_ROOM];
  estate_field(source, row, FIELD_STATE, value);
  if (value[0] == '\0')
    return true;
  size_t length = strlen(value); /* RunningCritical: its storage cannot be reached */
  if (length > 8 && same_word(value + length - 8, "critical"))
    value[length - 8] = '\0';
  for (size_t i = 0; i < sizeof states / sizeof states[0]; i++)
    if (same_word(value, states[i].word)) {
      machine->power = states[i].power;
      machine->power_said = true;
      return true;
    }
  return estate_wrong(estate, source, row, FIELD_STATE,
                      "expected a state such as Running, Paused, Saved or Off");
}

/* --- hosts --- */

/* Copies a name that object_name_check() has accepted. */
static void keep_name(char out[NAME_BYTES_MAX], const char *name) {
  assert(strlen(name) < NAME_BYTES_MAX);
  memcpy(out, name, strlen(name) + 1);
}

bool estate_add_host(struct estate *estate, const struct estate_source *source, size_t row,
                     const char *name, uint64_t memory) {
  enum estate_field field = source->columns.rows == ROWS_HOSTS ? FIELD_NAME : FIELD_HOST;
  const char *problem = object_name_check(name, NODE_NAME_UNITS_MAX);
  if (problem != NULL)
    return estate_wrong(estate, source, row, field, "invalid node name: %s", problem);
  if (name_index_find(&estate->host_names, name) != NAME_INDEX_NONE)
    return estate_wrong(estate, source, row, field, "duplicate host name");
  if (estate->host_count == NODES_MAX)
    return estate_wrong(estate, source, row, field, "a cluster has at most %d nodes", NODES_MAX);
  struct estate_host *host = &estate->hosts[estate->host_count];
  *host =
      (struct estate_host){.memory = memory, .processors = ESTATE_UNSAID, .slots = ESTATE_UNSAID};
  keep_name(host->name, name);
  return name_index_add(&estate->host_names, host->name, estate->host_count++) ||
         estate_wrong(estate, source, row, field, "out of memory");
}

bool estate_take_cluster(struct estate *estate, const struct estate_source *source, size_t row) {
  char value[PLANNER_VALUE_ROOM];
  estate_field(source, row, FIELD_CLUSTER, value);
  estate_short_name(value);
  if (value[0] == '\0')
    return true;
  const char *problem = object_name_check(value, CLUSTER_NAME_UNITS_MAX);
  if (problem != NULL)
    return estate_wrong(estate, source, row, FIELD_CLUSTER, "invalid cluster name: %s", problem);
  if (estate->cluster[0] != '\0' && !object_name_equal(estate->cluster, value))
    return estate_wrong(estate, source, row, FIELD_CLUSTER,
                        "the previous rows belong to cluster %s; import one cluster at a time",
                        estate->cluster);
  keep_name(estate->cluster, value);
  return true;
}

bool estate_take_hosts(struct estate *estate, const struct estate_source *source) {
  for (size_t row = 0; row < source->file->row_count; row++) {
    char name[PLANNER_VALUE_ROOM], memory[PLANNER_VALUE_ROOM];
    estate_field(source, row, FIELD_NAME, name);
    estate_field(source, row, FIELD_MEMORY, memory);
    estate_short_name(name);
    uint64_t bytes = size_read(memory, &source->sizes[FIELD_MEMORY]);
    if (bytes == 0)
      return estate_wrong(estate, source, row, FIELD_MEMORY, "expected the host's memory");
    if (!estate_add_host(estate, source, row, name, bytes) ||
        !estate_take_cluster(estate, source, row))
      return false;
    struct estate_host *host = &estate->hosts[estate->host_count - 1];
    if (!estate_count(estate, source, row, FIELD_PROCESSORS, &host->processors) ||
        !estate_count(estate, source, row, FIELD_SLOTS, &host->slots))
      return false;
  }
  return true;
}

/* --- VMs --- */

/* Reads the assigned memory of a running VM, or else its startup memory. */
static bool take_memory(struct estate *estate, const struct estate_source *source, size_t row,
                        struct estate_machine *machine) {
  char value[PLANNER_VALUE_ROOM];
  uint64_t percent = 0;
  estate_field(source, row, FIELD_ASSIGNED, value);
  machine->memory = size_read(value, &source->sizes[FIELD_ASSIGNED]);
  estate_field(source, row, FIELD_MEMORY, value);
  if (machine->memory == 0)
    machine->memory = size_read(value, &source->sizes[FIELD_MEMORY]);
  if (machine->memory == 0)
    return estate_wrong(estate, source, row,
                        source->columns.field[FIELD_MEMORY].column != COLUMN_NONE ? FIELD_MEMORY
                                                                                  : FIELD_ASSIGNED,
                        "expected the VM's memory; for VMs that are off, export MemoryStartup too");
  estate_field(source, row, FIELD_DEMAND, value);
  machine->demand = size_read(value, &source->sizes[FIELD_DEMAND]);
  estate_field(source, row, FIELD_DEMAND_PERCENT, value);
  if (machine->demand == 0 && value[0] != '\0') {
    if (!percent_read(value, &percent))
      return estate_wrong(estate, source, row, FIELD_DEMAND_PERCENT, "expected 0 to 100");
    machine->demand = (machine->memory >> 20) * percent / 100 << 20;
  }
  if (machine->demand > machine->memory)
    machine->demand = machine->memory;
  return true;
}

/* Finds the host of a row.  An unlisted host is added if --host-memory is given. */
static bool take_host(struct estate *estate, const struct estate_source *source, size_t row,
                      struct estate_machine *machine) {
  char name[PLANNER_VALUE_ROOM];
  estate_field(source, row, FIELD_HOST, name);
  estate_short_name(name);
  machine->host = NAME_INDEX_NONE;
  if (estate->options->place || source->columns.field[FIELD_HOST].column == COLUMN_NONE)
    return true;
  if (name[0] == '\0') /* a line of totals, for example */
    return estate_wrong(estate, source, row, FIELD_HOST,
                        "expected the VM's host; use --place to place VMs by free memory");
  machine->host = name_index_find(&estate->host_names, name);
  if (machine->host != NAME_INDEX_NONE)
    return true;
  if (estate->options->host_memory == 0)
    return estate_wrong(
        estate, source, row, FIELD_HOST,
        estate->host_count == 0
            ? "the memory of the hosts is unknown: add an export of Get-VMHost with Name and "
              "MemoryCapacity, or use --host-memory"
            : "this host is not in the host files; use --place to place VMs by free memory");
  machine->host = estate->host_count;
  return estate_add_host(estate, source, row, name, estate->options->host_memory);
}

static bool is_true(const char *value) {
  return same_word(value, "true") || same_word(value, "yes") || strcmp(value, "1") == 0;
}

static bool take_machine(struct estate *estate, const struct estate_source *source, size_t row) {
  char value[PLANNER_VALUE_ROOM];
  struct estate_machine *machine = &estate->machines[estate->machine_count];
  estate_field(source, row, FIELD_TEMPLATE, value);
  if (is_true(value))
    return true;
  *machine = (struct estate_machine){.clustered = true,
                                     .processors = ESTATE_UNSAID,
                                     .priority = ESTATE_UNSAID,
                                     .failback = ESTATE_UNSAID,
                                     .threshold = ESTATE_UNSAID,
                                     .period = ESTATE_UNSAID,
                                     .file = source->number,
                                     .row = row};
  estate_field(source, row, FIELD_CLUSTERED, value);
  machine->clustered = value[0] == '\0' || is_true(value);
  estate_field(source, row, FIELD_NAME, value);
  const char *problem = object_name_check(value, GROUP_NAME_UNITS_MAX);
  if (problem != NULL)
    return estate_wrong(estate, source, row, FIELD_NAME, "invalid VM name: %s", problem);
  if (name_index_find(&estate->machine_names, value) != NAME_INDEX_NONE)
    return estate_wrong(estate, source, row, FIELD_NAME, "duplicate VM name");
  if (estate->machine_count == VMS_MAX)
    return estate_wrong(estate, source, row, FIELD_NAME, "a cluster has at most %d VMs", VMS_MAX);
  keep_name(machine->name, value);
  if (!name_index_add(&estate->machine_names, machine->name, estate->machine_count))
    return estate_wrong(estate, source, row, FIELD_NAME, "out of memory");
  estate->machine_count++;
  return take_memory(estate, source, row, machine) && take_host(estate, source, row, machine) &&
         estate_power(estate, source, row, machine) && estate_take_cluster(estate, source, row) &&
         estate_count(estate, source, row, FIELD_PROCESSORS, &machine->processors) &&
         estate_count(estate, source, row, FIELD_PRIORITY, &machine->priority);
}

bool estate_take_machines(struct estate *estate, const struct estate_source *source) {
  for (size_t row = 0; row < source->file->row_count; row++)
    if (!take_machine(estate, source, row))
      return false;
  return true;
}
