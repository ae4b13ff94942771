#ifndef SIM_CLUSAPI_NOTIFY_PORTS_H
#define SIM_CLUSAPI_NOTIFY_PORTS_H
/* A notification port: a place in the cluster's notifications and the filters that choose among
 * them (MS-CMRP 3.1.1.8).  What no filter wants is passed over, what two want comes twice (NTF-001,
 * NTF-003). */
#include "sim/clusapi/port_connection.h"
#include "sim/clusapi/registry_notifications.h"
#include "sim/requests/requests.h"
#include "sim/requests/world.h"

struct notify_filter {
  DWORD type;            /* CLUSTER_OBJECT_TYPE; 0: a filter of the first interface */
  uint64_t bits;         /* CLUSTER_CHANGE, or the type's own */
  enum object_kind kind; /* OBJECT_CLUSTER: every object */
  uint32_t object, uses; /* of its place: a later object there is another one */
  char *name;            /* of the one key or resource type it is about, allocated; or NULL */
  DWORD_PTR key;
  uint64_t since;     /* the first notification it is about (NTF-002) */
  const void *handle; /* it was registered with */
  bool closed;        /* that one is closed, and the port has to tell so */
  uint64_t closed_at; /* the first notification after that */
};

/* Where a port reads: the notification, and what is asked next about it.  A filter is asked three
 * times, because a change of an object can also change its group and a key of the registry. */
struct notify_port {
  bool open, second_interface;
  uint32_t node, epoch; /* of the session of its first filter, and of the side that told it last */
  struct port_connection connection;
  uint32_t next_listener; /* the filter that is asked next about the connection's news */
  uint64_t next;
  uint32_t next_question, filter_count, filter_room;
  HANDLE event;                  /* NULL: nobody asked for one */
  struct notify_filter *filters; /* the port's own memory; NULL before the first one */
};

/* What one call of GetClusterNotify tells.  With `news`, it is about the port's connection.  With
 * `closed`, the filter's handle was closed.  With registry.change, it is about a key. */
struct notify_indication {
  struct notify_filter *filter;
  DWORD news; /* one flag of port_connection.news */
  bool closed;
  uint64_t number; /* of the notification */
  struct notification notification;
  struct registry_told registry;
};

/* From now on; false when memory is short.  The filter's name is the port's then. */
bool notify_port_add(struct notify_port *port, const struct session *session,
                     const struct notify_filter *filter);

/* Keeps the first filters only. */
void notify_port_keep(struct notify_port *port, uint32_t filter_count);

/* Gives the port's memory back. */
void notify_port_close(struct notify_port *port);

/* What is told next; it stays so until notify_port_told().  False when there is nothing yet. */
bool notify_port_next(struct notify_port *port, const struct world *world,
                      struct notify_indication *indication);
void notify_port_told(struct notify_port *port, const struct notify_indication *indication);
void notify_port_untold(struct notify_port *port, const struct notify_indication *indication);

/* A handle is closed: filters that were registered with it, and want to know, tell it in its turn.
 */
void notify_port_handle_closed(struct notify_port *port, const struct world *world,
                               const void *handle);

/* CLUSTER_CHANGE_HANDLE_CLOSE, or the flag of an object type of the second interface. */
uint64_t notify_handle_close(DWORD type);

/* A CLUSTER_CHANGE_REGISTRY value as the second interface has it, and the other way round. */
uint64_t notify_registry_v2(DWORD changes);

/* The world is an earlier one: notifications that the port has passed come again. */
void notify_port_go_back(struct notify_port *port, const struct world *world);

/* The port behind a handle, in simulated_notify_ports.c; NULL for no port, or one of the other
 * interface.  And what a call tells, which may have to be taken back. */
struct notify_port *clusapi_notify_port(HCHANGE change, bool second_interface);
void clusapi_tell(struct notify_port *port, const struct notify_indication *indication);

/* The port that has this event of GetNotifyEventHandle(), or NULL. */
struct notify_port *clusapi_port_of_event(HANDLE event);

#endif
