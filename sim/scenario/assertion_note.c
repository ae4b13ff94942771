#include "sim/scenario/assertion_note.h"
#include "sim/text/terminal_safety.h"
#include <stdio.h>
#include <string.h>

enum { NOTES_REMEMBERED = 8, NOTE_REMEMBERED_SIZE = 256 };

/* A program that polls may repeat several assertions in turn. */
static bool is_new_note(const char *note) {
  static _Thread_local char recent[NOTES_REMEMBERED][NOTE_REMEMBERED_SIZE];
  static _Thread_local size_t count;
  for (size_t i = 0; i < NOTES_REMEMBERED; i++)
    if (strncmp(recent[i], note, NOTE_REMEMBERED_SIZE - 1) == 0)
      return false;
  (void)snprintf(recent[count++ % NOTES_REMEMBERED], NOTE_REMEMBERED_SIZE, "%s", note);
  return true;
}

void assertion_note_print(const char *line, const struct text *note) {
  if (note->used == 0 || !is_new_note(text_get(note)))
    return;
  struct text message = {.bytes = NULL};
  text_format(&message, "wsfcsim: %s: note: %s\n", line, text_get(note));
  terminal_write_safely(stderr, text_get(&message));
  text_free(&message);
}
