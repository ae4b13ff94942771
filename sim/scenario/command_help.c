#include "sim/scenario/command_help.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/help_topics.h"
#include "sim/scenario/language/words.h"
#include "sim/text/help_text.h"
#include <string.h>

enum { GROUP_COLUMN = 24 };

/* help_test fails if a word of commands.def is in no group. */
static const struct {
  const char *title, *words;
  bool is_typed; /* otherwise its words only describe a file */
} command_groups[] = {
    {"Describe hardware", "host network vm disk volume adapter domain certificates", true},
    {"Choose the model", "level defaults seed switch timing migration provider language", true},
    {"Pass time", "advance await interrupt", true},
    {"Make things happen", "fault guest shutdown reboot updates upgrade counter properties", true},
    {"Look and assert", "show check", true},
    {"Call ClusAPI", "control move", true},
    {"Read a file", "include", false},
    {"Write a lab", "title module difficulty minutes task hint explanation link permit hide needs",
     false},
    {"Write a study",
     "arm trial horizon measure operator database question assume omitted processor-load doubt",
     false},
};

static const char usual_cmdlets[] =
    "\nThe cmdlets of Windows work too, for example:\n"
    "  Get-ClusterNode\n"
    "  Get-ClusterGroup | Where-Object State -ne Online\n"
    "  Move-ClusterVirtualMachineRole SQL01 -Node NODE2\n"
    "  Suspend-ClusterNode NODE1 -Drain -Wait\n"
    "  (Get-ClusterGroup SQL01).Priority = 3000\n"
    "\n'help COMMAND' explains a command or cmdlet, as in 'help fault'.\n"
    "'help commands' lists all of them, with one sentence each.\n";

void command_help_overview(const struct own_commands *own, struct text *text) {
  struct text words = {0};
  for (size_t i = 0; i < own->count; i++)
    text_format(&words, "%s%s", i > 0 ? " " : "", own->commands[i].word);
  text_add(text, "The commands of the simulator are lower case:\n");
  for (size_t i = 0; i < sizeof command_groups / sizeof command_groups[0]; i++)
    if (command_groups[i].is_typed || !own->only_typed)
      help_text_pair(text, command_groups[i].title, command_groups[i].words, GROUP_COLUMN);
  if (own->count > 0)
    help_text_pair(text, own->heading, text_get(&words), GROUP_COLUMN);
  text_add(text, usual_cmdlets);
  text->failed = text->failed || words.failed;
  text_free(&words);
}

static void list_line(struct text *text, const char *name, const char *help) {
  text_format(text, "  %-32s %.*s\n", name, help_text_summary(help), help);
}

static void list_commands(const struct own_commands *own, struct text *text) {
  if (own->count > 0)
    text_format(text, "%s:\n", own->heading);
  for (size_t i = 0; i < own->count; i++)
    list_line(text, own->commands[i].usage, own->commands[i].help);
  for (int cmdlets = 0; cmdlets < 2; cmdlets++) {
    text_add(text, cmdlets ? "Cmdlets:\n" : "Simulation:\n");
    for (size_t i = 0; i < scenario_word_count(); i++) {
      struct scenario_word word = scenario_word_at(i);
      if (word.cmdlet == (cmdlets == 1) && (!own->only_typed || scenario_word_is_typed(i)))
        list_line(text, word.name, word.help);
    }
  }
}

static void explain(struct text *text, const struct scenario_word *word) {
  bool first = true;
  if (help_topic_add(text, word, ""))
    return;
  help_text_add(text, word->usage, word->help);
  for (size_t i = 0; i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (strcmp(parameter.cmdlet, word->name) != 0 || parameter.modelled)
      continue;
    text_format(text, "%s-%s", first ? "      Not modelled yet: " : ", ", parameter.name);
    first = false;
  }
  text_add(text, first ? "" : "\n");
}

bool command_help_explain(const struct own_commands *own, const char *name, struct text *text) {
  if (strcmp(name, COMMAND_HELP_ALL) == 0) {
    list_commands(own, text);
    return true;
  }
  for (size_t i = 0; i < own->count; i++)
    if (strcmp(own->commands[i].word, name) == 0) {
      help_text_add(text, own->commands[i].usage, own->commands[i].help);
      return true;
    }
  const struct scenario_word *word = scenario_word_find(name);
  if (word != NULL)
    explain(text, word);
  return word != NULL;
}

bool command_help_answer(const struct own_commands *own, const struct words *line,
                         struct text *text) {
  if (line->count == 1) {
    command_help_overview(own, text);
    return true;
  }
  if (line->count == 2)
    return command_help_explain(own, line->word[1].text, text);
  const struct scenario_word *command = scenario_word_find(line->word[1].text);
  return line->count == 3 && command != NULL && help_topic_add(text, command, line->word[2].text);
}
