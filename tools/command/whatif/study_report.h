#ifndef TOOLS_COMMAND_WHATIF_STUDY_REPORT_H
#define TOOLS_COMMAND_WHATIF_STUDY_REPORT_H
/* Prints and writes the results of a finished study.  Both functions return an exit code. */
#include "sim/planning/whatif/findings.h"
#include "tools/command/whatif/study_runner.h"

/* After an interruption, reports only the trials that every arm has run.  `study` is the user's own
 * file where that is known; the findings of jobs have a copy. */
int study_report(const struct study_order *order, const struct study *study,
                 struct findings *findings);

/* Prints the failed trials with their replay commands, and returns EXIT_PARTIAL if
 * findings_are_partial(). `first_trial` is the number that the first trial of `findings` has in the
 * whole study. */
int study_report_failures(const struct study_order *order, const struct findings *findings,
                          size_t first_trial);

#endif
