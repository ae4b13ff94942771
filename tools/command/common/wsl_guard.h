#ifndef TOOLS_COMMAND_COMMON_WSL_GUARD_H
#define TOOLS_COMMAND_COMMON_WSL_GUARD_H
/* Keeps the processes that wsfcsim starts in WSL from finding the real programs of Windows. */
#include "sim/testing/protocol/windows_programs.h"

#define WSL_ALLOW_VARIABLE "WSFCSIM_ALLOW_WINDOWS_PROGRAMS"
/* PATH as it was before the guard, for programs/wsl/xdg-open. */
#define WSL_PATH_VARIABLE "WSFCSIM_WSL_PATH"

/* Takes the refused programs out of PATH, and tells the modules to refuse them by path. `level` is
 * WSL_GUARD_ALL or WSL_GUARD_MANAGEMENT. It does nothing outside WSL, or if the user allows these
 * programs. Returns 0 or an error of libuv. */
int wsl_guard_export(const char *level);

#endif
