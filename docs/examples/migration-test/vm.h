#ifndef VM_H
#define VM_H
/* A clustered VM through ClusAPI.  Each DWORD result is a Win32 status. */
#ifdef _WIN32
#include <windows.h> /* the SDK's <clusapi.h> needs it first */
#endif
#include <clusapi.h>
#include <stdbool.h>

/* The values of the private property MigrationState. */
enum {
  MIGRATION_NONE,
  MIGRATION_SETUP,
  MIGRATION_DATA_TRANSFER,
  MIGRATION_MOVE,
  MIGRATION_CANCELED,
  MIGRATION_FAILURE
};

struct vm {
  HCLUSTER cluster;
  HRESOURCE resource;
  HCHANGE port; /* is told when a resource or a role changes */
  HGROUP role;  /* NULL unless the migration is a group move */
};

/* Opens the resource "Virtual Machine NAME".  Call vm_close() also if that fails. */
DWORD vm_open(struct vm *vm, const char *name);
void vm_close(struct vm *vm);

/* Sends CLUSCTL_RESOURCE_VM_START_MIGRATION.  If the cluster lacks that code, moves the role. */
DWORD vm_start_migration(struct vm *vm, const char *node);

/* Waits until the migration is neither queued nor under way, and sets `state` to the last
 * MigrationState.  After about `seconds` it cancels the migration, and returns WAIT_TIMEOUT. */
DWORD vm_await_migration(const struct vm *vm, DWORD seconds, DWORD *state);

bool vm_is_online_on(const struct vm *vm, const char *node);

#endif
