#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_MOVES_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_MOVES_H
/* The judge's findings about a mover: a command that migrates VMs, and touches no node
 * (docs/testing/rehearse-migrations.md). */
#include "sim/requests/world_deeds.h"
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Returns false if memory runs out. */
bool rehearsal_moves_begin(struct rehearsal_judge *judge);

/* Takes a step that a client has asked for, whether or not it was refused. Returns whether it only
 * tries a failed or canceled migration again. */
bool rehearsal_moves_hear_request(struct rehearsal_judge *judge, const struct heard_step *step);

void rehearsal_moves_hear_change(struct rehearsal_judge *judge, const struct heard_step *step,
                                 const struct change *change);

/* The healthy run decides this for all runs. */
bool rehearsal_is_mover(const struct rehearsal_judge *judge);

/* Whether a migration that the command has asked for is queued or running. */
bool rehearsal_moves_are_under_way(const struct rehearsal_judge *judge);

/* The last VM that the healthy run has begun to copy at the command's request. Returns CLUSTER_NONE
 * if there is none, or if the command takes a node down. Otherwise sets `source`, unless that is
 * NULL. */
uint32_t rehearsal_moves_last_target(const struct rehearsal_judge *healthy, uint32_t *source);

/* The VM at which the faults of a migration are aimed: the first that the healthy run has begun to
 * copy, and of a command that touches nodes, the first that it moved off one of them, or else the
 * last target. Returns CLUSTER_NONE if there is none. Otherwise sets `source`, unless that is NULL.
 */
uint32_t rehearsal_moves_target(const struct rehearsal_judge *healthy, uint32_t *source);

/* Whether a migration of that VM has failed in this run. */
bool rehearsal_moves_met_fault(const struct rehearsal_judge *judge);

/* The command has waited for hours, and has no time limit that the rehearsal could have missed. */
void rehearsal_moves_judge_wait(struct rehearsal_judge *judge);

/* The command has exited with 0. */
void rehearsal_moves_judge_success(struct rehearsal_judge *judge);

#endif
