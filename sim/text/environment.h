#ifndef SIM_TEXT_ENVIRONMENT_H
#define SIM_TEXT_ENVIRONMENT_H
/* Reads environment variables.  On Windows, getenv() reads a copy that belongs to one C runtime, so
 * it misses what a program sets with SetEnvironmentVariable() or through another runtime. */

/* Returns the value, or NULL if the variable is not set.  On Windows it is UTF-8. */
const char *environment_value(const char *name);

#endif
