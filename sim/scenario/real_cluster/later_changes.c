#include "sim/scenario/real_cluster/later_changes.h"
#include "sim/scenario/real_cluster/destructive_changes.h"
#include "sim/scenario/real_cluster/foreign_changes.h"
#include <stdio.h>
#include <string.h>

enum { KEY_SIZE = 2 * NAME_BYTES_MAX + 64 };
enum author { AUTHOR_RUN, AUTHOR_OTHERS, AUTHOR_DISPUTED };

struct judging {
  struct later_changes *later;
  const struct cluster_snapshot *before, *now;
  const struct change_journal *journal;
  bool moves_others, any_unseen;
};

/* --- which cluster --- */

/* Names are used again, for example for a test copy. A group's ID is a GUID, and the core group
 * lasts as long as its cluster. */
const char *later_changes_other_cluster(const struct cluster_snapshot *before,
                                        const struct change_journal *journal,
                                        const struct cluster_snapshot *now) {
  const char *name = snapshot_fact(&now->objects[0], FACT_NAME);
  bool has_ids = false, shares_group = false, shares_node = false;
  if (!snapshot_fact_has(&before->objects[0], FACT_NAME, name) &&
      !journal_intends(journal_find(journal, CONTROL_OBJECT_CLUSTER, ""), INTENT_NAME, name))
    return "it has another name";
  for (size_t i = 0; i < before->count; i++) {
    const struct snapshot_object *object = &before->objects[i];
    if (object->kind == CONTROL_OBJECT_NODE)
      shares_node = shares_node || snapshot_find(now, object->kind, object->name) != NULL;
    if (object->kind == CONTROL_OBJECT_GROUP && !shares_group) {
      has_ids = has_ids || object->id[0] != '\0';
      shares_group = snapshot_find_by_id(now, object) != NULL;
    }
  }
  return !shares_node               ? "it has other nodes"
         : has_ids && !shares_group ? "its groups have other IDs"
                                    : NULL;
}

/* --- completing the journal --- */

static void complete_entry(const struct judging *judging, struct journal_entry *entry) {
  const struct snapshot_object *before =
      snapshot_find(judging->before, entry->kind, entry->original);
  bool is_original =
      before != NULL && journal_find_original(judging->journal, entry->kind, before->name) == entry;
  bool exists = snapshot_find(judging->now, entry->kind, entry->name) != NULL;
  if (entry->deleted && is_original && exists &&
      journal_find(judging->journal, entry->kind, entry->name) == NULL)
    entry->deleted = false; /* an earlier attempt to restore has created it again */
  else if (!exists && journal_intends(entry, INTENT_EXISTS, "no"))
    entry->deleted = true;
  else if (entry->unseen && !is_original && journal_intends(entry, INTENT_EXISTS, "yes"))
    entry->created = true;
}

/* --- who made a change --- */

static const struct snapshot_object *object_of(const struct cluster_change *change) {
  return change->now != NULL ? change->now : change->before;
}

static void key_of(const struct cluster_change *change, char key[KEY_SIZE]) {
  const struct snapshot_object *object = change->before != NULL ? change->before : change->now;
  bool is_property = change->kind == CHANGE_PROPERTY;
  snprintf(key, KEY_SIZE, "%d %d %d %s\n%s", (int)change->kind, (int)object->kind,
           change->kind == CHANGE_FACT ? (int)change->fact : is_property && change->is_private,
           object->name, is_property ? change->property : "");
}

static bool lists(const struct string_list *keys, const struct cluster_change *change) {
  char key[KEY_SIZE];
  key_of(change, key);
  for (const char *item = NULL; (item = string_list_next(keys, item)) != NULL;)
    if (strcmp(item, key) == 0)
      return true;
  return false;
}

static bool is_owner_or_state(const struct cluster_change *change) {
  return change->kind == CHANGE_FACT && (change->fact == FACT_OWNER || change->fact == FACT_STATE);
}

static bool was_asked_for(const struct cluster_change *change, const struct journal_entry *entry,
                          const struct journal_entry *group) {
  struct property_item item;
  if (change->kind == CHANGE_PROPERTY)
    return snapshot_property(change->now, change->is_private, change->property, &item) &&
           journal_intends_property(entry, change->is_private, &item);
  const char *value = snapshot_fact(change->now, change->fact);
  switch (change->fact) {
  case FACT_NAME:
    return journal_intends(entry, INTENT_NAME, value);
  case FACT_NODE_STATE:
    return journal_intends(entry, INTENT_STATE, value);
  case FACT_OWNER:
    return journal_intends(group, INTENT_OWNER, value);
  case FACT_STATE:
    return journal_intends(group, INTENT_STATE, cluster_change_settled_state(change->now));
  default:
    return false;
  }
}

/* Whether the owner and the states of a group's resources are as the run left them. */
static bool group_is_untouched(const struct judging *judging, const struct cluster_changes *changes,
                               const char *group) {
  for (size_t i = 0; i < changes->count; i++) {
    const struct cluster_change *change = &changes->items[i];
    if (is_owner_or_state(change) && strcmp(snapshot_group(change->now), group) == 0 &&
        (lists(&judging->later->disputed, change) || lists(&judging->later->of_others, change)))
      return false;
  }
  return true;
}

static bool was_operated(const struct snapshot_object *seen, const struct snapshot_object *now) {
  return strcmp(snapshot_fact(seen, FACT_OWNER), snapshot_fact(now, FACT_OWNER)) != 0 ||
         strcmp(snapshot_fact(seen, FACT_STATE), snapshot_fact(now, FACT_STATE)) != 0;
}

static enum author author_of_value(const struct judging *judging,
                                   const struct cluster_changes *changes,
                                   const struct cluster_change *change) {
  const struct snapshot_object *now = change->now;
  const struct snapshot_object *seen = snapshot_find(&judging->later->seen, now->kind, now->name);
  const struct journal_entry *entry = journal_find(judging->journal, now->kind, now->name);
  const struct journal_entry *group =
      journal_find(judging->journal, CONTROL_OBJECT_GROUP, snapshot_group(now));
  if (seen == NULL)
    seen = snapshot_find(&judging->later->seen, now->kind, change->before->name);
  if (seen == NULL)
    seen = change->before;
  if (cluster_change_is_same(change, seen, now) || was_asked_for(change, entry, group))
    return AUTHOR_RUN;
  /* A move or a start goes on after the run has last looked. */
  bool follows = cluster_change_follows_operation(change);
  bool goes_on = (follows || is_owner_or_state(change)) &&
                 (judging->moves_others || journal_has_intent(group, INTENT_OWNER) ||
                  journal_has_intent(group, INTENT_STATE));
  bool unseen = entry != NULL ? entry->unseen : judging->any_unseen;
  if (goes_on && follows && (unseen || was_operated(seen, now)) &&
      group_is_untouched(judging, changes, snapshot_group(now)))
    return AUTHOR_RUN;
  return goes_on || unseen || !cluster_change_is_same(change, change->before, seen)
             ? AUTHOR_DISPUTED
             : AUTHOR_OTHERS;
}

static bool has_changed(const struct snapshot_object *seen, const struct snapshot_object *now) {
  struct snapshot_object pair[] = {*seen, *now};
  struct cluster_changes changes = cluster_changes_find(
      &(struct cluster_snapshot){.objects = &pair[0], .count = 1},
      &(struct cluster_snapshot){.objects = &pair[1], .count = 1}, &(struct change_journal){0});
  bool found = changes.count > 0 || changes.failed;
  cluster_changes_free(&changes);
  return found;
}

/* Somebody may have put an object of the run to use, or replaced it. */
static enum author author_of_creation(const struct judging *judging,
                                      const struct snapshot_object *now) {
  const struct snapshot_object *seen = snapshot_find(&judging->later->seen, now->kind, now->name);
  const struct journal_entry *group =
      journal_find(judging->journal, CONTROL_OBJECT_GROUP, snapshot_group(now));
  const struct cluster_change of_group = {
      .kind = CHANGE_CREATED,
      .now = snapshot_find(judging->now, CONTROL_OBJECT_GROUP, snapshot_group(now))};
  bool unseen = journal_find(judging->journal, now->kind, now->name)->unseen;
  if (of_group.now != NULL && lists(&judging->later->disputed, &of_group))
    return AUTHOR_DISPUTED;
  if (seen == NULL || unseen)
    return AUTHOR_RUN;
  if (seen->id[0] != '\0' && now->id[0] != '\0' && !object_name_is(seen->id, now->id))
    return AUTHOR_OTHERS;
  return (group == NULL || !group->unseen) && has_changed(seen, now) ? AUTHOR_DISPUTED : AUTHOR_RUN;
}

static enum author author_of(const struct judging *judging, const struct cluster_changes *changes,
                             const struct cluster_change *change) {
  const struct snapshot_object *object = object_of(change);
  const struct journal_entry *entry = journal_find(judging->journal, object->kind, object->name);
  switch (change->kind) {
  case CHANGE_CREATED:
    return author_of_creation(judging, object);
  case CHANGE_DELETED:
    return journal_find_original(judging->journal, object->kind, object->name)->deleted
               ? AUTHOR_RUN
               : AUTHOR_OTHERS;
  case CHANGE_RENAMED:
    return journal_intends(entry, INTENT_NAME, object->name) ? AUTHOR_RUN
           : journal_has_intent(entry, INTENT_NAME)          ? AUTHOR_DISPUTED
                                                             : AUTHOR_OTHERS;
  case CHANGE_UNKNOWN:
    return AUTHOR_RUN;
  default:
    return foreign_change_is_of_renamed_group(judging->before, judging->now, change)
               ? AUTHOR_OTHERS /* whoever renamed the group, that is a change of its own */
               : author_of_value(judging, changes, change);
  }
}

/* What follows from an operation is judged last, because it depends on owners and states. */
static void judge(const struct judging *judging, const struct cluster_changes *changes) {
  struct later_changes *later = judging->later;
  char key[KEY_SIZE];
  for (int follows = 0; follows <= 1; follows++)
    for (size_t i = 0; i < changes->count; i++) {
      const struct cluster_change *change = &changes->items[i];
      if (cluster_change_follows_operation(change) != (follows == 1))
        continue;
      enum author author =
          change->by_run || change->disputed ? author_of(judging, changes, change) : AUTHOR_OTHERS;
      if (change->disputed && author == AUTHOR_RUN)
        author = AUTHOR_DISPUTED;
      key_of(change, key);
      if (author != AUTHOR_RUN)
        string_list_add(author == AUTHOR_OTHERS ? &later->of_others : &later->disputed, key);
    }
}

struct cluster_changes later_changes_find(struct later_changes *later,
                                          const struct cluster_snapshot *before,
                                          const struct cluster_snapshot *now,
                                          struct change_journal *journal) {
  struct judging judging = {.later = later, .before = before, .now = now, .journal = journal};
  for (size_t i = 0; !later->judged && i < journal->count; i++) {
    complete_entry(&judging, &journal->entries[i]);
    judging.any_unseen = judging.any_unseen || journal->entries[i].unseen;
  }
  judging.moves_others = cluster_changes_may_move_others(before, journal);
  struct cluster_changes changes = cluster_changes_find(before, now, journal);
  if (!later->judged && !changes.failed) {
    judge(&judging, &changes);
    later->judged = true;
  }
  for (size_t i = 0; i < changes.count; i++) {
    struct cluster_change *change = &changes.items[i];
    bool may_be_of_run = change->by_run || change->disputed;
    change->disputed = may_be_of_run && !later->force && lists(&later->disputed, change);
    change->by_run = may_be_of_run && !change->disputed && !lists(&later->of_others, change);
  }
  changes.failed = changes.failed || later->of_others.items.failed || later->disputed.items.failed;
  return changes;
}

const char *later_changes_destructive(const struct cluster_snapshot *before,
                                      const struct cluster_change *change) {
  bool is_node = object_of(change)->kind == CONTROL_OBJECT_NODE;
  switch (change->kind) {
  case CHANGE_CREATED:
    return is_node ? DESTRUCTIVE_EVICTION : NULL;
  case CHANGE_DELETED:
    return is_node ? DESTRUCTIVE_NEW_NODE : NULL;
  case CHANGE_RENAMED:
    return DESTRUCTIVE_RENAMING;
  case CHANGE_PROPERTY:
    return destructive_property(before, change->before, change->property);
  case CHANGE_FACT:
    return change->fact == FACT_NAME                                          ? DESTRUCTIVE_RENAMING
           : change->fact == FACT_WITNESS || change->fact == FACT_QUORUM_TYPE ? DESTRUCTIVE_QUORUM
                                                                              : NULL;
  default:
    return NULL;
  }
}

void later_changes_free(struct later_changes *later) {
  cluster_snapshot_free(&later->seen);
  string_list_free(&later->of_others);
  string_list_free(&later->disputed);
}
