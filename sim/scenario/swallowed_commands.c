#include "sim/scenario/swallowed_commands.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/language/words.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/text/suggestion.h"
#include <stdio.h>
#include <string.h>

static const char *next_text_line(const char *line) {
  line += strcspn(line, "\n");
  return line + (*line == '\n');
}

/* Some output begins with a command's name, as that of `show` does.  If the command still prints a
 * line with that first word, the expected line is an earlier form of it. */
static bool prints_first_word(const char *output, const char *line) {
  size_t length = strcspn(line, " \t");
  for (; *output != '\0'; output = next_text_line(output)) {
    output += strspn(output, " \t");
    if (strcspn(output, " \t\n") == length && strncmp(output, line, length) == 0)
      return true;
  }
  return false;
}

static bool is_misspelt_assertion(const struct words *words) {
  struct suggestion similar = {.typed = words->word[0].text};
  suggestion_consider(&similar, "check");
  suggestion_consider(&similar, "await");
  return words->count > 2 && (similar.best != NULL ||
                              (words_is(words, 0, "assert") &&
                               property_reading_kind(words->word[1].text) != OBJECT_KIND_COUNT));
}

static bool looks_like_command(const char *line) {
  struct words words;
  size_t column = 0;
  if (line[0] == '#' || strncmp(line, "(Get-", strlen("(Get-")) == 0)
    return true;
  if (words_split(line, &words, &column) != NULL || words.count == 0)
    return false;
  /* These are output: "Start-VM : ...", "check failed: ..." and "needs 24 bytes". */
  if (words_is(&words, 1, ":") || words_is(&words, 1, "failed:") ||
      (words_is(&words, 0, "needs") && words.count > 2))
    return false;
  return scenario_word_find(words.word[0].text) != NULL || is_misspelt_assertion(&words);
}

bool swallowed_commands_report(const char *path, const struct scenario_command *command,
                               const char *output, struct text *report) {
  char line[WORDS_TEXT_MAX / 2];
  size_t number = command->line + 2; /* after the command and its ---- */
  for (const char *at = command->expected; *at != '\0'; at = next_text_line(at), number++) {
    at += strspn(at, " \t");
    (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    bool is_assertion = strncmp(line, "check ", strlen("check ")) == 0;
    if (!looks_like_command(line) || (!is_assertion && prints_first_word(output, line)))
      continue;
    text_format(report,
                "%s:%zu: from here on these lines are commands or comments, but they count as "
                "expected output and do not run; an empty line must end the output before them\n",
                command->path != NULL ? command->path : path, number);
    return true;
  }
  return false;
}
