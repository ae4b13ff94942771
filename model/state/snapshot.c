#include "model/state/snapshot.h"
#include "model/state/retired_switch.h"
#include "model/state/state_field.h"
#include <string.h>

enum { DIGIT_BITS = 7, MORE_DIGITS = 1 << DIGIT_BITS };

static bool is_kept(const struct state_field *field) {
  return field->column != NULL && !field->derived;
}

/* --- writing --- */

struct writer {
  uint8_t *bytes;
  size_t room, at;
};

static void put_bytes(struct writer *writer, const void *bytes, size_t size) {
  if (writer->at + size <= writer->room)
    memcpy(writer->bytes + writer->at, bytes, size);
  writer->at += size;
}

static void put_number(struct writer *writer, uint64_t number) {
  for (; number >= MORE_DIGITS; number >>= DIGIT_BITS)
    put_bytes(writer, &(uint8_t){(uint8_t)(number | MORE_DIGITS)}, 1);
  put_bytes(writer, &(uint8_t){(uint8_t)number}, 1);
}

static void put_fields(struct writer *writer, const struct cluster *cluster, enum object_kind kind,
                       uint32_t index) {
  const struct state_fields *table = state_fields(kind);
  const struct state_structs structs = state_structs(cluster, kind, index);
  for (uint32_t i = 0; i < table->count; i++) {
    const struct state_field *field = &table->fields[i];
    uint64_t value = state_structs_read(&structs, field);
    if (value == field->initial || !is_kept(field))
      continue;
    put_number(writer, i + 1);
    put_number(writer, value);
  }
  put_number(writer, 0);
}

static void put_object(struct writer *writer, const struct cluster *cluster, enum object_kind kind,
                       uint32_t index) {
  const char *name = cluster_name(cluster, kind, index);
  put_bytes(writer, name, strlen(name) + 1);
  if (kind != OBJECT_CLUSTER)
    put_fields(writer, cluster, kind, index);
  if (kind == OBJECT_PROPERTY)
    put_bytes(writer, cluster_property(cluster, index)->value,
              cluster_property(cluster, index)->size);
}

static void put_header(struct writer *writer, const struct cluster *cluster) {
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    if (cluster->switches[i] != 0)
      put_number(writer, cluster_switch_number((enum model_switch)i) + 1);
  put_number(writer, 0);
  put_fields(writer, cluster, OBJECT_CLUSTER, 0);
}

size_t snapshot_write_object(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                             uint8_t *bytes, size_t capacity) {
  struct writer writer = {.bytes = bytes, .room = capacity};
  if (kind == OBJECT_CLUSTER)
    put_header(&writer, cluster);
  put_object(&writer, cluster, kind, index);
  return writer.at;
}

size_t snapshot_write(const struct cluster *cluster, uint8_t *bytes, size_t room) {
  struct writer writer = {.bytes = bytes, .room = room};
  put_header(&writer, cluster);
  unsigned kinds = OBJECT_KIND_COUNT;
  while (kinds > 0 && cluster->count[kinds - 1] == 0)
    kinds--;
  put_number(&writer, kinds);
  for (unsigned kind = 0; kind < kinds; kind++) {
    put_number(&writer, cluster->count[kind]);
    for (uint32_t i = 0; i < cluster->count[kind]; i++)
      put_object(&writer, cluster, (enum object_kind)kind, i);
  }
  return writer.at;
}

/* --- reading --- */

struct reader {
  const uint8_t *bytes;
  size_t size, at;
  bool failed;
};

/* 0 once the reader has failed. */
static uint64_t take_number(struct reader *reader, uint64_t most) {
  uint64_t number = 0;
  bool more = true;
  for (unsigned shift = 0; more && shift < 64 && reader->at < reader->size; shift += DIGIT_BITS) {
    uint8_t digit = reader->bytes[reader->at++];
    number |= (uint64_t)(digit % MORE_DIGITS) << shift;
    more = digit >= MORE_DIGITS;
  }
  reader->failed = reader->failed || more || number > most;
  return reader->failed ? 0 : number;
}

static void take_fields(struct reader *reader, struct cluster *cluster, enum object_kind kind,
                        uint32_t index) {
  const struct state_fields *table = state_fields(kind);
  for (uint64_t number; (number = take_number(reader, table->count)) != 0;) {
    const struct state_field *field = &table->fields[number - 1];
    reader->failed = !is_kept(field);
    state_field_write(state_object(cluster, kind, index, field), field,
                      take_number(reader, field->most));
  }
}

static bool take_value(struct reader *reader, struct stored_property *stored) {
  if (stored->size > PROPERTY_VALUE_MAX || stored->size > reader->size - reader->at)
    return false;
  memcpy(stored->value, reader->bytes + reader->at, stored->size);
  reader->at += stored->size;
  return true;
}

static void reset_fields(struct cluster *cluster, enum object_kind kind, uint32_t index) {
  const struct state_fields *table = state_fields(kind);
  for (uint32_t i = 0; i < table->count; i++) {
    const struct state_field *field = &table->fields[i];
    state_field_write(state_object(cluster, kind, index, field), field, field->initial);
  }
}

static void reset_object(struct cluster *cluster, enum object_kind kind, uint32_t index,
                         const char *name) {
  if (kind == OBJECT_PROPERTY) {
    cluster_rename_property(cluster, index, name);
    cluster_make_new(cluster, kind, index);
    return;
  }
  if (kind != OBJECT_HARDWARE)
    cluster_rename(cluster, kind, index, name);
  if (kind != OBJECT_CLUSTER)
    reset_fields(cluster, kind, index);
}

static bool take_object(struct reader *reader, struct cluster *cluster, enum object_kind kind,
                        uint32_t index) {
  const char *name = (const char *)reader->bytes + reader->at;
  if (memchr(name, 0, reader->size - reader->at) == NULL || !cluster_name_fits(kind, name))
    return false;
  reader->at += strlen(name) + 1;
  if (index < cluster->count[kind])
    reset_object(cluster, kind, index, name);
  else
    (void)cluster_add_stored(cluster, kind, name);
  if (kind != OBJECT_CLUSTER)
    take_fields(reader, cluster, kind, index);
  return !reader->failed &&
         (kind != OBJECT_PROPERTY || take_value(reader, cluster_property(cluster, index)));
}

/* Does not apply the level's defaults, because the snapshot has those values. */
static void take_header(struct reader *reader, struct cluster *cluster) {
  memset(cluster->switches, 0, sizeof cluster->switches);
  reset_fields(cluster, OBJECT_CLUSTER, 0);
  for (uint64_t number; (number = take_number(reader, SWITCH_NUMBERS)) != 0;)
    for (unsigned i = 0; i < SWITCH_COUNT; i++)
      cluster->switches[i] |= cluster_switch_number((enum model_switch)i) == number - 1;
  take_fields(reader, cluster, OBJECT_CLUSTER, 0);
  reader->failed = reader->failed || (unsigned)cluster->level >= LEVEL_COUNT;
}

bool snapshot_read_object(struct cluster *cluster, enum object_kind kind, uint32_t index,
                          const uint8_t *bytes, size_t size) {
  struct reader reader = {.bytes = bytes, .size = size};
  if (index > cluster->count[kind] || index >= cluster_limit(&cluster->limits, kind))
    return false;
  if (kind == OBJECT_CLUSTER)
    take_header(&reader, cluster);
  return take_object(&reader, cluster, kind, index) && reader.at == size;
}

bool snapshot_read(struct cluster *cluster, const uint8_t *bytes, size_t size) {
  struct reader reader = {.bytes = bytes, .size = size};
  (void)model_init_sparse(cluster, cluster->size,
                          &(struct cluster_settings){.limits = cluster->limits});
  take_header(&reader, cluster);
  for (uint64_t kind = 0, kinds = take_number(&reader, OBJECT_KIND_COUNT); kind < kinds; kind++) {
    uint64_t count = take_number(&reader, cluster_limit(&cluster->limits, (enum object_kind)kind));
    for (uint32_t i = 0; i < count; i++)
      if (!take_object(&reader, cluster, (enum object_kind)kind, i))
        return false;
  }
  return !reader.failed && reader.at == size;
}
