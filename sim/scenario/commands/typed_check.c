#include "sim/scenario/commands/typed_check.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/language/interrupted_line.h"
#include <stdio.h>
#include <string.h>

static bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static bool begins_with_verb(const char *text) {
  size_t letters = 0;
  while (is_letter(text[letters]))
    letters++;
  return letters > 0 && text[letters] == '-';
}

/* Ignores case, as PowerShell does. A verb must be whole: Remove-VM does not contain "Move-". */
static bool contains(const char *line, const char *text) {
  size_t length = strlen(text);
  char part[NAME_BYTES_MAX];
  bool is_verb = begins_with_verb(text);
  for (const char *at = line; strlen(at) >= length; at++) {
    if (is_verb && at > line && is_letter(at[-1]))
      continue;
    snprintf(part, sizeof part, "%.*s", (int)length, at);
    if (object_name_equal(part, text))
      return true;
  }
  return false;
}

/* The line as it was understood: one blank between words, and parameters by their whole names. */
static bool means(const char *line, const char *text) {
  struct words words;
  char whole[2 * WORDS_TEXT_MAX] = "";
  size_t column = 0, used = 0, cmdlet = 0;
  if (words_split(scenario_line_command(line), &words, &column) != NULL)
    return false;
  for (size_t i = 0; i < words.count && used < sizeof whole; i++) {
    const char *word = words.word[i].text, *name = NULL;
    if (word[0] == '-' && !words.word[i].quoted)
      name = scenario_parameter_meant(words.word[cmdlet].text, word + 1);
    if (words_is(&words, i, "|"))
      cmdlet = i + 1;
    used += (size_t)snprintf(whole + used, sizeof whole - used, "%s%s ", name != NULL ? "-" : "",
                             name != NULL ? name : word);
  }
  return contains(whole, text);
}

void typed_check_command(void *context, const char *line) {
  struct course_sight *sight = context;
  if (sight->command.found[0] == '\0' &&
      (contains(line, sight->command.forbidden) || means(line, sight->command.forbidden)))
    snprintf(sight->command.found, sizeof sight->command.found, "%s", line);
}

bool typed_check_begin(struct scenario *scenario, const struct words *words,
                       struct course_sight *sight) {
  sight->command.forbidden = words->word[3].text;
  return (sight->command.forbidden[0] != '\0' && object_text_is_utf8(sight->command.forbidden) &&
          strlen(sight->command.forbidden) < NAME_BYTES_MAX) ||
         scenario_bad(scenario, words->word[3].column, "expected a part of a command");
}

void typed_check_end(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                     struct text *output) {
  (void)world, (void)lasted;
  if (sight->command.found[0] != '\0')
    text_format(output, "check failed: %s\n", sight->command.found);
}
