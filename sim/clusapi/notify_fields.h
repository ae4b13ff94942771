#ifndef SIM_CLUSAPI_NOTIFY_FIELDS_H
#define SIM_CLUSAPI_NOTIFY_FIELDS_H
/* The names, IDs and buffer that a client gets with a notification (MS-CMRP 3.1.4.2.138).  Parents
 * and states are those at the time of the change.  Names and lists are the present ones. */
#include "model/state/object_guid.h"
#include "sim/clusapi/notify_ports.h"

/* The texts of GetClusterNotifyV2.  `name` can point into `room`. */
struct notify_texts {
  const char *object, *name, *type;
  char id[GUID_TEXT], parent[GUID_TEXT], room[NAME_BYTES_MAX];
};

/* The name that GetClusterNotify returns.  It can be in `room`. */
const char *notify_fields_name(const struct notify_indication *indication,
                               char room[NAME_BYTES_MAX]);

void notify_fields_texts(const struct notify_indication *indication, struct notify_texts *texts);

/* Returns the size of the buffer of GetClusterNotifyV2, and writes what fits into `room` bytes. */
size_t notify_fields_buffer(const struct notify_indication *indication, uint8_t *out, size_t room);

#endif
