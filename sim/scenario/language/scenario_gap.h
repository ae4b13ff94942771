#ifndef SIM_SCENARIO_LANGUAGE_SCENARIO_GAP_H
#define SIM_SCENARIO_LANGUAGE_SCENARIO_GAP_H
#include "sim/scenario/language/scenario_state.h"

/* Tells the program that runs the command that the answer has a gap (gap_record.h). */
void scenario_gap(struct scenario *scenario, const char *kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
