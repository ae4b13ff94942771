/* wsfcsim: the command. */
#include "sim/text/output_guard.h"
#include "sim/text/suggestion.h"
#include "sim/text/used_files.h"
#include "tools/command/common/standard_streams.h"
#include "tools/command/help/terminal_help.h"
#include "tools/command/remote/remote_programs.h"
#include "tools/command/subcommands.h"
#include <signal.h>
#include <stdio.h>
#include <string.h>

const struct subcommand *const subcommands[] = {
#define SUBCOMMAND(use, name) &name##_subcommand,
#include "tools/command/subcommands.def"
#undef SUBCOMMAND
    NULL};

static int withdraw_earlier_report(const struct command_line *line) {
  const struct subcommand *command = line->command;
  char error[OUTPUT_ERROR_SIZE];
  if (command->withdraw == NULL || line->wants_help)
    return EXIT_AS_EXPECTED;
  const char *path = command_line_find(line, command->report_option).value;
  if (path == NULL || file_identify(path).type == FILE_IS_MISSING ||
      command->withdraw(line, path, error))
    return EXIT_AS_EXPECTED;
  return complain("%s: %s: %s", command->name, command->report_option, error);
}

/* Whether a closed pipe would lose results.  Not for a shard: a job must end with its parent. */
static bool writes_files(const struct command_line *line) {
  static const char *const options[] = {"--out", "--junit", "--rewrite", "--db",
                                        "--write-stand-ins"};
  for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
    if (command_line_find(line, options[i]).option != NULL)
      return command_line_find(line, "--shard").option == NULL;
  return false;
}

static int run(const struct subcommand *command, int count, char **arguments) {
  struct command_line line;
  int result = command_line_parse(command, count, arguments, &line);
  if (withdraw_earlier_report(&line) != EXIT_AS_EXPECTED)
    result = EXIT_UNUSABLE;
  if (writes_files(&line))
    standard_streams_outlive_reader();
  if (result == EXIT_AS_EXPECTED)
    result = line.wants_help ? terminal_help_subcommand(command) : command->run(&line);
  command_line_free(&line);
  if (fflush(stdout) != 0 || ferror(stdout))
    return complain("the output could not be written");
  return result;
}

int main(int count, char **arguments) {
  standard_streams_fill();
  used_files_track();
#ifdef SIGXFSZ
  (void)signal(SIGXFSZ, SIG_IGN); /* a file that may not grow is an error with a sentence */
#endif
  if (count < 2) {
    (void)terminal_help_overview();
    return EXIT_UNUSABLE;
  }
  if (strcmp(arguments[1], "--version") == 0) {
    puts("wsfcsim " WSFCSIM_VERSION);
    return EXIT_AS_EXPECTED;
  }
  if (strcmp(arguments[1], "--as") == 0)
    return remote_program_main(count - 2, arguments + 2);
  if (strcmp(arguments[1], "--help") == 0 || strcmp(arguments[1], "-h") == 0)
    return terminal_help_overview();
  struct suggestion suggestion = {.typed = arguments[1]};
  for (size_t i = 0; subcommands[i] != NULL; i++) {
    if (strcmp(arguments[1], subcommands[i]->name) == 0)
      return run(subcommands[i], count - 1, arguments + 1);
    suggestion_consider(&suggestion, subcommands[i]->name);
  }
  suggestion_consider(&suggestion, "--version");
  suggestion_consider(&suggestion, "--help");
  if (suggestion.best != NULL)
    return complain("unknown command '%s'; did you mean '%s'?", arguments[1], suggestion.best);
  return complain("unknown command '%s'; 'wsfcsim help' lists the commands", arguments[1]);
}
