#include "tests/dashboard/typed_twin.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/words.h"
#include "sim/training/console/session_console.h"
#include "tests/support/small_limits.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Each line begins at a whole hour, because a typed cmdlet may wait where the other does not. */
#define HOUR UINT64_C(3600000000)

static const char *next_line(const char *lines, char line[WORDS_TEXT_MAX]) {
  size_t length = strcspn(lines, "\n");
  (void)snprintf(line, WORDS_TEXT_MAX, "%.*s", (int)length, lines);
  return lines + length + (lines[length] != '\0');
}

/* Returns the digest of all that has happened, or 0 if the console reports an error. */
static uint64_t play(const char *setup, const char *lines, bool typed) {
  char line[WORDS_TEXT_MAX];
  struct session_console console;
  const struct scenario_options options = {.limits = &small_limits};
  struct session *session = session_open(&options, line, sizeof line);
  if (session == NULL || !session_console_open(&console, session))
    abort();
  bool understood = true;
  while (*setup != '\0') {
    setup = next_line(setup, line);
    (void)session_run(session, line, false);
  }
  while (understood && *lines != '\0') {
    lines = next_line(lines, line);
    if (typed)
      understood = session_console_run(&console, line);
    else
      (void)session_run(session, line, false);
    if (!understood)
      (void)fprintf(stderr, "%s\n%s", line, text_get(&console.errors));
    (void)snprintf(line, sizeof line, "advance %lluus",
                   (unsigned long long)(HOUR - world_now(session_world(session)) % HOUR));
    (void)session_run(session, line, false);
  }
  uint64_t digest = understood ? world_digest(session_world(session)) : 0;
  session_console_close(&console);
  session_close(session);
  return digest;
}

bool typed_twin_agrees(const char *setup, const char *lines) {
  bool agrees = play(setup, lines, true) == play(setup, lines, false);
  if (!agrees)
    (void)fprintf(stderr, "typed, this has another effect:\n%s\n", lines);
  return agrees;
}
