#ifndef MODEL_VIEWS_RESERVATION_H
#define MODEL_VIEWS_RESERVATION_H
/* What keeps two sides from each other's data: the storage.  A machine that one side executes, and
 * a disk or witness that it has online, fail to come online on every other side.  When a side has
 * stopped and lets go, what failed for that is tried again (docs/fidelity.md row "two-sides"). */
#include "model/state/effects.h"

/* Whether a host of this view executes the machine, or is handing it to another one. */
bool reservation_holds_machine(const struct cluster *cluster, uint32_t vm);

/* Parts of shared_world_follow(). */
bool reservation_follow_machine(struct cluster *to, const struct cluster *from, uint32_t vm);
bool reservation_follow_resource(struct cluster *to, const struct cluster *from, uint32_t resource);

/* A host goes over to another view.  Whether a machine that it executes can run on there: nobody
 * has put it on another node. */
bool reservation_can_pass(const struct cluster *to, uint32_t vm, uint32_t host);
void reservation_pass(struct cluster *to, struct cluster *from, uint32_t vm);

/* Event handler, see event.def. */
bool reservation_sweep(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
