#ifndef TOOLS_COMMAND_COMMON_POWERSHELL_MODULES_H
#define TOOLS_COMMAND_COMMON_POWERSHELL_MODULES_H
/* For the subcommands that start PowerShell with the modules. */
#include "sim/text/file_identity.h"
#include "sim/text/string_list.h"

#define POWERSHELL_MISSING                                                                         \
  "there is no pwsh in PATH; install PowerShell 7.6 or later "                                     \
  "(https://learn.microsoft.com/powershell/scripting/install/installing-powershell)"
#define POWERSHELL_MODULES_MISSING                                                                 \
  "the modules are missing; install the package wsfcsim-powershell, or run tools/wsfcsim in a "    \
  "checkout"

/* The path of wsfcsim, in a session that it has started. */
#define POWERSHELL_PROGRAM_VARIABLE "WSFCSIM_PROGRAM"

/* Finds the folder of the modules in a checkout or an installation. */
bool powershell_modules_find(char folder[FILE_PATH_SIZE]);

/* Scripts are new code each time, and .NET would spend more on optimising them than that saves.
 * These variables make it optimise less.  The last row has no name. */
extern const struct dotnet_setting { const char *name, *value; } powershell_dotnet_settings[];

/* Sets the variables with which child processes find the modules and the stand-ins for the
 * programs of Windows, and those settings that the user has not made. Returns 0 or an error of
 * libuv. */
int powershell_modules_export(const char *modules);

/* Puts a folder below that of the modules at the front of a search path. Returns the same. */
int powershell_modules_prepend(const char *variable, const char *modules, const char *below);

/* Appends the command that runs `pwsh` with the modules and these arguments, which end with NULL.
 */
void powershell_modules_add_pwsh(struct string_list *words, const char *pwsh, const char *modules,
                                 const char *const *arguments);

/* If this is 1, PowerShell exits with 2 when the modules cannot open their cluster at import. */
#define POWERSHELL_NEEDS_CLUSTER_VARIABLE "WSFCSIM_NEEDS_CLUSTER"

#endif
