#ifndef SIM_WHATIF_QUESTIONS_NEW_CLUSTER_H
#define SIM_WHATIF_QUESTIONS_NEW_CLUSTER_H
/* Writes a scenario with the VMs of a cluster on new hosts of one size. */
#include "sim/whatif/questions/planning.h"

/* Places the VMs as `import --place` does: in their order, each on the host with the most free
 * memory.  They keep their memory, processors and priority.  Returns false if they do not fit. */
bool new_cluster_write(const struct cluster *cluster, const struct size_request *request,
                       uint32_t hosts, struct text *scenario);

/* The most virtual processors of a running VM, and the VM with the most memory. */
uint64_t new_cluster_widest_vm(const struct cluster *cluster, uint32_t *vm);
uint64_t new_cluster_largest_vm(const struct cluster *cluster, uint32_t *vm);

#endif
