#include "sim/scenario/real_cluster/cluster_changes.h"
#include "model/reports/describe.h"
#include "sim/scenario/real_cluster/foreign_changes.h"
#include "sim/scenario/real_cluster/run_reach.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum fact_form { FORM_ONE, FORM_LIST, FORM_SET };

static const struct {
  const char *label;
  enum fact_form form;
} facts[] = {
#define FACT(id, label, form) {label, FORM_##form},
#include "sim/scenario/real_cluster/object_facts.def"
#undef FACT
};

struct comparison {
  const struct cluster_snapshot *before, *now;
  const struct change_journal *journal;
  bool moves_others, changes_nodes;
  struct cluster_changes changes;
};

static void add(struct comparison *comparison, const struct cluster_change *change) {
  struct cluster_changes *changes = &comparison->changes;
  struct cluster_change *grown = array_with_one_more(changes->items, changes->count, sizeof *grown);
  if (grown == NULL) {
    changes->failed = true;
    return;
  }
  changes->items = grown;
  changes->items[changes->count++] = *change;
}

/* --- who made a change --- */

static bool is_touched(const struct comparison *comparison, enum control_object kind,
                       const char *name) {
  return journal_find_original(comparison->journal, kind, name) != NULL ||
         journal_find(comparison->journal, kind, name) != NULL;
}

/* Whether the run may have moved, started or stopped this group or resource. */
static bool is_operated(const struct comparison *comparison, const struct snapshot_object *object) {
  if (object->kind != CONTROL_OBJECT_GROUP && object->kind != CONTROL_OBJECT_RESOURCE)
    return false;
  return comparison->moves_others ||
         is_touched(comparison, CONTROL_OBJECT_GROUP, snapshot_group(object));
}

static bool may_set(const struct comparison *comparison, enum control_object kind, const char *name,
                    uint32_t settings) {
  return journal_may_set(journal_find_original(comparison->journal, kind, name), settings) ||
         journal_may_set(journal_find(comparison->journal, kind, name), settings);
}

/* Whether `object` lists an object that `other` does not, and the run can have caused that. */
static bool lists_changed(const struct comparison *comparison, const struct snapshot_object *object,
                          const struct snapshot_object *other, enum object_fact fact,
                          enum control_object kind) {
  for (const char *item = NULL; (item = string_list_next(&object->facts[fact], item)) != NULL;)
    if (!snapshot_fact_has(other, fact, item) &&
        may_set(comparison, kind, item, SETTING_FACT(fact)))
      return true;
  return false;
}

static bool has_touched_member(const struct comparison *comparison,
                               const struct snapshot_object *object) {
  for (const char *item = NULL;
       (item = string_list_next(&object->facts[FACT_MEMBERS], item)) != NULL;)
    if (is_touched(comparison, CONTROL_OBJECT_GROUP, item))
      return true;
  return false;
}

static bool is_side_effect(const struct comparison *comparison,
                           const struct cluster_change *change) {
  enum control_object listed =
      change->fact == FACT_MEMBERS ? CONTROL_OBJECT_GROUP : CONTROL_OBJECT_GROUPSET;
  switch (change->fact) {
  case FACT_OWNER:
  case FACT_STATE:
  case FACT_VM_STATE:
    return is_operated(comparison, change->before);
  case FACT_GROUP:      /* a resource takes its dependency tree along */
  case FACT_DEPENDENCY: /* it names other resources of the group */
    return may_set(comparison, CONTROL_OBJECT_GROUP, snapshot_group(change->before),
                   SETTING_FACT(change->fact));
  case FACT_POSSIBLE_OWNERS:
  case FACT_PREFERRED_OWNERS:
    return comparison->changes_nodes;
  case FACT_MEMBERS:
  case FACT_PROVIDERS:
    return lists_changed(comparison, change->before, change->now, change->fact, listed) ||
           lists_changed(comparison, change->now, change->before, change->fact, listed);
  default:
    return false;
  }
}

/* Sets and affinity rules start and move the groups that belong together. */
static void find_wide_effects(struct comparison *comparison) {
  const struct change_journal *journal = comparison->journal;
  for (size_t i = 0; i < journal->count; i++)
    if (journal->entries[i].kind == CONTROL_OBJECT_NODE &&
        (journal->entries[i].created || journal->entries[i].deleted))
      comparison->changes_nodes = true;
  comparison->moves_others = journal->moves_others || comparison->changes_nodes;
  for (size_t i = 0; i < comparison->before->count; i++)
    if (has_touched_member(comparison, &comparison->before->objects[i]))
      comparison->moves_others = true;
}

bool cluster_changes_may_move_others(const struct cluster_snapshot *before,
                                     const struct change_journal *journal) {
  struct comparison comparison = {.before = before, .journal = journal};
  find_wide_effects(&comparison);
  return comparison.moves_others;
}

/* --- facts --- */

const char *cluster_change_settled_state(const struct snapshot_object *resource) {
  const char *state = snapshot_fact(resource, FACT_STATE);
  if (strcmp(state, describe_resource_state(ClusterResourceOnlinePending)) == 0)
    return describe_resource_state(ClusterResourceOnline);
  if (strcmp(state, describe_resource_state(ClusterResourceOfflinePending)) == 0)
    return describe_resource_state(ClusterResourceOffline);
  return state;
}

static bool is_same_fact(const struct snapshot_object *before, const struct snapshot_object *now,
                         enum object_fact fact) {
  const struct text *old = &before->facts[fact].items, *new = &now->facts[fact].items;
  if (fact == FACT_STATE)
    return strcmp(cluster_change_settled_state(before), cluster_change_settled_state(now)) == 0;
  if (fact == FACT_VM_STATE &&
      strcmp(snapshot_fact(before, FACT_STATE), cluster_change_settled_state(before)) != 0)
    return true; /* the VM was starting or stopping */
  if (old->used != new->used)
    return false;
  if (facts[fact].form != FORM_SET)
    return memcmp(text_get(old), text_get(new), old->used) == 0;
  for (const char *item = NULL; (item = string_list_next(&before->facts[fact], item)) != NULL;)
    if (!snapshot_fact_has(now, fact, item))
      return false;
  return true;
}

static bool lost_group_with_volume(const struct comparison *comparison,
                                   const struct snapshot_object *before) {
  const char *group = snapshot_fact(before, FACT_GROUP);
  const struct journal_entry *entry =
      journal_find_original(comparison->journal, CONTROL_OBJECT_GROUP, group);
  return snapshot_fact_has(before, FACT_SHARED_VOLUME, "yes") &&
         (entry == NULL || !entry->deleted) &&
         snapshot_find(comparison->now, CONTROL_OBJECT_GROUP, group) == NULL;
}

static void compare_facts(struct comparison *comparison, struct cluster_change change) {
  change.kind = CHANGE_FACT;
  for (int fact = 0; fact < FACT_COUNT; fact++) {
    change.fact = (enum object_fact)fact;
    if (!change.before->has_fact[fact] || !change.now->has_fact[fact] ||
        is_same_fact(change.before, change.now, change.fact) ||
        (fact == FACT_GROUP && lost_group_with_volume(comparison, change.before)))
      continue;
    change.by_run =
        run_reaches_setting(comparison->journal, &change) || is_side_effect(comparison, &change);
    add(comparison, &change);
  }
}

/* --- properties --- */

static bool is_among(const char *name, const char *const *names) {
  for (; *names != NULL; names++)
    if (object_name_equal(name, *names))
      return true;
  return false;
}

/* Writable, but kept by the cluster service: no settings. */
static const char *const of_the_service[] = {"CCFEpoch",
                                             "CCFEpochHigh",
                                             "ResourceSpecificStatus",
                                             "ResourceSpecificData1",
                                             "ResourceSpecificData2",
                                             "WitnessDynamicWeight",
                                             "ClusterUpgradeVersion",
                                             NULL};

/* They change when a role is moved, started or stopped. */
static const char *const of_operations[] = {"PersistentState", "DefaultOwner", "MigrationState",
                                            NULL};

static bool is_same_value(const struct property_item *old, const struct property_item *new) {
  uint32_t number = 0;
  /* The record of an earlier failed migration is gone with the next one, and cannot be written. */
  if (object_name_equal(old->name, "MigrationState") && property_item_dword(old, &number) &&
      number != 0)
    return true;
  return old->syntax == new->syntax &&
         old->size == new->size &&memcmp(old->data, new->data, old->size) == 0;
}

bool cluster_change_is_same(const struct cluster_change *change, const struct snapshot_object *old,
                            const struct snapshot_object *new) {
  struct property_item items[2];
  if (change->kind == CHANGE_FACT)
    return old->has_fact[change->fact] && new->has_fact[change->fact] &&
           is_same_fact(old, new, change->fact);
  if (old->properties[change->is_private].size == 0 ||
      new->properties[change->is_private].size == 0)
    return false;
  bool had = snapshot_property(old, change->is_private, change->property, &items[0]);
  bool has = snapshot_property(new, change->is_private, change->property, &items[1]);
  return had == has && (!had || is_same_value(&items[0], &items[1]));
}

bool cluster_change_follows_operation(const struct cluster_change *change) {
  return change->kind == CHANGE_PROPERTY
             ? is_among(change->property, of_operations)
             : change->kind == CHANGE_FACT && change->fact == FACT_VM_STATE;
}

/* With `added`, finds the properties that only the new object has; otherwise all the others. */
static void compare_list(struct comparison *comparison, struct cluster_change change, bool added) {
  const struct snapshot_object *walked = added ? change.now : change.before;
  const struct object_answer *list = &walked->properties[change.is_private];
  struct property_cursor cursor = {0};
  struct property_item item, other;
  (void)property_cursor_begin(list->bytes, list->size, &cursor);
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS) {
    bool in_both =
        snapshot_property(added ? change.before : change.now, change.is_private, item.name, &other);
    if (is_among(item.name, of_the_service) || (in_both && (added || is_same_value(&item, &other))))
      continue;
    memcpy(change.property, item.name, sizeof change.property);
    change.by_run = run_reaches_setting(comparison->journal, &change) ||
                    (is_among(item.name, of_operations) && is_operated(comparison, change.before));
    add(comparison, &change);
  }
}

static void compare_properties(struct comparison *comparison, struct cluster_change change,
                               bool is_private) {
  const struct object_answer *old = &change.before->properties[is_private];
  const struct object_answer *new = &change.now->properties[is_private];
  if (old->size == 0 || new->size == 0 ||
      (old->size == new->size &&memcmp(old->bytes, new->bytes, old->size) == 0))
    return;
  change.kind = CHANGE_PROPERTY;
  change.is_private = is_private;
  compare_list(comparison, change, false);
  compare_list(comparison, change, true);
}

/* --- objects --- */

/* Most objects keep their place, which saves a search through thousands of them. */
static const struct snapshot_object *counterpart(const struct comparison *comparison, size_t index,
                                                 const struct journal_entry *entry) {
  const struct snapshot_object *before = &comparison->before->objects[index];
  const struct cluster_snapshot *now = comparison->now;
  if (entry != NULL)
    return entry->deleted ? NULL : snapshot_find(now, before->kind, entry->name);
  if (index < now->count && now->objects[index].kind == before->kind &&
      strcmp(now->objects[index].name, before->name) == 0)
    return &now->objects[index];
  return snapshot_find(now, before->kind, before->name);
}

/* Network interfaces come and go with their nodes, and are named after their adapters. */
static bool exists_by_itself(const struct snapshot_object *object) {
  return object->kind != CONTROL_OBJECT_NETINTERFACE && !snapshot_is_group_of_volume(object);
}

static void compare_object(struct comparison *comparison, size_t index, bool *matched) {
  const struct snapshot_object *before = &comparison->before->objects[index];
  const struct journal_entry *entry =
      journal_find_original(comparison->journal, before->kind, before->name);
  struct cluster_change change = {.kind = CHANGE_DELETED,
                                  .before = before,
                                  .now = counterpart(comparison, index, entry),
                                  .by_run = entry != NULL && !entry->only_preempted};
  if (change.now == NULL) {
    if (exists_by_itself(before) || (entry != NULL && entry->deleted))
      add(comparison, &change);
    return;
  }
  matched[change.now - comparison->now->objects] = true;
  change.kind = CHANGE_RENAMED;
  if (strcmp(before->name, change.now->name) != 0)
    add(comparison, &change);
  change.kind = CHANGE_UNKNOWN;
  if (change.by_run && (before->incomplete || change.now->incomplete))
    add(comparison, &change);
  compare_properties(comparison, change, false);
  compare_properties(comparison, change, true);
  compare_facts(comparison, change);
}

struct cluster_changes cluster_changes_find(const struct cluster_snapshot *before,
                                            const struct cluster_snapshot *now,
                                            const struct change_journal *journal) {
  struct comparison comparison = {.before = before, .now = now, .journal = journal};
  bool *matched = calloc(now->count + 1, sizeof *matched);
  if (matched == NULL)
    return (struct cluster_changes){.failed = true};
  find_wide_effects(&comparison);
  for (size_t i = 0; i < before->count; i++)
    compare_object(&comparison, i, matched);
  for (size_t i = 0; i < now->count; i++) {
    const struct snapshot_object *object = &now->objects[i];
    if (matched[i])
      continue;
    const struct journal_entry *entry = journal_find(journal, object->kind, object->name);
    bool by_run = entry != NULL && entry->created;
    if (by_run || exists_by_itself(object))
      add(&comparison,
          &(struct cluster_change){.kind = CHANGE_CREATED, .now = object, .by_run = by_run});
  }
  free(matched);
  foreign_changes_disown(before, now, journal, &comparison.changes);
  return comparison.changes;
}

void cluster_changes_free(struct cluster_changes *changes) {
  free(changes->items);
  *changes = (struct cluster_changes){0};
}

/* --- in words --- */

static void describe_fact(const struct snapshot_object *object, enum object_fact fact,
                          struct text *text) {
  if (snapshot_fact(object, fact)[0] == '\0')
    text_add(text, "(none)");
  else
    string_list_join(&object->facts[fact], text);
}

static void describe_property(const struct snapshot_object *object,
                              const struct cluster_change *change, struct text *text) {
  static const char *const secrets[] = {"PrimaryKey", "PrimaryToken", NULL};
  struct property_item item;
  size_t used = text->used;
  if (!snapshot_property(object, change->is_private, change->property, &item))
    text_add(text, "(none)");
  else if (is_among(item.name, secrets))
    text_add(text, "(secret)");
  else
    object_value_text(&item, text);
  if (text->used == used)
    text_add(text, "(empty)");
}

void cluster_change_describe(const struct cluster_change *change, struct text *text) {
  const struct snapshot_object *object = change->before != NULL ? change->before : change->now;
  bool is_node = object->kind == CONTROL_OBJECT_NODE;
  snapshot_describe(object->kind, object->name, text);
  if (change->before == NULL) {
    text_add(text, is_node ? ": added" : ": created");
  } else if (change->now == NULL) {
    text_add(text, is_node ? ": evicted" : ": deleted");
  } else if (change->kind == CHANGE_RENAMED) {
    text_format(text, ": renamed to '%s'", change->now->name);
  } else if (change->kind == CHANGE_UNKNOWN) {
    text_add(text, ": may have changed; some of its settings cannot be read");
  } else if (change->kind == CHANGE_PROPERTY) {
    text_format(text, ": %s ", change->property);
    describe_property(change->before, change, text);
    text_add(text, " -> ");
    describe_property(change->now, change, text);
  } else {
    text_format(text, ": %s ", facts[change->fact].label);
    describe_fact(change->before, change->fact, text);
    text_add(text, " -> ");
    describe_fact(change->now, change->fact, text);
  }
}
