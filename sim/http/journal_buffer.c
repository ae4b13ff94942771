#include "sim/http/journal_buffer.h"
#include "sim/text/json_writer.h"
#include <string.h>

bool journal_buffer_add(struct journal_buffer *buffer, const struct journal_line *line) {
  if (line->replaces_cluster) {
    text_free(&buffer->lines);
    buffer->first = line->number;
  }
  text_format(&buffer->lines, "%s\n", line->json);
  return !buffer->lines.failed;
}

void journal_buffer_json(const struct journal_buffer *buffer, uint64_t from, struct text *json) {
  const char *separator = "";
  uint64_t number = buffer->first;
  json_begin_array(json, "entries");
  for (const char *line = text_get(&buffer->lines); *line != '\0';
       line += strcspn(line, "\n") + 1) {
    if (number++ < from)
      continue;
    text_add(json, separator);
    text_add_n(json, line, strcspn(line, "\n"));
    separator = ",";
  }
  json_end_array(json);
}
