#include "sim/scenario/commands/mistaken_words.h"
#include "sim/text/characters.h"
#include <stdio.h>
#include <string.h>

/* The lists are separated by blanks, and ignore case. */
static const struct mistake {
  const char *contexts; /* one of these words stands `distance` places before the mistake */
  size_t distance;
  const char *typed, *meant;
} mistakes[] = {
    {"fault faults", 1, "host node", "host"},
    {"check await ever never while unless after before stopped started paused resumed drained "
     "targeted crashed forced added removed changed validated",
     1, "node host", "node"},
    {"for held", 2, "node host", "node"},
    {"vm", 2, "VmState State Status", "VmState"},
    {"vm", 2, "ComputerName OwnerNode Owner Node Host", "ComputerName"},
    {"node group role resource", 2, "State Status VmState", "State"},
    {"group role resource", 2, "OwnerNode Owner ComputerName Node Host", "OwnerNode"},
};

static const char *meant_word(const struct words *words, size_t at) {
  const char *typed = words->word[at].text;
  for (size_t i = 0; i < sizeof mistakes / sizeof mistakes[0]; i++) {
    const struct mistake *row = &mistakes[i];
    if (row->distance <= at && utf8_is_listed(typed, row->typed) &&
        utf8_is_listed(words->word[at - row->distance].text, row->contexts))
      return strcmp(row->meant, typed) != 0 ? row->meant : NULL;
  }
  return NULL;
}

void mistaken_word_suggest(struct scenario *scenario, const char *line) {
  struct words words;
  size_t column = 0, at = 0;
  if (words_split(line, &words, &column) != NULL)
    return;
  while (at < words.count && words.word[at].column != scenario->error_column)
    at++;
  const char *meant = at < words.count && !words.word[at].quoted ? meant_word(&words, at) : NULL;
  if (meant == NULL)
    return;
  size_t before = words.word[at].column - 1, used = strlen(scenario->error);
  size_t room = sizeof scenario->error - used;
  int length = snprintf(scenario->error + used, room, "; did you mean '%.*s%s%s'?", (int)before,
                        line, meant, line + before + strlen(words.word[at].text));
  if (length < 0 || (size_t)length >= room) /* half a line would mislead */
    scenario->error[used] = '\0';
}
