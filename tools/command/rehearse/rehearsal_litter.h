#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_LITTER_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_LITTER_H
/* On Linux, removes what a run's killed processes leave in the temporary folder: the pipes and
 * sockets of .NET, and the modules' own files among the hosts' drives. What the command wrote
 * stays. */
#include "tools/command/common/host_folders.h"

/* Asks each PowerShell to put a link to its drives into hosts->parent, which no sandbox can write.
 * The link is named process-ID (clients/powershell/source/Files/HostFolders.cs). */
void rehearsal_litter_begin(struct host_folders *hosts);

/* Remembers the IDs of the run's processes. Call it before any of them is killed. */
void rehearsal_litter_note_processes(void);

/* Call it after all processes of the run have ended. */
void rehearsal_litter_remove(const struct host_folders *hosts);

#endif
