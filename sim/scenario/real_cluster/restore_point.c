#include "sim/scenario/real_cluster/restore_point.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/real_cluster/cluster_changes.h"
#include "sim/scenario/real_cluster/restore_file.h"
#include <stdio.h>
#include <string.h>

/* The earlier state is the bulk of the file, and is formatted only once. */
static void set_seen(struct restore_point *point, const struct cluster_snapshot *seen) {
  if (point->before_size == 0) {
    restore_file_add_before(point->before, &point->content);
    point->before_size = point->content.used;
  }
  point->content.used = point->before_size;
  restore_file_add_seen(seen, &point->content);
  point->seen_size = point->content.used;
  text_clear(&point->saved_journal);
}

bool restore_point_save(struct restore_point *point) {
  struct text journal = {0};
  if (point->store == NULL)
    return true;
  if (point->before_size == 0)
    set_seen(point, &(struct cluster_snapshot){0});
  restore_file_add_journal(point->journal, &journal);
  bool ok = !journal.failed && strcmp(text_get(&journal), text_get(&point->saved_journal)) == 0;
  if (!ok) {
    point->content.used = point->seen_size;
    text_add(&point->content, text_get(&journal));
    restore_file_add_checksum(&point->content);
    snprintf(point->error, sizeof point->error, "out of memory");
    ok = !journal.failed && !point->content.failed &&
         point->store->write(point->store->context,
                             snapshot_fact(&point->before->objects[0], FACT_NAME), &point->content,
                             point->error);
    text_clear(&point->saved_journal);
    text_add(&point->saved_journal, ok ? text_get(&journal) : "");
  }
  text_free(&journal);
  return ok;
}

static void take(struct restore_point *point, const struct cluster_snapshot *seen, bool unseen) {
  if (point->store == NULL)
    return;
  for (size_t i = 0; i < point->journal->count; i++)
    point->journal->entries[i].unseen = unseen;
  set_seen(point, seen);
  (void)restore_point_save(point);
}

void restore_point_take(struct restore_point *point, const struct cluster_snapshot *seen) {
  take(point, seen, false);
}

void restore_point_begin_undoing(struct restore_point *point, const struct cluster_snapshot *seen) {
  take(point, seen, true);
}

static bool add_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *seen) {
  cluster_snapshot_add(scenario, cluster, seen, CONTROL_OBJECT_RESOURCE, name);
  return true;
}

static bool read_touched(const struct change_journal *journal, struct scenario *scenario,
                         HCLUSTER cluster, struct cluster_snapshot *seen) {
  text_clear(&scenario->unread);
  for (size_t i = 0; i < journal->count && scenario->unread.used == 0; i++) {
    const struct journal_entry *entry = &journal->entries[i];
    if (entry->deleted)
      continue;
    cluster_snapshot_add(scenario, cluster, seen, entry->kind, entry->name);
    if (entry->kind == CONTROL_OBJECT_GROUP)
      (void)reader_group_resources(scenario, cluster, entry->name, add_resource, seen);
  }
  return !seen->failed && !scenario->unread.failed && scenario->unread.used == 0;
}

void restore_point_observe(struct restore_point *point, struct scenario *scenario) {
  struct cluster_snapshot seen = {0};
  uint32_t status = WIN32_SUCCESS;
  HCLUSTER cluster = point->store != NULL ? reader_open(scenario, &status) : NULL;
  if (cluster == NULL)
    return;
  if (cluster_changes_may_move_others(point->before, point->journal)
          ? cluster_snapshot_read(scenario, cluster, &seen)
          : read_touched(point->journal, scenario, cluster, &seen))
    restore_point_take(point, &seen);
  (void)scenario->backend.api->CloseCluster(cluster);
  cluster_snapshot_free(&seen);
}

void restore_point_free(struct restore_point *point) {
  text_free(&point->content);
  text_free(&point->saved_journal);
}
