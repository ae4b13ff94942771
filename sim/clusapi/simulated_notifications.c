/* Reads notifications from a port of the simulated cluster (sdk-api getclusternotify and
 * getclusternotifyv2). */
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/notify_fields.h"

struct waiting {
  struct notify_port *port;
  struct notify_indication *indication;
  bool for_ever;
};

/* An infinite wait times out once the cluster is idle, because it would never return. */
static bool waited_enough(const struct world *world, void *context) {
  const struct waiting *waiting = context;
  return notify_port_next(waiting->port, world, waiting->indication) ||
         (waiting->for_ever && world_is_idle(world));
}

/* NTF-004.  A call that blocks lets the cluster's time pass.  A server owns the clock, so for
 * its clients this only looks, and the server repeats the call. */
static DWORD wait_for(struct notify_port *port, DWORD milliseconds,
                      struct notify_indication *indication) {
  struct waiting waiting = {port, indication, milliseconds == INFINITE};
  uint64_t now = world_now(clusapi_session.world);
  uint64_t deadline = waiting.for_ever || now > WORLD_TIME_MAX - UINT64_C(1000) * milliseconds
                          ? WORLD_TIME_MAX
                          : now + UINT64_C(1000) * milliseconds;
  if (cluster_handles_client() == NULL)
    (void)world_run(clusapi_session.world, deadline, waited_enough, &waiting);
  world_look_from(clusapi_session.world, request_server_of(clusapi_session.world, port->node));
  return notify_port_next(port, clusapi_session.world, indication) ? (DWORD)WIN32_SUCCESS
                                                                   : (DWORD)WAIT_TIMEOUT;
}

/* The change as a version 1 filter. */
static DWORD change_of(const struct notify_indication *indication) {
  return indication->closed                 ? (DWORD)CLUSTER_CHANGE_HANDLE_CLOSE
         : indication->news != 0            ? port_connection_change_v1(indication->news)
         : indication->registry.change != 0 ? indication->registry.change
                                            : notification_v1(indication->notification.id);
}

/* The change as a version 2 type and filter. */
static NOTIFY_FILTER_AND_TYPE notified_type_of(const struct notify_indication *indication) {
  enum notification_id id = indication->notification.id;
  if (indication->closed)
    return (NOTIFY_FILTER_AND_TYPE){indication->filter->type,
                                    (LONGLONG)notify_handle_close(indication->filter->type)};
  if (indication->news != 0)
    return (NOTIFY_FILTER_AND_TYPE){CLUSTER_OBJECT_TYPE_CLUSTER, indication->news};
  if (indication->registry.change != 0)
    return (NOTIFY_FILTER_AND_TYPE){CLUSTER_OBJECT_TYPE_REGISTRY,
                                    (LONGLONG)notify_registry_v2(indication->registry.change)};
  return (NOTIFY_FILTER_AND_TYPE){notification_type(id), notification_filter(id)};
}

DWORD WINAPI simulated_GetClusterNotify(HCHANGE change, DWORD_PTR *key, LPDWORD type, LPWSTR name,
                                        LPDWORD units, DWORD milliseconds) {
  struct notify_port *port = clusapi_notify_port(change, false);
  struct notify_indication indication;
  char room[NAME_BYTES_MAX];
  if (port == NULL)
    return clusapi_fail(WIN32_INVALID_HANDLE);
  if (key == NULL || type == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  DWORD status = wait_for(port, milliseconds, &indication);
  if (status == WIN32_SUCCESS)
    status = clusapi_utf16(notify_fields_name(&indication, room), name, units);
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status);
  *key = indication.filter->key;
  *type = change_of(&indication);
  clusapi_tell(port, &indication);
  return WIN32_SUCCESS;
}

static DWORD put_payload(const struct notify_indication *indication, BYTE *buffer, LPDWORD size) {
  if (size == NULL)
    return buffer == NULL ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_PARAMETER;
  size_t room = buffer == NULL ? 0 : *size;
  size_t needed = notify_fields_buffer(indication, buffer, room);
  *size = (DWORD)needed;
  return buffer != NULL && needed > room ? (DWORD)WIN32_MORE_DATA : (DWORD)WIN32_SUCCESS;
}

/* NTF-014: if a buffer is too small, all sizes are returned and the notification stays queued. */
DWORD WINAPI simulated_GetClusterNotifyV2(HCHANGE change, DWORD_PTR *key,
                                          PNOTIFY_FILTER_AND_TYPE wanted, BYTE *buffer,
                                          LPDWORD size, LPWSTR object, LPDWORD object_units,
                                          LPWSTR parent, LPDWORD parent_units, LPWSTR name,
                                          LPDWORD name_units, LPWSTR type, LPDWORD type_units,
                                          DWORD milliseconds) {
  struct notify_port *port = clusapi_notify_port(change, true);
  struct notify_indication indication;
  struct notify_texts texts;
  if (port == NULL)
    return clusapi_fail(WIN32_INVALID_HANDLE);
  if (key == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  DWORD status = wait_for(port, milliseconds, &indication);
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status);
  notify_fields_texts(&indication, &texts);
  const DWORD told[] = {
      put_payload(&indication, buffer, size), clusapi_utf16(texts.object, object, object_units),
      clusapi_utf16(texts.parent, parent, parent_units),
      clusapi_utf16(texts.name, name, name_units), clusapi_utf16(texts.type, type, type_units)};
  for (size_t i = 0; i < sizeof told / sizeof told[0]; i++)
    if (told[i] != WIN32_SUCCESS)
      return clusapi_fail(told[i]);
  *key = indication.filter->key;
  if (wanted != NULL)
    *wanted = notified_type_of(&indication);
  clusapi_tell(port, &indication);
  return WIN32_SUCCESS;
}
