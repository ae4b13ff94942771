#ifndef SIM_SCENARIO_LANGUAGE_PROGRAM_VERSION_H
#define SIM_SCENARIO_LANGUAGE_PROGRAM_VERSION_H
/* Names this program in the files that it writes, so that a reader can tell that another release
 * made them.  No name chooses rules: every file runs under today's. */

/* Such as "0.12.0". */
const char *program_version(void);

/* The version without its last number, such as "0.12".  Versions of one release have the same
 * rules. */
const char *program_release(void);

#endif
