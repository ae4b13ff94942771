#include "sim/whatif/questions/changes.h"
#include "model/hardware/hardware.h"
#include "model/hardware/virtual_switch.h"
#include "model/placement/host_usage.h"
#include "model/state/node_set.h"
#include "sim/scenario/language/quoting.h"
#include "sim/whatif/questions/capacity.h"
#include "sim/whatif/questions/mobility_fixes.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Returns the first unused name of the form PREFIX1, PREFIX2 ... after `*number`. */
static struct phrase new_name(const struct cluster *cluster, const char *prefix, uint32_t *number) {
  struct phrase name;
  do
    (void)snprintf(name.text, sizeof name.text, "%s%" PRIu32, prefix, ++*number);
  while (cluster_find(cluster, OBJECT_NODE, name.text) != CLUSTER_NONE ||
         cluster_find(cluster, OBJECT_VM, name.text) != CLUSTER_NONE ||
         cluster_find(cluster, OBJECT_GROUP, name.text) != CLUSTER_NONE);
  return name;
}

/* --- hosts --- */

bool changes_parse_hosts(const struct cluster *cluster, const char *text, int *change, char *error,
                         size_t size) {
  char *end = NULL;
  long value = strtol(text, &end, 10);
  long most = (long)(cluster->limits.nodes - cluster->count[OBJECT_NODE]);
  long least = 1 - (long)node_set_count(capacity_nodes(cluster));
  if ((text[0] == '+' || text[0] == '-') && text[1] >= '0' && text[1] <= '9' && *end == '\0' &&
      value >= least && value <= most) {
    *change = (int)value;
    return true;
  }
  (void)snprintf(error, size, "--hosts: '%s': expected +0 to +%ld, or down to %ld, as in +0,+1",
                 text, most, least);
  return false;
}

static void write_host_like(const struct cluster *cluster, uint32_t node, const char *name,
                            struct text *commands) {
  const struct host *host = cluster_host(cluster, node);
  uint32_t owner = hardware_of_host(node);
  uint64_t reserve = hardware_number(cluster, owner, HW_HOST_MEMORY_RESERVE);
  uint64_t os = hardware_number(cluster, owner, HW_HOST_OS);
  text_format(commands, "host %s memory=%s slots=%" PRIu32, name,
              wording_exact_size(host->memory + reserve).text, host->migration_slots);
  if (reserve > 0)
    text_format(commands, " reserve=%s", wording_exact_size(reserve).text);
  if (hardware_is_set(cluster, owner, HW_HOST_PROCESSORS))
    text_format(commands, " processors=%" PRIu64,
                hardware_number(cluster, owner, HW_HOST_PROCESSORS));
  if (hardware_is_set(cluster, owner, HW_HOST_FEATURE_LEVEL))
    text_format(commands, " features=%" PRIu64,
                hardware_number(cluster, owner, HW_HOST_FEATURE_LEVEL));
  if (hardware_is_set(cluster, owner, HW_HOST_VENDOR))
    text_add(commands, " vendor=AMD");
  if (os > 0)
    text_format(commands, " os=\"%s\"", functional_level((enum functional_level)(os - 1))->name);
  if (host->subnet != 0)
    text_format(commands, " subnet=%" PRIu32, host->subnet);
  text_add(commands, "\n");
  for (uint32_t device = CLUSTER_NONE;
       (device = hardware_next(cluster, owner, HW_SWITCH, device)) != CLUSTER_NONE;)
    mobility_write_switch(cluster, device, name, commands);
  text_format(commands, "Add-ClusterNode -Name %s\n", name);
}

void changes_write_hosts(const struct cluster *cluster, int change, struct text *commands) {
  uint64_t nodes = capacity_nodes(cluster);
  uint32_t number = 0;
  for (; change > 0; change--)
    write_host_like(cluster, capacity_largest_node(cluster, nodes),
                    new_name(cluster, "MORE", &number).text, commands);
  for (; change < 0; change++) {
    uint32_t node = capacity_largest_node(cluster, nodes);
    text_format(commands, "Remove-ClusterNode -Name %s -Force\nawait quiet within 12h\n",
                AS_NAME(cluster_name(cluster, OBJECT_NODE, node)));
    nodes &= ~node_set_of(node);
  }
}

/* --- VMs --- */

void changes_begin_vms(struct new_vms *vms, const struct cluster *cluster) {
  *vms = (struct new_vms){.cluster = cluster};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    vms->free[i] =
        cluster_node(cluster, i)->state == NODE_UP ? host_usage_free_memory(cluster, i) : 0;
    vms->count[i] = cluster_host(cluster, i)->machines;
  }
}

bool changes_write_vm(struct new_vms *vms, uint64_t memory, uint64_t processors,
                      struct text *commands) {
  const struct cluster *cluster = vms->cluster;
  uint32_t best = 0;
  for (uint32_t i = 1; i < cluster->count[OBJECT_NODE]; i++)
    best = vms->free[i] > vms->free[best] ? i : best;
  if (vms->free[best] < memory ||
      cluster->count[OBJECT_VM] - cluster->deleted[OBJECT_VM] + vms->added >= VMS_MAX)
    return false;
  vms->added++;
  vms->free[best] = ++vms->count[best] < VMS_PER_NODE_MAX ? vms->free[best] - memory : 0;
  struct phrase name = new_name(cluster, "NEW", &vms->number);
  text_format(commands, "vm %s on %s memory=%s", name.text,
              AS_NAME(cluster_name(cluster, OBJECT_NODE, best)), wording_exact_size(memory).text);
  if (processors > 1)
    text_format(commands, " processors=%" PRIu64, processors);
  text_format(commands, "\nAdd-ClusterVirtualMachineRole -VMName %s\n", name.text);
  return true;
}

struct vm_size {
  uint64_t memory, processors;
};

static int largest_first(const void *a, const void *b) {
  const struct vm_size *x = a, *y = b;
  if (x->memory != y->memory)
    return x->memory < y->memory ? 1 : -1;
  return (x->processors < y->processors) - (x->processors > y->processors);
}

/* Each running VM earns its share of the growth, and is copied whenever enough has accumulated.
 * What is left at the end becomes one smaller VM. */
bool changes_write_growth(const struct cluster *cluster, uint64_t bytes, struct text *commands) {
  enum { GRANULE = 2 << 20 };
  struct vm_size *sizes = calloc(cluster->count[OBJECT_VM] + 1, sizeof *sizes);
  struct new_vms vms;
  size_t count = 0;
  uint64_t total = 0, seen = 0, added = 0;
  bool fits = sizes != NULL;
  commands->failed = commands->failed || sizes == NULL;
  for (uint32_t i = 0; fits && i < cluster->count[OBJECT_VM]; i++)
    if (capacity_vm_runs(cluster, i)) {
      sizes[count] =
          (struct vm_size){cluster_vm(cluster, i)->memory,
                           hardware_number(cluster, hardware_of_vm(i), HW_VM_PROCESSORS)};
      total += sizes[count++].memory;
    }
  if (fits)
    qsort(sizes, count, sizeof *sizes, largest_first);
  changes_begin_vms(&vms, cluster);
  for (size_t i = 0; fits && i < count; i++) {
    seen += sizes[i].memory;
    uint64_t due = fixed_point_multiply_divide(seen, bytes, total);
    for (; fits && added + sizes[i].memory <= due; added += sizes[i].memory)
      fits = changes_write_vm(&vms, sizes[i].memory, sizes[i].processors, commands);
  }
  if (fits && added + GRANULE <= bytes)
    fits = changes_write_vm(&vms, (bytes - added) / GRANULE * GRANULE, 1, commands);
  free(sizes);
  return fits;
}
