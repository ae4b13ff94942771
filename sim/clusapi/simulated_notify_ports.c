/* ClusAPI of the simulated cluster: notification ports (sdk-api createclusternotifyport,
 * getclusternotify and their second versions). */
#include "model/resources/resource_types.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/notify_ports.h"
#include "sim/clusapi/registry_change.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/clusapi/unsent_notifications.h"
#include "sim/requests/windows_types.h"
#include "sim/requests/world_differences.h"
#include <stdlib.h>
#include <string.h>

enum {
  REGISTRY_CHANGES = CLUSTER_CHANGE_REGISTRY_NAME | CLUSTER_CHANGE_REGISTRY_ATTRIBUTES |
                     CLUSTER_CHANGE_REGISTRY_VALUE | CLUSTER_CHANGE_REGISTRY_SUBTREE
};

static struct notify_port
    *ports;                 /* in memory of their own, which grows; NULL before the first one */
static uint32_t port_count; /* closed ones among them */

static const struct notify_events *events; /* NULL: ports have none */

/* What the present call did to a port that was there before. */
static struct {
  struct notify_port *port; /* NULL: nothing */
  uint32_t filter_count;    /* before */
  bool told;                /* the caller was given a notification */
  struct notify_indication indication;
} call;

static void close_port(struct notify_port *port) {
  if (port->event != NULL)
    events->close(port->event);
  notify_port_close(port);
}

void clusapi_close_notify_ports(void) {
  for (uint32_t i = 0; i < port_count; i++)
    close_port(&ports[i]);
  free(ports);
  ports = NULL;
  port_count = 0;
}

/* --- calls that are taken back --- */

void clusapi_begin_call_on_ports(void) {
  call.port = NULL;
}

void clusapi_take_back_on_ports(void) {
  if (call.port != NULL && call.told)
    notify_port_untold(call.port, &call.indication);
  else if (call.port != NULL)
    notify_port_keep(call.port, call.filter_count);
  for (uint32_t i = 0; i < port_count; i++)
    if (ports[i].open)
      notify_port_go_back(&ports[i], clusapi_session.world);
}

static bool add_to(struct notify_port *port, const struct notify_filter *filter) {
  if (call.port == NULL) {
    call.port = port;
    call.filter_count = port->filter_count;
    call.told = false;
  }
  return notify_port_add(port, &clusapi_session, filter);
}

void clusapi_tell(struct notify_port *port, const struct notify_indication *indication) {
  call.port = port;
  call.told = true;
  call.indication = *indication;
  notify_port_told(port, indication);
}

void clusapi_tell_ports_of_closing(const void *handle) {
  for (uint32_t i = 0; i < port_count; i++)
    if (ports[i].open)
      notify_port_handle_closed(&ports[i], clusapi_session.world, handle);
}

/* --- ports and their filters --- */

struct notify_port *clusapi_notify_port(HCHANGE change, bool second_interface) {
  uint32_t index = 0;
  if (!clusapi_resolve(change, HANDLE_CHANGE, &index))
    return NULL;
  assert(index < port_count && ports[index].open);
  return ports[index].second_interface == second_interface ? &ports[index] : NULL;
}

/* Twice as many, at least a few. */
static bool make_room(void) {
  uint32_t count = port_count == 0 ? 8 : 2 * port_count;
  struct notify_port *grown = realloc(ports, count * sizeof *grown);
  if (grown == NULL)
    return false;
  memset(grown + port_count, 0, (count - port_count) * sizeof *grown);
  ports = grown;
  port_count = count;
  return true;
}

static HCHANGE open_port(bool second_interface) {
  uint32_t i = 0;
  while (i < port_count && ports[i].open)
    i++;
  if (i == port_count && !make_room()) {
    clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
    return NULL;
  }
  HCHANGE change = clusapi_open_handle(HANDLE_CHANGE, i);
  if (change != NULL)
    ports[i] = (struct notify_port){
        .open = true, .node = CLUSTER_NONE, .second_interface = second_interface};
  return change;
}

BOOL WINAPI simulated_CloseClusterNotifyPort(HCHANGE change) {
  uint32_t index = 0;
  if (!clusapi_resolve(change, HANDLE_CHANGE, &index)) {
    clusapi_fail(WIN32_INVALID_HANDLE);
    return 0;
  }
  close_port(&ports[index]);
  return clusapi_close_handle(change, HANDLE_CHANGE);
}

static bool add_filters(struct notify_port *port, HCLUSTER cluster,
                        const NOTIFY_FILTER_AND_TYPE *wanted, DWORD count, DWORD_PTR key) {
  uint32_t before = port->filter_count;
  for (DWORD i = 0; i < count; i++) {
    struct notify_filter filter = {.type = wanted[i].dwObjectType,
                                   .bits = (uint64_t)wanted[i].FilterFlags,
                                   .kind = OBJECT_CLUSTER,
                                   .key = key,
                                   .handle = cluster};
    if (!add_to(port, &filter)) {
      notify_port_keep(port, before);
      return false;
    }
  }
  unsent_notifications_meet(clusapi_session.world, port, before, CLUSTER_CHANGE_ALL);
  return true;
}

/* A new port, or an existing one that gets more filters; 0 when nothing was done.  Filters of the
 * first interface have no object type. */
static HCHANGE create_port(HCHANGE change, HCLUSTER cluster, bool second_interface,
                           const NOTIFY_FILTER_AND_TYPE *wanted, DWORD count, DWORD_PTR key) {
  uint32_t node = 0;
  bool is_new = change == (HCHANGE)INVALID_HANDLE_VALUE;
  bool of_no_cluster = cluster == (HCLUSTER)INVALID_HANDLE_VALUE;
  struct notify_port *port = is_new ? NULL : clusapi_notify_port(change, second_interface);
  if ((!is_new && port == NULL) ||
      (!of_no_cluster && !clusapi_resolve(cluster, HANDLE_CLUSTER, &node))) {
    clusapi_bad_handle();
    return NULL;
  }
  if (of_no_cluster && !is_new) {
    clusapi_fail(WIN32_INVALID_PARAMETER);
    return NULL;
  }
  HCHANGE made = is_new ? open_port(second_interface) : change;
  port = made == NULL ? NULL : clusapi_notify_port(made, second_interface);
  if (port == NULL || of_no_cluster || add_filters(port, cluster, wanted, count, key))
    return made;
  if (is_new)
    (void)simulated_CloseClusterNotifyPort(made);
  clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
  return NULL;
}

HCHANGE WINAPI simulated_CreateClusterNotifyPort(HCHANGE change, HCLUSTER cluster, DWORD filter,
                                                 DWORD_PTR key) {
  const NOTIFY_FILTER_AND_TYPE wanted = {.dwObjectType = 0, .FilterFlags = filter};
  return create_port(change, cluster, false, &wanted, 1, key);
}

/* The object types of clusapi.h and of MS-CMRP 2.2.2.11. */
static bool is_object_type(DWORD type) {
  return type >= CLUSTER_OBJECT_TYPE_CLUSTER && type <= CLUSTER_OBJECT_TYPE_FAULTDOMAIN;
}

HCHANGE WINAPI simulated_CreateClusterNotifyPortV2(HCHANGE change, HCLUSTER cluster,
                                                   NOTIFY_FILTER_AND_TYPE *filters, DWORD count,
                                                   DWORD_PTR key) {
  bool readable = count == 0 || filters != NULL;
  for (DWORD i = 0; readable && i < count; i++)
    readable = is_object_type(filters[i].dwObjectType);
  if (!readable) {
    clusapi_fail(WIN32_INVALID_PARAMETER);
    return NULL;
  }
  return create_port(change, cluster, true, filters, count, key);
}

/* What a handle stands for: its object, the changes of the first interface it can be registered for
 * and the object type of the second one. */
static bool registered_object(HANDLE handle, struct notify_filter *filter, uint64_t *changes,
                              DWORD *type) {
  static const struct {
    enum handle_kind handle;
    enum object_kind kind;
    uint32_t changes;
    DWORD type;
  } kinds[] = {
      {HANDLE_CLUSTER, OBJECT_CLUSTER, CLUSTER_CHANGE_ALL, CLUSTER_OBJECT_TYPE_CLUSTER},
      {HANDLE_NODE, OBJECT_NODE,
       CLUSTER_CHANGE_NODE_STATE | CLUSTER_CHANGE_NODE_DELETED | CLUSTER_CHANGE_NODE_PROPERTY,
       CLUSTER_OBJECT_TYPE_NODE},
      {HANDLE_GROUP, OBJECT_GROUP,
       CLUSTER_CHANGE_GROUP_STATE | CLUSTER_CHANGE_GROUP_DELETED | CLUSTER_CHANGE_GROUP_PROPERTY,
       CLUSTER_OBJECT_TYPE_GROUP},
      {HANDLE_RESOURCE, OBJECT_RESOURCE,
       CLUSTER_CHANGE_RESOURCE_STATE | CLUSTER_CHANGE_RESOURCE_DELETED |
           CLUSTER_CHANGE_RESOURCE_PROPERTY,
       CLUSTER_OBJECT_TYPE_RESOURCE},
      {HANDLE_NETWORK, OBJECT_NETWORK,
       CLUSTER_CHANGE_NETWORK_STATE | CLUSTER_CHANGE_NETWORK_DELETED |
           CLUSTER_CHANGE_NETWORK_PROPERTY,
       CLUSTER_OBJECT_TYPE_NETWORK},
      {HANDLE_KEY, OBJECT_CLUSTER, REGISTRY_CHANGES, CLUSTER_OBJECT_TYPE_REGISTRY},
      {HANDLE_NETINTERFACE, OBJECT_CLUSTER,
       CLUSTER_CHANGE_NETINTERFACE_STATE | CLUSTER_CHANGE_NETINTERFACE_DELETED |
           CLUSTER_CHANGE_NETINTERFACE_PROPERTY,
       CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE},
      {HANDLE_GROUP_SET, OBJECT_CLUSTER, 0, CLUSTER_OBJECT_TYPE_GROUPSET},
  };
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (clusapi_resolve(handle, kinds[i].handle, &filter->object) ||
        clusapi_target(handle, kinds[i].handle,
                       &filter->object)) { /* for when it has reconnected */
      filter->kind = kinds[i].kind;
      if (kinds[i].kind == OBJECT_CLUSTER)
        filter->object = 0; /* a cluster's handle has the node that it was opened through */
      filter->uses = kinds[i].kind == OBJECT_CLUSTER
                         ? 0
                         : cluster_uses(clusapi_cluster(), kinds[i].kind, filter->object);
      *changes = kinds[i].changes;
      *type = kinds[i].type;
      return true;
    }
  return false;
}

/* `name`: of the one key or resource type that it is about, or NULL. */
static DWORD add_filter(struct notify_port *port, struct notify_filter *filter, const char *name,
                        uint64_t possible) {
  if (name != NULL) {
    size_t size = strlen(name) + 1;
    filter->name = malloc(size);
    if (filter->name == NULL)
      return clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
    memcpy(filter->name, name, size);
  }
  if (add_to(port, filter)) {
    unsent_notifications_meet(clusapi_session.world, port, port->filter_count - 1, possible);
    return clusapi_fail(WIN32_SUCCESS);
  }
  free(filter->name);
  return clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
}

/* The same for the handle of a key, or of an object.  Nothing is ever sent about an interface or a
 * group set, so the port does not keep their filters. */
static DWORD add_filter_of(struct notify_port *port, struct notify_filter *filter, DWORD type,
                           uint64_t possible) {
  if (type == CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE || type == CLUSTER_OBJECT_TYPE_GROUPSET) {
    world_meet_difference(clusapi_session.world, DIFFERENCE_UNSENT_NOTIFICATION);
    return clusapi_fail(WIN32_SUCCESS);
  }
  struct registry_key key;
  DWORD status = type == CLUSTER_OBJECT_TYPE_REGISTRY ? clusapi_key((HKEY)filter->handle, &key)
                                                      : (DWORD)WIN32_SUCCESS;
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status);
  return add_filter(port, filter, type == CLUSTER_OBJECT_TYPE_REGISTRY ? key.path : NULL, possible);
}

DWORD WINAPI simulated_RegisterClusterNotify(HCHANGE change, DWORD changes, HANDLE object,
                                             DWORD_PTR key) {
  struct notify_port *port = clusapi_notify_port(change, false);
  struct notify_filter filter = {.bits = changes, .key = key, .handle = object};
  uint64_t possible = 0;
  DWORD type = 0;
  if (port == NULL || !registered_object(object, &filter, &possible, &type))
    return clusapi_fail(WIN32_INVALID_HANDLE);
  /* By itself the closing of a handle is that of a cluster's. */
  if (changes != CLUSTER_CHANGE_HANDLE_CLOSE)
    possible |= CLUSTER_CHANGE_HANDLE_CLOSE;
  if ((changes & ~possible) != 0)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return add_filter_of(port, &filter, type, possible);
}

/* Types without a handle of their own are registered with the cluster's (MS-CMRP 3.1.4.2.137). */
static DWORD type_of_handle_for(DWORD type) {
  bool has_no_handle = type == CLUSTER_OBJECT_TYPE_RESOURCE_TYPE ||
                       (type >= CLUSTER_OBJECT_TYPE_QUORUM && type <= NOTIFY_TYPE_UPGRADE);
  return has_no_handle ? (DWORD)CLUSTER_OBJECT_TYPE_CLUSTER : type;
}

DWORD WINAPI simulated_RegisterClusterNotifyV2(HCHANGE change, NOTIFY_FILTER_AND_TYPE wanted,
                                               HANDLE object, DWORD_PTR key) {
  struct notify_port *port = clusapi_notify_port(change, true);
  struct notify_filter filter = {.type = wanted.dwObjectType,
                                 .bits = (uint64_t)wanted.FilterFlags,
                                 .key = key,
                                 .handle = object};
  uint64_t changes = 0;
  DWORD type = 0;
  if (port == NULL || !registered_object(object, &filter, &changes, &type))
    return clusapi_fail(WIN32_INVALID_HANDLE);
  if (type_of_handle_for(wanted.dwObjectType) != type)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return add_filter_of(port, &filter, type, changes);
}

DWORD WINAPI simulated_RegisterClusterResourceTypeNotifyV2(HCHANGE change, HCLUSTER cluster,
                                                           LONGLONG flags, LPCWSTR wide,
                                                           DWORD_PTR key) {
  struct notify_port *port = clusapi_notify_port(change, true);
  struct notify_filter filter = {.type = CLUSTER_OBJECT_TYPE_RESOURCE_TYPE,
                                 .bits = (uint64_t)flags,
                                 .kind = OBJECT_CLUSTER,
                                 .key = key,
                                 .handle = cluster};
  char name[NAME_BYTES_MAX];
  uint32_t session = 0;
  if (port == NULL || !clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (!clusapi_utf8(wide, name) || world_meet_type(clusapi_session.world, name) == CLUSTER_NONE)
    return clusapi_fail(WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND);
  return add_filter(port, &filter, name, 0);
}

/* --- events --- */

void simulated_clusapi_use_events(const struct notify_events *used) {
  events = used;
}

bool simulated_clusapi_tell_events(void) {
  struct notify_indication indication;
  bool any = false;
  for (uint32_t i = 0; i < port_count; i++) {
    if (!ports[i].open || ports[i].event == NULL)
      continue;
    bool pending = notify_port_next(&ports[i], clusapi_session.world, &indication);
    events->set(ports[i].event, pending);
    any = any || pending;
  }
  return any;
}

struct notify_port *clusapi_port_of_event(HANDLE event) {
  for (uint32_t i = 0; event != NULL && i < port_count; i++)
    if (ports[i].open && ports[i].event == event)
      return &ports[i];
  return NULL;
}

/* sdk-api getnotifyeventhandle: one event a port, which closes with it. */
DWORD WINAPI simulated_GetNotifyEventHandle(HCHANGE change, HANDLE *target) {
  uint32_t index = 0;
  if (!clusapi_resolve(change, HANDLE_CHANGE, &index))
    return clusapi_fail(WIN32_INVALID_HANDLE);
  if (target == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  if (events == NULL)
    return clusapi_fail(WIN32_CALL_NOT_IMPLEMENTED);
  if (ports[index].event == NULL)
    ports[index].event = events->open();
  *target = ports[index].event;
  return clusapi_fail(*target == NULL ? WIN32_NOT_ENOUGH_MEMORY : WIN32_SUCCESS);
}
