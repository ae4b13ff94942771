#ifndef VM_H
#define VM_H
/* A clustered VM through ClusAPI.  Each DWORD result is a Win32 status. */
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
  HCHANGE port; /* is told when a property of a resource changes */
};

/* Opens the resource "Virtual Machine NAME".  Call vm_close() also if that fails. */
DWORD vm_open(struct vm *vm, const char *name);
void vm_close(struct vm *vm);

DWORD vm_start_migration(const struct vm *vm, const char *node);

/* Waits until no migration is under way, and sets `state` to the last MigrationState.  After about
 * `seconds` it cancels the migration, and returns WAIT_TIMEOUT. */
DWORD vm_await_migration(const struct vm *vm, DWORD seconds, DWORD *state);

bool vm_is_online_on(const struct vm *vm, const char *node);

#endif
