#include "sim/scenario/real_cluster/change_record.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/missing_function.h"
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/change_undoing.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/scenario/real_cluster/foreign_changes.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The longest chain is a replaced witness: it is created, configured and started, and appointed;
 * then its successor is deleted. Two more rounds cover what these steps cause. */
enum { UNDO_ROUNDS = 6 };

/* The name of a cluster is unreachable for some seconds while Cluster Group fails over. */
enum { RECONNECT_TRIES = 10, RECONNECT_MS = 1000 };

/* --- before the run --- */

/* The Open functions without Ex ask for full access (sdk-api nf-clusapi-openclustergroupex). */
bool change_record_may_write(const struct clusapi_table *api, HCLUSTER cluster,
                             const char *any_node) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  if (!scenario_wide(any_node, wide))
    return true;
  HNODE node = api->OpenClusterNode(cluster, wide);
  if (node == NULL)
    return api->GetLastError() != WIN32_ACCESS_DENIED;
  (void)api->CloseClusterNode(node);
  return true;
}

static struct change_record *new_record(const struct backend *backend, char *error, size_t room) {
  struct change_record *record = calloc(1, sizeof *record);
  if (record == NULL || (record->access = scenario_new(&record->options)) == NULL) {
    snprintf(error, room, "out of memory");
    free(record);
    return NULL;
  }
  record->options.elsewhere = &record->access->backend;
  record->access->backend = record->guarded = *backend;
  record->point.before = &record->before;
  record->point.journal = &record->journal;
  record->watch = (struct preemption_watch){
      .access = record->access, .api = backend->api, .point = &record->point};
  record->access->backend.api = preemption_watch_table(&record->watch);
  return record;
}

struct change_record *change_record_begin(const struct backend *backend, char *error, size_t room) {
  struct change_record *record = new_record(backend, error, room);
  if (record == NULL)
    return NULL;
  HCLUSTER cluster = real_cluster_open(record->access);
  bool ok = cluster != NULL && cluster_snapshot_read(record->access, cluster, &record->before);
  if (cluster != NULL) {
    /* The nodes follow the cluster in a snapshot. */
    record->may_write =
        record->before.count > 1 &&
        change_record_may_write(backend->api, cluster, record->before.objects[1].name);
    (void)backend->api->CloseCluster(cluster);
  }
  if (!ok) {
    snprintf(error, room, "%s", record->access->error);
    change_record_free(record);
    return NULL;
  }
  record->guard = (struct change_guard){.api = record->access->backend.api,
                                        .access = record->access,
                                        .before = &record->before,
                                        .journal = &record->journal,
                                        .point = &record->point};
  record->guarded.api = change_guard_table(&record->guard);
  return record;
}

const char *change_record_cluster(const struct change_record *record) {
  return snapshot_fact(&record->before.objects[0], FACT_NAME);
}

/* --- during the run --- */

/* A step that neither changed anything nor waited has seen nothing new. */
void change_record_step(struct change_record *record) {
  bool is_new = record->watch.has_waited && record->journal.count > 0;
  for (size_t i = 0; i < record->journal.count; i++)
    is_new = is_new || record->journal.entries[i].unseen;
  record->watch.has_waited = false;
  if (!is_new)
    return;
  preemption_watch_look(&record->watch);
  restore_point_observe(&record->point, record->access);
}

/* --- after the run --- */

/* The cluster as it is now, and how it differs. */
struct look {
  HCLUSTER cluster;
  struct cluster_snapshot now;
  struct cluster_changes changes;
};

static void look_free(const struct change_record *record, struct look *look) {
  if (look->cluster != NULL)
    (void)record->access->backend.api->CloseCluster(look->cluster);
  cluster_changes_free(&look->changes);
  cluster_snapshot_free(&look->now);
  look->cluster = NULL;
}

/* The connection may have been lost with one node, or the run may have renamed the cluster. */
static HCLUSTER reconnect(struct change_record *record) {
  static WCHAR node[SCENARIO_NAME_UNITS];
  struct scenario *access = record->access;
  access->backend.name = record->guarded.name;
  HCLUSTER cluster = real_cluster_open(access);
  for (size_t i = 0; cluster == NULL && i < record->before.count; i++) {
    const struct snapshot_object *object = &record->before.objects[i];
    const struct journal_entry *entry =
        journal_find_original(&record->journal, object->kind, object->name);
    if (object->kind != CONTROL_OBJECT_NODE || (entry != NULL && entry->deleted) ||
        !scenario_wide(object->name, node))
      continue;
    access->backend.name = node;
    cluster = real_cluster_open(access);
  }
  return cluster;
}

/* A host that answers under a node's name need not belong to this cluster. */
static bool is_same_cluster(struct change_record *record, const struct cluster_snapshot *now) {
  if (record->later != NULL) {
    const char *why = later_changes_other_cluster(&record->before, &record->journal, now);
    return why == NULL ||
           scenario_bad(record->access, 1,
                        "the file is for a cluster named %s, and %s is not that cluster: %s",
                        change_record_cluster(record), snapshot_fact(&now->objects[0], FACT_NAME),
                        why);
  }
  return snapshot_fact_has(&now->objects[0], FACT_NAME, change_record_cluster(record)) ||
         record->access->backend.name == record->guarded.name ||
         journal_find(&record->journal, CONTROL_OBJECT_CLUSTER, "") != NULL ||
         scenario_bad(record->access, 1, "its nodes answer as another cluster");
}

/* A failed read ends a wait early, and can hide a preempted role. */
static void await_rest(struct change_record *record, HCLUSTER cluster, bool restore) {
  int tries = 0;
  do {
    text_clear(&record->access->unread);
    preemption_watch_look(&record->watch);
    if (restore)
      cluster_rest_of_journal(record->access, cluster, &record->journal,
                              cluster_changes_may_move_others(&record->before, &record->journal));
  } while (record->access->unread.used > 0 && ++tries < UNREAD_TRIES);
}

static bool look_at_cluster(struct change_record *record, bool restore, struct look *look) {
  for (int tried = 0; tried < 1 + (restore ? RECONNECT_TRIES : 1); tried++) {
    if (tried > 1) /* the first repetition is for a single lost call */
      win32_backend_rest(RECONNECT_MS);
    look_free(record, look);
    look->cluster = reconnect(record);
    if (look->cluster != NULL)
      await_rest(record, look->cluster, restore);
    if (look->cluster != NULL && cluster_snapshot_read(record->access, look->cluster, &look->now) &&
        is_same_cluster(record, &look->now)) {
      foreign_changes_follow_names(&record->before, &look->now, &record->journal);
      look->changes =
          record->later != NULL
              ? later_changes_find(record->later, &record->before, &look->now, &record->journal)
              : cluster_changes_find(&record->before, &look->now, &record->journal);
      return !look->changes.failed || scenario_bad(record->access, 1, "out of memory");
    }
  }
  return false;
}

static void add_reason(uint32_t status, struct text *list) {
  if (is_missing_function(status))
    text_add(list, " (it cannot be undone)");
  else if (status == WIN32_SUCCESS)
    text_add(list, " (the cluster accepted the request, but did not return to that)");
  else
    text_format(list, " (%s, %u)", win32_status_name(status), status);
}

enum listed { LISTED_OF_RUN, LISTED_DISPUTED, LISTED_OF_OTHERS };

static enum listed list_of(const struct cluster_change *change) {
  return change->by_run ? LISTED_OF_RUN : change->disputed ? LISTED_DISPUTED : LISTED_OF_OTHERS;
}

/* `statuses` may be NULL. */
static void list_changes(const struct cluster_changes *changes, enum listed which,
                         const uint32_t *statuses, struct text *list) {
  text_clear(list);
  for (size_t i = 0; i < changes->count; i++) {
    if (list_of(&changes->items[i]) != which)
      continue;
    text_add(list, "  ");
    cluster_change_describe(&changes->items[i], list);
    if (statuses != NULL)
      add_reason(statuses[i], list);
    text_add(list, "\n");
  }
}

static void list_journal(const struct change_record *record, struct text *list) {
  text_format(list, "  %s\n", record->access->error);
  for (size_t i = 0; i < record->journal.count; i++) {
    const struct journal_entry *entry = &record->journal.entries[i];
    const struct snapshot_object *before =
        snapshot_find(&record->before, entry->kind, entry->original);
    if (entry->created ? entry->deleted : before == NULL)
      continue;
    text_add(list, "  ");
    snapshot_describe(entry->kind, entry->name, list);
    text_add(list, entry->created   ? ": created"
                   : entry->deleted ? ": deleted"
                                    : ": may have changed");
    if (!entry->created && before->has_fact[FACT_OWNER])
      text_format(list, "; its owner was %s", snapshot_fact(before, FACT_OWNER));
    if (!entry->created && before->has_fact[FACT_STATE])
      text_format(list, "; it was %s", snapshot_fact(before, FACT_STATE));
    text_add(list, "\n");
  }
}

static void list_lasting(const struct change_journal *journal, const char *end, struct text *list) {
  for (const char *item = NULL; (item = string_list_next(&journal->lasting, item)) != NULL;)
    text_format(list, "  %s%s\n", item, end);
}

/* Undoes and compares again, until nothing is left or a round has changed nothing. `remaining`
 * always describes the latest attempt. */
static void restore_cluster(struct change_record *record, struct look *look,
                            struct text *remaining) {
  struct text left = {0}, earlier = {0};
  for (int round = 0;; round++) {
    list_changes(&look->changes, LISTED_OF_RUN, NULL, &left);
    if (left.used > 0 && strcmp(text_get(&left), text_get(&earlier)) == 0)
      break;
    uint32_t *statuses = calloc(look->changes.count + 1, sizeof *statuses);
    bool goes_on = left.used > 0 && round < UNDO_ROUNDS && statuses != NULL;
    if (goes_on && round == 0)
      restore_point_begin_undoing(&record->point, &look->now);
    bool was_cut_off = goes_on && undo_changes(&(struct undoing){record->access, look->cluster,
                                                                 &look->now, &record->journal},
                                               &look->changes, statuses);
    list_changes(&look->changes, LISTED_OF_RUN, goes_on ? statuses : NULL, remaining);
    free(statuses);
    if (!goes_on)
      break;
    text_clear(&earlier);
    text_add(&earlier, was_cut_off ? "" : text_get(&left));
    if (!look_at_cluster(record, true, look)) {
      text_clear(remaining);
      text_format(remaining, "  %s\n  These changes may still be there:\n%s", record->access->error,
                  text_get(&left));
      break;
    }
  }
  text_free(&left);
  text_free(&earlier);
}

static void end_next_offline_actions(struct change_record *record, const struct look *look,
                                     bool restore, struct change_lists *lists) {
  for (size_t i = 0; i < record->journal.count; i++) {
    const struct journal_entry *entry = &record->journal.entries[i];
    if (!entry->has_next_offline_action || entry->deleted)
      continue;
    text_format(&lists->made, "  resource '%s': next offline action set\n", entry->name);
    uint32_t status =
        restore && look->cluster != NULL
            ? undo_next_offline_action(
                  &(struct undoing){record->access, look->cluster, &look->now, &record->journal},
                  entry->name)
            : (uint32_t)WIN32_RPC_S_SERVER_UNAVAILABLE;
    if (restore && status != WIN32_SUCCESS)
      text_format(&lists->remaining, "  resource '%s': next offline action set (%s, %u)\n",
                  entry->name, win32_status_name(status), status);
  }
}

static void add_disputed(const struct cluster_changes *changes, struct text *list) {
  for (size_t i = 0; i < changes->count; i++) {
    if (!changes->items[i].disputed)
      continue;
    text_add(list, "  ");
    cluster_change_describe(&changes->items[i], list);
    text_add(list, " (the run or somebody else may have caused this)\n");
  }
}

static void end_visible_changes(struct change_record *record, struct look *look, bool restore,
                                struct change_lists *lists) {
  list_changes(&look->changes, LISTED_OF_RUN, NULL, &lists->made);
  if (restore)
    restore_cluster(record, look, &lists->remaining);
  if (record->later != NULL)
    list_changes(&look->changes, LISTED_DISPUTED, NULL, &lists->disputed);
  else
    add_disputed(&look->changes, restore ? &lists->remaining : &lists->made);
  list_changes(&look->changes, LISTED_OF_OTHERS, NULL, &lists->of_others);
  if (lists->remaining.used > 0 && look->changes.count > 0) /* so the last look has succeeded */
    restore_point_take(&record->point, &look->now);
}

/* The changes that no snapshot shows. */
static void end_invisible_changes(struct change_record *record, const struct look *look,
                                  bool restore, struct change_lists *lists) {
  end_next_offline_actions(record, look, restore, lists);
  list_lasting(&record->journal, "", &lists->made);
  if (restore)
    list_lasting(&record->journal, " (it cannot be undone)", &lists->remaining);
}

void change_record_end(struct change_record *record, bool restore, struct change_lists *lists) {
  struct look look = {0};
  *lists = (struct change_lists){.accepted = record->journal.accepted};
  if (record->journal.count == 0)
    return;
  if (look_at_cluster(record, restore, &look))
    end_visible_changes(record, &look, restore, lists);
  else
    list_journal(record, restore ? &lists->remaining : &lists->made);
  end_invisible_changes(record, &look, restore, lists);
  look_free(record, &look);
}

/* --- from a restore file --- */

/* Before anything is waited for or tried again, which is pointless on the wrong cluster. */
static bool may_restore_later(struct change_record *record, const struct later_restoring *options) {
  struct scenario *access = record->access;
  struct look look = {.cluster = real_cluster_open(access)};
  const char *named = options->allow_destructive;
  bool ok = look.cluster != NULL && cluster_snapshot_read(access, look.cluster, &look.now) &&
            is_same_cluster(record, &look.now);
  if (ok && named != NULL && !object_name_is(named, change_record_cluster(record)))
    ok = scenario_bad(access, 1, "--allow-destructive names '%s', but the file is for '%s'", named,
                      change_record_cluster(record));
  if (ok && !options->dry_run &&
      !change_record_may_write(access->backend.api, look.cluster, look.now.objects[1].name))
    ok = scenario_bad(access, 1, "this account may only read the cluster");
  look_free(record, &look);
  return ok;
}

static bool is_harmless(struct change_record *record, const struct cluster_changes *changes) {
  for (size_t i = 0; i < changes->count; i++) {
    const struct cluster_change *change = &changes->items[i];
    const char *what = change->by_run ? later_changes_destructive(&record->before, change) : NULL;
    struct text text = {0};
    if (what == NULL)
      continue;
    cluster_change_describe(change, &text);
    (void)scenario_bad(record->access, 1, "undoing \"%s\" %s; --allow-destructive %s permits it",
                       text_get(&text), what, AS_SHELL(change_record_cluster(record)));
    text_free(&text);
    return false;
  }
  return true;
}

bool change_record_restore_later(const struct backend *backend, struct restore_file *file,
                                 const struct later_restoring *options, struct change_lists *lists,
                                 char *error, size_t room) {
  struct change_record *record = new_record(backend, error, room);
  struct look look = {0};
  *lists = (struct change_lists){0};
  if (record == NULL)
    return false;
  struct later_changes later = {.seen = file->seen, .force = options->force};
  record->before = file->before;
  record->journal = file->journal;
  record->later = &later;
  *file = (struct restore_file){0};
  bool restore = !options->dry_run;
  bool ok = may_restore_later(record, options) && look_at_cluster(record, restore, &look) &&
            (!restore || options->allow_destructive != NULL || is_harmless(record, &look.changes));
  if (ok) {
    end_visible_changes(record, &look, restore, lists);
    end_invisible_changes(record, &look, restore, lists);
  } else {
    snprintf(error, room, "%s", record->access->error);
  }
  look_free(record, &look);
  change_record_free(record);
  later_changes_free(&later);
  return ok;
}

/* --- the results --- */

void change_record_free(struct change_record *record) {
  if (record == NULL)
    return;
  cluster_snapshot_free(&record->before);
  journal_free(&record->journal);
  restore_point_free(&record->point);
  scenario_free(record->access);
  free(record);
}

void change_lists_write(const struct change_lists *lists, const char *subject, bool restored,
                        struct text *text) {
  if (lists->made.used > 0)
    text_format(text, "%s changed the cluster:\n%s", subject, text_get(&lists->made));
  else if (lists->accepted && lists->remaining.used == 0)
    text_format(text, "%s changed the cluster, and left it as it was\n", subject);
  if (lists->remaining.used > 0)
    text_format(text, "NOT RESTORED after %s:\n%s", subject, text_get(&lists->remaining));
  else if (restored && lists->made.used > 0)
    text_add(text, "  All of this was restored.\n");
  if (lists->of_others.used > 0)
    text_format(text, "Other changes during %s, which were left as they are:\n%s", subject,
                text_get(&lists->of_others));
}

void change_lists_free(struct change_lists *lists) {
  text_free(&lists->made);
  text_free(&lists->remaining);
  text_free(&lists->of_others);
  text_free(&lists->disputed);
}
