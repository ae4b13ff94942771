#ifndef SIM_CLUSAPI_UNSENT_NOTIFICATIONS_H
#define SIM_CLUSAPI_UNSENT_NOTIFICATIONS_H
/* Finds the filters that wait for a notification which wsfcsim never sends (differences.def). */
#include "sim/clusapi/notify_ports.h"

/* The object types of MS-CMRP 2.2.2.11 that clusapi.h does not name. */
enum { NOTIFY_TYPE_SPACEPORT = 11, NOTIFY_TYPE_UPGRADE = 12 };

/* Meets the differences of the port's filters from the place `first` on.  `possible` has the
 * changes of the first interface that their handle can be registered for. */
void unsent_notifications_meet(struct world *world, const struct notify_port *port, uint32_t first,
                               uint64_t possible);

#endif
