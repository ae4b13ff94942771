/* wsfcsim: the command. */
#include "sim/scenario/scenario.h"
#include "tools/command/common/help_text.h"
#include "tools/command/manual.h"
#include "tools/command/subcommands.h"
#include <signal.h>
#include <stdio.h>
#include <string.h>

static const struct {
  const char *name;
  subcommand *function;
  const char *usage, *help;
} table[] = {
#define SUBCOMMAND(name, function, usage, help) {name, function, usage, help},
#include "tools/command/subcommands.def"
#undef SUBCOMMAND
};

static void list_language(struct text *out) {
  text_add(out,
           "The scenario language. Cmdlets take the parameters they have in Windows PowerShell,\n"
           "-Cluster NAME among them. Commands in lower case control the simulation.\n\n");
  for (size_t i = 0; i < scenario_word_count(); i++)
    help_text_add(out, scenario_word_at(i).usage, scenario_word_at(i).help);
}

static void list_subcommands(struct text *out) {
  char usage[600];
  text_add(out,
           "wsfcsim simulates Windows failover clusters and the live migration of their virtual "
           "machines.\n\n");
  for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
    snprintf(usage, sizeof usage, "wsfcsim %s", table[i].usage);
    help_text_add(out, usage, table[i].help);
  }
  text_add(out, "  wsfcsim --version\n");
}

int help_command(int count, char **arguments) {
  struct text out = {0};
  bool man = count == 1 && strcmp(arguments[0], "man") == 0;
  if (count > 1 || (count == 1 && !man && strcmp(arguments[0], "run") != 0))
    return complain("help: expected nothing, run or man");
  if (man) {
    manual_print();
    return EXIT_AS_EXPECTED;
  }
  (count == 1 ? list_language : list_subcommands)(&out);
  fputs(text_get(&out), stdout);
  bool failed = out.failed;
  text_free(&out);
  return failed ? complain("help: out of memory") : EXIT_AS_EXPECTED;
}

int main(int count, char **arguments) {
#ifdef SIGXFSZ
  (void)signal(SIGXFSZ, SIG_IGN); /* a file that may not grow is an error with a sentence */
#endif
  if (count < 2) {
    (void)help_command(0, NULL);
    return EXIT_UNUSABLE;
  }
  if (strcmp(arguments[1], "--version") == 0) {
    puts("wsfcsim " WSFCSIM_VERSION);
    return EXIT_AS_EXPECTED;
  }
  if (strcmp(arguments[1], "--help") == 0)
    return help_command(0, NULL);
  for (size_t i = 0; i < sizeof table / sizeof table[0]; i++)
    if (strcmp(arguments[1], table[i].name) == 0) {
      int result = table[i].function(count - 2, arguments + 2);
      if (fflush(stdout) != 0 || ferror(stdout))
        return complain("the output could not be written");
      return result;
    }
  return complain("unknown command '%s'; 'wsfcsim help' lists the commands", arguments[1]);
}
