#ifndef MODEL_STATE_DIGEST_H
#define MODEL_STATE_DIGEST_H
/* A 64-bit digest that is the same on every compiler and system: fields in a fixed order, never
 * bytes of structs. */
#include "model/state/effects.h"

#define DIGEST_START UINT64_C(0xCBF29CE484222325)

static inline uint64_t digest_mix(uint64_t digest, uint64_t number) {
  digest ^= number;
  digest *= UINT64_C(0x9E3779B97F4A7C15);
  digest ^= digest >> 29;
  digest *= UINT64_C(0xBF58476D1CE4E5B9);
  return digest ^ (digest >> 32);
}
uint64_t digest_number(uint64_t digest, uint64_t number); /* the same, not inline */
/* The number that led from one digest to the next one: digest_number() loses nothing. */
uint64_t digest_number_between(uint64_t before, uint64_t after);
uint64_t digest_text(uint64_t digest, const char *text);
uint64_t digest_bytes(uint64_t digest, const uint8_t *bytes, size_t size);

/* The whole state: what the cluster is and what its objects are called; nothing derived. */
uint64_t digest_cluster(const struct cluster *cluster);

/* The name and the list of an event. */
uint64_t digest_borrowed(uint64_t digest, const struct event *event);

/* One step: the event, its answer, then each of its changes.  Each is a chain of operations that
 * wait for each other; inline and apart, whatever else the caller does fits in between. */
static inline uint64_t digest_question(uint64_t digest, const struct event *event) {
  digest = digest_mix(digest, event->kind);
  digest = digest_mix(digest, event->subject);
  digest = digest_mix(digest, event->argument);
  return digest_mix(digest, event->value);
}

static inline uint64_t digest_answer(uint64_t digest, const struct event *event,
                                     const struct effects *effects) {
  digest = digest_mix(digest, effects->status);
  digest = digest_mix(digest, effects->created);
  digest = digest_mix(digest, effects->migration_row);
  digest = digest_mix(digest, effects->change_count);
  return event->name != NULL || event->list != NULL ? digest_borrowed(digest, event) : digest;
}

static inline uint64_t digest_change(uint64_t digest, const struct change *change) {
  digest = digest_mix(digest, change->property);
  digest = digest_mix(digest, change->subject);
  digest = digest_mix(digest, change->which);
  digest = digest_mix(digest, change->before);
  return digest_mix(digest, change->after);
}

#endif
