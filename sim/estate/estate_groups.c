/* Matches the roles exported by Get-ClusterGroup to VMs. */
#include "sim/estate/estate_rows.h"
#include <string.h>

/* Counts the ignored rows of a group file, for the notes. */
struct left_out {
  size_t others, without_machine, elsewhere;
  char first_without[PLANNER_VALUE_ROOM];
  const char *first_elsewhere;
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

static bool take_owner(struct estate *estate, const struct estate_source *source, size_t row,
                       struct estate_machine *machine, struct left_out *left_out) {
  char owner[PLANNER_VALUE_ROOM];
  estate_field(source, row, FIELD_HOST, owner);
  estate_short_name(owner);
  if (owner[0] == '\0' || estate->options->place)
    return true;
  size_t host = name_index_find(&estate->host_names, owner);
  if (machine->host == NAME_INDEX_NONE) {
    machine->host = host;
    return host != NAME_INDEX_NONE ||
           estate_wrong(estate, source, row, FIELD_HOST, "this host is not in the host files");
  }
  if (host != machine->host && left_out->elsewhere++ == 0)
    left_out->first_elsewhere = machine->name;
  return true;
}

static bool take_group(struct estate *estate, const struct estate_source *source, size_t row,
                       struct left_out *left_out) {
  char name[PLANNER_VALUE_ROOM], type[PLANNER_VALUE_ROOM];
  estate_field(source, row, FIELD_NAME, name);
  estate_field(source, row, FIELD_TYPE, type);
  if (!estate_take_cluster(estate, source, row))
    return false;
  bool is_machine = strcmp(type, "VirtualMachine") == 0 || strcmp(type, "111") == 0;
  size_t found = type[0] == '\0' || is_machine ? find_machine(estate, name) : NAME_INDEX_NONE;
  if (found == NAME_INDEX_NONE) {
    left_out->others += !is_machine;
    if (is_machine && left_out->without_machine++ == 0)
      memcpy(left_out->first_without, name, sizeof left_out->first_without);
    return true;
  }
  struct estate_machine *machine = &estate->machines[found];
  machine->clustered = true;
  return take_owner(estate, source, row, machine, left_out) &&
         (machine->power_said || estate_power(estate, source, row, machine)) &&
         estate_count(estate, source, row, FIELD_PRIORITY, &machine->priority) &&
         estate_count(estate, source, row, FIELD_FAILBACK, &machine->failback) &&
         estate_count(estate, source, row, FIELD_THRESHOLD, &machine->threshold) &&
         estate_count(estate, source, row, FIELD_PERIOD, &machine->period);
}

/* "groups.csv: 3 VMs ...: web1, ..." */
static void note(struct estate *estate, const char *path, size_t count, const char *what,
                 const char *first) {
  if (count > 0)
    text_format(&estate->notes, "%s: %s: %zu%s%s%s\n", path, what, count,
                first[0] == '\0' ? "" : ", ", first, count > 1 && first[0] != '\0' ? ", ..." : "");
}

bool estate_take_groups(struct estate *estate, const struct estate_source *source) {
  struct left_out left_out = {.first_elsewhere = ""};
  const char *path = source->file->path;
  for (size_t row = 0; row < source->file->row_count; row++)
    if (!take_group(estate, source, row, &left_out))
      return false;
  note(estate, path, left_out.others, "skipped groups without a VM", "");
  note(estate, path, left_out.without_machine, "skipped VMs whose memory size is unknown",
       left_out.first_without);
  note(estate, path, left_out.elsewhere,
       "roles whose owner differs from the host in the VM file (that host is used)",
       left_out.first_elsewhere);
  return true;
}
