#include "model/nodes/partition.h"
#include "model/nodes/link.h"
#include "model/nodes/membership.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/properties/property_number.h"
#include "model/resources/witness_access.h"
#include "model/state/node_set.h"

static uint32_t unheard_by(const struct cluster *cluster, uint32_t node, uint64_t among) {
  return node_set_count(among & ~link_heard_by(cluster, node));
}

bool partition_reaches(const struct cluster *cluster, uint32_t node) {
  return unheard_by(cluster, node, nodes_taking_part(cluster)) == 0;
}

/* Finds a fully connected subset by repeatedly dropping the node with the most cut links, so that
 * an asymmetric failure costs few nodes. Microsoft documents no tie-break; this drops the last
 * node. */
static uint64_t side_among(const struct cluster *cluster, uint64_t nodes) {
  for (uint64_t side = nodes;;) {
    uint32_t worst = 0, most = 0;
    for (uint64_t left = side; left != 0; left &= left - 1) {
      uint32_t unheard = unheard_by(cluster, node_set_first(left), side);
      if (unheard >= most) {
        most = unheard;
        worst = node_set_first(left);
      }
    }
    if (most == 0)
      return side;
    side &= ~node_set_of(worst);
  }
}

/* The node that holds the witness, and has the first try at it (mscs arbitrationdelay). */
static uint64_t holder_of_witness(const struct cluster *cluster) {
  if (cluster->witness == CLUSTER_NONE)
    return 0;
  const struct resource *witness = cluster_resource(cluster, cluster->witness);
  return witness->state == RESOURCE_ONLINE
             ? node_set_of(cluster_group(cluster, witness->group)->owner)
             : 0;
}

static bool has_share_witness(const struct cluster *cluster) {
  return cluster->witness != CLUSTER_NONE &&
         cluster_resource(cluster, cluster->witness)->type == TYPE_FILE_SHARE_WITNESS;
}

uint64_t partition_arbitration_delay(const struct cluster *cluster) {
  struct property_holder witness = {CONTROL_OBJECT_RESOURCE, cluster->witness};
  return has_share_witness(cluster)
             ? property_configured(cluster, witness, SCHEMA_FILE_SHARE_WITNESS_ARBITRATION_DELAY)
             : 0;
}

/* QRM-026: an arbitration that takes too long fails. */
bool partition_can_win_witness(const struct cluster *cluster, uint64_t side) {
  return quorum_has_witness(cluster) && witness_access_of_side(cluster, side) &&
         ((holder_of_witness(cluster) & ~side) == 0 ||
          partition_arbitration_delay(cluster) <=
              property_configured_of_cluster(cluster, SCHEMA_CLUSTER_QUORUM_ARBITRATION_TIME_MAX));
}

/* The surviving side, or 0. If votes do not count, as in a forced cluster, it is the largest. */
static uint64_t side_with_quorum(const struct cluster *cluster, uint64_t members,
                                 const struct votes *votes) {
  uint64_t holder = holder_of_witness(cluster), with_witness = 0;
  if (votes_total(votes) == 0 || cluster->forced)
    return side_among(cluster, members);
  for (uint64_t left = members, side; left != 0; left &= ~side) {
    side = side_among(cluster, left);
    if (votes_are_majority(votes, side, false))
      return side;
    if (partition_can_win_witness(cluster, side) && votes_are_majority(votes, side, true) &&
        (with_witness == 0 || (side & holder) != 0))
      with_witness = side;
  }
  return with_witness;
}

static void set_arbitrates(struct cluster *cluster, bool arbitrates, struct effects *effects) {
  effects_change(effects, PROPERTY_CLUSTER_ARBITRATES, 0, cluster->arbitrates, arbitrates);
  cluster->arbitrates = arbitrates;
}

static void set_missed(struct cluster *cluster, bool missed, struct effects *effects) {
  effects_change(effects, PROPERTY_CLUSTER_HEARTBEATS, 0, cluster->heartbeats_missed, missed);
  cluster->heartbeats_missed = missed;
  set_arbitrates(cluster, cluster->arbitrates && missed, effects);
}

void partition_forget(struct cluster *cluster, struct effects *effects) {
  if (cluster->heartbeats_missed)
    effects_order(effects, ORDER_FORGET_LINKS, 0);
  set_missed(cluster, false, effects);
}

void partition_let_join(struct cluster *cluster, struct effects *effects) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->awaits_quorum && partition_reaches(cluster, i)) {
      quorum_loss_try_again(cluster, effects);
      return;
    }
}

void partition_look(struct cluster *cluster, struct effects *effects) {
  bool missed = !link_all_hear(cluster, nodes_taking_part(cluster));
  if (missed != cluster->heartbeats_missed)
    effects_order(effects, missed ? ORDER_WATCH_LINKS : ORDER_FORGET_LINKS, 0);
  set_missed(cluster, missed, effects);
  if (missed) {
    struct votes votes = quorum_loss_votes(cluster);
    quorum_loss_hold_votes(cluster, &votes, effects);
  }
  quorum_loss_release_votes(cluster, effects);
  witness_access_look(cluster, effects);
  partition_let_join(cluster, effects);
}

void partition_follow_members(struct cluster *cluster, struct effects *effects) {
  if (!link_all_hear(cluster, nodes_taking_part(cluster)))
    return;
  partition_forget(cluster, effects);
  quorum_loss_release_votes(cluster, effects);
  witness_access_look(cluster, effects);
}

/* Removes the losing nodes one at a time, then releases the votes. */
static void lose_next(struct cluster *cluster, uint64_t nodes, struct effects *effects) {
  if (nodes != 0) {
    effects_follow_up_with(effects, EVENT_SIDE_LOST, node_set_first(nodes), 0, nodes & (nodes - 1));
    return;
  }
  quorum_loss_release_votes(cluster, effects);
  witness_access_look(cluster, effects);
}

static bool waits_for_witness(const struct cluster *cluster, uint64_t side,
                              const struct votes *votes) {
  return side != 0 && votes->witness && !cluster->forced &&
         !votes_are_majority(votes, side, false) && (side & holder_of_witness(cluster)) == 0 &&
         partition_arbitration_delay(cluster) > 0;
}

/* A holder whose side lost a partition has been through the arbitration already. */
static bool has_to_challenge(const struct cluster *cluster) {
  uint64_t holder = holder_of_witness(cluster), side = nodes_taking_part(cluster);
  if (cluster->quorum_lost || (holder & ~side) == 0 ||
      cluster_node(cluster, node_set_first(holder))->awaits_quorum)
    return false;
  struct votes votes = quorum_loss_votes(cluster);
  return waits_for_witness(cluster, side, &votes) && votes_are_majority(&votes, side, true) &&
         partition_can_win_witness(cluster, side);
}

bool partition_delay_removal(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct node *node = cluster_node(cluster, index);
  bool waits = !node->awaits_arbitration && !node->awaits_quorum &&
               (node->state == NODE_UP || node->state == NODE_PAUSED) && has_to_challenge(cluster);
  effects_change(effects, PROPERTY_NODE_AWAITS_ARBITRATION, index, node->awaits_arbitration, waits);
  node->awaits_arbitration = waits;
  if (waits)
    effects_order(effects, ORDER_AWAIT_WITNESS, index);
  return waits;
}

/* Logs a lost arbitration on the first node of each side that needed only the share to win. */
static void log_arbitration(const struct cluster *cluster, uint64_t losers,
                            const struct votes *votes, struct effects *effects) {
  for (uint64_t side; has_share_witness(cluster) && !cluster->forced && losers != 0;
       losers &= ~side) {
    side = side_among(cluster, losers);
    if (votes->witness && (votes->nodes & side) != 0 && votes_are_majority(votes, side, true))
      effects_log(effects, LOG_ID_ARBITRATION_LOST, cluster->witness, node_set_first(side),
                  CLUSTER_NONE);
  }
}

bool partition_notice(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct votes votes = quorum_loss_votes(cluster);
  uint64_t members = nodes_taking_part(cluster);
  assert(event->kind == EVENT_HEARTBEATS_MISSED);
  if (!cluster->heartbeats_missed)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  uint64_t side = side_with_quorum(cluster, members, &votes);
  if (!cluster->arbitrates && waits_for_witness(cluster, side, &votes)) {
    set_arbitrates(cluster, true, effects);
    effects_order(effects, ORDER_AWAIT_ARBITRATION, 0);
    return true;
  }
  set_missed(cluster, false, effects);
  log_arbitration(cluster, members & ~side, &votes, effects);
  if (side == 0 && members != 0)
    quorum_loss_end(cluster, &votes, members, effects);
  else
    lose_next(cluster, members & ~side, effects);
  return true;
}

/* The node's VMs keep running, as always when the Cluster service ends. */
bool partition_lose_node(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (!node_takes_part(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  struct votes votes = quorum_loss_votes(cluster);
  quorum_loss_set_known(cluster, event->subject, &votes);
  membership_set_service(cluster, event->subject, false, effects);
  quorum_loss_wait(cluster, event->subject, effects);
  effects_log(effects, LOG_ID_QUORUM_LOST, event->subject, CLUSTER_NONE, CLUSTER_NONE);
  effects_order(effects, ORDER_MISS_NODE, event->subject);
  effects_follow_up(effects, EVENT_SWEEP_SERVICE, event->subject, 0);
  lose_next(cluster, event->value, effects);
  return true;
}
