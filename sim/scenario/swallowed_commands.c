#include "sim/scenario/swallowed_commands.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/language/words.h"
#include "sim/text/characters.h"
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

static bool begins_with(const char *text, const char *start) {
  return utf8_after_prefix(text, start, true) != NULL;
}

/* A misspelt cmdlet, or one that scenarios lack but whose verb they have. */
static bool resembles_cmdlet(const char *word) {
  struct suggestion similar = {.typed = word};
  size_t verb = strcspn(word, "-");
  if (word[verb] != '-' || strpbrk(word, "0123456789") != NULL)
    return false;
  for (size_t i = 0; i < scenario_word_count(); i++) {
    if (strncmp(scenario_word_at(i).name, word, verb + 1) == 0)
      return true;
    suggestion_consider(&similar, scenario_word_at(i).name);
  }
  return similar.best != NULL || strstr(word, "-Wsfcsim") != NULL;
}

/* The second word of these is in lower case, unlike the second column of most tables. */
static bool resembles_assertion_or_fault(const char *word, const char *rest) {
  struct suggestion similar = {.typed = word};
  suggestion_consider(&similar, "check");
  suggestion_consider(&similar, "await");
  suggestion_consider(&similar, "fault");
  return *rest >= 'a' && *rest <= 'z' && (similar.best != NULL || strcmp(word, "assert") == 0);
}

/* The line is not split into words, because it may lack a closing quote. */
static bool looks_like_command(const char *line) {
  char word[64];
  size_t length = strcspn(line, " \t");
  const char *rest = line + length + strspn(line + length, " \t");
  if (line[0] == '#' || line[0] == '$' || begins_with(line, "(Get-"))
    return true;
  /* These are output: "Start-VM : ...", "check failed: ..." and "needs 24 bytes". */
  if (*rest == ':' || begins_with(rest, "failed:") || begins_with(line, "needs "))
    return false;
  (void)snprintf(word, sizeof word, "%.*s", (int)length, line);
  return scenario_word_find(word) != NULL || resembles_cmdlet(word) ||
         resembles_assertion_or_fault(word, rest);
}

bool swallowed_commands_report(const char *path, const struct scenario_command *command,
                               const char *output, struct text *report) {
  char line[WORDS_TEXT_MAX / 2];
  size_t number = command->line + 2; /* after the command and its ---- */
  for (const char *at = command->expected; *at != '\0'; at = next_text_line(at), number++) {
    at += strspn(at, " \t");
    (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    bool is_assertion = begins_with(line, "check ");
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
