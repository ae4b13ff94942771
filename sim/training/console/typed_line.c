#include "sim/training/console/typed_line.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/language/words.h"
#include "sim/text/characters.h"
#include <stdio.h>
#include <string.h>

enum { FIRST_WORD_SIZE = 64 };

static const struct scenario_word *first_word(const char *line) {
  char word[FIRST_WORD_SIZE];
  line += strspn(line, " \t");
  (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(line, " \t|;"), line);
  return word[0] == '(' ? NULL : scenario_word_find(word);
}

bool typed_line_is_simulators(const char *line) {
  const struct scenario_word *word = first_word(line);
  const char *second = line + strspn(line, " \t");
  second += strcspn(second, " \t");
  second += strspn(second, " \t");
  if (word != NULL && strcmp(word->name, "switch") == 0 && (*second == '(' || *second == '-'))
    return false; /* PowerShell's keyword */
  return (word != NULL && !word->cmdlet) || gap_command_of(line) != GAP_COMMAND_NONE;
}

/* The first of `characters` that is not in quotes, or the first $ or ` that is not in single ones.
 * NULL if there is none. */
static const char *first_special(const char *text, const char *characters) {
  int open = '\0';
  for (const char *at = text; *at != '\0'; at++) {
    int mark = words_quote_size(at, '"') > 0 ? '"' : words_quote_size(at, '\'') > 0 ? '\'' : '\0';
    if (mark != '\0' && (open == '\0' || open == mark))
      open = open == '\0' ? mark : '\0';
    else if (*at == '\n' || (open != '\'' && (*at == '$' || *at == '`')) ||
             (open == '\0' && strchr(characters, *at) != NULL))
      return at;
  }
  return NULL;
}

bool typed_line_is_plain(const char *line, const char *cmdlet) {
  const struct scenario_word *word = first_word(line);
  return word != NULL && strcmp(word->name, cmdlet) == 0 &&
         first_special(line, "(){}@|;&<>#") == NULL;
}

bool typed_line_has_block(const char *text) {
  for (const char *at = text; (at = strchr(at, '{')) != NULL; at++)
    if (at == text || strchr("@'\"", at[-1]) == NULL)
      return true;
  return false;
}

static bool begins_expression(const char *line) {
  char begin[sizeof "(Get-Cluster"];
  (void)snprintf(begin, sizeof begin, "%s", line + strspn(line, " \t"));
  return object_name_is(begin, "(Get-Cluster");
}

static bool is_letter(char c) {
  return text_lower(c) >= 'a' && text_lower(c) <= 'z';
}

static bool calls_cmdlet(const char *value) {
  return utf8_after_prefix(value, "Get-", false) != NULL ||
         utf8_after_prefix(value, "New-", false) != NULL ||
         utf8_after_prefix(value, "Read-", false) != NULL;
}

/* A word that begins with a digit is left to PowerShell if it is more than digits: 1GB, 0x10. */
static bool is_literal(const char *value) {
  const char *special = first_special(value, "(){}[]@|;&<>#+*/%=!");
  if (strncmp(value, "@(", 2) == 0) {
    special = first_special(value + 2, "(){}[]@|;&<>#+*/%=!");
    special = special != NULL && strcmp(special, ")") == 0 ? NULL : value;
  }
  /* A scenario splits a string at its commas, and joins it with whatever follows. */
  if ((value[0] == '"' || value[0] == '\'') &&
      (strchr(value, ',') != NULL || strchr(value + 1, value[0]) != value + strlen(value) - 1))
    return false;
  const char *dash = first_special(value, "-");
  bool is_number = value[0] >= '0' && value[0] <= '9';
  return value[0] != '\0' && special == NULL && !object_name_is(value, "hostname") &&
         (dash == NULL || (dash > value && is_letter(dash[-1]) && !calls_cmdlet(value))) &&
         (!is_number || value[strspn(value, "0123456789 ")] == '\0');
}

bool typed_line_is_plain_assignment(const char *line) {
  if (!begins_expression(line))
    return false;
  const char *at = first_special(strchr(line, '(') + 1, "(){}@|;&<>#,*?");
  if (at == NULL || strncmp(at, ").", 2) != 0 || !is_letter(at[2]))
    return false;
  if (strcspn(line + strspn(line, " \t"), " )") != strlen("(Get-Cluster") &&
      memchr(strchr(line, '('), ' ', (size_t)(at - strchr(line, '('))) == NULL)
    return false; /* without a name, it stands for several objects */
  for (at += 2; is_letter(*at) || (*at >= '0' && *at <= '9');)
    at++;
  at += strspn(at, " \t");
  return *at == '=' && is_literal(at + 1 + strspn(at + 1, " \t"));
}

/* A scenario would store these as text: "by $HOME", and what is assigned unless it is plain. */
static bool computes(const char *line) {
  const char *value = begins_expression(line) ? strchr(line, '=') : NULL;
  for (const char *at = line; (at = strchr(at, '$')) != NULL; at++)
    if ((is_letter(at[1]) || (at[1] != '\0' && strchr("_?({", at[1]) != NULL)) &&
        utf8_after_prefix(at, "$true", false) == NULL &&
        utf8_after_prefix(at, "$false", false) == NULL)
      return true;
  return value != NULL && (strpbrk(value + 1, "=[('\"") != NULL || strstr(value, " -") != NULL ||
                           calls_cmdlet(value + 1 + strspn(value + 1, " \t")));
}

bool typed_line_may_be_scenarios(const char *line) {
  struct words words;
  size_t column = 0;
  if ((first_word(line) == NULL && !begins_expression(line)) || strchr(line, '\n') != NULL ||
      computes(line) || words_split(line, &words, &column) != NULL ||
      words_is(&words, words.count - 1, "|"))
    return false;
  for (size_t i = 0; i < words.count; i++) {
    const struct word *word = &words.word[i];
    bool is_table = strncmp(word->text, "@{", 2) == 0;
    bool is_constant = object_name_is(word->text, "$true") || object_name_is(word->text, "$false");
    const char *text = word->text + (is_table ? 2 : i == 0);
    if (strpbrk(text, word->quoted || is_constant ? "" : "$({<>") != NULL ||
        (!word->quoted && text[0] == '@') ||
        (i + 1 == words.count && !word->quoted && word->text[strlen(word->text) - 1] == ','))
      return false;
    if (i > 0 && words_is(&words, i - 1, "|") && scenario_word_find(word->text) == NULL)
      return false;
  }
  return true;
}

size_t typed_line_shown_length(const char *line) {
  size_t length = strlen(line), added = strlen(TYPED_LINE_ADDITION);
  return length > added && strcmp(line + length - added, TYPED_LINE_ADDITION) == 0 ? length - added
                                                                                   : length;
}
