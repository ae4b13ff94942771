#ifndef MODEL_STATE_SNAPSHOT_H
#define MODEL_STATE_SNAPSHOT_H
/* A cluster as few bytes, the same on every machine.  Databases hold them, so the form stays:
 *
 *   1 + the number of each switch that is not the default, and 0; the fields of the cluster;
 *   the number of kinds of objects, up to the last of which there are any;
 *   for each kind how many there are, and of each its name, with a NUL, and its fields;
 *   behind the fields of a stored property its value.
 *
 * Fields are pairs of 1 + the number in fields.def and the value, ended by 0; those that are
 * initial are left out.  So a field, switch or kind that comes later changes nothing.  Numbers are
 * LEB128. */
#include "model/state/cluster.h"

/* Returns how many bytes it takes; they are written as far as there is room. */
size_t snapshot_write(const struct cluster *cluster, uint8_t *bytes, size_t room);

/* Replaces what a block holds; its limits stay.  False where the bytes are no snapshot, or do not
 * fit.  References are not checked, and nothing is derived (model/derived.h). */
bool snapshot_read(struct cluster *cluster, const uint8_t *bytes, size_t size);

/* The same for one object: its name and fields, and for the cluster also its switches. Reading
 * replaces the object, or adds it if `index` is the next free one. */
size_t snapshot_write_object(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                             uint8_t *bytes, size_t capacity);
bool snapshot_read_object(struct cluster *cluster, enum object_kind kind, uint32_t index,
                          const uint8_t *bytes, size_t size);

#endif
