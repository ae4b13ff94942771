#ifndef SIM_SCENARIO_READING_READ_ONLY_CODES_H
#define SIM_SCENARIO_READING_READ_ONLY_CODES_H
/* The control codes that may be sent to a real cluster without --allow-changes. */
#include <stdbool.h>
#include <stdint.h>

/* Returns false for every code that is not known to be harmless, including unknown numbers. */
bool control_code_is_read_only(uint32_t value);

#endif
