#ifndef TOOLS_COMMAND_COMMON_GAP_OPTIONS_H
#define TOOLS_COMMAND_COMMON_GAP_OPTIONS_H
/* The options about gaps, for the subcommands that run other programs (docs/gaps.md). */
#include "sim/scenario/gap_summary.h"
#include "tools/command/common/command_line.h"
#include "tools/command/common/stand_in_file.h"

struct gap_options {
  bool strict;
  bool is_client;      /* set by the subcommand: its gaps also go to a server, if there is one */
  bool prints_note;    /* set by the subcommand: also without strict mode (see struct gap_policy) */
  bool runs_script;    /* set by the subcommand: stand-ins would reach its command */
  bool only_lists;     /* set by the subcommand: the session is no test, unless it is strict */
  bool has_advised;    /* set by the subcommand: see struct gap_policy */
  bool excuses_set_up; /* the same */
  struct text allowed; /* each pattern, followed by a semicolon */
  const char *stand_ins, *stand_ins_to_write;
  char stand_ins_path[FILE_PATH_SIZE]; /* of the option or the variable, in full; may be empty */
  /* Set by the subcommand, or NULL */
  const struct string_list *not_found; /* see struct gap_policy */
  struct text *failures;               /* receives those of gap_policy_list_failures() */
};

extern const struct command_option gap_option_table[], stand_in_option_table[];

/* Adds the patterns to the environment, so that a child accepts them too, and frees
 * them. Returns an exit code. */
int gap_options_export(struct gap_options *options);

/* The same for a subcommand that can run PowerShell. It also checks the files of stand-ins, and
 * exports the one to run. */
int gap_options_export_with_stand_ins(struct gap_options *options);

/* What the options and the environment ask for together. */
struct gap_policy gap_options_policy(const struct gap_options *options);

/* Prints the summary, and returns the exit code for a program that would end with `status`. */
int gap_options_conclude(const struct gap_options *options, const struct gap_record *record,
                         int status);

#endif
