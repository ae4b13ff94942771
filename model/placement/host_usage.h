#ifndef MODEL_PLACEMENT_HOST_USAGE_H
#define MODEL_PLACEMENT_HOST_USAGE_H
/* What machines and their migrations use of hosts: memory, and slots of migrations. */
#include "model/state/effects.h"

/* Free bytes of a host for one more virtual machine; none where it runs as many as a host can. */
uint64_t host_usage_free_memory(const struct cluster *cluster, uint32_t node);

/* For counts of 16 bits each: one in the count of an AutoBalancerLevel, from 1 on, if more than 80,
 * 70 or 60 % of the host's memory is used or taken (PLC-021). */
static inline uint64_t host_usage_laden(const struct host *host) {
  uint64_t bytes = host->memory_used + host->memory_taken, tenth = host->memory / 10;
  if (bytes <= 6 * tenth)
    return 0;
  return (uint64_t)(bytes > 8 * tenth) | (uint64_t)(bytes > 7 * tenth) << 16 | UINT64_C(1) << 32;
}

/* How many hosts have more than this level allows; a few too many where the bytes are even. */
static inline uint32_t host_usage_laden_count(const struct cluster *cluster, uint64_t level) {
  return (uint16_t)(cluster->hosts_laden >> 16 * (level - 1));
}

/* Something else on the host takes so many bytes. */
void host_usage_take(struct cluster *cluster, uint32_t node, uint64_t bytes);

/* Adds what a machine uses on its host and on its migration's two hosts. */
void host_usage_count(struct cluster *cluster, uint32_t vm);
/* The same, but subtracts it if `add` is false. */
void host_usage_adjust(struct cluster *cluster, uint32_t vm, bool add);

/* What that becomes when the machine gets another state or host, and its migration another phase:
 * to be called before. */
void host_usage_machine_is(struct cluster *cluster, uint32_t vm, enum vm_state state,
                           uint32_t node);
void host_usage_migration_is(struct cluster *cluster, uint32_t vm, enum vm_migration_phase phase);

#endif
