#include "sim/scenario/language/transcript.h"
#include "sim/scenario/language/program_version.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"
#include "sim/text/text.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

bool transcript_add(struct transcript *transcript, const char *command, const char *output,
                    bool with_previous) {
  assert(command != NULL && output != NULL);
  if (transcript->count == transcript->room) {
    size_t room = transcript->room == 0 ? 32 : transcript->room * 2;
    struct transcript_line *grown = realloc(transcript->lines, room * sizeof *grown);
    if (grown == NULL)
      return false;
    transcript->lines = grown;
    transcript->room = room;
  }
  struct transcript_line line = {text_duplicate(command), text_duplicate(output), with_previous, 0};
  if (line.command == NULL || line.output == NULL) {
    free(line.command);
    free(line.output);
    return false;
  }
  transcript->lines[transcript->count++] = line;
  return true;
}

bool transcript_copy(struct transcript *to, const struct transcript *from, size_t count) {
  assert(to->count == 0 && count <= from->count);
  for (size_t i = 0; i < count; i++) {
    const struct transcript_line *line = &from->lines[i];
    if (!transcript_add(to, line->command, line->output, line->with_previous)) {
      transcript_free(to);
      return false;
    }
    to->lines[i].began = line->began;
  }
  return true;
}

size_t transcript_without_last(const struct transcript *transcript) {
  size_t count = transcript->count;
  while (count > 0 && transcript->lines[count - 1].with_previous)
    count--;
  return count > 0 ? count - 1 : transcript->count;
}

void transcript_write_line(const char *command, const char *output, struct text *text) {
  if (strncmp(command, "language ", strlen("language ")) == 0)
    return; /* the first line says it */
  text_format(text, "%s\n", command);
  if (output[0] != '\0')
    text_format(text, "----\n%s\n", output);
}

void transcript_save(const struct transcript *transcript, struct text *text) {
  struct words words;
  text_format(text, "language %d\n" TRANSCRIPT_SAVED_BY "%s\n", SCENARIO_LANGUAGE,
              program_version());
  for (size_t i = 0; i < transcript->count; i++) {
    const struct transcript_line *line = &transcript->lines[i];
    if (!words_begin(line->command, "defaults", &words) &&
        strncmp(line->command, TRANSCRIPT_SAVED_BY, strlen(TRANSCRIPT_SAVED_BY)) != 0)
      transcript_write_line(line->command, line->output, text);
  }
}

void transcript_shorten(struct transcript *transcript, size_t count) {
  assert(count <= transcript->count);
  for (size_t i = count; i < transcript->count; i++) {
    free(transcript->lines[i].command);
    free(transcript->lines[i].output);
  }
  transcript->count = count;
}

void transcript_free(struct transcript *transcript) {
  transcript_shorten(transcript, 0);
  free(transcript->lines);
  *transcript = (struct transcript){0};
}
