/* Places VMs that have no host, and checks that all VMs fit into the memory of their hosts. */
#include "sim/estate/estate_rows.h"

static size_t emptiest_host(const struct estate *estate) {
  size_t best = 0;
  for (size_t i = 1; i < estate->host_count; i++) {
    const struct estate_host *host = &estate->hosts[i], *other = &estate->hosts[best];
    /* memory - taken, compared without going below 0 */
    if (host->memory + other->taken > other->memory + host->taken)
      best = i;
  }
  return best;
}

/* Reserves host memory for running VMs.  Those with a known host go first. */
static void take_places(struct estate *estate, bool hosted, size_t *without, size_t *first) {
  for (size_t i = 0; i < estate->machine_count; i++) {
    struct estate_machine *machine = &estate->machines[i];
    if ((machine->host != NAME_INDEX_NONE) != hosted)
      continue;
    size_t host = hosted ? machine->host : emptiest_host(estate);
    uint64_t *taken = &estate->hosts[host].taken, memory = estate->hosts[host].memory;
    if (!hosted)
      machine->host = host;
    if (machine->power == MACHINE_OFF)
      continue;
    if (machine->memory <= memory - *taken) {
      *taken += machine->memory;
      continue;
    }
    machine->power = MACHINE_OFF;
    if ((*without)++ == 0)
      *first = i;
  }
}

bool estate_fit(struct estate *estate) {
  size_t without = 0, first = 0, hostless = 0;
  uint64_t memory = 0, needed = 0;
  for (size_t i = 0; i < estate->machine_count; i++) {
    hostless += estate->machines[i].host == NAME_INDEX_NONE;
    needed += estate->machines[i].power == MACHINE_OFF ? 0 : estate->machines[i].memory;
  }
  for (size_t i = 0; i < estate->host_count; i++)
    memory += estate->hosts[i].memory;
  take_places(estate, true, &without, &first);
  take_places(estate, false, &without, &first);
  if (hostless > 0)
    text_format(&estate->notes, "%zu VMs were placed on the hosts with the most free memory\n",
                hostless);
  if (without == 0)
    return true;
  struct text *out = estate->options->anyway ? &estate->notes : &estate->error;
  const struct estate_machine *machine = &estate->machines[first];
  planner_file_place(&estate->files[machine->file], machine->row, out);
  text_format(out, ": %s does not fit on %s", machine->name, estate->hosts[machine->host].name);
  text_format(out, "; the VMs need %llu GiB and the hosts have %llu GiB: %zu VM%s cannot start",
              (unsigned long long)(needed >> 30), (unsigned long long)(memory >> 30), without,
              without == 1 ? "" : "s");
  text_add(out, estate->options->anyway ? "\n" : " (--anyway imports them turned off)");
  return estate->options->anyway;
}
