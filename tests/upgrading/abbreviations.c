/* What a release's cmdlets made of each abbreviation, alias, position and piped object.
 *   abbreviations record       prints a line for each cmdlet of this build
 *   abbreviations check FILE   fails if this build gives a recorded word another meaning
 * The words of a line follow the cmdlet's name:
 *   Na[me]        -Na, -Nam and -Name mean -Name
 *   No[de]=Name   -No, -Nod and -Node mean -Name
 *   CN=Name       -CN means -Name
 *   0=Name        the first argument without a name is -Name
 *   |7=Name       piped objects of the enum control_object 7 are -Name */
#include "sim/scenario/cmdlets/parameter_catalog.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/commands/command_table.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORD_SIZE = 128, LINE_SIZE = 8192, POSITIONS = 8, OBJECTS = 256 };

static const char *meaning(const char *cmdlet, const char *word, size_t length) {
  char typed[WORD_SIZE];
  (void)snprintf(typed, sizeof typed, "%.*s", (int)length, word);
  if (typed[0] == '|')
    return parameter_for_objects(cmdlet, (enum control_object)strtoul(typed + 1, NULL, 10));
  if (typed[0] >= '0' && typed[0] <= '9')
    return parameter_at_position(cmdlet, strtoul(typed, NULL, 10));
  return scenario_parameter_meant(cmdlet, typed);
}

static bool means(const char *cmdlet, const char *word, size_t length, const char *name) {
  const char *meant = meaning(cmdlet, word, length);
  return meant != NULL && strcmp(meant, name) == 0;
}

/* --- recording --- */

/* `word` is a name or an alias. */
static void record_prefixes(const char *cmdlet, const char *word, size_t length) {
  const char *name = meaning(cmdlet, word, length);
  size_t shortest = length;
  if (name == NULL)
    return;
  while (shortest > 1 && means(cmdlet, word, shortest - 1, name))
    shortest--;
  printf(" %.*s[%.*s]", (int)shortest, word, (int)(length - shortest), word + shortest);
  if (strlen(name) != length || strncmp(name, word, length) != 0)
    printf("=%s", name);
  for (size_t i = 1; i < shortest; i++)
    if (means(cmdlet, word, i, name))
      printf(" %.*s=%s", (int)i, word, name);
}

static void record_parameters(const char *cmdlet, const struct catalog_cmdlet *rows) {
  for (const struct catalog_parameter *row = rows->first; row != rows->end; row++) {
    record_prefixes(cmdlet, row->name, strlen(row->name));
    for (const char *alias = row->aliases; alias != NULL && *alias != '\0';) {
      size_t length = strcspn(alias, " ");
      record_prefixes(cmdlet, alias, length);
      alias += length + (alias[length] == ' ');
    }
  }
}

static void record_released_alias(const char *cmdlet, const char *alias, const char *name) {
  if (means(cmdlet, alias, strlen(alias), name))
    printf(" %s=%s", alias, name);
}

static void record_numbers(const char *cmdlet, const char *sign, int count) {
  char word[WORD_SIZE];
  for (int i = 0; i < count; i++) {
    (void)snprintf(word, sizeof word, "%s%d", sign, i);
    const char *name = meaning(cmdlet, word, strlen(word));
    if (name != NULL)
      printf(" %s=%s", word, name);
  }
}

static void record_cmdlet(const char *cmdlet) {
  printf("%s", cmdlet);
  record_parameters(cmdlet, catalog_cmdlet_find(cmdlet));
  record_parameters(cmdlet, &catalog_cmdlets[0]); /* the common parameters */
#define ALIAS(cmdlets, alias, name) record_released_alias(cmdlet, alias, name);
#include "sim/scenario/cmdlets/released_aliases.def"
#undef ALIAS
  record_numbers(cmdlet, "", POSITIONS);
  record_numbers(cmdlet, "|", OBJECTS);
  putchar('\n');
}

/* --- checking --- */

static size_t checked, changed;

static void expect(const char *cmdlet, const char *word, size_t length, const char *name) {
  checked++;
  if (means(cmdlet, word, length, name))
    return;
  const char *meant = meaning(cmdlet, word, length);
  printf("%s: %.*s meant -%s, and now means %s\n", cmdlet, (int)length, word, name,
         meant != NULL ? meant : "nothing");
  changed++;
}

static void check_word(const char *cmdlet, const char *word) {
  char name[WORD_SIZE];
  size_t length = strcspn(word, "=[");
  const char *rest = word + length + (word[length] != '\0');
  if (word[length] == '=') {
    expect(cmdlet, word, length, rest);
    return;
  }
  (void)snprintf(name, sizeof name, "%.*s%.*s", (int)length, word, (int)strcspn(rest, "]"), rest);
  const char *other = strchr(rest, '=');
  for (; length <= strlen(name); length++)
    expect(cmdlet, name, length, other != NULL ? other + 1 : name);
}

static int check(const char *path) {
  static char line[LINE_SIZE];
  FILE *file = fopen(path, "r");
  if (file == NULL) {
    perror(path);
    return EXIT_FAILURE;
  }
  while (fgets(line, sizeof line, file) != NULL) {
    const char *cmdlet = strtok(line, " \r\n");
    for (const char *word = NULL; (word = strtok(NULL, " \r\n")) != NULL;)
      check_word(cmdlet, word);
  }
  (void)fclose(file);
  printf("%zu of %zu words have changed their meaning\n", changed, checked);
  return checked > 0 && changed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

int main(int count, char **arguments) {
  if (count == 3 && strcmp(arguments[1], "check") == 0)
    return check(arguments[2]);
  if (count != 2 || strcmp(arguments[1], "record") != 0) {
    (void)fputs("usage: abbreviations record | check FILE\n", stderr);
    return EXIT_FAILURE;
  }
  for (size_t i = 0; i < scenario_word_count(); i++)
    if (scenario_word_at(i).cmdlet)
      record_cmdlet(scenario_word_at(i).name);
  return EXIT_SUCCESS;
}
