#ifndef SIM_TESTING_HTTP_JOURNAL_BUFFER_H
#define SIM_TESTING_HTTP_JOURNAL_BUFFER_H
/* The journal's entries since the cluster was last replaced, for GET /api/journal.  Except in a
 * lab, it keeps the last SERVER_KEPT_ENTRIES, or as many as fit into its bytes. */
#include "sim/testing/server/server.h"

enum { JOURNAL_BUFFER_BYTES = 32 << 20 };

/* Initialize it with {0}. */
struct journal_buffer {
  char **lines; /* a ring: an entry's place is its number modulo the capacity */
  size_t capacity, bytes;
  uint64_t begin;      /* the number of the entry that replaced the cluster */
  uint64_t first, end; /* the numbers of those that are kept */
};

/* Returns false if memory runs out. */
bool journal_buffer_add(struct journal_buffer *buffer, const struct journal_line *line);

/* Writes the entries whose number is at least `from` as the member "entries", and how many of them
 * were dropped as "lost". */
void journal_buffer_json(const struct journal_buffer *buffer, uint64_t from, struct text *json);

void journal_buffer_free(struct journal_buffer *buffer);

#endif
