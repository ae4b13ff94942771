#include "sim/training/dashboard/quorum_summary.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/quorum/quorum.h"
#include "model/resources/witness_access.h"
#include "model/state/node_set.h"
#include "sim/text/json_writer.h"

static void take_best_waiting_side(const struct cluster *cluster, struct quorum_summary *summary) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (!cluster_node(cluster, node)->awaits_quorum)
      continue;
    uint64_t side = quorum_loss_present_with(cluster, node);
    bool witness = witness_access_of_side(cluster, side);
    uint32_t held = votes_held_by(&summary->votes, side, witness);
    if (summary->nodes == 0 || held > summary->present) {
      summary->nodes = side;
      summary->witness = witness;
      summary->present = held;
    }
  }
}

struct quorum_summary quorum_summary_of(const struct cluster *cluster) {
  struct quorum_summary summary = {.votes = quorum_votes(cluster)};
  summary.total = votes_total(&summary.votes);
  if (cluster->quorum_lost) {
    take_best_waiting_side(cluster, &summary);
    return summary;
  }
  summary.nodes = nodes_taking_part(cluster);
  summary.runs = summary.nodes != 0;
  summary.witness = quorum_has_witness(cluster) && witness_access_of_side(cluster, summary.nodes);
  summary.present = votes_held_by(&summary.votes, summary.nodes, summary.witness);
  return summary;
}

/* A member is silent or cut off, and the others have not yet decided who stays. */
static bool is_regrouping(const struct cluster *cluster) {
  return cluster->heartbeats_missed || node_set_members(cluster) != nodes_taking_part(cluster);
}

struct status quorum_summary_status(const struct cluster *cluster) {
  if (cluster->quorum_lost) {
    for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
      if (cluster_node(cluster, node)->awaits_quorum)
        return (struct status){"No quorum", TONE_BAD};
    return (struct status){"Not running", TONE_BAD};
  }
  if (nodes_taking_part(cluster) == 0)
    return (struct status){"Not running", TONE_BAD};
  if (cluster->stops)
    return (struct status){"Stopping", TONE_BUSY};
  if (!quorum_is_enforced(cluster))
    return (struct status){"Quorum not required", TONE_GOOD};
  if (cluster->forced)
    return (struct status){"Forced quorum", TONE_WARNING};
  return is_regrouping(cluster) ? (struct status){"Missing heartbeats", TONE_WARNING}
                                : (struct status){"Has quorum", TONE_GOOD};
}

/* Nodes that are stopping hand their votes over, and need no quorum themselves. */
static bool is_predictable(const struct cluster *cluster) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->stops)
      return false;
  return quorum_is_enforced(cluster) && !cluster->quorum_lost && !cluster->forced &&
         !is_regrouping(cluster);
}

struct voter {
  uint32_t node; /* or QUORUM_WITNESS */
  const char *name;
  bool assigned, current, present;
};

static void put_voter(const struct cluster *cluster, const struct voter *voter, bool hides_causes,
                      struct text *json) {
  json_begin_object(json, NULL);
  json_put_string(json, "kind", voter->node == QUORUM_WITNESS ? "witness" : "node");
  json_put_string(json, "name", voter->name);
  json_put_number(json, "assigned", voter->assigned);
  json_put_number(json, "current", voter->current);
  json_put_bool(json, "present", voter->present);
  if (!hides_causes && voter->present && is_predictable(cluster))
    json_put_bool(json, "survivesLoss", quorum_loss_is_survived(cluster, voter->node));
  json_end_object(json);
}

static const char *witness_kind(const struct cluster *cluster) {
  enum resource_type type = cluster_resource(cluster, cluster->witness)->type;
  return type == TYPE_PHYSICAL_DISK   ? "Disk Witness"
         : type == TYPE_CLOUD_WITNESS ? "Cloud Witness"
                                      : "File Share Witness";
}

void quorum_summary_put(const struct cluster *cluster, bool hides_causes, struct text *json) {
  struct quorum_summary summary = quorum_summary_of(cluster);
  uint64_t weighted = quorum_weighted_nodes(cluster);
  json_begin_object(json, "quorum");
  status_put(json, "status", quorum_summary_status(cluster));
  json_put_number(json, "present", summary.present);
  json_put_number(json, "total", summary.total);
  json_put_number(json, "needed", votes_needed(&summary.votes));
  json_begin_array(json, "voters");
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_NONE)
      put_voter(cluster,
                &(struct voter){
                    node, cluster_name(cluster, OBJECT_NODE, node), node_set_has(weighted, node),
                    node_set_has(summary.votes.nodes, node), node_set_has(summary.nodes, node)},
                hides_causes, json);
  if (cluster->witness != CLUSTER_NONE)
    put_voter(cluster,
              &(struct voter){QUORUM_WITNESS, witness_kind(cluster), true, summary.votes.witness,
                              summary.witness},
              hides_causes, json);
  json_end_array(json);
  json_end_object(json);
}
