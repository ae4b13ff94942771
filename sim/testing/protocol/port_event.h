#ifndef SIM_TESTING_PROTOCOL_PORT_EVENT_H
#define SIM_TESTING_PROTOCOL_PORT_EVENT_H
/* The event of a notification port (GetNotifyEventHandle).  A thread waits at the server until the
 * port has a notification, and sets the event. */
#include "sim/clusapi/simulated_clusapi.h"

struct port_event;

/* `wait` returns true when a notification waits, and false if the port is gone.  Returns NULL if
 * the event or its thread cannot be created. */
struct port_event *port_event_open(const struct notify_events *events, HCHANGE port,
                                   bool (*wait)(HCHANGE port));
HANDLE port_event_handle(const struct port_event *event);

/* The program has read the port; `pending` says whether another notification waits. */
void port_event_read(struct port_event *event, bool pending);

/* Joins the thread, so the port must be closed at the server first.  Do not hold remote_lock(). */
void port_event_close(struct port_event *event);

#endif
