#ifndef MODEL_VIEWS_SHARED_WORLD_H
#define MODEL_VIEWS_SHARED_WORLD_H
/* The world is one, and every view's block shows it: hosts, networks, disks, machines.  These
 * functions tell a block what another one has done to it.
 *
 * An object has the same number in every view; where it was never made it counts as deleted.  So
 * handles, lines of the log and Ids mean the same on every side, and after the sides have healed.
 */
#include "model/state/cluster.h"

/* Whether a stored value is the world's: a disk, or links that are cut. */
bool shared_world_has_value(const struct stored_property *stored);

/* Puts a configuration (configuration.h) into the world of another view, with every host elsewhere.
 * Hosts, machines and resources are to be followed next.  False where it has no room for the
 * world's values. */
bool shared_world_enter(struct cluster *to, const struct cluster *from);

/* Objects that were made. */
void shared_world_follow_numbers(struct cluster *to, const struct cluster *from);

/* An object that has changed; nothing is done where `from` knows no better.  True when `to` needs
 * EVENT_SWEEP_RESERVATIONS. */
bool shared_world_follow(struct cluster *to, const struct cluster *from, enum object_kind kind,
                         uint32_t index);

#endif
