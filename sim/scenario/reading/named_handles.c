#include "sim/scenario/reading/named_handles.h"
#include "model/state/status.h"
#include "sim/requests/resource_hint.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/reading/missing_function.h"
#include <stdio.h>
#include <string.h>

void *handles_adopt(struct handles *handles, enum control_object kind, void *handle) {
  assert(handles->count < sizeof handles->kinds);
  if (handle == NULL) {
    DWORD error = handles->api->GetLastError();
    handles->status = error != WIN32_SUCCESS ? error : (uint32_t)WIN32_INVALID_DATA;
    return NULL;
  }
  handles->kinds[handles->count] = (uint8_t)kind;
  return handles->open[handles->count++] = handle;
}

static void *open_by_kind(const struct handles *handles, enum control_object kind,
                          const WCHAR *name, bool only_reads) {
  const struct clusapi_table *api = handles->api;
  DWORD granted = 0;
#define OPEN(function)                                                                             \
  (only_reads ? api->function##Ex(handles->cluster, name, MAXIMUM_ALLOWED, &granted)               \
              : api->function(handles->cluster, name))
  switch (kind) {
  case CONTROL_OBJECT_NODE:
    return OPEN(OpenClusterNode);
  case CONTROL_OBJECT_GROUP:
    return OPEN(OpenClusterGroup);
  case CONTROL_OBJECT_NETWORK:
    return OPEN(OpenClusterNetwork);
  case CONTROL_OBJECT_NETINTERFACE:
    return OPEN(OpenClusterNetInterface);
  case CONTROL_OBJECT_GROUPSET:
    return api->OpenClusterGroupSet(handles->cluster, name);
  default:
    return OPEN(OpenClusterResource);
  }
#undef OPEN
}

void *handles_open(struct handles *handles, enum control_object kind, const char *name) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  if (handles->count == sizeof handles->kinds)
    handles->status = WIN32_INVALID_PARAMETER;
  if (handles->status != WIN32_SUCCESS)
    return NULL;
  (void)scenario_wide(name, wide); /* an invalid name becomes empty, and is not found */
  void *handle = open_by_kind(handles, kind, wide, handles->only_reads);
  /* Older versions of Windows have only the function without Ex. */
  if (handle == NULL && handles->only_reads && is_missing_function(handles->api->GetLastError()))
    handle = open_by_kind(handles, kind, wide, false);
  if (handles_adopt(handles, kind, handle) == NULL && kind == CONTROL_OBJECT_RESOURCE)
    (void)snprintf(resource_hint_missing, sizeof resource_hint_missing, "%s", name);
  return handle;
}

static bool widen_new_name(struct handles *handles, const char *name,
                           WCHAR wide[SCENARIO_NAME_UNITS]) {
  if (!scenario_wide(name, wide) && handles->status == WIN32_SUCCESS)
    handles->status = WIN32_INVALID_PARAMETER;
  return handles->status == WIN32_SUCCESS;
}

HGROUP handles_new_group(struct handles *handles, const char *name, CLUSGROUP_TYPE type) {
  CLUSTER_CREATE_GROUP_INFO info = {.dwVersion = CLUSTER_CREATE_GROUP_INFO_VERSION_1,
                                    .groupType = type};
  WCHAR wide[SCENARIO_NAME_UNITS];
  if (!widen_new_name(handles, name, wide))
    return NULL;
  return handles_adopt(handles, CONTROL_OBJECT_GROUP,
                       type == ClusGroupTypeUnknown /* Windows Server 2008 R2 has only this one */
                           ? handles->api->CreateClusterGroup(handles->cluster, wide)
                           : handles->api->CreateClusterGroupEx(handles->cluster, wide, &info));
}

HGROUP handles_new_role(const struct scenario *scenario, struct handles *handles, const char *name,
                        CLUSGROUP_TYPE type) {
  bool takes_type = scenario->world != NULL || scenario->level >= LEVEL_WS2012;
  HGROUP group = handles_new_group(handles, name, takes_type ? type : ClusGroupTypeUnknown);
  world_excuse_difference(scenario->world, DIFFERENCE_NEWER_CreateClusterGroupEx);
  return group;
}

HRESOURCE handles_new_resource(struct handles *handles, HGROUP group, const char *name,
                               const char *type, DWORD flags) {
  WCHAR wide[SCENARIO_NAME_UNITS], wide_type[SCENARIO_NAME_UNITS];
  if (!widen_new_name(handles, name, wide) || !widen_new_name(handles, type, wide_type))
    return NULL;
  return handles_adopt(handles, CONTROL_OBJECT_RESOURCE,
                       handles->api->CreateClusterResource(group, wide, wide_type, flags));
}

uint32_t handles_close(struct handles *handles) {
  const struct clusapi_table *api = handles->api;
  while (handles->count > 0) {
    uint8_t kind = handles->kinds[--handles->count];
    void *handle = handles->open[handles->count];
    (void)(kind == CONTROL_OBJECT_NODE           ? api->CloseClusterNode(handle)
           : kind == CONTROL_OBJECT_NETWORK      ? api->CloseClusterNetwork(handle)
           : kind == CONTROL_OBJECT_NETINTERFACE ? api->CloseClusterNetInterface(handle)
           : kind == CONTROL_OBJECT_GROUP        ? api->CloseClusterGroup(handle)
           : kind == CONTROL_OBJECT_GROUPSET     ? api->CloseClusterGroupSet(handle)
                                                 : api->CloseClusterResource(handle));
  }
  bool accepted =
      handles->status == WIN32_IO_PENDING || handles->status == WIN32_RESOURCE_PROPERTIES_STORED;
  return accepted ? (uint32_t)WIN32_SUCCESS : handles->status;
}

/* --- whole requests --- */

uint32_t handles_ask_group(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                           DWORD(WINAPI *request)(HGROUP)) {
  struct handles handles = handles_of(scenario, cluster);
  HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, name);
  if (group != NULL)
    handles.status = request(group);
  return handles_close(&handles);
}

uint32_t handles_ask_resource(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                              DWORD(WINAPI *request)(HRESOURCE)) {
  struct handles handles = handles_of(scenario, cluster);
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  if (resource != NULL)
    handles.status = request(resource);
  return handles_close(&handles);
}

uint32_t handles_move_resource(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                               const char *group) {
  struct handles handles = handles_of(scenario, cluster);
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  HGROUP to = handles_open(&handles, CONTROL_OBJECT_GROUP, group);
  HANDLES_CALL(handles, ChangeClusterResourceGroup(resource, to));
  return handles_close(&handles);
}

/* ClusAPI does not say which resource of an expression is missing, and the hint needs its name. */
static void find_missing_provider(const struct scenario *scenario, HCLUSTER cluster,
                                  const char *expression) {
  char name[NAME_BYTES_MAX];
  for (const char *at = strchr(expression, '['); at != NULL; at = strchr(at + 1, '[')) {
    struct handles handles = handles_to_read(scenario, cluster);
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(at + 1, "]"), at + 1);
    (void)handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
    if (handles_close(&handles) != WIN32_SUCCESS)
      return;
  }
}

uint32_t handles_set_dependency(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                                const char *expression) {
  struct handles handles = handles_of(scenario, cluster);
  WCHAR wide[WORDS_TEXT_MAX] = {0};
  if (!scenario_wide_text(expression, wide, WORDS_TEXT_MAX))
    return WIN32_INVALID_PARAMETER;
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  HANDLES_CALL(handles, SetClusterResourceDependencyExpression(resource, wide));
  if (resource != NULL && handles.status == WIN32_RESOURCE_NOT_FOUND && scenario->world == NULL)
    find_missing_provider(scenario, cluster, expression);
  return handles_close(&handles);
}

uint32_t handles_rename(const struct scenario *scenario, HCLUSTER cluster, enum control_object kind,
                        const char *name, const char *new_name) {
  struct handles handles = handles_of(scenario, cluster);
  WCHAR wide[SCENARIO_NAME_UNITS];
  bool opens = widen_new_name(&handles, new_name, wide) && kind != CONTROL_OBJECT_CLUSTER;
  void *handle = opens ? handles_open(&handles, kind, name) : NULL;
  if (kind == CONTROL_OBJECT_CLUSTER) /* it is stored, and holds when the name is next online */
    HANDLES_CALL(handles, SetClusterName(cluster, wide));
  else if (kind == CONTROL_OBJECT_GROUP)
    HANDLES_CALL(handles, SetClusterGroupName(handle, wide));
  else if (kind == CONTROL_OBJECT_RESOURCE)
    HANDLES_CALL(handles, SetClusterResourceName(handle, wide));
  else if (kind == CONTROL_OBJECT_NETWORK)
    HANDLES_CALL(handles, SetClusterNetworkName(handle, wide));
  else
    handles.status = WIN32_INVALID_PARAMETER;
  return handles_close(&handles);
}
