#include "sim/clusapi/port_connection.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/server_names.h"

/* Where quorum is not enforced, every node answers as long as the cluster exists. */
static bool can_lose_connections(const struct cluster *side) {
  return quorum_is_enforced(side) || !side->created;
}

static bool is_connected_to_one_of(const struct port_connection *connection, uint64_t nodes) {
  return connection->server != CLUSTER_NONE && node_set_has(nodes, connection->server);
}

static void connect_to_one_of(struct port_connection *connection, uint64_t members) {
  bool was_connected = connection->server != CLUSTER_NONE;
  if (is_connected_to_one_of(connection, members))
    return;
  connection->server = members == 0 ? CLUSTER_NONE : node_set_first(members);
  connection->is_lost = members == 0;
  if (members == 0 && was_connected)
    connection->news |= CLUSTER_CHANGE_CLUSTER_STATE_V2;
  if (members != 0 && !(was_connected && connection->is_local))
    connection->news |= CLUSTER_CHANGE_CLUSTER_RECONNECT_V2;
}

struct port_connection port_connection_open(const struct session *session) {
  const struct cluster *side = world_cluster(session->world);
  struct port_connection connection = {.server = request_server_of(session->world, session->node)};
  uint64_t begin = 0;
  world_notice_range(session->world, &begin, &connection.known_until);
  if (session->node == CLUSTER_NONE) {
    connection.server = server_names_find_host(side, cluster_name(side, OBJECT_CLUSTER, 0)).node;
    connection.is_local = clusapi_transport.local;
  }
  port_connection_check(&connection, side, connection.known_until);
  connection.news = 0;
  return connection;
}

void port_connection_follow(struct port_connection *connection, struct earlier_moment moment) {
  if (moment.number < connection->known_until ||
      !can_lose_connections(world_view_of_host(moment.world, moment.server)))
    return;
  uint64_t members = earlier_members(moment);
  uint32_t node = world_notice(moment.world, moment.number).notification.object;
  connection->known_until = moment.number + 1;
  /* The members can include a host whose crash is not yet noticed, so only a node that joins ends
   * an outage. */
  if (connection->server != CLUSTER_NONE || node_set_has(members, node))
    connect_to_one_of(connection, members);
}

void port_connection_check(struct port_connection *connection, const struct cluster *side,
                           uint64_t end) {
  connection->is_cut = false;
  connection->known_until = end;
  if (can_lose_connections(side) &&
      (connection->server == CLUSTER_NONE || !node_takes_part(side, connection->server)))
    connect_to_one_of(connection, nodes_taking_part(side));
}

void port_connection_cut(struct port_connection *connection, uint64_t end) {
  connection->is_cut = true;
  connection->known_until = end;
  connect_to_one_of(connection, 0);
}

bool port_connection_misses(const struct port_connection *connection) {
  return connection->is_lost && !connection->is_local;
}

DWORD port_connection_change_v1(DWORD news) {
  return news == CLUSTER_CHANGE_CLUSTER_STATE_V2 ? (DWORD)CLUSTER_CHANGE_CLUSTER_STATE
                                                 : (DWORD)CLUSTER_CHANGE_CLUSTER_RECONNECT;
}
