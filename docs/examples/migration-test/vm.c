#include "vm.h"
#include <ctype.h>
#include <resapi.h>
#include <stdio.h>
#include <string.h>

/* The Windows SDK has neither of these codes. */
#ifndef CLUSCTL_RESOURCE_VM_START_MIGRATION
#define CLUSCTL_RESOURCE_VM_START_MIGRATION  0x01600004
#define CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION 0x01600008
#endif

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
    vm->port =
        CreateClusterNotifyPort(INVALID_HANDLE_VALUE, vm->cluster,
                                CLUSTER_CHANGE_RESOURCE_PROPERTY | CLUSTER_CHANGE_GROUP_STATE, 0);
  return vm->port != NULL ? ERROR_SUCCESS : GetLastError();
}

void vm_close(struct vm *vm) {
  if (vm->port != NULL)
    CloseClusterNotifyPort(vm->port);
  if (vm->role != NULL)
    CloseClusterGroup(vm->role);
  if (vm->resource != NULL)
    CloseClusterResource(vm->resource);
  if (vm->cluster != NULL)
    CloseCluster(vm->cluster);
}

/* Asks for the live migration of resources of this type, in a zeroed property list of which `used`
 * DWORDs are taken.  Returns the new number of DWORDs. */
static DWORD add_live_migration(DWORD *list, DWORD used, const char *type) {
  WCHAR name[NAME_UNITS];
  DWORD size = widen(type, name);
  list[0]++; /* the number of properties */
  list[used++] = CLUSPROP_SYNTAX_NAME;
  list[used++] = size;
  memcpy(&list[used], name, size);
  used += (size + 3) / 4; /* the name is padded to whole DWORDs */
  list[used++] = CLUSPROP_SYNTAX_LIST_VALUE_DWORD;
  list[used++] = sizeof(DWORD);
  list[used++] = VmResdllContextLiveMigration;
  list[used++] = CLUSPROP_SYNTAX_ENDMARK;
  return used;
}

static DWORD move_role(struct vm *vm, const WCHAR *destination) {
  WCHAR role[NAME_UNITS];
  DWORD units = NAME_UNITS;
  if (GetClusterResourceState(vm->resource, NULL, NULL, role, &units) ==
      ClusterResourceStateUnknown)
    return GetLastError();
  vm->role = OpenClusterGroup(vm->cluster, role);
  HNODE node = vm->role != NULL ? OpenClusterNode(vm->cluster, destination) : NULL;
  if (node == NULL)
    return GetLastError();
  DWORD list[LIST_DWORDS] = {0};
  DWORD used = add_live_migration(list, 1, "Virtual Machine");
  used = add_live_migration(list, used, "Virtual Machine Configuration");
  DWORD flags = CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR |
                CLUSAPI_GROUP_MOVE_QUEUE_ENABLED | CLUSAPI_GROUP_MOVE_HIGH_PRIORITY_START;
  DWORD status = MoveClusterGroupEx(vm->role, node, flags, (BYTE *)list, used * sizeof(DWORD));
  CloseClusterNode(node);
  return status;
}

DWORD vm_start_migration(struct vm *vm, const char *node) {
  WCHAR destination[NAME_UNITS];
  DWORD size = widen(node, destination);
  /* The second argument, NULL, sends the code to the node that hosts the VM. */
  DWORD status = ClusterResourceControl(vm->resource, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION,
                                        destination, size, NULL, 0, NULL);
  /* According to MS-CMRP, every server after Windows Server 2008 R2 answers this. */
  if (status == ERROR_INVALID_FUNCTION)
    status = move_role(vm, destination);
  return status == ERROR_IO_PENDING ? ERROR_SUCCESS : status;
}

/* VmState is not in this list, but in that of CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES. */
static DWORD read_migration_state(const struct vm *vm, DWORD *state) {
  DWORD list[LIST_DWORDS];
  DWORD size = 0;
  DWORD status = ClusterResourceControl(vm->resource, NULL, CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES,
                                        NULL, 0, list, sizeof list, &size);
  return status != ERROR_SUCCESS ? status
                                 : ResUtilFindDwordProperty(list, size, u"MigrationState", state);
}

/* A role that waits for a migration slot is still Online, and its MigrationState is not yet Setup.
 * The role goes from the queue to Pending, so reading in that order cannot miss both. */
static DWORD read_role_is_moving(const struct vm *vm, bool *is_moving) {
  DWORD list[LIST_DWORDS];
  DWORD size = 0;
  ULONGLONG bits = 0;
  DWORD status = ClusterGroupControl(vm->role, NULL, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES, NULL,
                                     0, list, sizeof list, &size);
  if (status == ERROR_SUCCESS)
    status = ResUtilFindULargeIntegerProperty(list, size, u"StatusInformation", &bits);
  if (status != ERROR_SUCCESS)
    return status;
  CLUSTER_GROUP_STATE state = GetClusterGroupState(vm->role, NULL, NULL);
  bool is_queued = (bits & CLUSGRP_STATUS_WAITING_IN_QUEUE_FOR_MOVE) != 0;
  /* If its node is lost, the role is also Pending while it fails over, perhaps to the destination.
   * But the VM has then left Online.  So has a VM that is migrating, which is why the caller also
   * waits while MigrationState is 1 to 3. */
  bool runs =
      GetClusterResourceState(vm->resource, NULL, NULL, NULL, NULL) == ClusterResourceOnline;
  bool is_lost = !runs || (bits & CLUSGRP_STATUS_UNMONITORED) != 0;
  *is_moving = (is_queued || state == ClusterGroupPending) && !is_lost;
  return state != ClusterGroupStateUnknown ? ERROR_SUCCESS : GetLastError();
}

/* Returns WAIT_TIMEOUT if nothing has changed for a second. */
static DWORD await_change(const struct vm *vm) {
  WCHAR name[NAME_UNITS];
  DWORD units = NAME_UNITS;
  DWORD change = 0;
  DWORD_PTR key = 0;
  return GetClusterNotify(vm->port, &key, &change, name, &units, SECOND_MS);
}

static DWORD cancel_migration(const struct vm *vm) {
  DWORD status = vm->role != NULL ? CancelClusterGroupOperation(vm->role, 0)
                                  : ClusterResourceControl(vm->resource, NULL,
                                                           CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION,
                                                           NULL, 0, NULL, 0, NULL);
  return status == ERROR_IO_PENDING ? ERROR_SUCCESS : status;
}

DWORD vm_await_migration(const struct vm *vm, DWORD seconds, DWORD *state) {
  for (DWORD waited = 0; waited < seconds;) {
    bool is_moving = false;
    DWORD status = vm->role != NULL ? read_role_is_moving(vm, &is_moving) : ERROR_SUCCESS;
    if (status == ERROR_SUCCESS)
      status = read_migration_state(vm, state);
    if (status != ERROR_SUCCESS)
      return status;
    if (!is_moving && (*state < MIGRATION_SETUP || *state > MIGRATION_MOVE))
      return ERROR_SUCCESS;
    status = await_change(vm);
    if (status == WAIT_TIMEOUT)
      waited++;
    else if (status != ERROR_SUCCESS)
      return status;
  }
  DWORD status = cancel_migration(vm);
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
