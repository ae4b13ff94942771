#include "sim/planning/whatif/questions/capacity.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/guest_boot.h"
#include "model/machines/virtual_machine.h"
#include "model/state/node_set.h"
#include "sim/scenario/language/meant_to_run.h"
#include "sim/text/characters.h"
#include <stdio.h>
#include <string.h>

uint64_t capacity_nodes(const struct cluster *cluster) {
  uint64_t nodes = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    nodes |= cluster_node(cluster, i)->state != NODE_NONE ? node_set_of(i) : 0;
  return nodes;
}

uint64_t capacity_running_nodes(const struct cluster *cluster) {
  uint64_t nodes = node_set_members(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    nodes &= cluster_host(cluster, i)->powered ? UINT64_MAX : ~node_set_of(i);
  return nodes;
}

uint64_t capacity_down_nodes(const struct cluster *cluster) {
  return capacity_nodes(cluster) & ~capacity_running_nodes(cluster);
}

uint64_t capacity_open_nodes(const struct cluster *cluster) {
  uint64_t nodes = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    nodes |= capacity_takes_vms(cluster, i) ? node_set_of(i) : 0;
  return nodes;
}

bool capacity_vm_runs(const struct cluster *cluster, uint32_t vm) {
  const struct vm *machine = cluster_vm(cluster, vm);
  return (machine->state == VM_ENABLED || machine->state == VM_STARTING ||
          machine->state == VM_RESUMING) &&
         cluster_host(cluster, machine->host)->powered;
}

static bool takes_no_memory(const struct vm *vm) {
  return !vm->deleted && !virtual_machine_has_partition(vm->state);
}

static bool fails_over(const struct cluster *cluster, const struct vm *vm) {
  return vm->group != CLUSTER_NONE &&
         cluster_group(cluster, vm->group)->priority != PRIORITY_NO_AUTO_START;
}

static bool has_down_node(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state == NODE_DOWN)
      return true;
  return false;
}

bool capacity_vm_is_stranded(const struct cluster *cluster, uint32_t vm) {
  const struct vm *machine = cluster_vm(cluster, vm);
  if (!takes_no_memory(machine) || machine->group == CLUSTER_NONE)
    return false;
  const struct role_facts role = {.is_clustered = true,
                                  .has_no_auto_start = !fails_over(cluster, machine),
                                  .persistence = guest_is_wanted(cluster, vm) ? ROLE_KEPT_ONLINE
                                                                              : ROLE_KEPT_OFFLINE};
  return vm_is_meant_to_run(role) && has_down_node(cluster);
}

bool capacity_vm_is_off(const struct cluster *cluster, uint32_t vm) {
  return takes_no_memory(cluster_vm(cluster, vm)) && !capacity_vm_is_stranded(cluster, vm);
}

static struct capacity needed_to_start(const struct cluster *cluster,
                                       bool (*test)(const struct cluster *cluster, uint32_t vm)) {
  struct capacity capacity = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (test(cluster, i)) {
      capacity.vms++;
      uint64_t demand = vm_memory_demanded(cluster, i), memory = cluster_vm(cluster, i)->memory;
      capacity.used += demand > memory ? demand : memory;
      capacity.virtual_processors += hardware_number(cluster, hardware_of_vm(i), HW_VM_PROCESSORS);
    }
  return capacity;
}

struct capacity capacity_of_off_vms(const struct cluster *cluster) {
  return needed_to_start(cluster, capacity_vm_is_off);
}

struct capacity capacity_of_stranded_vms(const struct cluster *cluster) {
  return has_down_node(cluster) ? needed_to_start(cluster, capacity_vm_is_stranded)
                                : (struct capacity){0};
}

static uint64_t processors_of(const struct cluster *cluster, uint32_t node) {
  return hardware_number(cluster, hardware_of_host(node), HW_HOST_PROCESSORS);
}

static void add_vm(const struct cluster *cluster, uint32_t vm, struct capacity *capacity) {
  capacity->vms++;
  capacity->used += vm_memory_demanded(cluster, vm);
  capacity->virtual_processors += hardware_number(cluster, hardware_of_vm(vm), HW_VM_PROCESSORS);
}

struct capacity capacity_of(const struct cluster *cluster, uint64_t hosts) {
  struct capacity capacity = {0};
  hosts &= capacity_running_nodes(cluster);
  for (uint64_t rest = hosts; rest != 0; rest &= rest - 1) {
    const struct host *host = cluster_host(cluster, node_set_first(rest));
    capacity.hosts++;
    capacity.memory += host->memory;
    capacity.used += host->memory_used + host->memory_taken;
    capacity.logical_processors += processors_of(cluster, node_set_first(rest));
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (node_set_has(hosts, cluster_vm(cluster, i)->host) && capacity_vm_runs(cluster, i)) {
      add_vm(cluster, i, &capacity);
      capacity.used -= cluster_vm(cluster, i)->memory; /* its host has counted that */
    }
  return capacity;
}

struct capacity capacity_without_failover(const struct cluster *cluster, uint64_t hosts) {
  struct capacity capacity = {0};
  hosts &= capacity_running_nodes(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (node_set_has(hosts, vm->host) && capacity_vm_runs(cluster, i) && !fails_over(cluster, vm))
      add_vm(cluster, i, &capacity);
  }
  return capacity;
}

uint32_t capacity_largest_node(const struct cluster *cluster, uint64_t nodes) {
  uint32_t best = node_set_first(nodes);
  for (; nodes != 0; nodes &= nodes - 1) {
    uint32_t node = node_set_first(nodes);
    uint64_t memory = cluster_host(cluster, node)->memory;
    uint64_t most = cluster_host(cluster, best)->memory;
    if (memory > most ||
        (memory == most && processors_of(cluster, node) >= processors_of(cluster, best)))
      best = node;
  }
  return best;
}

bool capacity_has_processors(const struct cluster *cluster) {
  return hardware_rows_exist(cluster, HW_VM_PROCESSORS);
}

void capacity_keep_worst(struct capacity *worst, struct capacity of_memory,
                         struct capacity of_processors) {
  if ((double)of_memory.used * (double)worst->memory >=
      (double)worst->used * (double)of_memory.memory) {
    worst->used = of_memory.used;
    worst->memory = of_memory.memory;
  }
  if (of_processors.virtual_processors * worst->logical_processors >=
      worst->virtual_processors * of_processors.logical_processors) {
    worst->virtual_processors = of_processors.virtual_processors;
    worst->logical_processors = of_processors.logical_processors;
  }
}

struct phrase capacity_load(struct capacity capacity) {
  struct phrase phrase = {"-"};
  if (capacity.memory > 0)
    (void)snprintf(phrase.text, sizeof phrase.text, "%.0f %%",
                   100 * (double)capacity.used / (double)capacity.memory);
  return phrase;
}

struct phrase capacity_ratio(struct capacity capacity) {
  struct phrase phrase = {"-"};
  if (capacity.logical_processors > 0)
    (void)snprintf(phrase.text, sizeof phrase.text, "%.2f:1",
                   (double)capacity.virtual_processors / (double)capacity.logical_processors);
  return phrase;
}

static void doubt_overloaded_hosts(const struct cluster *cluster, struct verdict *verdict) {
  uint64_t running = capacity_running_nodes(cluster);
  struct text names = {0};
  uint64_t overloaded = 0;
  for (uint64_t rest = hardware_rows_exist(cluster, HW_VM_DYNAMIC_MEMORY) ? running : 0; rest != 0;
       rest &= rest - 1) {
    struct capacity host = capacity_of(cluster, node_set_of(node_set_first(rest)));
    overloaded |= host.used > host.memory ? node_set_of(node_set_first(rest)) : 0;
  }
  wording_hosts(&names, cluster, overloaded, 8);
  if (overloaded != 0)
    verdict_doubt(verdict, "the VMs on %s already demand more memory than there is",
                  text_get(&names));
  text_free(&names);
}

static void report_off_vms(const struct cluster *cluster, bool started, struct verdict *verdict) {
  struct capacity off = capacity_of_off_vms(cluster);
  const char *verb = off.vms == 1 ? "is" : "are";
  if (off.vms > 0 && started)
    verdict_add(&verdict->notes, "Included: %s with %s that %s off now.",
                wording_count(off.vms, "VM").text, wording_size(off.used).text, verb);
  else if (off.vms > 0) /* that is no guess, so the verdict does not become doubtful */
    verdict_add(&verdict->doubts, "%s with %s %s off and not counted",
                wording_count(off.vms, "VM").text, wording_size(off.used).text, verb);
}

void capacity_name(const char *name, struct text *text) {
  bool says_cluster = false;
  for (const char *rest = name; *rest != '\0'; rest++)
    says_cluster = says_cluster || utf8_after_prefix(rest, "cluster", false) != NULL;
  if (strcmp(name, "CLUSTER") == 0) /* as the import calls one whose files have no name for it */
    text_add(text, "The cluster");
  else
    text_format(text, "%s%s", says_cluster ? "" : "Cluster ", name);
}

void capacity_describe(const struct cluster *cluster, bool starts_off_vms, bool with_ratio,
                       struct verdict *verdict) {
  struct capacity capacity = capacity_of(cluster, capacity_nodes(cluster));
  struct string_list idle = {0};
  struct text *text = &verdict->cluster;
  capacity_name(cluster_name(cluster, OBJECT_CLUSTER, 0), text);
  text_add(text, ": ");
  text_format(text, "%s and %s, which %s %s of %s (%s)", wording_count(capacity.hosts, "host").text,
              wording_count(capacity.vms, "running VM").text,
              hardware_rows_exist(cluster, HW_VM_DYNAMIC_MEMORY) ? "demand" : "use",
              wording_size(capacity.used).text, wording_size(capacity.memory).text,
              capacity_load(capacity).text);
  if (with_ratio)
    text_format(text, "; virtual to logical processors %s", capacity_ratio(capacity).text);
  text_add(text, ".");
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (!cluster_vm(cluster, i)->deleted && !capacity_vm_runs(cluster, i) &&
        !capacity_vm_is_stranded(cluster, i) && !(starts_off_vms && capacity_vm_is_off(cluster, i)))
      string_list_add(&idle, cluster_name(cluster, OBJECT_VM, i));
  if (idle.items.used > 0) {
    text_add(&verdict->idle, "Not running, and not counted: ");
    wording_names(&verdict->idle, &idle, 5);
    text_add(&verdict->idle, ".");
  }
  string_list_free(&idle);
  doubt_overloaded_hosts(cluster, verdict);
  report_off_vms(cluster, starts_off_vms, verdict);
}

void capacity_stopped_vms(const struct cluster *before, const struct cluster *after,
                          struct string_list *names) {
  for (uint32_t i = 0; i < before->count[OBJECT_VM]; i++)
    if (!capacity_vm_runs(after, i) &&
        (capacity_vm_runs(before, i) ||
         (capacity_vm_is_stranded(before, i) && !capacity_vm_is_stranded(after, i))))
      string_list_add(names, cluster_name(before, OBJECT_VM, i));
}
