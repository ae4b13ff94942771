/* Connecting to a database file: one owner, and nobody else writes. */
#include "model/state/status.h"
#include "sim/store/store_schema.h"
#include "sim/store/store_state.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PATH_ROOM = 4096 };

/* The triggers of older databases name it, and have to be understood when these are renewed. */
static void wsfcsim_writes(sqlite3_context *context, int count, sqlite3_value **values) {
  (void)count;
  (void)values;
  sqlite3_result_int(context, 1);
}

/* SQLite says "unable to open database file".  A file that cannot be made is tried again as one
 * that is there, so that the system's last word on it is always the same. */
static const char *why_not_opened(sqlite3 *db, bool create) {
  int error = db == NULL ? 0 : sqlite3_system_errno(db);
  if (create && error == ENOENT)
    return "its folder does not exist, or cannot be written";
  return error == ENOENT || error == EACCES ? strerror(error) : sqlite3_errmsg(db);
}

static bool open_file(struct store *store, bool create, char *error, size_t room) {
  int flags = SQLITE_OPEN_READWRITE | (create ? SQLITE_OPEN_CREATE : 0);
  if (sqlite3_open_v2(store->path, &store->db, flags, NULL) != SQLITE_OK) {
    snprintf(error, room, "%s: the database cannot be opened: %s", store->path,
             why_not_opened(store->db, create));
    return false;
  }
  if (sqlite3_db_readonly(store->db, "main") == 1) {
    store->refusal = WIN32_WRITE_PROTECT;
    snprintf(error, room, "%s: the database cannot be written: it is read-only", store->path);
    return false;
  }
  (void)sqlite3_busy_timeout(store->db, STORE_BUSY_MS);
  return true;
}

/* What is not ours is left as it is; whoever opens it says so. */
static bool take_file(struct store *store, char *error, size_t room) {
  char other[PATH_ROOM];
  if (store_content_of(store->db) == STORE_FOREIGN)
    return true;
  if (!store_lock_file(store, error, room))
    return false;
  if (!store_find_other_log(sqlite3_db_filename(store->db, "main"), other, sizeof other))
    return true;
  snprintf(error, room,
           "%s is the same file as %s, which has the last commits: open it by that name",
           store->path, other);
  return false;
}

void store_set_up_connection(sqlite3 *db) {
  (void)sqlite3_create_function(db, "wsfcsim_writes", 0, SQLITE_UTF8 | SQLITE_INNOCUOUS, NULL,
                                wsfcsim_writes, NULL, NULL);
  (void)sqlite3_db_config(db, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, (int *)NULL);
  (void)sqlite3_exec(db, "PRAGMA foreign_keys = ON", NULL, NULL, NULL);
}

struct store *store_connect(const char *path, bool create, bool durable, uint32_t *refusal,
                            char *error, size_t room) {
  struct store *store = calloc(1, sizeof *store);
  assert(path != NULL && room > 0);
  if (store == NULL || (store->path = malloc(strlen(path) + 1)) == NULL) {
    snprintf(error, room, "out of memory");
    free(store);
    return NULL;
  }
  strcpy(store->path, path);
  store->share_ms = STORE_SHARE_MS;
  if (!open_file(store, create, error, room) || !store_lock_names(store, error, room) ||
      !take_file(store, error, room)) {
    if (store->refusal != WIN32_SUCCESS)
      *refusal = store->refusal;
    store_close(store);
    return NULL;
  }
  store_set_up_connection(store->db);
  /* On macOS, a plain fsync() leaves the data in the drive's cache. */
  (void)sqlite3_exec(store->db,
                     durable ? "PRAGMA synchronous = FULL; PRAGMA fullfsync = ON"
                             : "PRAGMA synchronous = NORMAL",
                     NULL, NULL, NULL);
  return store;
}

static bool prepare(struct store *store, const char *sql, sqlite3_stmt **statement) {
  bool ok = sql != NULL && sqlite3_prepare_v3(store->db, sql, -1, SQLITE_PREPARE_PERSISTENT,
                                              statement, NULL) == SQLITE_OK;
  if (!ok)
    store_fail(store, "the database schema does not match this version");
  return ok;
}

bool store_prepare(struct store *store) {
  bool ok = true;
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++) {
    char *sql = store_schema_upsert((enum store_table)i);
    ok = prepare(store, sql, &store->upsert[i]) && ok;
    free(sql);
  }
  return ok && prepare(store, "DELETE FROM timer WHERE id = ?1", &store->forget_timer) &&
         prepare(store, "INSERT OR REPLACE INTO setting VALUES(?1, ?2)", &store->set) &&
         prepare(store, "INSERT OR REPLACE INTO dirty_point VALUES(?1, ?2, ?3, ?4)",
                 &store->point) &&
         prepare(store, "INSERT OR REPLACE INTO property_value VALUES(?1, ?2, ?3)",
                 &store->value) &&
         prepare(store, "INSERT OR REPLACE INTO other_object VALUES(?1, ?2, ?3, ?4)",
                 &store->other_object) &&
         prepare(store, "INSERT OR REPLACE INTO other_timer VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
                 &store->other_timer) &&
         prepare(store, "DELETE FROM other_timer WHERE view = ?1 AND id = ?2",
                 &store->forget_other_timer) &&
         prepare(store, "INSERT INTO migration_round VALUES(?1, ?2, ?3, ?4, ?5)", &store->round) &&
         prepare(store, "DELETE FROM migration_round WHERE migration = ?1",
                 &store->forget_rounds) &&
         prepare(store,
                 "INSERT INTO change_log VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, "
                 "?13)",
                 &store->event);
}
