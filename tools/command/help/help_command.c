/* wsfcsim help: selects the topic and the format. */
#include "sim/scenario/command_help.h"
#include "sim/scenario/help_topics.h"
#include "sim/text/suggestion.h"
#include "tools/command/common/options.h"
#include "tools/command/help/bash_completion.h"
#include "tools/command/help/manual.h"
#include "tools/command/help/markdown_reference.h"
#include "tools/command/help/terminal_help.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

static int explain_subcommand(const struct subcommand *command) {
  int result = terminal_help_subcommand(command);
  if (command != &run_subcommand || result != EXIT_AS_EXPECTED)
    return result;
  putchar('\n'); /* released versions document "help run" as the list of the language */
  return terminal_help_groups();
}

static int explain_command(const char *topic) {
  struct suggestion suggestion = {.typed = topic};
  for (size_t i = 0; subcommands[i] != NULL; i++) {
    if (strcmp(topic, subcommands[i]->name) == 0)
      return explain_subcommand(subcommands[i]);
    suggestion_consider(&suggestion, subcommands[i]->name);
  }
  if (scenario_word_find(topic) != NULL || strcmp(topic, COMMAND_HELP_ALL) == 0)
    return terminal_help_command(topic);
  for (size_t i = 0; i < scenario_word_count(); i++)
    suggestion_consider(&suggestion, scenario_word_at(i).name);
  if (suggestion.best != NULL)
    return complain("help: unknown topic '%s'; did you mean '%s'?", topic, suggestion.best);
  return complain("help: unknown topic '%s'; 'wsfcsim help help' lists the topics", topic);
}

static int help_command(const struct command_line *line) {
  bool markdown = false;
  const char *topic = line->operands[0];
  int result = command_line_store(line, &markdown);
  if (result != EXIT_AS_EXPECTED)
    return result;
  const struct scenario_word *word = topic != NULL ? scenario_word_find(topic) : NULL;
  if (line->operand_count == 2 && !markdown && word != NULL &&
      help_topic_name(word->name, 0) != NULL)
    return terminal_help_topic(word, line->operands[1]);
  if (line->operand_count > 1)
    return complain("help: expected one topic, not '%s' too", line->operands[1]);
  bool language = topic != NULL && strcmp(topic, "language") == 0;
  if (markdown && topic != NULL && !language)
    return complain("help: --markdown takes no topic, or the topic language");
  if (markdown)
    (language ? markdown_reference_language : markdown_reference_command_line)();
  else if (topic == NULL)
    result = terminal_help_overview();
  else if (language)
    result = terminal_help_language();
  else if (strcmp(topic, "man") == 0)
    manual_print();
  else if (strcmp(topic, "completion") == 0)
    bash_completion_print();
  else
    result = explain_command(topic);
  return result;
}

static const struct command_option option_table[] = {
    {"--markdown", .read = option_flag,
     .help = "Prints the reference of the command line, or of the language, as Markdown."},
    {0}};

const struct subcommand help_subcommand = {
    .name = "help",
    .summary = "Explain a command or the scenario language",
    .usages = {"[COMMAND [TOPIC] | commands | language | man | completion] [--markdown]"},
    .description = "Explains a command of wsfcsim or of the scenario language. Long entries have "
                   "topics, as in 'help check vm'. 'commands' lists the scenario language with "
                   "one sentence for each command, and 'language' explains all of it. 'man' prints "
                   "the manual page, and 'completion' prints the completion script for bash.",
    .groups = {{"Options", option_table, 0}},
    .examples = {{"help whatif", "Shows the options of whatif."},
                 {"help fault", "Lists the faults that a scenario can inject."}},
    .operands = OPERANDS_WORDS,
    .run = help_command};
