#include "vm.h"
#include <ctype.h>
#include <resapi.h>
#include <stdio.h>

enum { NAME_UNITS = 256, LIST_DWORDS = 4096, SECOND_MS = 1000 };

/* Converts ASCII to UTF-16.  Returns the size in bytes, with the terminator. */
static DWORD widen(const char *text, WCHAR wide[NAME_UNITS]) {
  DWORD units = 0;
  for (; text[units] != '\0' && units + 1 < NAME_UNITS; units++)
    wide[units] = (WCHAR)text[units];
  wide[units] = 0;
  return (units + 1) * (DWORD)sizeof(WCHAR);
}

DWORD vm_open(struct vm *vm, const char *name) {
  char resource[NAME_UNITS];
  WCHAR wide[NAME_UNITS];
  (void)snprintf(resource, sizeof resource, "Virtual Machine %s", name);
  (void)widen(resource, wide);
  *vm = (struct vm){.cluster = OpenCluster(NULL)};
  if (vm->cluster != NULL)
    vm->resource = OpenClusterResource(vm->cluster, wide);
  if (vm->resource != NULL)
    vm->port = CreateClusterNotifyPort(INVALID_HANDLE_VALUE, vm->cluster,
                                       CLUSTER_CHANGE_RESOURCE_PROPERTY, 0);
  return vm->port != NULL ? ERROR_SUCCESS : GetLastError();
}

void vm_close(struct vm *vm) {
  if (vm->port != NULL)
    CloseClusterNotifyPort(vm->port);
  if (vm->resource != NULL)
    CloseClusterResource(vm->resource);
  if (vm->cluster != NULL)
    CloseCluster(vm->cluster);
}

DWORD vm_start_migration(const struct vm *vm, const char *node) {
  WCHAR destination[NAME_UNITS];
  DWORD size = widen(node, destination);
  /* The second argument, NULL, sends the code to the node that hosts the VM. */
  DWORD status = ClusterResourceControl(vm->resource, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION,
                                        destination, size, NULL, 0, NULL);
  return status == ERROR_IO_PENDING ? ERROR_SUCCESS : status;
}

/* VmState is not in this list, but in that of CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES. */
static DWORD read_migration_state(const struct vm *vm, DWORD *state) {
  DWORD list[LIST_DWORDS];
  DWORD size = 0;
  DWORD status = ClusterResourceControl(vm->resource, NULL, CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES,
                                        NULL, 0, list, sizeof list, &size);
  return status != ERROR_SUCCESS
             ? status
             : ResUtilFindDwordProperty(list, size, TEXT("MigrationState"), state);
}

/* Returns WAIT_TIMEOUT if nothing has changed for a second. */
static DWORD await_change(const struct vm *vm) {
  WCHAR name[NAME_UNITS];
  DWORD units = NAME_UNITS;
  DWORD change = 0;
  DWORD_PTR key = 0;
  return GetClusterNotify(vm->port, &key, &change, name, &units, SECOND_MS);
}

DWORD vm_await_migration(const struct vm *vm, DWORD seconds, DWORD *state) {
  for (DWORD waited = 0; waited < seconds;) {
    DWORD status = read_migration_state(vm, state);
    if (status != ERROR_SUCCESS || *state < MIGRATION_SETUP || *state > MIGRATION_MOVE)
      return status;
    status = await_change(vm);
    if (status == WAIT_TIMEOUT)
      waited++;
    else if (status != ERROR_SUCCESS)
      return status;
  }
  DWORD status = ClusterResourceControl(vm->resource, NULL, CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION,
                                        NULL, 0, NULL, 0, NULL);
  return status != ERROR_SUCCESS ? status : WAIT_TIMEOUT;
}

bool vm_is_online_on(const struct vm *vm, const char *node) {
  WCHAR owner[NAME_UNITS] = {0};
  DWORD units = NAME_UNITS;
  if (GetClusterResourceState(vm->resource, owner, &units, NULL, NULL) != ClusterResourceOnline)
    return false;
  size_t i = 0;
  while (node[i] != '\0' && owner[i] < 128 && toupper(owner[i]) == toupper((unsigned char)node[i]))
    i++;
  return node[i] == '\0' && owner[i] == 0;
}
