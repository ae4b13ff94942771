#ifndef TOOLS_COMMAND_WHATIF_STUDY_PROGRESS_H
#define TOOLS_COMMAND_WHATIF_STUDY_PROGRESS_H
/* Progress output and interruption of a running study. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct study_progress_line {
  bool part;     /* a shard prints progress lines for its parent process or a log */
  bool terminal; /* standard error is a terminal */
  uint64_t began_ns, told_ns;
};

void study_progress_begin(struct study_progress_line *line, bool part);

/* For the handlers of struct study_progress; `context` is the line. */
void study_progress_tell(void *context, size_t done, size_t all);
bool study_progress_is_stopped(void *context);

/* Makes SIGINT and SIGTERM stop the study after the current trial. */
void study_progress_catch_interrupts(void);

/* Stops the study as if it had been interrupted. */
void study_progress_stop(void);

/* The progress line that a shard prints and its parent parses. */
#define STUDY_PROGRESS_OF_PART "%zu of %zu trials\n"

#endif
