/* The first version, which takes MigrationState 0 for success.  migrate.c is the right one. */
#include "migrate.h"
#include "vm.h"

DWORD migrate(const char *name, const char *node, DWORD seconds) {
  struct vm vm;
  DWORD state = MIGRATION_NONE;
  DWORD status = vm_open(&vm, name);
  if (status == ERROR_SUCCESS)
    status = vm_start_migration(&vm, node);
  if (status == ERROR_SUCCESS)
    status = vm_await_migration(&vm, seconds, &state);
  if (status == ERROR_SUCCESS && state != MIGRATION_NONE)
    status = ERROR_OPERATION_ABORTED;
  vm_close(&vm);
  return status;
}
