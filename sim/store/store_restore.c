/* A database whose engine became another one: an earlier state, or none. */
#include "sim/store/store_state.h"
#include <stdio.h>

static void take_out(struct store *store);

void store_restored(struct store *store) {
  if (store == NULL)
    return;
  store_begin(store);
  store->restores = true;
  take_out(store);
}

void store_touch_all(struct store *store) {
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++)
    for (uint32_t place = 0, id = 0;
         store_row_at(store->engine, (enum store_table)table, place, &id); place++)
      if (store_row_exists(store->engine, (enum store_table)table, id))
        touch_list_add(&store->touched[table], id);
}

/* Forgets everything but the hashes of view 0's rows. */
static void forget_sides_and_marks(struct store *store) {
  store->checksum -= store->views_hash + store->copies_hash;
  store->views_hash = store->copies_hash = 0;
  store_touch_sides(store);
  store_forget_shadows(store);
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++)
    touch_list_clear(&store->touched[table]);
}

static void forget_row(struct store *store, enum store_table table, uint32_t id) {
  if (store->row_hash[table][id] == 0) /* most are, in memory that nobody has touched */
    return;
  store->checksum -= store->row_hash[table][id];
  store->row_hash[table][id] = 0;
}

void store_forget_rows(struct store *store) {
  forget_sides_and_marks(store);
  for (enum store_table table = 0; table < STORE_TABLE_COUNT; table++)
    for (uint32_t i = 0; i < store_row_limit(store->engine, table); i++)
      forget_row(store, table, i);
}

static void run(struct store *store, const char *sql) {
  if (!store->failed && sqlite3_exec(store->db, sql, NULL, NULL, NULL) != SQLITE_OK)
    store_fail(store, "the content could not be replaced");
}

static void delete_range(struct store *store, const char *table, const char *column, int64_t first,
                         int64_t last) {
  char sql[160];
  snprintf(sql, sizeof sql, "DELETE FROM %s WHERE %s BETWEEN %lld AND %lld", table, column,
           (long long)first, (long long)last);
  run(store, sql);
}

static void delete_attempts(struct store *store, int64_t first, int64_t last) {
  delete_range(store, "migration_round", "migration", first, last);
  delete_range(store, "migration", "id", first, last);
}

static bool differs(struct store *store, enum store_table table, uint32_t id) {
  return store_hash_row(store, table, id) != store->row_hash[table][id];
}

/* Only the database has the attempts before a VM's present one, so they stay. The present one is
 * written at once, because the next one may begin before the commit. */
static void take_out_attempts_and_points(struct store *store) {
  uint32_t count = store->engine->cluster->count[OBJECT_VM];
  for (uint32_t vm = 0; vm < count; vm++) {
    if (differs(store, TABLE_vm, vm)) {
      delete_range(store, "dirty_point", "vm", vm, vm);
      forget_row(store, TABLE_vm, vm);
    }
    if (differs(store, TABLE_migration, vm)) {
      int64_t key = store_row_key(store->engine, TABLE_migration, vm);
      delete_attempts(store, key, key | UINT32_MAX);
      forget_row(store, TABLE_migration, vm);
      store_write_row(store, TABLE_migration, vm);
    }
  }
  delete_range(store, "dirty_point", "vm", count, INT64_MAX);
}

/* Deletes the rows after the last one that the engine has. */
static void take_out_later_rows(struct store *store, enum store_table table) {
  uint32_t count = 0, limit = store_row_limit(store->engine, table);
  for (uint32_t id = 0; store_row_at(store->engine, table, count, &id);)
    count++;
  if (table == TABLE_timer) /* their numbers have gaps: all are written again */
    count = 0;
  if (table == TABLE_property)
    delete_range(store, "property_value", "property", count, INT64_MAX);
  if (table == TABLE_migration)
    delete_attempts(store, (int64_t)count << 32, INT64_MAX);
  else
    delete_range(store, store_table_shape(table)->name, "id", count, INT64_MAX);
  for (uint32_t id = count; id < limit; id++)
    forget_row(store, table, id);
}

/* Deletes what the engine no longer has. The next commit writes the other rows that differ. */
static void take_out(struct store *store) {
  char sql[192];
  assert(store->open_transaction || store->failed);
  run(store, "PRAGMA defer_foreign_keys = ON"); /* until the commit, by which all rows are back */
  take_out_attempts_and_points(store);
  store_take_out_cautions(store);
  run(store, "DELETE FROM other_view; DELETE FROM other_object; DELETE FROM other_timer;"
             " DELETE FROM configuration_copy");
  /* Resources before groups: SQLite scans them for every group that it deletes. */
  for (unsigned table = STORE_TABLE_COUNT; table-- > 0;)
    take_out_later_rows(store, (enum store_table)table);
  snprintf(sql, sizeof sql, /* `record` has no index, but it ascends with `id` */
           "DELETE FROM change_log WHERE id > coalesce("
           "(SELECT id FROM change_log WHERE record < %llu ORDER BY id DESC LIMIT 1), -1)",
           (unsigned long long)store->engine->records);
  run(store, sql);
  if (!store->failed) /* the last ones: their numbers are free again */
    store->event_rows -= (uint64_t)sqlite3_changes(store->db);
  forget_sides_and_marks(store);
  store_touch_all(store);
}
