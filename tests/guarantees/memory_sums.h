#ifndef TESTS_GUARANTEES_MEMORY_SUMS_H
#define TESTS_GUARANTEES_MEMORY_SUMS_H
/* The sums of memory that the guarantees need.  They add up the VMs themselves, and use neither the
 * model's accounts nor its placement. */
#include "model/state/cluster.h"

/* The memory that a node has left for this VM now, after its reserve, its VMs, and the starts and
 * moves that are under way. */
uint64_t capacity_left_for(const struct cluster *cluster, uint32_t vm, uint32_t node);

/* The most that a VM may need: its startup, assigned or demanded memory.  It is 0 if the VM does
 * not run, and the cluster would not start it. */
uint64_t capacity_peak_of(const struct cluster *cluster, uint32_t vm);

/* Whether the VMs of the nodes `sources` find room on the nodes `targets`, in whatever order they
 * are placed, and whichever node with room each one gets.  Other VMs stay where they are. */
bool capacity_fits_in_every_order(const struct cluster *cluster, uint64_t sources,
                                  uint64_t targets);

/* The same for all VMs on all nodes, and for the VMs of one node on the others. */
bool capacity_allows_start(const struct cluster *cluster);
bool capacity_allows_loss_of(const struct cluster *cluster, uint32_t node);

/* The same for all VMs without any one node.  It stays true wherever the VMs move. */
bool capacity_allows_any_loss(const struct cluster *cluster);

#endif
