#include "sim/clusapi/clusapi_session.h"
#include "model/control/control_codes.h"
#include "model/control/object_property.h"
#include "model/groups/deletion.h"
#include "model/resources/resource_types.h"
#include "sim/requests/world_differences.h"
#include <errno.h>

struct session clusapi_session = {.node = CLUSTER_NONE, .all_access = true};
struct clusapi_transport clusapi_transport;
_Thread_local DWORD clusapi_last_error;

const struct cluster *clusapi_cluster(void) {
  return world_cluster(clusapi_session.world);
}

DWORD clusapi_fail(DWORD status) {
  clusapi_last_error = status;
#ifdef _WIN32
  SetLastError(status); /* kernel32's, which GetLastError is of there */
#else
  errno = (int)status;
#endif
  return status;
}

bool clusapi_utf8_text(LPCWSTR wide, size_t units_most, char *text, size_t room) {
  static uint8_t bytes[2 * CLUSAPI_TEXT_UNITS_MAX];
  assert(wide != NULL && units_most <= CLUSAPI_TEXT_UNITS_MAX);
  for (size_t i = 0; i < units_most; i++) {
    bytes[2 * i] = (uint8_t)wide[i];
    bytes[2 * i + 1] = (uint8_t)(wide[i] >> 8);
    if (wide[i] == 0)
      return object_name_from_utf16le(bytes, 2 * i + 2, text, room);
  }
  return false;
}

bool clusapi_utf8(LPCWSTR wide, char name[NAME_BYTES_MAX]) {
  return wide != NULL && clusapi_utf8_text(wide, RESOURCE_NAME_UNITS_MAX + 1, name, NAME_BYTES_MAX);
}

DWORD clusapi_utf16(const char *name, LPWSTR out, LPDWORD units) {
  if (units == NULL)
    return out == NULL ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_PARAMETER;
  uint8_t *bytes = (uint8_t *)out; /* converted in place, so the text can have any length */
  DWORD room = out == NULL ? 0 : *units < INT32_MAX ? *units : INT32_MAX;
  DWORD needed = (DWORD)(object_name_to_utf16le(name, bytes, 2 * (size_t)room) / 2);
  *units = needed - 1;
  if (out == NULL)
    return WIN32_SUCCESS;
  if (room < needed)
    return WIN32_MORE_DATA;
  for (DWORD i = 0; i < needed; i++)
    out[i] = (WCHAR)(bytes[2 * i] | (bytes[2 * i + 1] << 8));
  return WIN32_SUCCESS;
}

/* What a handle of this kind is about, among the objects that can be deleted. */
static enum object_kind deletable(enum handle_kind kind) {
  switch (kind) {
  case HANDLE_GROUP:
    return OBJECT_GROUP;
  case HANDLE_RESOURCE:
    return OBJECT_RESOURCE;
  case HANDLE_GROUP_SET:
    return OBJECT_GROUP_SET;
  default:
    return OBJECT_KIND_COUNT;
  }
}

static uint32_t uses_now(enum handle_kind kind, uint32_t object) {
  enum object_kind about = deletable(kind);
  return about == OBJECT_KIND_COUNT ? 0 : cluster_uses(clusapi_cluster(), about, object);
}

static DWORD bad_handle = WIN32_INVALID_HANDLE;

/* Lists, batches and ports are in the client's memory. */
static bool needs_a_server(enum handle_kind kind) {
  return kind == HANDLE_CLUSTER || kind == HANDLE_NODE || kind == HANDLE_GROUP ||
         kind == HANDLE_RESOURCE || kind == HANDLE_NETWORK || kind == HANDLE_NETINTERFACE ||
         kind == HANDLE_GROUP_SET || kind == HANDLE_KEY;
}

static bool is_there(const struct handle_target *target, enum handle_kind kind, uint32_t *object) {
  *object = target->object;
  if (needs_a_server(kind)) {
    clusapi_transport.got_local |= target->local;
    clusapi_transport.got_remote |= !target->local;
  }
  if (target->uses == uses_now(kind, target->object))
    return true;
  bad_handle = deletion_gone(deletable(kind));
  return false;
}

bool clusapi_target(const void *handle, enum handle_kind kind, uint32_t *object) {
  struct handle_target target;
  bad_handle = WIN32_INVALID_HANDLE;
  return cluster_handle_resolve(handle, kind, &target) && is_there(&target, kind, object);
}

DWORD clusapi_bad_handle(void) {
  return clusapi_fail(bad_handle);
}

void clusapi_begin_session(bool all_access) {
  clusapi_session = (struct session){
      .world = clusapi_session.world, .node = CLUSTER_NONE, .all_access = all_access};
  clusapi_transport = (struct clusapi_transport){.local = false};
  world_look_from(clusapi_session.world, CLUSTER_NONE);
}

bool clusapi_resolve(const void *handle, enum handle_kind kind, uint32_t *object) {
  struct handle_target target;
  bad_handle = WIN32_INVALID_HANDLE;
  if (!cluster_handle_resolve(handle, kind, &target))
    return false;
  clusapi_session.node = target.node;
  clusapi_session.inspects = target.inspects;
  clusapi_transport.local = target.local;
  clusapi_session.all_access = !cluster_handle_read_only(handle, kind);
  uint32_t status = request_resume(&clusapi_session);
  if (status == WIN32_SUCCESS || !needs_a_server(kind))
    return is_there(&target, kind, object);
  bad_handle = status;
  return false;
}

DWORD clusapi_resolve_existing(const void *handle, enum handle_kind kind, uint32_t *object) {
  if (!clusapi_resolve(handle, kind, object))
    return bad_handle;
  return kind == HANDLE_GROUP       ? request_exists(&clusapi_session, OBJECT_GROUP, *object)
         : kind == HANDLE_GROUP_SET ? request_exists(&clusapi_session, OBJECT_GROUP_SET, *object)
         : kind == HANDLE_RESOURCE  ? request_exists(&clusapi_session, OBJECT_RESOURCE, *object)
                                    : (DWORD)WIN32_SUCCESS;
}

void *clusapi_open_handle(enum handle_kind kind, uint32_t object) {
  void *handle = cluster_handle_open(
      kind,
      (struct handle_target){object, uses_now(kind, object), clusapi_session.node,
                             clusapi_session.inspects, clusapi_transport.local},
      !clusapi_session.all_access);
  if (handle == NULL)
    clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
  return handle;
}

BOOL clusapi_close_handle(const void *handle, enum handle_kind kind) {
  if (cluster_handle_close(handle, kind)) {
    clusapi_tell_ports_of_closing(handle);
    return 1;
  }
  clusapi_fail(WIN32_INVALID_HANDLE);
  return 0;
}

void *clusapi_open_object(HCLUSTER cluster, enum object_kind kind, enum handle_kind handle,
                          LPCWSTR wide, DWORD unknown) {
  uint32_t index = 0;
  char name[NAME_BYTES_MAX];
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &index)) {
    clusapi_bad_handle();
    return NULL;
  }
  if (!clusapi_utf8(wide, name)) {
    clusapi_fail(unknown);
    return NULL;
  }
  uint32_t status = request_open(&clusapi_session, kind, name, &index);
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return NULL;
  }
  return clusapi_open_handle(handle, index);
}

const char *clusapi_name_of(struct property_holder object, char room[NAME_BYTES_MAX]) {
  const struct cluster *cluster = clusapi_cluster();
  switch (object.object) {
  case CONTROL_OBJECT_RESOURCE_TYPE:
    return cluster_type_name(cluster, object.index);
  case CONTROL_OBJECT_NETINTERFACE:
    return property_interface_name(cluster, object.index, room);
  case CONTROL_OBJECT_RESOURCE:
    return cluster_name(cluster, OBJECT_RESOURCE, object.index);
  case CONTROL_OBJECT_GROUP:
    return cluster_name(cluster, OBJECT_GROUP, object.index);
  case CONTROL_OBJECT_GROUPSET:
    return cluster_name(cluster, OBJECT_GROUP_SET, object.index);
  case CONTROL_OBJECT_NETWORK:
    return cluster_name(cluster, OBJECT_NETWORK, object.index);
  default:
    assert(object.object == CONTROL_OBJECT_NODE);
    return cluster_name(cluster, OBJECT_NODE, object.index);
  }
}

DWORD clusapi_on_object(const void *handle, enum handle_kind kind, clusapi_request_on *request) {
  uint32_t index = 0;
  if (!clusapi_resolve(handle, kind, &index))
    return clusapi_bad_handle();
  return clusapi_fail(request(&clusapi_session, index));
}

DWORD clusapi_on_object_with_flags(const void *handle, enum handle_kind kind, DWORD flags,
                                   clusapi_flagged_request_on *request) {
  uint32_t index = 0;
  if (!clusapi_resolve(handle, kind, &index))
    return clusapi_bad_handle();
  return clusapi_fail(request(&clusapi_session, index, flags));
}

DWORD clusapi_control(struct property_holder object, HNODE node, DWORD code,
                      const struct clusapi_buffers *buffers) {
  struct request_control request = {
      .object = object,
      .node = CLUSTER_NONE,
      .code = code,
      .in = buffers->in,
      .in_size = buffers->in == NULL ? 0 : buffers->in_size,
      .out = buffers->out,
      .out_room = buffers->out == NULL ? 0 : buffers->out_size,
  };
  if (node != NULL && !clusapi_target(node, HANDLE_NODE, &request.node))
    return clusapi_bad_handle();
  if (code == CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES)
    (void)world_meet_newer(clusapi_session.world, DIFFERENCE_NEWER_RULE_NAMES);
  const struct clusapi_client *client = cluster_handles_client();
  uint32_t status = WIN32_SUCCESS;
  if (client == NULL || client->on_control == NULL ||
      !client->on_control(client->context, &request, &status))
    status = request_control(&clusapi_session, &request);
  if (buffers->returned != NULL)
    *buffers->returned = (DWORD)request.returned;
  /* sdk-api clusterresourcecontrol: a call without an output buffer asks for the size alone. */
  if (status == WIN32_MORE_DATA && buffers->out == NULL)
    status = WIN32_SUCCESS;
  return clusapi_fail(status);
}
