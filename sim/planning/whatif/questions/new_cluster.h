#ifndef SIM_PLANNING_WHATIF_QUESTIONS_NEW_CLUSTER_H
#define SIM_PLANNING_WHATIF_QUESTIONS_NEW_CLUSTER_H
/* Writes a scenario with the VMs of a cluster on new hosts of one size. */
#include "sim/planning/whatif/questions/planning.h"

/* Places the largest VM first, each on the host with the most free memory.  `with_spare` keeps
 * enough memory free for the largest VM on as many hosts as may fail.  The VMs keep their memory,
 * processors and priority.  Returns false if they do not fit. */
bool new_cluster_write(const struct cluster *cluster, const struct size_request *request,
                       uint32_t hosts, bool with_spare, struct text *scenario);

/* Among the VMs that would run: the most virtual processors, and the most memory. */
uint64_t new_cluster_widest_vm(const struct cluster *cluster, const struct size_request *request,
                               uint32_t *vm);
uint64_t new_cluster_largest_vm(const struct cluster *cluster, const struct size_request *request,
                                uint32_t *vm);

#endif
