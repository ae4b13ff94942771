#include "tests/simulation/full_cluster.h"
#include "tests/guarantees/memory_sums.h"
#include "tests/simulation/template.h"

enum { VMS_FOR_ACTIONS = 8 };

static uint32_t largest_of(const uint64_t *values, uint32_t count) {
  uint32_t largest = 0;
  for (uint32_t i = 1; i < count; i++)
    largest = values[i] > values[largest] ? i : largest;
  return largest;
}

/* Gives the largest VM of the lost node to the node with the most room, and so on. */
static bool fits_largest_first(const struct cluster *cluster, uint32_t lost) {
  uint64_t sizes[SESSION_VMS_MAX] = {0}, room[NODES_MAX] = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    room[i] = i == lost ? 0 : capacity_left_for(cluster, CLUSTER_NONE, i);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    sizes[i] = cluster_vm(cluster, i)->host == lost ? capacity_peak_of(cluster, i) : 0;
  for (;;) {
    uint64_t *size = &sizes[largest_of(sizes, cluster->count[OBJECT_VM])];
    uint64_t *left = &room[largest_of(room, cluster->count[OBJECT_NODE])];
    if (*size == 0 || *size > *left)
      return *size == 0;
    *left -= *size;
    *size = 0;
  }
}

static bool survives_a_loss(const struct cluster *cluster, bool in_every_order) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (!(in_every_order ? capacity_allows_loss_of(cluster, i) : fits_largest_first(cluster, i)))
      return false;
  return true;
}

/* A random node that has room for the VM, or CLUSTER_NONE. */
static uint32_t choose_node(struct run *run, const struct cluster *cluster, uint64_t bytes) {
  uint32_t chosen = CLUSTER_NONE, candidates = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (capacity_left_for(cluster, CLUSTER_NONE, i) >= bytes && run_random(run, ++candidates) == 0)
      chosen = i;
  return chosen;
}

/* Returns false, and takes the VM away again, if it is one too many. */
static bool add_vm(struct run *run, unsigned gib, bool in_every_order) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  uint32_t node = choose_node(run, cluster, (uint64_t)gib << 30), vm = cluster->count[OBJECT_VM];
  if (node == CLUSTER_NONE ||
      !guarantee_say(run, "vm F%u on %s memory=%uGiB used=1GiB%s", ++run->last_number,
                     cluster_name(cluster, OBJECT_NODE, node), gib,
                     run_random(run, 8) == 0 ? " dynamic=yes demand=1GiB" : ""))
    return false;
  template_run_for(run, "Add-ClusterVirtualMachineRole -VMName <each>", OBJECT_VM, vm);
  if (!survives_a_loss(cluster, in_every_order)) {
    template_run_for(run,
                     "Stop-VM <each> -TurnOff\nRemove-ClusterGroup <each> -RemoveResources "
                     "-Force\nRemove-VM <each> -Force",
                     OBJECT_VM, vm);
    return false;
  }
  template_run_for(run,
                   "{|||||(Get-ClusterGroup <each>).Priority = {1000|3000}"
                   "|<moves_offline>}\n"
                   "{|volume <volume> holds <each>}",
                   OBJECT_VM, vm);
  return true;
}

void full_cluster_fill(struct run *run) {
  /* After a VM that was too large, only smaller sizes are tried. */
  static const unsigned sizes[] = {2, 3, 6, 8, 11, 12, 16};
  const struct cluster *cluster = world_cluster(run->scenario->world);
  bool in_every_order = run_random(run, 2) == 0;
  uint32_t choices = sizeof sizes / sizeof sizes[0];
  while (choices > 0 && cluster->count[OBJECT_VM] + VMS_FOR_ACTIONS < SESSION_VMS_MAX) {
    uint32_t choice = run_random(run, choices);
    if (!add_vm(run, sizes[choice], in_every_order))
      choices = choice;
  }
}
