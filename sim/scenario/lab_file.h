#ifndef SIM_SCENARIO_LAB_FILE_H
#define SIM_SCENARIO_LAB_FILE_H
/* The parts of a lab's file: its tasks, its hints and its checks (docs/extending.md). */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"

/* Finds and splits the next command that starts with `word`, and advances *at past it. Returns NULL
 * if there is none. */
const struct scenario_command *lab_file_next(const struct scenario_file *file, const char *word,
                                             size_t *at, struct words *words);

/* The next hint after `given` hints, or NULL. The result points into `words`. */
const char *lab_file_hint(const struct scenario_file *file, size_t given, struct words *words);

/* Copies the first line of a failed check's output to `room`, without "check failed: ". */
const char *lab_file_reason(const char *answer, char *room, size_t size);

#endif
