#ifndef MODEL_VIEWS_SHARED_WORLD_H
#define MODEL_VIEWS_SHARED_WORLD_H
/* Each view's state block has a copy of the same world: hosts, networks, disks and VMs. These
 * functions copy changes from one block to another.
 *
 * An object has the same index in every view, and is marked as deleted in views that did not create
 * it. Handles, log entries and Ids therefore mean the same on every side, also after the partition
 * heals. */
#include "model/state/cluster.h"

/* Whether a stored value is the world's: a disk, or links that are cut. */
bool shared_world_has_value(const struct stored_property *stored);

/* Copies the world of `from` into a bare configuration (configuration.h), with every host marked as
 * elsewhere. Call shared_world_follow() for hosts, VMs and resources next. Returns false if the
 * world's stored values do not fit. */
bool shared_world_enter(struct cluster *to, const struct cluster *from);

/* Adds a slot to `to` for each object that `from` has created. */
void shared_world_follow_numbers(struct cluster *to, const struct cluster *from);

/* Copies a changed object, if `from` is the authority on it. Returns true if `to` needs
 * EVENT_SWEEP_RESERVATIONS. */
bool shared_world_follow(struct cluster *to, const struct cluster *from, enum object_kind kind,
                         uint32_t index);

#endif
