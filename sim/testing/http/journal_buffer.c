#include "sim/testing/http/journal_buffer.h"
#include "sim/text/json_writer.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

static char **line_at(const struct journal_buffer *buffer, uint64_t number) {
  assert(buffer->capacity > 0);
  return &buffer->lines[number % buffer->capacity];
}

static void drop_oldest(struct journal_buffer *buffer) {
  char *line = *line_at(buffer, buffer->first++);
  buffer->bytes -= strlen(line);
  free(line);
}

void journal_buffer_free(struct journal_buffer *buffer) {
  while (buffer->first < buffer->end)
    drop_oldest(buffer);
  free(buffer->lines);
  *buffer = (struct journal_buffer){0};
}

static bool reserve_line(struct journal_buffer *buffer) {
  if (buffer->end - buffer->first < buffer->capacity)
    return true;
  struct journal_buffer grown = *buffer;
  grown.capacity = buffer->capacity == 0 ? 64 : 2 * buffer->capacity;
  grown.lines = malloc(grown.capacity * sizeof *grown.lines);
  if (grown.lines == NULL)
    return false;
  for (uint64_t number = buffer->first; number < buffer->end; number++)
    *line_at(&grown, number) = *line_at(buffer, number);
  free(buffer->lines);
  *buffer = grown;
  return true;
}

static bool is_full(const struct journal_buffer *buffer, size_t size) {
  return buffer->first < buffer->end && (buffer->end - buffer->first >= SERVER_KEPT_ENTRIES ||
                                         buffer->bytes + size > JOURNAL_BUFFER_BYTES);
}

bool journal_buffer_add(struct journal_buffer *buffer, const struct journal_line *line) {
  size_t size = strlen(line->json);
  if (line->replaces_cluster) {
    journal_buffer_free(buffer);
    buffer->begin = buffer->first = buffer->end = line->number;
  }
  while (!line->is_of_lab && is_full(buffer, size))
    drop_oldest(buffer);
  char *copy = reserve_line(buffer) ? text_duplicate(line->json) : NULL;
  if (copy == NULL)
    return false;
  *line_at(buffer, buffer->end++) = copy;
  buffer->bytes += size;
  return true;
}

void journal_buffer_json(const struct journal_buffer *buffer, uint64_t from, struct text *json) {
  uint64_t wanted = from > buffer->begin ? from : buffer->begin;
  uint64_t first = wanted > buffer->first ? wanted : buffer->first;
  json_put_number(json, "lost", first - wanted);
  json_begin_array(json, "entries");
  for (uint64_t number = first; number < buffer->end; number++) {
    text_add(json, number > first ? "," : "");
    text_add(json, *line_at(buffer, number));
  }
  json_end_array(json);
}
