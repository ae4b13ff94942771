#ifndef SIM_TESTING_PROTOCOL_WINDOWS_PROGRAMS_H
#define SIM_TESTING_PROTOCOL_WINDOWS_PROGRAMS_H
/* Which programs a client must not start in WSL, where those of Windows are real and have the
 * user's rights. wsfcsim and the PowerShell modules both ask here
 * (docs/fidelity/sandbox-limits.md). */
#include <stdbool.h>

/* wsfcsim sets this variable for its clients, to one of the two values. Without it, no program is
 * refused. */
#define WSL_GUARD_VARIABLE   "WSFCSIM_WSL_GUARD"
#define WSL_GUARD_ALL        "all"
#define WSL_GUARD_MANAGEMENT "management" /* programs that manage computers or start shells */

/* These three take an absolute path without links. Resolving one is slow on a drive of Windows. */
bool windows_drive_contains(const char *resolved);
bool windows_system_folder_contains(const char *resolved);
bool windows_program_is_refused(const char *resolved);

/* Whether any path leads to a file that is refused. */
bool windows_program_is_refused_at(const char *path);

#endif
