#include "sim/store/store_format.h"
#include "model/state/digest.h"
#include "sim/store/store_schema.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool store_query_number(sqlite3 *db, const char *sql, int64_t *number) {
  sqlite3_stmt *statement = NULL;
  bool ok = sqlite3_prepare_v2(db, sql, -1, &statement, NULL) == SQLITE_OK &&
            sqlite3_step(statement) == SQLITE_ROW;
  if (ok)
    *number = sqlite3_column_int64(statement, 0);
  (void)sqlite3_finalize(statement);
  return ok;
}

bool store_setting(sqlite3 *db, const char *name, int64_t *value) {
  char sql[128];
  snprintf(sql, sizeof sql, "SELECT value FROM setting WHERE name = '%s'", name);
  return store_query_number(db, sql, value);
}

static bool is_sound(sqlite3 *db) {
  sqlite3_stmt *check = NULL;
  bool sound = sqlite3_prepare_v2(db, "PRAGMA quick_check(1)", -1, &check, NULL) == SQLITE_OK &&
               sqlite3_step(check) == SQLITE_ROW && sqlite3_column_text(check, 0) != NULL &&
               strcmp((const char *)sqlite3_column_text(check, 0), "ok") == 0;
  (void)sqlite3_finalize(check);
  return sound;
}

static bool wrong_format(char *problem, size_t room, const char *what) {
  snprintf(problem, room, "%s", what);
  return false;
}

const char *store_problem_text(int result) {
  return result == SQLITE_CORRUPT ? "the database cannot be read: it is damaged"
                                  : sqlite3_errstr(result);
}

bool store_format_check(struct store *store, char *problem, size_t room) {
  int64_t id = 0, version = 0, size = 0;
  if (!store_query_number(store->db, "PRAGMA application_id", &id))
    return wrong_format(problem, room, store_problem_text(sqlite3_errcode(store->db)));
  if (id != STORE_APPLICATION_ID)
    return wrong_format(problem, room, "this is not a wsfcsim database");
  if (!store_query_number(store->db, "PRAGMA user_version", &version) || version < 1)
    return wrong_format(problem, room, "the database has no format version");
  if (version > STORE_FORMAT) {
    snprintf(
        problem, room,
        "the database was written by a newer wsfcsim: its format is %d, this version supports %d",
        (int)version, STORE_FORMAT);
    return false;
  }
  if (!is_sound(store->db))
    return wrong_format(problem, room,
                        store_was_refused(store->db) ? sqlite3_errmsg(store->db)
                                                     : "the database is damaged (quick_check)");
  if (version > 1 &&
      (!store_setting(store->db, "schema.size", &size) || size > store_schema_size()))
    return wrong_format(problem, room,
                        "the database was written by a newer wsfcsim: it has columns, events or "
                        "properties that this version does not support");
  return true;
}

/* A digest of the SQL that creates the views. */
static int64_t digest_of_views(void) {
  char *script = store_schema_views();
  int64_t digest = script == NULL ? 0 : (int64_t)digest_text(DIGEST_START, script);
  free(script);
  return digest;
}

void store_format_write(struct store *store) {
  store_write_setting(store, "schema.size", store_schema_size());
  store_write_setting(store, "schema.views", digest_of_views());
}

/* --- upgrading --- */

static bool run_sql(struct store *store, char *sql) {
  bool ok = sql != NULL && sqlite3_exec(store->db, sql, NULL, NULL, NULL) == SQLITE_OK;
  free(sql);
  return ok;
}

static bool has_column(struct store *store, const char *table, const char *column) {
  char sql[160];
  int64_t found = 0;
  snprintf(sql, sizeof sql, "SELECT count(*) FROM pragma_table_info('%s') WHERE name = '%s'", table,
           column);
  return store_query_number(store->db, sql, &found) && found == 1;
}

static bool add_columns(struct store *store) {
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++) {
    const struct state_field *columns[STORE_COLUMNS_MAX];
    uint32_t count = store_table_columns((enum store_table)table, columns);
    for (uint32_t i = 0; i < count; i++)
      if (!has_column(store, store_table_shape((enum store_table)table)->name,
                      columns[i]->column) &&
          !run_sql(store, store_schema_column((enum store_table)table, columns[i])))
        return false;
  }
  return has_column(store, "change_log", "subject") ||
         sqlite3_exec(store->db, "ALTER TABLE change_log ADD COLUMN subject INTEGER", NULL, NULL,
                      NULL) == SQLITE_OK;
}

static bool set_version(struct store *store) {
  char sql[64];
  snprintf(sql, sizeof sql, "PRAGMA user_version = %d", STORE_FORMAT);
  return sqlite3_exec(store->db, sql, NULL, NULL, NULL) == SQLITE_OK;
}

bool store_format_renew(struct store *store, struct conversion *conversion, char *problem,
                        size_t room) {
  int64_t size = 0, digest = 0;
  if (!store_query_number(store->db, "PRAGMA user_version", &conversion->format))
    return wrong_format(problem, room, sqlite3_errmsg(store->db));
  if (conversion->format == STORE_FORMAT && store_setting(store->db, "schema.size", &size) &&
      size == store_schema_size() && store_setting(store->db, "schema.views", &digest) &&
      digest == digest_of_views())
    return true;
  store_begin(store);
  if (store->failed)
    return wrong_format(problem, room, store->error);
  if (conversion->format == 1) {
    const char *difference = store_format_1_check(store->db);
    if (difference != NULL)
      return wrong_format(problem, room, difference);
  }
  if (!run_sql(store, store_schema_later_tables()) || !add_columns(store) ||
      !run_sql(store, store_schema_views()) || !set_version(store) ||
      !store_conversion_begin(store, conversion)) {
    snprintf(problem, room, "%s: %s", STORE_NOT_RENEWED, sqlite3_errmsg(store->db));
    if (store_was_refused(store->db))
      store_fail(store, STORE_NOT_RENEWED);
    return false;
  }
  return true;
}
