#ifndef MODEL_RESOURCES_WITNESS_ACCESS_H
#define MODEL_RESOURCES_WITNESS_ACCESS_H
/* Which hosts can reach the witness. A disk is on the shared storage, a file share is on an
 * external server or on one of the hosts, and a cloud witness is external. */
#include "model/state/effects.h"

/* A host's access to file share and cloud witnesses. */
enum witness_access { WITNESS_REACHED, WITNESS_LOST, WITNESS_DENIED };

/* Whether the node reaches the resource's disk, share or account. True for other resource types. */
bool witness_access_of(const struct cluster *cluster, uint32_t resource, uint32_t node);

/* Whether the cluster has a witness, and one of these nodes reaches it. */
bool witness_access_of_side(const struct cluster *cluster, uint64_t side);

/* Called when the owner may have lost access to a share or cloud witness, so that the next health
 * check fails. */
void witness_access_look(const struct cluster *cluster, struct effects *effects);

/* Event handler, see event.def. */
bool witness_access_set(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

#endif
