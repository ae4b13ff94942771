#ifndef SIM_REQUESTS_LISTED_REQUESTS_H
#define SIM_REQUESTS_LISTED_REQUESTS_H
/* The Ex calls that move, start or stop take a property list with instructions for resources.  Each
 * resource takes what has the name of its type, and the rest is ignored (MS-CMRP 3.1.4.2.129 to
 * 3.1.4.2.135).  Only VMs take anything.  request_move_group() is declared in requests.h. */
#include "sim/requests/requests.h"

/* For the online calls, in which no resource takes anything.  Returns ERROR_INVALID_PARAMETER if
 * there is a buffer, but no property list in it. */
uint32_t request_check_list(const uint8_t *list, size_t size);

/* OfflineClusterGroupEx for OBJECT_GROUP, and OfflineClusterResourceEx for OBJECT_RESOURCE. */
uint32_t request_offline_with_list(const struct session *session, enum object_kind kind,
                                   uint32_t index, uint32_t flags, const uint8_t *list,
                                   size_t size);

#endif
