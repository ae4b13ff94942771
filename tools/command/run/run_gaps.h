#ifndef TOOLS_COMMAND_RUN_RUN_GAPS_H
#define TOOLS_COMMAND_RUN_RUN_GAPS_H
/* Judges the gaps of each scenario of 'wsfcsim run' (docs/gaps.md). */
#include "sim/scenario/scenario.h"
#include "tools/command/common/gap_options.h"

struct run_gaps {
  struct gap_options options;
  struct gap_policy policy; /* for a file that is a test */
  size_t failed_files;
};

/* Call this once the options are stored. Returns an exit code. */
int run_gaps_begin(struct run_gaps *gaps);

/* Tells a simulator that plays the real cluster whether the next file's gaps fail the run. */
void run_gaps_watch_library(struct run_gaps *gaps, const struct scenario_file *file,
                            struct scenario_options *options);

/* Lists the gaps of a file that has run. If they fail it, this returns true and adds the reason to
 * the result's report. */
bool run_gaps_judge(struct run_gaps *gaps, const char *path, const struct scenario_file *file,
                    const struct scenario_options *options, struct scenario_result *result);

/* Call this last. Such a simulator judges the gaps that it has met when the process ends. */
void run_gaps_end(const struct run_gaps *gaps);

#endif
