#ifndef SIM_TESTING_EXPLORE_STATE_IDENTITY_H
#define SIM_TESTING_EXPLORE_STATE_IDENTITY_H
/* Decides which states are equivalent, meaning that their future behaviour is the same. The
 * clusters must belong to one walk and must not be sparse. */
#include "model/state/cluster.h"

/* Copies the cluster into a block just large enough for it. The caller frees it. Returns NULL if
 * out of memory. */
struct cluster *state_identity_small(const struct cluster *cluster);

/* The size of the block's prefix that holds the state. The names follow it and never change. */
size_t state_identity_size(const struct cluster *cluster);

/* Resets values that no longer affect behaviour, such as counters. Otherwise the state space would
 * be infinite. */
void state_identity_forget_past(struct cluster *cluster);

/* Never 0. Depends on the compiler's memory layout, so it must not be stored. */
uint64_t state_identity_digest(const struct cluster *cluster);

#endif
