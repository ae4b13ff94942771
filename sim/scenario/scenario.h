#ifndef SIM_SCENARIO_SCENARIO_H
#define SIM_SCENARIO_SCENARIO_H
/* Running scenarios: the language's outer side. */
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_options.h"

enum scenario_end {
  SCENARIO_AS_EXPECTED = 0,
  SCENARIO_DIFFERS = 1,
  SCENARIO_UNUSABLE = 2, /* the file, or what it was to run on */
  SCENARIO_STOPPED = 3,  /* by Ctrl-C in a paced run, or in one that changes a real cluster */
  SCENARIO_NOT_RUN = 4,  /* elsewhere: the cluster is not as the scenario needs it */
};

struct scenario_result {
  enum scenario_end end;
  size_t commands, differences;
  size_t left_out; /* elsewhere: commands only a simulation can carry out */
  uint64_t digest, now;
  struct text report; /* differences, and what made it unusable, or why it was not run */
  char **outputs;     /* what each command printed, NULL where it did not run; for a rewrite */
  size_t output_count;
  struct text changes; /* elsewhere: what the run changed and restored, or would change */
  bool changed;        /* elsewhere: it made changes, or would make them */
  bool not_restored;   /* elsewhere: some of them could not be undone */
  bool *failed;        /* for each command: it is a `check` or `await` that does not hold */
  struct text notes;   /* lines about what is no difference, but may not be what the author meant */
  bool *invalid;       /* for each command: another release saved it, and its output is the error */
  struct gap_record
      gaps; /* with the lines that met them, and the refused lines of included files */
};

/* Runs a file from its first command, or from where the database says. */
struct scenario_result scenario_run(const char *path, const struct scenario_file *file,
                                    const struct scenario_options *options);
void scenario_result_free(struct scenario_result *result);

/* A file may be included only for the cluster that it builds. The output of its commands is
 * therefore compared only where it states an output, and for `check` and `await`. */
bool scenario_output_is_compared(const struct scenario_command *command);

#endif
