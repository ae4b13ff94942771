#include "model/quorum/quorum.h"
#include "model/properties/property_number.h"
#include "model/properties/site.h"
#include "model/state/node_set.h"

/* A node that is being evicted has no weight. */
static bool is_weighted(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state != NODE_NONE && !cluster_node(cluster, node)->evicted &&
         property_configured(cluster, (struct property_holder){CONTROL_OBJECT_NODE, node},
                             SCHEMA_NODE_NODE_WEIGHT) != 0;
}

/* Ids of nodes begin with 1; 0 names none. */
static uint64_t node_of_lower_priority(const struct cluster *cluster) {
  uint64_t id = property_in_force(cluster, SCHEMA_CLUSTER_LOWER_QUORUM_PRIORITY_NODE_ID);
  return id > 0 && id <= cluster->count[OBJECT_NODE] ? node_set_of((uint32_t)id - 1) : 0;
}

uint64_t quorum_weighted_nodes(const struct cluster *cluster) {
  uint64_t nodes = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    nodes |= is_weighted(cluster, i) ? node_set_of(i) : 0;
  return nodes;
}

static struct vote_rules rules_of(const struct cluster *cluster) {
  struct vote_rules rules = {.gives_way = node_of_lower_priority(cluster),
                             .preferred = site_preferred_nodes(cluster),
                             .dynamic_nodes =
                                 property_in_force(cluster, SCHEMA_CLUSTER_DYNAMIC_QUORUM) != 0,
                             .dynamic_witness = cluster->level >= LEVEL_WS2012R2,
                             .witness = cluster->witness != CLUSTER_NONE,
                             .witness_alone = cluster->disk_only,
                             .weighted = quorum_weighted_nodes(cluster)};
  return rules;
}

/* The members that can vote. Excludes nodes on a losing side, and stopping nodes unless all are
 * stopping (QRM-015). */
static uint64_t members_of(const struct cluster *cluster) {
  uint64_t members = 0, staying = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct node *node = cluster_node(cluster, i);
    if ((node->state != NODE_UP && node->state != NODE_PAUSED) || node->awaits_quorum)
      continue;
    members |= node_set_of(i);
    staying |= node->stops ? 0 : node_set_of(i);
  }
  return staying != 0 ? staying : members;
}

static bool witness_is_online(const struct cluster *cluster) {
  return cluster->witness != CLUSTER_NONE &&
         cluster_resource(cluster, cluster->witness)->state == RESOURCE_ONLINE;
}

bool quorum_has_witness(const struct cluster *cluster) {
  if (cluster->witness == CLUSTER_NONE)
    return false;
  const struct resource *witness = cluster_resource(cluster, cluster->witness);
  return witness->state == RESOURCE_ONLINE ||
         (witness->persistent_online && witness->state != RESOURCE_FAILED);
}

/* The recorded votes, without voters that have since been removed. */
static struct votes last_votes(const struct cluster *cluster) {
  struct votes votes = {.witness = cluster->witness_voted && cluster->witness != CLUSTER_NONE};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    votes.nodes |= cluster_node(cluster, i)->voted && is_weighted(cluster, i) ? node_set_of(i) : 0;
  return votes;
}

bool quorum_is_regained(const struct cluster *cluster) {
  struct votes votes = last_votes(cluster);
  return votes_total(&votes) == 0 ||
         votes_are_majority(&votes, members_of(cluster), witness_is_online(cluster));
}

static bool is_at_floor(const struct cluster *cluster, const struct vote_rules *rules,
                        uint64_t members, bool witness_online) {
  return cluster->switches[SWITCH_VOTE_FLOOR] == 0 &&
         votes_are_at_floor(rules, members, witness_online);
}

static struct votes assign(const struct cluster *cluster, const struct vote_rules *rules,
                           uint64_t members, bool witness_online) {
  if (!is_at_floor(cluster, rules, members, witness_online))
    return votes_assign(rules, members, witness_online);
  /* The last but one voter is not recorded as absent until it is Down. */
  uint64_t leaving = node_set_count(members & rules->weighted) < 2 ? node_set_members(cluster) : 0;
  return votes_at_floor(rules, members, cluster->absent_voters | leaving);
}

static struct votes votes_of(const struct cluster *cluster, bool witness_online) {
  if (cluster->quorum_lost || cluster->forced || cluster->votes_held)
    return last_votes(cluster);
  struct vote_rules rules = rules_of(cluster);
  /* The floor keeps votes; it does not add any that would leave a lone voter in the minority. */
  if (!witness_online && cluster->witness != CLUSTER_NONE &&
      node_set_count((node_set_members(cluster) | cluster->absent_voters) & rules.weighted) == 1)
    return votes_assign(&rules, members_of(cluster), false);
  return assign(cluster, &rules, members_of(cluster), witness_online);
}

uint64_t quorum_absent_voters(const struct cluster *cluster, uint64_t voters) {
  if (voters == 0 || cluster->witness == CLUSTER_NONE)
    return 0;
  struct vote_rules rules = rules_of(cluster);
  uint64_t members = members_of(cluster);
  return is_at_floor(cluster, &rules, members, quorum_has_witness(cluster)) ? voters & ~members : 0;
}

struct votes quorum_votes(const struct cluster *cluster) {
  return votes_of(cluster, witness_is_online(cluster));
}

struct votes quorum_votes_with_witness(const struct cluster *cluster) {
  return votes_of(cluster, true);
}

uint32_t quorum_server_of(const struct cluster *cluster, uint32_t resource) {
  char path[PROPERTY_VALUE_MAX / 2 * 3];
  if (resource == CLUSTER_NONE ||
      cluster_resource(cluster, resource)->type != TYPE_FILE_SHARE_WITNESS)
    return CLUSTER_NONE;
  uint32_t slot = stored_property_find(
      cluster, (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, true, "SharePath");
  if (slot == CLUSTER_NONE)
    return CLUSTER_NONE;
  const struct stored_property *stored = cluster_property(cluster, slot);
  if (!object_name_from_utf16le(stored->value, stored->size, path, sizeof path) ||
      path[0] != '\\' || path[1] != '\\')
    return CLUSTER_NONE;
  char *end = path + 2;
  while (*end != '\0' && *end != '\\' && *end != '.')
    end++;
  *end = '\0';
  return cluster_find(cluster, OBJECT_NODE, path + 2);
}

bool quorum_lacks_witness(const struct cluster *cluster) {
  bool waits = false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    waits = waits || cluster_node(cluster, i)->awaits_quorum;
  return waits && cluster->quorum_lost && cluster->witness == CLUSTER_NONE;
}

uint32_t quorum_weight_of_node(const struct cluster *cluster, uint32_t node) {
  return (quorum_votes(cluster).nodes & node_set_of(node)) != 0;
}

bool quorum_outlives(const struct cluster *cluster, uint32_t node) {
  struct votes votes = quorum_votes(cluster);
  uint64_t lost = node == QUORUM_WITNESS ? 0 : node_set_of(node);
  return votes_are_majority(&votes, members_of(cluster) & ~lost,
                            node != QUORUM_WITNESS && quorum_has_witness(cluster) &&
                                node != quorum_server_of(cluster, cluster->witness));
}

bool quorum_allows(const struct cluster *cluster, uint32_t node, bool for_good) {
  struct vote_rules rules = rules_of(cluster);
  uint64_t gone = node == QUORUM_WITNESS ? 0 : node_set_of(node),
           left = members_of(cluster) & ~gone;
  bool witness = node != QUORUM_WITNESS && quorum_has_witness(cluster);
  if (for_good) {
    rules.weighted &= ~gone;
    rules.witness = rules.witness && node != QUORUM_WITNESS;
    rules.witness_alone = rules.witness_alone && rules.witness;
  }
  struct votes votes = assign(cluster, &rules, left, witness);
  return votes_are_majority(&votes, left, witness);
}
