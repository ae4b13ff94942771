#ifndef MODEL_STATE_SNAPSHOT_H
#define MODEL_STATE_SNAPSHOT_H
/* A compact, portable serialisation of a cluster. Databases store it, so the format is fixed:
 *
 * 1. For each switch that is not at its default, 1 + its number; then 0.
 * 2. The fields of the cluster.
 * 3. The number of object kinds, up to the last kind that has objects.
 * 4. For each kind, the object count, then each object's NUL-terminated name and fields. A stored
 * property's value follows its fields.
 *
 * Fields are pairs of (1 + the number in fields.def, value), terminated by 0. Fields with their
 * initial value are omitted, so adding a field, switch or kind leaves old snapshots valid. Numbers
 * are LEB128. */
#include "model/state/cluster.h"

/* Writes at most `room` bytes, and returns the size of the whole snapshot. */
size_t snapshot_write(const struct cluster *cluster, uint8_t *bytes, size_t room);

/* Replaces the cluster's contents and keeps its limits. Returns false if the snapshot is invalid or
 * too large. Does not check references or compute derived fields (model/derived.h). */
bool snapshot_read(struct cluster *cluster, const uint8_t *bytes, size_t size);

/* The same for one object: its name and fields, and for the cluster also its switches. Reading
 * replaces the object, or adds it if `index` is the next free one. */
size_t snapshot_write_object(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                             uint8_t *bytes, size_t capacity);
bool snapshot_read_object(struct cluster *cluster, enum object_kind kind, uint32_t index,
                          const uint8_t *bytes, size_t size);

#endif
