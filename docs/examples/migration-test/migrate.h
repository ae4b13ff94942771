#ifndef MIGRATE_H
#define MIGRATE_H
#ifdef _WIN32
#include <windows.h> /* the SDK's <clusapi.h> needs it first */
#endif
#include <clusapi.h>

/* Live-migrates a clustered VM, and waits for the end.  Names are ASCII.
 *
 * Returns ERROR_SUCCESS only if the VM runs on `node`.  Otherwise it returns the cluster's refusal,
 * ERROR_OPERATION_ABORTED if the migration has failed, or WAIT_TIMEOUT after it has canceled a
 * migration that took longer than `seconds`. */
DWORD migrate(const char *name, const char *node, DWORD seconds);

#endif
