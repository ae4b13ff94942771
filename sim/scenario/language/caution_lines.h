#ifndef SIM_SCENARIO_LANGUAGE_CAUTION_LINES_H
#define SIM_SCENARIO_LANGUAGE_CAUTION_LINES_H
/* Writes the lines `doubt` and `omitted`, which tell whatif what a scenario does not know. */
#include "sim/text/text.h"

#define CAUTIONS_COMMENT                                                                           \
  "# 'wsfcsim whatif' adds these cautions to its answers. Delete one when it no longer holds.\n"

/* `kind` is the line's optional last word, or "". */
void caution_write_doubt(const char *clause, const char *kind, struct text *lines);

/* `off`: the VM was not running anyway. */
void caution_write_omitted(const char *vm, const char *reason, bool off, struct text *lines);

#endif
