#ifndef SIM_SCENARIO_SET_UP_H
#define SIM_SCENARIO_SET_UP_H
/* A set-up is a scenario that only builds the cluster for a program, a server or a question. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_state.h"

/* Receives a line in each text for every failed line of a set-up. Both texts are optional. */
struct set_up_report {
  const char *path;   /* of the scenario; if NULL, a line is named by its text */
  const char *prefix; /* of each warning */
  struct text *warnings;
  struct text *record; /* lines of gap_record.h, which fail the run */
};

/* Runs a command of scenario->file, after all earlier ones. Returns false if it is invalid,
 * unless saved_line_excuse() makes it a failed line. */
bool set_up_run_line(struct scenario *scenario, size_t index);

/* Whether the command that has just run was refused or does not hold, and its file does not expect
 * that output. */
bool set_up_line_has_failed(const struct scenario *scenario,
                            const struct scenario_command *command);

/* Reports the command that has just run, if it has failed. */
void set_up_judge_line(const struct scenario *scenario, const struct scenario_command *command,
                       const struct set_up_report *report);

#endif
