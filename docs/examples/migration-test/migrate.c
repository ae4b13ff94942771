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
  /* MigrationState also returns to 0 when the source is lost. */
  if (status == ERROR_SUCCESS && (state != MIGRATION_NONE || !vm_is_online_on(&vm, node)))
    status = ERROR_OPERATION_ABORTED;
  vm_close(&vm);
  return status;
}
