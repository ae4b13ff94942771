#ifndef TOOLS_COMMAND_WHATIF_STUDY_PROGRESS_H
#define TOOLS_COMMAND_WHATIF_STUDY_PROGRESS_H
/* What a study says while it runs, and Ctrl-C. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct study_progress_line {
  bool part;     /* of a study: whoever put it together, or a log, reads a line each time */
  bool terminal; /* a person does */
  uint64_t began_ns, told_ns;
};

void study_progress_begin(struct study_progress_line *line, bool part);

/* For the handlers of struct study_progress; `context` is the line. */
void study_progress_tell(void *context, size_t done, size_t all);
bool study_progress_is_stopped(void *context);

/* From now on an interruption (SIGINT) is remembered instead of ending the program. */
void study_progress_catch_interrupts(void);

/* Others have been interrupted. */
void study_progress_stop(void);

/* What a part says, and anybody else can read: "12 of 250 trials". */
#define STUDY_PROGRESS_OF_PART "%zu of %zu trials\n"

#endif
