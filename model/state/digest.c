#include "model/state/digest.h"
#include "model/state/state_field.h"

uint64_t digest_number(uint64_t digest, uint64_t number) {
  return digest_mix(digest, number);
}

uint64_t digest_bytes(uint64_t digest, const uint8_t *bytes, size_t size) {
  for (size_t i = 0; i < size; i++)
    digest = digest_mix(digest, bytes[i]);
  return digest;
}

/* Each line undoes one of digest_mix(); the factors are the inverses of its own, modulo 2^64. */
uint64_t digest_number_between(uint64_t before, uint64_t after) {
  after ^= after >> 32;
  after *= UINT64_C(0x96DE1B173F119089);
  after ^= (after >> 29) ^ (after >> 58);
  after *= UINT64_C(0xF1DE83E19937733D);
  return after ^ before;
}

uint64_t digest_text(uint64_t digest, const char *text) {
  assert(text != NULL);
  uint64_t length = 0;
  for (; text[length] != '\0'; length++)
    digest = digest_mix(digest, (unsigned char)text[length]);
  return digest_number(digest, length);
}

/* A field that came later is there only while it says something. */
static uint64_t digest_state_fields(uint64_t digest, const struct cluster *cluster,
                                    enum object_kind kind, uint32_t index) {
  const struct state_fields *table = state_fields(kind);
  const struct state_structs structs = state_structs(cluster, kind, index);
  for (uint32_t i = 0; i < table->always; i++) {
    const struct state_field *field = &table->fields[i];
    digest = digest_number(digest, state_structs_read(&structs, field));
  }
  return digest;
}

static uint64_t digest_later_fields(uint64_t digest, const struct cluster *cluster,
                                    enum object_kind kind, uint32_t index) {
  const struct state_fields *table = state_fields(kind);
  const struct state_structs structs = state_structs(cluster, kind, index);
  for (uint32_t i = table->always; i < table->count; i++) {
    const struct state_field *field = &table->fields[i];
    uint64_t number = state_structs_read(&structs, field);
    if (!field->derived && number != field->initial)
      digest = digest_number(digest_number(digest, i), number);
  }
  return digest;
}

static uint64_t digest_object(uint64_t digest, const struct cluster *cluster, enum object_kind kind,
                              uint32_t index) {
  if (kind == OBJECT_CLUSTER)
    return digest; /* digest_cluster() begins with its fields */
  digest = digest_state_fields(digest, cluster, kind, index);
  if (kind == OBJECT_GROUP)
    for (uint32_t i = 0; i < cluster_group(cluster, index)->resource_count; i++)
      digest = digest_number(digest, cluster_group(cluster, index)->resources[i]);
  if (kind == OBJECT_PROPERTY)
    digest = digest_bytes(digest, cluster_property(cluster, index)->value,
                          cluster_property(cluster, index)->size);
  return digest_later_fields(digest, cluster, kind, index);
}

/* Switches that came later count while they are not the default. */
enum { SWITCHES_ALWAYS = 9 };

uint64_t digest_cluster(const struct cluster *cluster) {
  assert(cluster != NULL);
  uint64_t digest = digest_state_fields(DIGEST_START, cluster, OBJECT_CLUSTER, 0);
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    if (i < SWITCHES_ALWAYS)
      digest = digest_number(digest, cluster->switches[i]);
    else if (cluster->switches[i] != 0)
      digest = digest_number(digest_number(digest, cluster_switch_number((enum model_switch)i)), 1);
  digest = digest_later_fields(digest, cluster, OBJECT_CLUSTER, 0);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    if (kind >= OBJECT_HARDWARE && cluster->count[kind] == 0) /* these kinds came later */
      continue;
    digest = digest_number(digest, cluster->count[kind]);
    for (uint32_t i = 0; i < cluster->count[kind]; i++) {
      digest = digest_text(digest, cluster_name(cluster, (enum object_kind)kind, i));
      digest = digest_object(digest, cluster, (enum object_kind)kind, i);
    }
  }
  return digest;
}

uint64_t digest_borrowed(uint64_t digest, const struct event *event) {
  if (event->name != NULL)
    digest = digest_text(digest, event->name);
  for (size_t i = 0; event->list != NULL && i < event->list_size; i++)
    digest = digest_number(digest, event->list[i]);
  return digest;
}
