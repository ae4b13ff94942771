/* ClusAPI as a real cluster may answer it: the simulator's library, with failures between.
 *
 * FAULTS="ClusterEnum:3:1726 GetClusterGroupState:1:1722" lets the third call of the one and the
 * first of the other fail.  LONG_NAME=N gives the N-th object of the enumeration of groups a name
 * of 300 characters, LONG_LIST=BYTES private properties of that size to every
 * resource.  NODE_RELEASE=12 makes the nodes 2025's, LATE_MOVES=N shows a move after N looks. */
#include "model/control/control_codes.h"
#include "model/properties/property_list.h"
#include "sim/clusapi/sdk/clusapi.h"
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LONG_NAME_UNITS = 300, VALUE_SIZE = 100 };

/* The status that this call of the function is to give; 0: the simulator's own. */
static DWORD fault_of(const char *function, int *calls) {
  const char *faults = getenv("FAULTS");
  size_t length = strlen(function);
  ++*calls;
  for (; faults != NULL && *faults != '\0';
       faults += strcspn(faults, " "), faults += *faults == ' ') {
    char *rest = NULL;
    if (strncmp(faults, function, length) == 0 && faults[length] == ':' &&
        strtol(faults + length + 1, &rest, 10) == *calls)
      return (DWORD)strtoul(rest + 1, NULL, 10);
  }
  return 0;
}

static void next(const char *name, void *function) {
  static void *library; /* linked, so loaded already */
  if (library == NULL)
    library = dlopen("libclusapi.so.0", RTLD_LAZY);
  void *address = library == NULL ? NULL : dlsym(library, name);
  if (address == NULL)
    abort();
  memcpy(function, &address, sizeof address);
}

#define FORWARD(failed, result, name, parameters, arguments)                                       \
  result name parameters {                                                                         \
    static result(*real) parameters;                                                               \
    static int calls;                                                                              \
    DWORD fault = fault_of(#name, &calls);                                                         \
    if (real == NULL)                                                                              \
      next(#name, &real);                                                                          \
    if (fault != 0) {                                                                              \
      SetLastError(fault);                                                                         \
      return (result)(failed);                                                                     \
    }                                                                                              \
    return real arguments;                                                                         \
  }

FORWARD(NULL, HCLUSENUM, ClusterOpenEnum, (HCLUSTER cluster, DWORD kind), (cluster, kind))
FORWARD(-1, CLUSTER_NODE_STATE, GetClusterNodeState, (HNODE node), (node))
FORWARD(-1, CLUSTER_RESOURCE_STATE, GetClusterResourceState,
        (HRESOURCE resource, LPWSTR node, LPDWORD node_units, LPWSTR group, LPDWORD group_units),
        (resource, node, node_units, group, group_units))
FORWARD(fault, DWORD, ClusterGroupEnum,
        (HGROUPENUM list, DWORD index, LPDWORD type, LPWSTR name, LPDWORD units),
        (list, index, type, name, units))
FORWARD(NULL, HCLUSTER, OpenCluster, (LPCWSTR name), (name))

/* --- nodes of another release than the cluster's level --- */

DWORD GetClusterInformation(HCLUSTER cluster, LPWSTR name, LPDWORD units,
                            LPCLUSTERVERSIONINFO version) {
  static DWORD (*real)(HCLUSTER, LPWSTR, LPDWORD, LPCLUSTERVERSIONINFO);
  const char *release = getenv("NODE_RELEASE");
  next("GetClusterInformation", &real);
  DWORD status = real(cluster, name, units, version);
  if (status == 0 && version != NULL && release != NULL)
    version->dwClusterHighestVersion = (DWORD)strtoul(release, NULL, 10) << 16;
  return status;
}

/* --- moves that are seen late --- */

static struct {
  long looks; /* how many still see the group as it was */
  CLUSTER_GROUP_STATE state;
  WCHAR owner[64];
} before;

CLUSTER_GROUP_STATE GetClusterGroupState(HGROUP group, LPWSTR node, LPDWORD units) {
  static CLUSTER_GROUP_STATE (*real)(HGROUP, LPWSTR, LPDWORD);
  static int calls;
  DWORD fault = fault_of("GetClusterGroupState", &calls);
  next("GetClusterGroupState", &real);
  if (fault != 0) {
    SetLastError(fault);
    return ClusterGroupStateUnknown;
  }
  if (before.looks <= 0)
    return real(group, node, units);
  before.looks--;
  memcpy(node, before.owner, sizeof before.owner);
  return before.state;
}

DWORD MoveClusterGroup(HGROUP group, HNODE node) {
  static DWORD (*real)(HGROUP, HNODE);
  const char *looks = getenv("LATE_MOVES");
  DWORD units = sizeof before.owner / sizeof before.owner[0];
  next("MoveClusterGroup", &real);
  before.looks = 0;
  before.state = GetClusterGroupState(group, before.owner, &units);
  before.looks = looks != NULL ? strtol(looks, NULL, 10) : 0;
  return real(group, node);
}

/* --- long names --- */

/* A name that does not fit: its length without the terminator, and 234. */
static DWORD long_name(LPWSTR name, LPDWORD units) {
  bool fits = *units > LONG_NAME_UNITS;
  for (DWORD i = 0; fits && i < LONG_NAME_UNITS; i++)
    name[i] = 'x';
  if (fits)
    name[LONG_NAME_UNITS] = 0;
  *units = LONG_NAME_UNITS;
  return fits ? 0 : 234;
}

DWORD ClusterEnum(HCLUSENUM list, DWORD index, LPDWORD type, LPWSTR name, LPDWORD units) {
  static DWORD (*real)(HCLUSENUM, DWORD, LPDWORD, LPWSTR, LPDWORD);
  static int calls;
  const char *wanted = getenv("LONG_NAME");
  DWORD fault = fault_of("ClusterEnum", &calls), room = *units;
  if (real == NULL)
    next("ClusterEnum", &real);
  if (fault != 0)
    return fault;
  DWORD status = real(list, index, type, name, units);
  if (status != 0 || *type != CLUSTER_ENUM_GROUP || wanted == NULL ||
      (DWORD)atoi(wanted) != index + 1)
    return status;
  *units = room;
  return long_name(name, units);
}

/* Properties P100, P101, ... until the list has the size. */
static size_t long_list(BYTE *list, size_t room, size_t size) {
  struct property_writer writer = property_writer_begin(list, room);
  char name[16], value[VALUE_SIZE] = "";
  memset(value, 'v', sizeof value - 1);
  for (int i = 100; writer.needed < size; i++) {
    snprintf(name, sizeof name, "P%d", i);
    property_writer_string(&writer, name, value);
  }
  if (!property_writer_end(&writer))
    abort();
  return writer.needed;
}

DWORD ClusterResourceControl(HRESOURCE resource, HNODE host, DWORD code, LPVOID in, DWORD in_size,
                             LPVOID out, DWORD room, LPDWORD returned) {
  static DWORD (*real)(HRESOURCE, HNODE, DWORD, LPVOID, DWORD, LPVOID, DWORD, LPDWORD);
  static BYTE list[1 << 20];
  static int calls;
  const char *size = getenv("LONG_LIST");
  DWORD fault = fault_of("ClusterResourceControl", &calls);
  if (real == NULL)
    next("ClusterResourceControl", &real);
  if (fault != 0)
    return fault;
  if (size == NULL || code != CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES)
    return real(resource, host, code, in, in_size, out, room, returned);
  *returned = (DWORD)long_list(list, sizeof list, strtoul(size, NULL, 10));
  if (*returned > room)
    return 234;
  memcpy(out, list, *returned);
  return 0;
}
