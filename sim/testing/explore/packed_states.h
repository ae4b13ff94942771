#ifndef SIM_TESTING_EXPLORE_PACKED_STATES_H
#define SIM_TESTING_EXPLORE_PACKED_STATES_H
/* A queue of states, each stored as its difference from a base state: a few hundred bytes instead
 * of several thousand. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct packed_states {
  const uint64_t *like; /* the base state */
  size_t words;         /* of a state */
  unsigned char *bytes;
  size_t used, room, read;
  uint64_t count;
};

/* False if out of memory. */
bool packed_states_add(struct packed_states *states, const uint64_t *state);

/* Unpacks the next state; there must be one. */
void packed_states_next(struct packed_states *states, uint64_t *state);

/* Empties the queue and keeps its buffer. */
void packed_states_clear(struct packed_states *states);
void packed_states_free(struct packed_states *states);

#endif
