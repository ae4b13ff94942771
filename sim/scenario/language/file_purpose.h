#ifndef SIM_SCENARIO_LANGUAGE_FILE_PURPOSE_H
#define SIM_SCENARIO_LANGUAGE_FILE_PURPOSE_H
/* Tells a test from a description of a cluster, whose gaps are only listed (docs/gaps.md). */
#include "sim/scenario/language/scenario_file.h"

/* Whether the line is a `check`, or an `await` of a value. */
bool scenario_line_asserts(const char *line);

/* Whether the file has such a line, and is no lab. */
bool scenario_file_asserts(const struct scenario_file *file);

/* Sets `describes` in the commands of a file that has just been parsed. */
void file_purpose_mark(struct scenario_file *file);

#endif
