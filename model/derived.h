#ifndef MODEL_DERIVED_H
#define MODEL_DERIVED_H
/* What follows from the rest of the state. */
#include "model/state/cluster.h"

/* Recomputes everything derived; used after loading a state and to check one. */
void cluster_derive(struct cluster *cluster);

/* Tells groups that were loaded without members of their resources; false where one has too many.
 */
bool cluster_derive_members(struct cluster *cluster);

#endif
