#ifndef SIM_TESTING_LIBRARY_NOTIFY_EVENTS_H
#define SIM_TESTING_LIBRARY_NOTIFY_EVENTS_H
/* The events of notification ports (GetNotifyEventHandle): a Win32 event, elsewhere the descriptor
 * of an eventfd, readable while a notification waits.  Whoever waits for one is outside ClusAPI, so
 * from the first one on a thread lets time go on while nobody calls. */
#include "sim/clusapi/notify_ports.h"
#include <stdbool.h>

/* From now on ports can have events.  Called with the lock. */
void notify_events_offer(void);

/* The same events for a client of a server, which has the clock. */
const struct notify_events *notify_events_unpumped(void);

/* With the lock: jumps to the port's next notification, at most by the time-out. */
void notify_events_jump(struct world *world, struct notify_port *port, uint32_t milliseconds);

/* Whether that thread has been started. */
bool notify_events_pumps(void);

/* Without the lock: waits until it has ended, which it does when library_idle() returns false. */
void notify_events_join_pump(void);

/* In a new process that was forked: the thread stayed behind. */
void notify_events_forked(void);

#endif
