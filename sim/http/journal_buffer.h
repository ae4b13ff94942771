#ifndef SIM_HTTP_JOURNAL_BUFFER_H
#define SIM_HTTP_JOURNAL_BUFFER_H
/* The journal's entries since the cluster was last replaced, for GET /api/journal. */
#include "sim/server/server.h"

struct journal_buffer {
  struct text lines;
  uint64_t first; /* the number of the first line's entry */
};

/* Returns false if memory runs out. */
bool journal_buffer_add(struct journal_buffer *buffer, const struct journal_line *line);

/* Writes the member "entries": those whose number is at least `from`. */
void journal_buffer_json(const struct journal_buffer *buffer, uint64_t from, struct text *json);

#endif
