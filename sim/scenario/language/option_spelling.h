#ifndef SIM_SCENARIO_LANGUAGE_OPTION_SPELLING_H
#define SIM_SCENARIO_LANGUAGE_OPTION_SPELLING_H
/* The values of options as people type them, such as "12,5 %" and "1 hour".  Some options put their
 * text into a scenario, whose language has one spelling for each unit. */
#include "sim/scenario/language/quantity.h"

enum { OPTION_SPELLING_SIZE = 32 };

/* Returns `spelling`, with the value as the scenario language writes it.  Returns `typed` if that
 * needs no change, or is not a number with a known unit of this quantity. */
const char *option_respell(enum quantity quantity, const char *typed,
                           char spelling[OPTION_SPELLING_SIZE]);

#endif
