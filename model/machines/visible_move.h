#ifndef MODEL_MACHINES_VISIBLE_MOVE_H
#define MODEL_MACHINES_VISIBLE_MOVE_H
/* How a role shows that it is being live-migrated (MIG-038).  Clients take a role that is Online
 * and not queued for one whose move is over, so a move never looks like that
 * (docs/fidelity/migration.md, "visible-move").
 *
 * A move with QUEUE_ENABLED begins Online, with WAITING_IN_QUEUE_FOR_MOVE.  It then turns Pending,
 * and loses that bit later.  Any other move is Pending at once.  VM_START_MIGRATION is no move. */
#include "model/state/effects.h"

/* Call this before a move with QUEUE_ENABLED begins, and before it leaves the queue: clients must
 * not be told in between that the bit is gone. */
void visible_move_keep_queued(struct cluster *cluster, uint32_t group, struct effects *effects);

/* The set-up of a group move, or of Move-VM, has begun. */
void visible_move_begin(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* Makes the VM's role Pending, unless it is already. */
void visible_move_show_pending(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* The attempt is over, whatever its outcome. */
void visible_move_end(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* The event that the set-up of this VM's migration waits for next. */
enum event_kind visible_move_next_event(const struct cluster *cluster, uint32_t vm);

/* The handler of MOVE_TURNS_PENDING and MOVE_LEAVES_QUEUE. */
bool visible_move_advance(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
