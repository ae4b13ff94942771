#include "sim/scenario/real_cluster/foreign_changes.h"
#include "sim/scenario/real_cluster/later_changes.h"
#include "sim/scenario/real_cluster/run_reach.h"
#include <string.h>

struct evidence {
  const struct cluster_snapshot *before, *now;
  const struct change_journal *journal;
  const struct cluster_changes *changes;
  bool moves_others;
};

void foreign_changes_follow_names(const struct cluster_snapshot *before,
                                  const struct cluster_snapshot *now,
                                  struct change_journal *journal) {
  for (size_t i = 0; i < before->count; i++) {
    const struct snapshot_object *object = &before->objects[i];
    struct journal_entry *entry = journal_find_original(journal, object->kind, object->name);
    const struct snapshot_object *same = entry != NULL ? snapshot_find_by_id(now, object) : NULL;
    if (same != NULL)
      memcpy(entry->name, same->name, sizeof entry->name);
  }
}

bool foreign_change_is_of_renamed_group(const struct cluster_snapshot *before,
                                        const struct cluster_snapshot *now,
                                        const struct cluster_change *change) {
  if (change->kind != CHANGE_FACT || change->fact != FACT_GROUP)
    return false;
  const struct snapshot_object *group =
      snapshot_find(before, CONTROL_OBJECT_GROUP, snapshot_group(change->before));
  const struct snapshot_object *same = group != NULL ? snapshot_find_by_id(now, group) : NULL;
  return same != NULL && strcmp(same->name, snapshot_group(change->now)) == 0;
}

static enum journal_power power_over(const struct evidence *evidence, enum control_object kind,
                                     const char *name) {
  return journal_power(journal_find_original(evidence->journal, kind, name));
}

static bool is_destructive(const struct evidence *evidence, const struct cluster_change *change) {
  const struct snapshot_object *before = change->before, *now = change->now;
  bool is_replaced = now != NULL && before->id[0] != '\0' && now->id[0] != '\0' &&
                     !object_name_is(before->id, now->id) && !snapshot_is_group_of_volume(before);
  return now == NULL || is_replaced ||
         later_changes_destructive(evidence->before, change) != NULL ||
         (change->kind == CHANGE_FACT &&
          (change->fact == FACT_LEVEL ||
           (change->fact == FACT_SHARED_VOLUME && snapshot_fact_has(before, change->fact, "yes"))));
}

static bool is_persistent_state(const struct cluster_change *change) {
  return change->kind == CHANGE_PROPERTY && object_name_equal(change->property, "PersistentState");
}

static bool is_in_a_set(const struct cluster_snapshot *snapshot, const char *group) {
  for (size_t i = 0; i < snapshot->count; i++)
    if (snapshot->objects[i].kind == CONTROL_OBJECT_GROUPSET &&
        snapshot_fact_has(&snapshot->objects[i], FACT_MEMBERS, group))
      return true;
  return false;
}

/* A request to start or stop changes PersistentState, and a move, a drain or a failure does not.
 * A group set can start its members. */
static bool was_switched_by_others(const struct evidence *evidence, const char *group) {
  if (power_over(evidence, CONTROL_OBJECT_GROUP, group) >= POWER_STATES)
    return false;
  for (size_t i = 0; i < evidence->changes->count; i++) {
    const struct cluster_change *change = &evidence->changes->items[i];
    if (is_persistent_state(change) && change->now->kind == CONTROL_OBJECT_RESOURCE &&
        strcmp(snapshot_group(change->before), group) == 0)
      return !is_in_a_set(evidence->before, group) &&
             (snapshot_number_is(change->now, false, change->property, 1) ||
              !run_may_have_stopped_a_volume(evidence->before, evidence->journal));
  }
  return false;
}

static bool has_moved(const struct evidence *evidence, const char *group) {
  for (size_t i = 0; i < evidence->changes->count; i++) {
    const struct cluster_change *change = &evidence->changes->items[i];
    if (change->kind == CHANGE_FACT && change->fact == FACT_OWNER &&
        strcmp(snapshot_group(change->before), group) == 0)
      return true;
  }
  return false;
}

static enum run_reach reach_if(bool is_of_run) {
  return is_of_run ? REACH_CERTAIN : REACH_NONE;
}

/* Whoever has moved a role is also responsible for its states, and for its record of the move. */
static enum run_reach reach_of_operation(const struct evidence *evidence, const char *group,
                                         bool is_state) {
  enum run_reach reach =
      run_reach_of_owner(evidence->before, evidence->now, evidence->journal, group);
  if (has_moved(evidence, group))
    return reach;
  bool may_have_failed =
      evidence->moves_others || power_over(evidence, CONTROL_OBJECT_GROUP, group) >= POWER_MOVES;
  return reach_if(reach != REACH_NONE || (is_state && may_have_failed));
}

static enum run_reach reach_of(const struct evidence *evidence,
                               const struct cluster_change *change) {
  const char *group = snapshot_group(change->before);
  enum journal_power over_group = power_over(evidence, CONTROL_OBJECT_GROUP, group);
  bool is_fact = change->kind == CHANGE_FACT;
  bool is_state = is_persistent_state(change) ||
                  (is_fact && (change->fact == FACT_STATE || change->fact == FACT_VM_STATE));
  if (is_destructive(evidence, change))
    return reach_if(power_over(evidence, change->before->kind, change->before->name) ==
                    POWER_DESTRUCTIVE);
  if (foreign_change_is_of_renamed_group(evidence->before, evidence->now, change))
    return reach_if(over_group == POWER_DESTRUCTIVE);
  if (change->kind == CHANGE_PROPERTY &&
      journal_names_property(
          journal_find_original(evidence->journal, change->before->kind, change->before->name),
          change->is_private, change->property))
    return REACH_CERTAIN;
  if (is_state && was_switched_by_others(evidence, group))
    return REACH_NONE;
  if (is_state || (is_fact && change->fact == FACT_OWNER) ||
      cluster_change_follows_operation(change))
    return reach_of_operation(evidence, group, is_state);
  return REACH_CERTAIN;
}

void foreign_changes_disown(const struct cluster_snapshot *before,
                            const struct cluster_snapshot *now,
                            const struct change_journal *journal, struct cluster_changes *changes) {
  const struct evidence evidence = {before, now, journal, changes,
                                    cluster_changes_may_move_others(before, journal)};
  for (size_t i = 0; i < changes->count; i++) {
    struct cluster_change *change = &changes->items[i];
    if (!change->by_run || change->before == NULL)
      continue;
    enum run_reach reach = reach_of(&evidence, change);
    change->by_run = reach == REACH_CERTAIN;
    change->disputed = reach == REACH_POSSIBLE;
  }
}
