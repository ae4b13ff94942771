#include "sim/scenario/real_cluster/run_reach.h"
#include "model/reports/describe.h"
#include <stdlib.h>
#include <string.h>

/* --- settings --- */

bool run_reaches_setting(const struct change_journal *journal,
                         const struct cluster_change *change) {
  const struct journal_entry *entry =
      journal_find_original(journal, change->before->kind, change->before->name);
  if (change->kind == CHANGE_PROPERTY)
    return journal_may_set(entry, change->is_private ? SETTING_PRIVATE_PROPERTIES
                                                     : SETTING_COMMON_PROPERTIES) ||
           journal_names_property(entry, change->is_private, change->property);
  if (change->fact == FACT_NODE_STATE && journal_has_intent(entry, INTENT_STATE))
    return true;
  return journal_may_set(entry, SETTING_FACT(change->fact));
}

/* --- owners --- */

bool run_may_have_stopped_a_volume(const struct cluster_snapshot *before,
                                   const struct change_journal *journal) {
  for (size_t i = 0; i < before->count; i++) {
    const struct snapshot_object *object = &before->objects[i];
    if (snapshot_fact_has(object, FACT_SHARED_VOLUME, "yes") &&
        journal_power(journal_find_original(journal, object->kind, object->name)) >= POWER_STATES)
      return true;
  }
  return false;
}

struct roles {
  const struct cluster_snapshot *before, *now;
  const struct change_journal *journal;
};

static const struct journal_entry *entry_of(const struct roles *roles, const char *group) {
  return journal_find_original(roles->journal, CONTROL_OBJECT_GROUP, group);
}

static const char *owner_now(const struct roles *roles, const char *group) {
  const struct journal_entry *entry = entry_of(roles, group);
  const struct snapshot_object *object =
      snapshot_find(roles->now, CONTROL_OBJECT_GROUP, entry != NULL ? entry->name : group);
  return object != NULL ? snapshot_fact(object, FACT_OWNER) : "";
}

/* The run has moved, started or stopped the role, changed its resources, or put it under a rule. */
static bool has_operated(const struct journal_entry *entry) {
  return journal_power(entry) >= POWER_MOVES &&
         (journal_has_intent(entry, INTENT_OWNER) || journal_has_intent(entry, INTENT_STATE) ||
          journal_may_set(entry, SETTING_FACT(FACT_GROUP) | SETTING_FACT(FACT_MEMBERS)));
}

/* A role that had no node to run on starts as soon as the run gives it one. */
static bool was_waiting(const struct roles *roles, const char *group) {
  for (size_t i = 0; i < roles->before->count; i++) {
    const struct snapshot_object *object = &roles->before->objects[i];
    if (snapshot_fact_has(object, FACT_GROUP, group) &&
        snapshot_fact_has(object, FACT_STATE, describe_resource_state(ClusterResourceOffline)) &&
        snapshot_number_is(object, false, "PersistentState", 1))
      return true;
  }
  return false;
}

/* Roles fail back to a node from which they were drained, or which they prefer. */
static bool may_have_failed_back(const struct roles *roles, const char *group) {
  const char *owner = owner_now(roles, group);
  const struct snapshot_object *node = snapshot_find(roles->before, CONTROL_OBJECT_NODE, owner);
  const struct snapshot_object *role = snapshot_find(roles->before, CONTROL_OBJECT_GROUP, group);
  return node != NULL && role != NULL &&
         journal_has_intent(journal_find_original(roles->journal, node->kind, node->name),
                            INTENT_STATE) &&
         (!snapshot_fact_has(node, FACT_NODE_STATE, describe_node_state(ClusterNodeUp)) ||
          snapshot_fact_has(role, FACT_PREFERRED_OWNERS, owner));
}

static bool is_rule_of_type(const struct snapshot_object *rule, CLUS_AFFINITY_RULE_TYPE type) {
  return rule->kind == CONTROL_OBJECT_AFFINITYRULE &&
         strtoul(snapshot_fact(rule, FACT_TYPE), NULL, 10) == (unsigned long)type;
}

/* A rule that keeps roles together takes one along with another. A disabled rule, or one that keeps
 * them apart, moves a role only when the rule is changed. A set starts a role wherever there is
 * memory. Only the first of these looks different from a colleague's move. */
static enum run_reach reach_through(const struct roles *roles, const struct snapshot_object *rule,
                                    const char *group) {
  bool may_move = journal_find_original(roles->journal, rule->kind, rule->name) != NULL;
  if (is_rule_of_type(rule, CLUS_AFFINITY_RULE_DIFFERENT_NODE) ||
      is_rule_of_type(rule, CLUS_AFFINITY_RULE_DIFFERENT_FAULT_DOMAIN) ||
      snapshot_number_is(rule, false, "Enabled", 0))
    return may_move ? REACH_POSSIBLE : REACH_NONE;
  for (const char *other = NULL;
       (other = string_list_next(&rule->facts[FACT_MEMBERS], other)) != NULL;) {
    if (!has_operated(entry_of(roles, other)))
      continue;
    if (is_rule_of_type(rule, CLUS_AFFINITY_RULE_SAME_NODE) &&
        strcmp(owner_now(roles, other), owner_now(roles, group)) == 0)
      return REACH_CERTAIN;
    may_move = true;
  }
  return may_move ? REACH_POSSIBLE : REACH_NONE;
}

enum run_reach run_reach_of_owner(const struct cluster_snapshot *before,
                                  const struct cluster_snapshot *now,
                                  const struct change_journal *journal, const char *group) {
  const struct roles roles = {before, now, journal};
  const struct journal_entry *entry = entry_of(&roles, group);
  if (journal->moves_all || has_operated(entry) ||
      (journal->moves_others && was_waiting(&roles, group)))
    return REACH_CERTAIN;
  bool is_possible = journal_has_intent(entry, INTENT_AWAY) ||
                     run_may_have_stopped_a_volume(before, journal) ||
                     (journal->moves_others && may_have_failed_back(&roles, group));
  enum run_reach reach = is_possible ? REACH_POSSIBLE : REACH_NONE;
  for (size_t i = 0; i < before->count; i++) {
    const struct snapshot_object *rule = &before->objects[i];
    enum run_reach through = snapshot_fact_has(rule, FACT_MEMBERS, group)
                                 ? reach_through(&roles, rule, group)
                                 : REACH_NONE;
    reach = through > reach ? through : reach;
  }
  return reach;
}
