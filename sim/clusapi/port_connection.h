#ifndef SIM_CLUSAPI_PORT_CONNECTION_H
#define SIM_CLUSAPI_PORT_CONNECTION_H
/* The connection of a notification port to a node (MS-CMRP 3.2.4.6).  When that node goes away, the
 * port reconnects to another member and reports RECONNECT.  When no node answers, it reports
 * CLUSTER_STATE, and RECONNECT as soon as one does again.
 *
 * A port is only looked at while its client reads.  So it follows the notifications of membership
 * that it passes, and compares itself with the present state when it has read them all. */
#include "sim/clusapi/clusapi_table.h"
#include "sim/clusapi/earlier_state.h"
#include "sim/requests/requests.h"

struct port_connection {
  uint32_t server; /* CLUSTER_NONE: none, or it does not matter */
  bool is_local;   /* a local handle works while any node runs, so it reports no other server */
  bool is_lost;    /* no node answers */
  bool is_cut;     /* the client's node is separated from a cluster that runs */
  DWORD news;      /* flags of CLUSTER_CHANGE_CLUSTER_V2 that the port has yet to tell */
  uint64_t known_until; /* `server` takes account of the notifications before this one */
};

/* The connection of the handle that the present call has resolved. */
struct port_connection port_connection_open(const struct session *session);

/* The port has reached a notification that a node joined or left. */
void port_connection_follow(struct port_connection *connection, struct earlier_moment moment);

/* Compares with the present state, in which a host can be gone before the cluster has noticed it.
 * `end` is the number of the next notification that will be made. */
void port_connection_check(struct port_connection *connection, const struct cluster *side,
                           uint64_t end);

/* The client reaches no node. */
void port_connection_cut(struct port_connection *connection, uint64_t end);

/* Whether the port misses the notification that it has reached, because no node could send it. */
bool port_connection_misses(const struct port_connection *connection);

/* One flag of `news` as a CLUSTER_CHANGE of version 1. */
DWORD port_connection_change_v1(DWORD news);

#endif
