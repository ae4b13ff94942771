/* The simulator's library behind a layer that misbehaves as the environment says.
 *
 * AT=FUNCTION:N names a moment: just before the N-th call of that function. With AT=:N, the calls
 * of all functions count. Then
 *   THEN=interrupt, terminate, kill   the process gets that signal
 *   THEN=lose:COUNT                   the next COUNT calls fail with 1722, or with WITH=NUMBER
 *   THEN=run:LINES                    somebody else runs these lines of the scenario language
 *   THEN=colleague                    somebody else creates a role and changes the role APP
 *   THEN=migration                    somebody else live migrates the role BIG to NODE3
 * AFTER=FUNCTION      the process is killed when that function has made its first change
 * FOREIGN=1           the library is not wsfcsim's
 * READ_ONLY=1         the account has read access only
 * UNREADABLE=RESOURCE the private properties of this resource cannot be read
 * REFUSE="F G ..."    these functions always fail, with the status WITH=NUMBER
 * INVALID=NUMBER      the status for a control code's invalid or truncated input
 * DEVIATE="a b ..."   planted deviations from the documented behaviour; see deviates()
 * CALLS=FILE          lists the functions that were called */
#include "model/control/control_codes.h"
#include "model/properties/property_list.h"
#include "model/state/object_name.h"
#include "sim/clusapi/clusapi_table.h"
#include <dlfcn.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wsfcsim.h>

static struct clusapi_table real, layer;
static bool only_reads; /* the current call is a control code that changes nothing */

static bool deviates(const char *name) {
  const char *list = getenv("DEVIATE");
  return list != NULL && strstr(list, name) != NULL;
}

/* --- deviations --- */

static DWORD node_control(HNODE node, HNODE host, DWORD code, LPVOID in, DWORD size, LPVOID out,
                          DWORD room, LPDWORD returned) {
  DWORD status = real.ClusterNodeControl(node, host, code, in, size, out, room, returned);
  return status == ERROR_MORE_DATA && deviates("small-buffer") ? ERROR_INSUFFICIENT_BUFFER : status;
}

static DWORD for_invalid_input(DWORD status) {
  const char *invalid = getenv("INVALID");
  bool is_invalid = status == ERROR_INVALID_DATA || status == ERROR_INSUFFICIENT_BUFFER;
  return is_invalid && invalid != NULL ? (DWORD)strtoul(invalid, NULL, 10) : status;
}

static DWORD group_control(HGROUP group, HNODE host, DWORD code, LPVOID in, DWORD size, LPVOID out,
                           DWORD room, LPDWORD returned) {
  only_reads = code != CLUSCTL_GROUP_SET_COMMON_PROPERTIES;
  return for_invalid_input(
      real.ClusterGroupControl(group, host, code, in, size, out, room, returned));
}

static HGROUP open_group(HCLUSTER cluster, LPCWSTR name, DWORD access, LPDWORD granted) {
  HGROUP group = real.OpenClusterGroupEx(cluster, name, access, granted);
  if (group == NULL && deviates("group-not-found"))
    SetLastError(ERROR_FILE_NOT_FOUND);
  return group;
}

static DWORD add_dependency(HRESOURCE resource, HRESOURCE provider) {
  DWORD status = real.AddClusterResourceDependency(resource, provider);
  return status == ERROR_CIRCULAR_DEPENDENCY && deviates("circle") ? ERROR_SUCCESS : status;
}

static DWORD set_owners(HGROUP group, DWORD count, HNODE nodes[]) {
  HNODE reversed[64];
  for (DWORD i = 0; i < count; i++)
    reversed[i] = nodes[count - 1 - i];
  return real.SetClusterGroupNodeList(group, count, deviates("owner-order") ? reversed : nodes);
}

/* MigrationState 1 is shown as 2, and 2 as 1. */
static void exchange_migration_states(uint8_t *list, DWORD size) {
  struct property_cursor cursor = {0};
  struct property_item item;
  (void)property_cursor_begin(list, size, &cursor);
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == 0)
    if (strcmp(item.name, "MigrationState") == 0 && (item.data[0] == 1 || item.data[0] == 2))
      list[item.data - list] ^= 3;
}

static bool is_unreadable(HRESOURCE resource) {
  uint8_t wide[256];
  char name[256];
  DWORD size = 0;
  const char *unreadable = getenv("UNREADABLE");
  return unreadable != NULL &&
         real.ClusterResourceControl(resource, NULL, CLUSCTL_RESOURCE_GET_NAME, NULL, 0, wide,
                                     sizeof wide, &size) == 0 &&
         object_name_from_utf16le(wide, size, name, sizeof name) && strcmp(name, unreadable) == 0;
}

static DWORD resource_control(HRESOURCE resource, HNODE host, DWORD code, LPVOID in, DWORD size,
                              LPVOID out, DWORD room, LPDWORD returned) {
  bool starts = code == CLUSCTL_RESOURCE_VM_START_MIGRATION;
  if (code == CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES && is_unreadable(resource))
    return ERROR_TIMEOUT;
  if (code == CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION && deviates("no-next-action"))
    return ERROR_INVALID_FUNCTION;
  if (starts && deviates("any-node"))
    host = NULL;
  if (code == CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION && deviates("no-cancel"))
    return ERROR_INVALID_STATE;
  DWORD status = real.ClusterResourceControl(resource, host, code, in, size, out, room, returned);
  if (status == 0 && code == CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES && out != NULL &&
      deviates("state-order"))
    exchange_migration_states(out, *returned);
  if (starts && status == 0 && deviates("pending"))
    return ERROR_IO_PENDING;
  return starts && status == ERROR_INVALID_STATE && deviates("start-when-off")
             ? ERROR_SUCCESS
             : for_invalid_input(status);
}

static DWORD delete_group(HGROUP group) {
  return deviates("keeps-groups") ? ERROR_ACCESS_DENIED : real.DeleteClusterGroup(group);
}

static DWORD dependency_expression(HRESOURCE resource, LPWSTR text, LPDWORD units) {
  static const WCHAR enclosed[] = u"([ScratchA])";
  DWORD status = real.GetClusterResourceDependencyExpression(resource, text, units);
  if (status == 0 && text != NULL && text[0] != 0 && deviates("parentheses")) {
    memcpy(text, enclosed, sizeof enclosed);
    *units += 2;
  }
  return status;
}

const char *WsfcsimVersion(void);
const char *WsfcsimVersion(void) {
  return getenv("FOREIGN") != NULL ? "ClusAPI" : "wsfcsim with deviations";
}

static DWORD cancel_operation(HGROUP group, DWORD flags) {
  return deviates("no-cancel") ? ERROR_INVALID_STATE
                               : real.CancelClusterGroupOperation(group, flags);
}

/* The name OTHER stands for a second cluster. */
static HCLUSTER other_cluster;

static HCLUSTER open_cluster(LPCWSTR name) {
  if (name == NULL || memcmp(name, u"OT", 4) != 0)
    return real.OpenCluster(name);
  return other_cluster = real.OpenCluster(NULL);
}

static DWORD information(HCLUSTER cluster, LPWSTR name, LPDWORD units, LPCLUSTERVERSIONINFO info) {
  DWORD status = real.GetClusterInformation(cluster, name, units, info);
  if (status == 0 && cluster == other_cluster)
    memcpy(name, u"OTHER", sizeof u"OTHER");
  other_cluster = cluster == other_cluster ? NULL : other_cluster;
  return status;
}

/* --- an account with read access --- */

static HCLUSTER open_for_reading(LPCWSTR name, DWORD access, LPDWORD granted) {
  (void)access;
  return real.OpenClusterEx(name, GENERIC_READ, granted);
}

static bool needs_full_access(const char *function) {
  static const char *const functions[] = {"OpenCluster", "OpenClusterNode", "OpenClusterGroup",
                                          "OpenClusterResource", "OpenClusterNetwork"};
  for (size_t i = 0; i < sizeof functions / sizeof functions[0]; i++)
    if (strcmp(function, functions[i]) == 0)
      return true;
  return false;
}

/* --- every call --- */

static void load(void) {
  void *library = dlopen("libclusapi.so.0", RTLD_LAZY); /* linked, so loaded already */
  void *address = NULL;
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  address = dlsym(library, #name);                                                                 \
  memcpy(&real.name, &address, sizeof address);
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  layer = real;
  layer.ClusterNodeControl = node_control;
  layer.ClusterGroupControl = group_control;
  layer.OpenClusterGroupEx = open_group;
  layer.AddClusterResourceDependency = add_dependency;
  layer.SetClusterGroupNodeList = set_owners;
  layer.ClusterResourceControl = resource_control;
  layer.DeleteClusterGroup = delete_group;
  layer.GetClusterResourceDependencyExpression = dependency_expression;
  layer.CancelClusterGroupOperation = cancel_operation;
  layer.OpenCluster = open_cluster;
  layer.GetClusterInformation = information;
  if (getenv("READ_ONLY") != NULL)
    layer.OpenClusterEx = open_for_reading;
}

static void act_as_colleague(void) {
  uint8_t list[128];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, "Priority", 3000);
  HCLUSTER cluster = real.OpenCluster(NULL);
  HGROUP theirs = real.CreateClusterGroup(cluster, u"Theirs");
  HGROUP app = real.OpenClusterGroup(cluster, u"APP");
  if (!property_writer_end(&writer) || theirs == NULL ||
      real.ClusterGroupControl(app, NULL, CLUSCTL_GROUP_SET_COMMON_PROPERTIES, list,
                               (DWORD)writer.needed, NULL, 0, NULL) != 0)
    abort();
}

static void migrate_as_colleague(void) {
  uint8_t list[256];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, "Virtual Machine", 4);
  property_writer_dword(&writer, "Virtual Machine Configuration", 4);
  HCLUSTER cluster = real.OpenCluster(NULL);
  if (!property_writer_end(&writer) ||
      real.MoveClusterGroupEx(
          real.OpenClusterGroup(cluster, u"BIG"), real.OpenClusterNode(cluster, u"NODE3"),
          CLUSAPI_GROUP_MOVE_QUEUE_ENABLED, list, (DWORD)writer.needed) != ERROR_IO_PENDING)
    abort();
}

static DWORD refusal(const char *function) {
  const char *status = getenv("WITH");
  for (const char *rest = getenv("REFUSE"); rest != NULL && *rest != '\0';) {
    size_t length = strcspn(rest, " ");
    if (status != NULL && length == strlen(function) && strncmp(rest, function, length) == 0)
      return (DWORD)strtoul(status, NULL, 10);
    rest += length + (rest[length] == ' ');
  }
  return 0;
}

static void run_as_colleague(const char *lines) {
  if (WsfcsimRun(lines) == 0)
    return;
  fprintf(stderr, "the colleague has failed: %s\n", WsfcsimReason());
  abort();
}

/* Returns the status with which the call is to fail, or 0. */
static DWORD before_call(const char *function) {
  static long calls, lost;
  const char *at = getenv("AT"), *then = getenv("THEN"), *log = getenv("CALLS");
  const char *status = getenv("WITH");
  size_t length = at != NULL && at[0] == ':' ? 0 : strlen(function);
  if (real.OpenCluster == NULL)
    load();
  FILE *file = log != NULL ? fopen(log, "a") : NULL;
  if (file != NULL) {
    fprintf(file, "%s\n", function);
    fclose(file);
  }
  if (at != NULL && then != NULL && strncmp(at, function, length) == 0 && at[length] == ':' &&
      ++calls == strtol(at + length + 1, NULL, 10)) {
    if (strncmp(then, "lose:", 5) == 0)
      lost = strtol(then + 5, NULL, 10);
    else if (strncmp(then, "run:", 4) == 0)
      run_as_colleague(then + 4);
    else if (strcmp(then, "colleague") == 0)
      act_as_colleague();
    else if (strcmp(then, "migration") == 0)
      migrate_as_colleague();
    else
      raise(then[0] == 'i' ? SIGINT : then[0] == 't' ? SIGTERM : SIGKILL);
  }
  if (lost > 0 && strstr(function, "Close") == NULL) {
    lost--;
    return status != NULL ? (DWORD)strtoul(status, NULL, 10) : RPC_S_SERVER_UNAVAILABLE;
  }
  return getenv("READ_ONLY") != NULL && needs_full_access(function) ? ERROR_ACCESS_DENIED
                                                                    : refusal(function);
}

static void after_call(const char *function) {
  const char *after = getenv("AFTER");
  if (after != NULL && strcmp(after, function) == 0 && !only_reads)
    raise(SIGKILL);
  only_reads = false;
}

#define FAILED_STATUS  fault
#define FAILED_WAIT    fault
#define FAILED_BLOCK   fault
#define FAILED_END     fault
#define FAILED_HANDLE  NULL
#define FAILED_BOOLEAN 0
#define FAILED_COUNT   0
#define FAILED_CLOSE   0
#define FAILED_STATE   (-1)
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  result name parameters {                                                                         \
    DWORD fault = before_call(#name);                                                              \
    if (fault == 0) {                                                                              \
      result answer = layer.name arguments;                                                        \
      after_call(#name);                                                                           \
      return answer;                                                                               \
    }                                                                                              \
    SetLastError(fault);                                                                           \
    return (result)FAILED_##failure;                                                               \
  }
#include "sim/clusapi/clusapi_functions.def"
