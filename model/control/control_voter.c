/* Codes that ask whether the cluster can do without a voter, and the one that stops the cluster
 * (MS-CMRP 3.1.4.3.7.3 to 3.1.4.3.7.5). */
#include "model/control/control_handlers.h"
#include "model/quorum/quorum.h"
#include "model/state/object_guid.h"

enum { QUORUM_MAINTAINED = 0, QUORUM_LOST = 1 }; /* CLUSTER_QUORUM_VALUE */

/* Ids of nodes are numbers from 1 on. */
static uint32_t node_of_id(const struct cluster *cluster, const char *text) {
  uint32_t id = 0;
  for (; *text >= '0' && *text <= '9' && id <= NODES_MAX; text++)
    id = 10 * id + (uint32_t)(*text - '0');
  return *text == '\0' && id > 0 && id <= cluster->count[OBJECT_NODE] &&
                 cluster_node(cluster, id - 1)->state != NODE_NONE
             ? id - 1
             : CLUSTER_NONE;
}

static struct control_answer check(const struct cluster *cluster,
                                   const struct control_request *request, bool for_good) {
  char text[NAME_BYTES_MAX];
  if (request->in == NULL) /* no voter is removed */
    return control_words(request, &(uint32_t){QUORUM_MAINTAINED}, 1);
  if (!object_name_from_utf16le(request->in, request->in_size, text, sizeof text))
    return control_refused(WIN32_INVALID_PARAMETER);
  uint32_t node = node_of_id(cluster, text);
  uint32_t resource = cluster_of_guid(cluster, OBJECT_RESOURCE, text);
  if (node == CLUSTER_NONE && (resource == CLUSTER_NONE || resource != cluster->witness))
    return control_refused(WIN32_INVALID_PARAMETER);
  uint32_t voter = node != CLUSTER_NONE ? node : QUORUM_WITNESS;
  uint32_t value = quorum_allows(cluster, voter, for_good) ? QUORUM_MAINTAINED : QUORUM_LOST;
  return control_words(request, &value, 1);
}

struct control_answer control_check_voter_down(const struct cluster *cluster,
                                               const struct control_request *request) {
  return check(cluster, request, false);
}

struct control_answer control_check_voter_evict(const struct cluster *cluster,
                                                const struct control_request *request) {
  return check(cluster, request, true);
}

struct control_answer control_cluster_shutdown(const struct cluster *cluster,
                                               const struct control_request *request) {
  (void)cluster;
  (void)request; /* whatever its input is */
  return (struct control_answer){.acts = true, .event = {.kind = EVENT_STOP_CLUSTER}};
}
