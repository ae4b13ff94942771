#ifndef MODEL_PLACEMENT_MEMORY_PROMISE_H
#define MODEL_PLACEMENT_MEMORY_PROMISE_H
/* A host reserves memory only when a VM starts, or when the set-up of a live migration ends.  From
 * the choice of the node until then, that memory is promised, so that placement does not send two
 * VMs to a node that has room for one (docs/fidelity/groups.md, "promised-memory").
 *
 * A promise only guides placement.  It keeps no other VM from taking the memory. */
#include "model/state/cluster.h"

/* Call this after a change of the VM's state, host, memory, migration phase, goal or lack of
 * memory, and of the destination of its role.  `vm` may be CLUSTER_NONE. */
void memory_promise_update(struct cluster *cluster, uint32_t vm);

/* The bytes that a host has promised to VMs other than this one. */
static inline uint64_t memory_promised_to_others(const struct cluster *cluster, const struct vm *vm,
                                                 uint32_t host) {
  return cluster_host(cluster, host)->memory_promised -
         (vm->promising_host == host ? vm->memory_promised : 0);
}

#endif
