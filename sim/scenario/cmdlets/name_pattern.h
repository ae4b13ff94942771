#ifndef SIM_SCENARIO_CMDLETS_NAME_PATTERN_H
#define SIM_SCENARIO_CMDLETS_NAME_PATTERN_H
/* Names with wildcards: * for any characters, ? for one. */
#include <stdbool.h>

bool name_pattern_is(const char *text);

/* Whether the name matches the pattern, ignoring case. */
bool name_pattern_matches(const char *pattern, const char *name);

#endif
