#ifndef TOOLS_COMMAND_WHATIF_STUDY_REPORT_H
#define TOOLS_COMMAND_WHATIF_STUDY_REPORT_H
/* What is said and written when the trials of a study are over. */
#include "sim/whatif/findings.h"
#include "tools/command/whatif/study_runner.h"

/* Keeps the trials that every arm has.  Gives an exit code. */
int study_report(const struct study_order *order, struct findings *findings);

/* The command that shows a trial again, as a shell takes it. */
void study_report_replay(const struct study_order *order, uint64_t seed, const char *trial,
                         struct text *text);

#endif
