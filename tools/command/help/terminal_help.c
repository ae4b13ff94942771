#include "tools/command/help/terminal_help.h"
#include "sim/scenario/command_help.h"
#include "sim/scenario/help_topics.h"
#include "sim/text/help_text.h"
#include "tools/command/help/help_sentences.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

enum { HELP_COLUMN = 24 };

static int print_and_free(struct text *out) {
  bool failed = out->failed;
  fputs(text_get(out), stdout);
  text_free(out);
  return failed ? complain("help: out of memory") : EXIT_AS_EXPECTED;
}

/* The uses stand in a column and not above their commands, so that the list fits on 24 lines. */
int terminal_help_overview(void) {
  static const char *const uses[] = {
#define SUBCOMMAND(use, name) #use,
#include "tools/command/subcommands.def"
#undef SUBCOMMAND
  };
  puts("wsfcsim simulates Windows failover clusters and Hyper-V's live migration.\n"
       "Usage: wsfcsim COMMAND [ARGUMENTS] | help COMMAND | --version");
  for (size_t i = 0; subcommands[i] != NULL; i++) {
    bool is_first = i == 0 || strcmp(uses[i], uses[i - 1]) != 0;
    printf("%-10s %-13s %s\n", is_first ? uses[i] : "", subcommands[i]->name,
           subcommands[i]->summary);
  }
  return EXIT_AS_EXPECTED;
}

static void add_option(struct text *out, const struct command_option *option) {
  struct text term = {0};
  text_add(&term, option->name);
  if (option->value != NULL)
    text_format(&term, " %s", option->value);
  help_text_pair(out, text_get(&term), option->help, HELP_COLUMN);
  out->failed = out->failed || term.failed;
  text_free(&term);
}

int terminal_help_subcommand(const struct subcommand *command) {
  struct text out = {0};
  for (size_t i = 0; command->usages[i] != NULL; i++)
    text_format(&out, "%-6s wsfcsim %s %s\n", i == 0 ? "Usage:" : "", command->name,
                command->usages[i]);
  text_add(&out, "\n");
  help_text_wrap(&out, command->description, 0, 0);
  for (const struct option_group *group = command->groups; group->options != NULL; group++) {
    if (group->title != NULL)
      text_format(&out, "\n%s:\n", group->title);
    for (const struct command_option *option = group->options; option->name != NULL; option++)
      add_option(&out, option);
  }
  text_add(&out, "\nExamples:\n");
  for (size_t i = 0; i < EXAMPLE_COUNT; i++) {
    text_format(&out, "  wsfcsim %s\n      ", command->examples[i].arguments);
    help_text_wrap(&out, command->examples[i].effect, 6, 6);
  }
  return print_and_free(&out);
}

void terminal_help_add_topics(struct text *out, const struct scenario_word *word) {
  const char *topic = NULL;
  for (size_t i = 0; (topic = help_topic_name(word->name, i)) != NULL; i++) {
    text_add(out, i > 0 ? "\n" : "");
    (void)help_topic_add(out, word, topic);
  }
}

int terminal_help_groups(void) {
  struct text out = {0};
  command_help_overview(&(struct own_commands){0}, &out);
  return print_and_free(&out);
}

int terminal_help_language(void) {
  struct text out = {0};
  help_text_wrap(&out, "The scenario language. " HELP_TEXT_LANGUAGE, 0, 0);
  text_add(&out, "\n");
  for (size_t i = 0; i < scenario_word_count(); i++) {
    struct scenario_word word = scenario_word_at(i);
    help_text_add(&out, word.usage, word.help);
    if (help_topic_name(word.name, 0) != NULL) {
      text_add(&out, "\n");
      terminal_help_add_topics(&out, &word);
      text_add(&out, "\n");
    }
  }
  return print_and_free(&out);
}

int terminal_help_command(const char *name) {
  struct text out = {0};
  (void)command_help_explain(&(struct own_commands){0}, name, &out);
  return print_and_free(&out);
}

int terminal_help_topic(const struct scenario_word *word, const char *topic) {
  struct text out = {0};
  if (!help_topic_add(&out, word, topic))
    return complain("help: %s has no topic '%s'; 'wsfcsim help %s' lists its topics", word->name,
                    topic, word->name);
  return print_and_free(&out);
}
