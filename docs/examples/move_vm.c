/* move_vm ROLE NODE: live-migrates the VM of a role, and follows the migration to its end.
 *
 * On Linux it runs on a simulated cluster, on Windows on the one this node belongs to; the source
 * is the same:
 *
 *   cc move_vm.c $(pkg-config --cflags --libs clusapi) -o move_vm
 *   x86_64-w64-mingw32-gcc -DUNICODE move_vm.c -I<include>/wsfcsim -lclusapi -lresutils -o move_vm
 *
 * According to MS-CMRP, servers after Windows Server 2008 R2 answer the control code with
 * ERROR_INVALID_FUNCTION.  migration-test/vm.c then falls back on MoveClusterGroupEx.
 */
#ifdef _WIN32
#include <windows.h> /* the SDK's <clusapi.h> needs it first */
#endif
#include <clusapi.h>
#include <ctype.h>
#include <resapi.h>
#include <stdio.h>
#include <string.h>
#ifndef _WIN32
#include <wsfcsim.h>
#endif

#ifndef CLUSCTL_RESOURCE_VM_START_MIGRATION /* the Windows SDK lacks it */
#define CLUSCTL_RESOURCE_VM_START_MIGRATION 0x01600004
#endif

enum { NAME_UNITS = 128, VM_RESOURCE_UNITS = 16, LIST_DWORDS = 4096, SILENT_SECONDS_MAX = 3600 };
/* The values of MigrationState. */
enum { NONE, SETUP, DATA_TRANSFER, MOVE, CANCELED, FAILURE };
static const char *const state_names[] = {"None", "Setup",    "Data Transfer",
                                          "Move", "Canceled", "Failure"};

/* Names of roles and nodes that are ASCII, as a command line has them. */
static void widen(const char *text, WCHAR wide[NAME_UNITS]) {
  size_t i = 0;
  for (; text[i] != '\0' && i + 1 < NAME_UNITS; i++)
    wide[i] = (WCHAR)text[i];
  wide[i] = 0;
}

static int failed(const char *what, DWORD status) {
  fprintf(stderr, "%s: error %u\n", what, (unsigned)status);
  return 1;
}

/* The role's resource of type "Virtual Machine": its type begins so and ends there. */
static HRESOURCE find_vm(HCLUSTER cluster, HGROUP group) {
  static const WCHAR wanted[VM_RESOURCE_UNITS] = u"Virtual Machine";
  HGROUPENUM members = ClusterGroupOpenEnum(group, CLUSTER_GROUP_ENUM_CONTAINS);
  HRESOURCE found = NULL;
  WCHAR name[NAME_UNITS], type[NAME_UNITS];
  for (DWORD i = 0, kind = 0, units = NAME_UNITS, size = 0;
       found == NULL && ClusterGroupEnum(members, i, &kind, name, &units) == 0;
       i++, units = NAME_UNITS) {
    HRESOURCE resource = OpenClusterResource(cluster, name);
    DWORD status = ClusterResourceControl(resource, NULL, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE, NULL,
                                          0, type, sizeof type, &size);
    size_t same = 0;
    while (status == 0 && same < VM_RESOURCE_UNITS && type[same] == wanted[same])
      same++;
    if (same == VM_RESOURCE_UNITS)
      found = resource;
    else
      CloseClusterResource(resource);
  }
  ClusterGroupCloseEnum(members);
  return found;
}

/* Returns the state of the resource, and writes the name of its owner. */
static CLUSTER_RESOURCE_STATE read_owner(HRESOURCE vm, char owner[NAME_UNITS]) {
  WCHAR wide[NAME_UNITS] = {0};
  DWORD units = NAME_UNITS;
  CLUSTER_RESOURCE_STATE state = GetClusterResourceState(vm, wide, &units, NULL, NULL);
  for (size_t i = 0; i < NAME_UNITS; i++)
    owner[i] = (char)wide[i];
  return state;
}

static int is_online_on(HRESOURCE vm, const char *node) {
  char owner[NAME_UNITS];
  CLUSTER_RESOURCE_STATE state = read_owner(vm, owner);
  size_t i = 0;
  while (owner[i] != '\0' && toupper((unsigned char)owner[i]) == toupper((unsigned char)node[i]))
    i++;
  return state == ClusterResourceOnline && owner[i] == node[i];
}

/* Reads a DWORD from the property list that the control code returns. */
static DWORD read_property(HRESOURCE vm, DWORD code, const WCHAR *name, DWORD *value) {
  DWORD list[LIST_DWORDS], size = 0;
  DWORD status = ClusterResourceControl(vm, NULL, code, NULL, 0, list, sizeof list, &size);
  return status != ERROR_SUCCESS ? status : ResUtilFindDwordProperty(list, size, name, value);
}

/* Prints each MigrationState until the attempt has ended, and leaves the last one in `state`. */
static DWORD follow(HRESOURCE vm, HCHANGE port, DWORD *state) {
  for (DWORD printed = NONE, silent_seconds = 0; silent_seconds < SILENT_SECONDS_MAX;) {
    DWORD status =
        read_property(vm, CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES, u"MigrationState", state);
    if (status != ERROR_SUCCESS)
      return status;
    if (*state != printed && *state <= FAILURE)
      printf("  MigrationState %u (%s)\n", (unsigned)*state, state_names[*state]);
    fflush(stdout);
    printed = *state;
    if (*state < SETUP || *state > MOVE)
      return ERROR_SUCCESS;
    WCHAR name[MAX_PATH];
    DWORD_PTR key = 0;
    DWORD change = 0, units = MAX_PATH;
    status = GetClusterNotify(port, &key, &change, name, &units, 1000);
    if (status != ERROR_SUCCESS && status != WAIT_TIMEOUT)
      return status;
    silent_seconds = status == WAIT_TIMEOUT ? silent_seconds + 1 : 0;
  }
  return WAIT_TIMEOUT;
}

/* The cause of a failure and its code are in the event log, which is no part of ClusAPI. */
static void print_cause(const char *source) {
#ifdef _WIN32
  fprintf(stderr, "See event 21502 in the System log of %s.\n", source);
#else
  static const char member[] = "\"Message\":\"";
  char line[2 * NAME_UNITS];
  snprintf(
      line, sizeof line,
      "Get-WinEvent -FilterHashtable @{LogName='System';Id=21502} -MaxEvents 1 -ComputerName %s",
      source);
  char *json = WsfcsimCommand(line);
  const char *message = json != NULL ? strstr(json, member) : NULL;
  if (message != NULL) {
    for (message += strlen(member); *message != '"'; message++)
      fputc(*message == '\\' ? *++message : *message, stderr);
    fputc('\n', stderr);
  }
  WsfcsimFree(json);
#endif
}

/* Returns the program's exit code. */
static int migrate(HRESOURCE vm, HCHANGE port, const char *role, const char *node) {
  char source[NAME_UNITS];
  read_owner(vm, source);
  WCHAR destination[NAME_UNITS] = {0};
  widen(node, destination);
  DWORD size = sizeof(WCHAR), state = NONE, reason = 0; /* the size includes the terminator */
  for (size_t i = 0; destination[i] != 0; i++)
    size += sizeof(WCHAR);
  DWORD status = ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, destination,
                                        size, NULL, 0, NULL);
  if (status != ERROR_SUCCESS && status != ERROR_IO_PENDING)
    return failed("CLUSCTL_RESOURCE_VM_START_MIGRATION", status);
  printf("%s: the migration to %s has begun\n", role, node);
  status = follow(vm, port, &state);
  if (status != ERROR_SUCCESS)
    return failed("MigrationState", status);
  /* MigrationState is also 0 after the loss of the source. */
  if (state == NONE && is_online_on(vm, node)) {
    printf("%s is on %s\n", role, node);
    return 0;
  }
  status = read_property(vm, CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES, u"MigrationFailureReason",
                         &reason);
  if (status != ERROR_SUCCESS)
    return failed("MigrationFailureReason", status);
  fprintf(stderr, "%s was not migrated: MigrationFailureReason 0x%08X\n", role, (unsigned)reason);
  if (reason == 0x80004005) /* E_FAIL */
    print_cause(source);
  return 1;
}

int main(int argc, char **argv) {
  WCHAR role[NAME_UNITS];
  if (argc != 3)
    return fprintf(stderr, "usage: move_vm ROLE NODE\n"), 2;
  widen(argv[1], role);
  HCLUSTER cluster = OpenCluster(NULL);
  HGROUP group = cluster != NULL ? OpenClusterGroup(cluster, role) : NULL;
  HRESOURCE vm = group != NULL ? find_vm(cluster, group) : NULL;
  if (vm == NULL)
    return failed(argv[1], GetLastError());
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_PROPERTY, 0);
  if (port == NULL)
    return failed("CreateClusterNotifyPort", GetLastError());
  int result = migrate(vm, port, argv[1], argv[2]);
  CloseClusterNotifyPort(port);
  CloseClusterResource(vm);
  CloseClusterGroup(group);
  CloseCluster(cluster);
  return result;
}
