#include "tools/command/common/command_line.h"
#include "sim/text/suggestion.h"
#include "tools/command/subcommands.h"
#include <assert.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { OPTIONS_MAX = 64, FIRST_CODE = 256 /* above the codes of errors and short options */ };

struct given_option subcommand_option(const struct subcommand *command, size_t index) {
  for (const struct option_group *group = command->groups; group->options != NULL; group++)
    for (const struct command_option *option = group->options; option->name != NULL; option++)
      if (index-- == 0)
        return (struct given_option){.group = group, .option = option};
  return (struct given_option){0};
}

static int refuse_value(const struct subcommand *command, const struct command_option *option,
                        const char *value) {
  struct text error = {0};
  option_refuse(option, value, &error);
  int result = complain("%s: %s", command->name, text_get(&error));
  text_free(&error);
  return result;
}

/* Whether `argument` is this option, with or without "=value". */
static bool spells(const char *argument, const struct command_option *option) {
  size_t length = strcspn(argument, "=");
  return length == strlen(option->name) && strncmp(argument, option->name, length) == 0;
}

static int refuse_option(const struct subcommand *command, const char *argument) {
  char name[128];
  snprintf(name, sizeof name, "%.*s", (int)strcspn(argument, "="), argument);
  struct suggestion suggestion = {.typed = name};
  const struct command_option *option = NULL;
  for (size_t i = 0; (option = subcommand_option(command, i).option) != NULL; i++) {
    if (spells(argument, option))
      return option->value != NULL ? refuse_value(command, option, NULL)
                                   : complain("%s: %s takes no value", command->name, name);
    suggestion_consider(&suggestion, option->name);
  }
  suggestion_consider(&suggestion, "--help");
  if (suggestion.best != NULL)
    return complain("%s: unknown option '%s'; did you mean '%s'?", command->name, argument,
                    suggestion.best);
  return complain("%s: unknown option '%s'; 'wsfcsim %s --help' lists the options", command->name,
                  argument, command->name);
}

static bool take_option(struct command_line *line, int count, char **arguments,
                        const struct option *table) {
  const char *argument = arguments[optind];
  int code = getopt_long(count, arguments, "+:", table, NULL);
  struct given_option given = {0};
  if (code >= FIRST_CODE)
    given = subcommand_option(line->command, (size_t)(code - FIRST_CODE));
  /* Abbreviations are refused: a script that used one would break when an option is added. */
  if (given.option == NULL || !spells(argument, given.option))
    return false;
  given.value = given.option->value != NULL ? optarg : NULL;
  line->options[line->option_count++] = given;
  return true;
}

int command_line_parse(const struct subcommand *command, int count, char **arguments,
                       struct command_line *line) {
  struct option table[OPTIONS_MAX + 1] = {0};
  const struct command_option *option = NULL;
  for (size_t i = 0; (option = subcommand_option(command, i).option) != NULL; i++) {
    assert(i < OPTIONS_MAX);
    table[i] = (struct option){.name = option->name + 2,
                               .has_arg = option->value != NULL ? required_argument : no_argument,
                               .val = FIRST_CODE + (int)i};
  }
  *line = (struct command_line){.command = command,
                                .options = calloc((size_t)count, sizeof *line->options),
                                .operands = calloc((size_t)count, sizeof *line->operands)};
  if (line->options == NULL || line->operands == NULL)
    return complain("out of memory");
  bool options_ended = false;
  int result = EXIT_AS_EXPECTED;
  while (optind < count && !line->wants_help) {
    const char *argument = arguments[optind];
    if (!options_ended && (strcmp(argument, "--help") == 0 || strcmp(argument, "-h") == 0)) {
      line->wants_help = true;
    } else if (options_ended || strncmp(argument, "--", 2) != 0) {
      /* There are no other short options, so a file's name may begin with one hyphen. */
      line->operands[line->operand_count++] = arguments[optind++];
      line->before_separator += !options_ended;
    } else if (argument[2] == '\0') {
      options_ended = true;
      optind++;
    } else if (!take_option(line, count, arguments, table) && result == EXIT_AS_EXPECTED) {
      result = refuse_option(command, argument); /* a later option may still name a report */
    }
  }
  if (result == EXIT_AS_EXPECTED && !line->wants_help && line->operand_count > 0 &&
      command->operands == OPERANDS_NONE)
    return complain("%s: unknown argument '%s'; 'wsfcsim %s --help' lists the options",
                    command->name, line->operands[0], command->name);
  return result;
}

int command_line_store(const struct command_line *line, void *settings) {
  for (size_t i = 0; i < line->option_count; i++) {
    struct given_option *given = &line->options[i];
    void *field = (char *)settings + given->group->base + given->option->field;
    const char *value = given->value != NULL
                            ? option_respell(given->option->quantity, given->value, given->spelling)
                            : NULL;
    if (!given->option->read(given->option, value, field))
      return refuse_value(line->command, given->option, given->value);
  }
  return EXIT_AS_EXPECTED;
}

struct given_option command_line_find(const struct command_line *line, const char *name) {
  for (size_t i = line->option_count; i > 0; i--)
    if (strcmp(line->options[i - 1].option->name, name) == 0)
      return line->options[i - 1];
  return (struct given_option){0};
}

void command_line_free(struct command_line *line) {
  free(line->options);
  free(line->operands);
}
