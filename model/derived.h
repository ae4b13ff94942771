#ifndef MODEL_DERIVED_H
#define MODEL_DERIVED_H
/* Computes the derived fields of the state, such as counters and group states. */
#include "model/state/cluster.h"

/* Recomputes everything derived; used after loading a state and to check one. */
void cluster_derive(struct cluster *cluster);

/* Rebuilds the groups' member lists after loading. Returns false if a group has too many
 * resources. */
bool cluster_derive_members(struct cluster *cluster);

#endif
