#ifndef MODEL_VIEWS_RESERVATION_H
#define MODEL_VIEWS_RESERVATION_H
/* Storage reservations protect the sides of a partition from each other. A VM that runs on one
 * side, or a disk or witness that is online there, fails to come online on any other. When a side
 * stops and releases them, the failed resources are retried (docs/fidelity.md "two-sides"). */
#include "model/state/effects.h"

/* Whether a host of this view runs the VM or is migrating it. */
bool reservation_holds_machine(const struct cluster *cluster, uint32_t vm);

/* Parts of shared_world_follow(). */
bool reservation_follow_machine(struct cluster *to, const struct cluster *from, uint32_t vm);
bool reservation_follow_resource(struct cluster *to, const struct cluster *from, uint32_t resource);

/* For a host that changes views: whether its VM can keep running in the new view, which must not
 * have placed the VM on another node. */
bool reservation_can_pass(const struct cluster *to, uint32_t vm, uint32_t host);
void reservation_pass(struct cluster *to, struct cluster *from, uint32_t vm);

/* Event handler, see event.def. */
bool reservation_sweep(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
