#ifndef TOOLS_COMMAND_SANDBOX_DRIVE_LITTER_H
#define TOOLS_COMMAND_SANDBOX_DRIVE_LITTER_H
/* Cleans the hosts' drives of a PowerShell that was killed before it could do so, as that of
 * Start-Job is. On Linux. */

/* The name of the folder in which HostFolders.cs keeps the drives of the simulated hosts. */
#define DRIVE_FOLDER_PATTERN "wsfcsim-drives-??????"

/* Removes the modules' own files and all empty folders. What a script wrote stays. No process may
 * still use the folder. */
void drive_litter_remove(const char *folder);

#endif
