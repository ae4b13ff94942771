#include "sim/testing/explore/packed_states.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* A packed state is the count of differing words. Each follows as its distance from the previous
 * one, a mask of differing bytes, and those bytes. */
enum {
  WORD_BYTES = sizeof(uint64_t),
  HEAD = sizeof(uint32_t),
  PACKED_WORD_MAX = HEAD + 1 + WORD_BYTES
};

static bool make_room(struct packed_states *states) {
  size_t most = HEAD + states->words * PACKED_WORD_MAX;
  if (states->room - states->used >= most)
    return true;
  size_t room = 2 * (states->used + most);
  unsigned char *grown = realloc(states->bytes, room);
  if (grown == NULL)
    return false;
  states->bytes = grown;
  states->room = room;
  return true;
}

/* 7 bits a byte, the lowest first. */
static unsigned char *put_place(unsigned char *at, size_t place) {
  for (; place >= 0x80; place >>= 7)
    *at++ = (unsigned char)(place | 0x80);
  *at++ = (unsigned char)place;
  return at;
}

static const unsigned char *take_place(const unsigned char *at, size_t *place) {
  unsigned shift = 0;
  *place = 0;
  for (; (*at & 0x80) != 0; at++, shift += 7)
    *place |= (size_t)(*at & 0x7F) << shift;
  *place |= (size_t)*at << shift;
  return at + 1;
}

static unsigned char *put_word(unsigned char *at, uint64_t word, uint64_t like) {
  unsigned char *mask = at++, bytes[WORD_BYTES], others[WORD_BYTES];
  memcpy(bytes, &word, WORD_BYTES);
  memcpy(others, &like, WORD_BYTES);
  *mask = 0;
  for (unsigned i = 0; i < WORD_BYTES; i++)
    if (bytes[i] != others[i]) {
      *mask |= (unsigned char)(1u << i);
      *at++ = bytes[i];
    }
  return at;
}

static const unsigned char *take_word(const unsigned char *at, uint64_t *word) {
  unsigned mask = *at++;
  unsigned char bytes[WORD_BYTES];
  memcpy(bytes, word, WORD_BYTES);
  for (unsigned i = 0; i < WORD_BYTES; i++)
    if (((mask >> i) & 1) != 0)
      bytes[i] = *at++;
  memcpy(word, bytes, WORD_BYTES);
  return at;
}

bool packed_states_add(struct packed_states *states, const uint64_t *state) {
  assert(states->words < UINT32_MAX >> 7);
  if (!make_room(states))
    return false;
  unsigned char *head = states->bytes + states->used, *at = head + HEAD;
  size_t behind = 0; /* the last word that differs */
  uint32_t count = 0;
  for (size_t i = 0; i < states->words; i++) {
    if (state[i] == states->like[i])
      continue;
    at = put_word(put_place(at, i - behind), state[i], states->like[i]);
    behind = i + 1;
    count++;
  }
  memcpy(head, &count, HEAD);
  states->used = (size_t)(at - states->bytes);
  states->count++;
  return true;
}

void packed_states_next(struct packed_states *states, uint64_t *state) {
  assert(states->read < states->used);
  const unsigned char *at = states->bytes + states->read + HEAD;
  size_t word = 0, place = 0;
  uint32_t count = 0;
  memcpy(&count, states->bytes + states->read, HEAD);
  memcpy(state, states->like, states->words * WORD_BYTES);
  for (; count > 0; count--, word++) {
    at = take_place(at, &place);
    word += place;
    at = take_word(at, &state[word]);
  }
  states->read = (size_t)(at - states->bytes);
}

void packed_states_clear(struct packed_states *states) {
  states->used = states->read = 0;
  states->count = 0;
}

void packed_states_free(struct packed_states *states) {
  free(states->bytes);
  *states = (struct packed_states){0};
}
