#include "tools/command/help/manual.h"
#include "sim/scenario/scenario.h"
#include "tools/command/help/help_sentences.h"
#include "tools/command/help/terminal_help.h"
#include "tools/command/subcommands.h"
#include <stdio.h>

static const struct {
  const char *usage, *help;
} shell_words[] = {
#define SHELL_WORD(word, handler, usage, help) {usage, help},
#include "tools/command/shell/shell_words.def"
#undef SHELL_WORD
};

/* Text in roff: a line must not begin with a dot or a quote, a hyphen is a minus sign. */
static void put(const char *text) {
  for (const char *first = text; *text != '\0'; text++) {
    if ((text == first || text[-1] == '\n') && (*text == '.' || *text == '\''))
      fputs("\\&", stdout);
    if (*text == '\\')
      fputs("\\e", stdout);
    else if (*text == '-')
      fputs("\\-", stdout);
    else
      putchar(*text);
  }
}

static void put_entry(const char *before, const char *usage, const char *help) {
  puts(".TP");
  fputs(".B ", stdout);
  put(before);
  put(usage);
  putchar('\n');
  put(help);
  putchar('\n');
}

static void put_word(struct scenario_word word) {
  struct text topics = {0};
  terminal_help_add_topics(&topics, &word);
  put_entry("", word.usage, word.help);
  if (topics.used > 0) {
    puts(".PP\n.nf");
    put(text_get(&topics));
    puts(".fi");
  }
  text_free(&topics);
}

static void put_subcommand(const struct subcommand *command) {
  const struct command_option *option = NULL;
  printf(".SS %s\n", command->name);
  put(command->description);
  putchar('\n');
  for (size_t i = 0; (option = subcommand_option(command, i).option) != NULL; i++) {
    char value[64] = "";
    if (option->value != NULL)
      snprintf(value, sizeof value, " %s", option->value);
    put_entry(option->name, value, option->help);
  }
  puts(".PP\nExamples:");
  for (size_t i = 0; i < EXAMPLE_COUNT; i++)
    put_entry("wsfcsim ", command->examples[i].arguments, command->examples[i].effect);
}

void manual_print(void) {
  puts(".TH WSFCSIM 1 \"\" \"wsfcsim " WSFCSIM_VERSION "\" \"wsfcsim\"\n"
       ".SH NAME\nwsfcsim \\- simulates Windows failover clusters and the live migration of their "
       "virtual machines\n"
       ".SH SYNOPSIS");
  for (size_t i = 0; subcommands[i] != NULL; i++)
    for (const char *const *usage = subcommands[i]->usages; *usage != NULL; usage++) {
      printf(".B wsfcsim %s\n", subcommands[i]->name);
      put(*usage);
      puts("\n.br");
    }
  puts(".SH DESCRIPTION\n"
       "A simulator and reference model of Windows failover clusters. A scenario is a text file\n"
       "of commands. Each command is followed by a line of four hyphens and its expected output,\n"
       "up to an empty line; a command without them is expected to print nothing.\n"
       "Cmdlets take the parameters they have in Windows PowerShell.\n"
       ".SH COMMANDS");
  put(HELP_TEXT_OPTIONS "\n");
  for (size_t i = 0; subcommands[i] != NULL; i++)
    put_subcommand(subcommands[i]);
  puts(".SH THE SCENARIO LANGUAGE");
  for (size_t i = 0; i < scenario_word_count(); i++)
    put_word(scenario_word_at(i));
  puts(".SH THE SHELL\nThe shell accepts the scenario language and these commands:");
  for (size_t i = 0; i < sizeof shell_words / sizeof shell_words[0]; i++)
    put_entry("", shell_words[i].usage, shell_words[i].help);
  puts(".SH EXIT STATUS\n.TP\n.B 0\nthe output was as expected\n"
       ".TP\n.B 1\nthe output differs\n.TP\n.B 2\n"
       "the input, the arguments or the database cannot be used\n"
       ".TP\n.B 3\nthe result is incomplete, such as a partial capture or exploration\n.TP\n.B "
       "130\nstopped by Ctrl\\-C\n"
       ".SH ENVIRONMENT\n.TP\n.B WSFCSIM_EXPLAIN\nwith 1, a program that uses the simulated "
       "ClusAPI tells on "
       "standard "
       "error which calls it makes, and what the cluster does and why\n"
       ".SH FILES\n.TP\n.I $WSFCSIM_STATE, $XDG_STATE_HOME/wsfcsim, ~/.local/state/wsfcsim\n"
       "the shell\\(aqs history, sessions that were interrupted, the progress in labs, and "
       "restore files of real clusters\n"
       ".TP\n.I NAME\\-owner\nbeside a database: locked by the process that uses it\n"
       ".SH SEE ALSO\n.BR sqlite3 (1)");
}
