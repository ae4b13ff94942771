#ifndef SIM_TESTING_STORY_MIGRATION_REFUSAL_H
#define SIM_TESTING_STORY_MIGRATION_REFUSAL_H
/* Why the cluster has refused to start or cancel a live migration.
 *
 * Call these functions directly after a call whose handles were valid, whatever its status.  They
 * append sentences to `reason`, without a line feed, or nothing if there is nothing to explain. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

/* For ClusterResourceControl() with any code.  `input` may be NULL. */
void migration_refusal_of_control(struct text *reason, const struct world *world, uint32_t resource,
                                  uint32_t code, const void *input, size_t size, uint32_t status);

/* For MoveClusterGroupEx() and MoveClusterGroup().  `destination` may be CLUSTER_NONE. */
void migration_refusal_of_move(struct text *reason, const struct world *world, uint32_t group,
                               uint32_t destination, uint32_t status);

/* For OnlineClusterGroup() and its Ex form, where the name of the status hides a rule of placement.
 */
void migration_refusal_of_online(struct text *reason, const struct world *world, uint32_t group,
                                 uint32_t destination, uint32_t status);

#endif
