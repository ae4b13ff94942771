/* Locks a database for one process, whichever path it is opened by (docs/decisions/0005). */
#include "sim/store/store_state.h"
#include <stdio.h>
#include <string.h>

enum { OWNER_PATH_SIZE = 4096 };

/* --- the names --- */

/* The absolute path, with symbolic links resolved. */
static const char *real_name(sqlite3 *db) {
  const char *name = db == NULL ? NULL : sqlite3_db_filename(db, "main");
  return name == NULL ? "" : name;
}

/* An exclusive transaction on an empty file beside the database. */
static bool lock_name(struct store *store, const char *path, sqlite3 **lock, char *error,
                      size_t room) {
  char name[OWNER_PATH_SIZE];
  if (strlen(path) + sizeof "-owner" > sizeof name) {
    snprintf(error, room, "the path of the database is too long");
    return false;
  }
  snprintf(name, sizeof name, "%s-owner", path);
  int result = sqlite3_open_v2(name, lock, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, NULL);
  bool is_second = *lock != store->owner;
  if (is_second && result != SQLITE_NOMEM &&
      (result != SQLITE_OK || strcmp(real_name(store->owner), real_name(*lock)) == 0))
    return true; /* no file can be made beside a link, or it is the first one */
  if (result == SQLITE_OK) {
    (void)sqlite3_exec(*lock, "PRAGMA journal_mode = MEMORY", NULL, NULL, NULL);
    (void)sqlite3_busy_timeout(*lock, STORE_OWNER_WAIT_MS);
    result = sqlite3_exec(*lock, "BEGIN EXCLUSIVE", NULL, NULL, NULL);
  }
  if (result == SQLITE_OK && !store_hold(store, real_name(*lock), HOLD_AS_OWNER))
    result = SQLITE_BUSY;
  if (result == SQLITE_BUSY)
    snprintf(error, room, "%s is in use by another process", store->path);
  else if (result == SQLITE_CANTOPEN)
    snprintf(error, room, "%s cannot be locked: its folder must be writable, for the file %s",
             store->path, name);
  else if (result != SQLITE_OK)
    snprintf(error, room, "%s cannot be locked: %s", name, sqlite3_errmsg(*lock));
  return result == SQLITE_OK;
}

bool store_lock_names(struct store *store, char *error, size_t room) {
  return lock_name(store, real_name(store->db), &store->owner, error, room) &&
         lock_name(store, store->path, &store->owner_as_given, error, room);
}

/* --- the file --- */

static sqlite3_file *file_of(sqlite3 *db) {
  sqlite3_file *file = NULL;
  (void)sqlite3_file_control(db, "main", SQLITE_FCNTL_FILE_POINTER, &file);
  return file != NULL && file->pMethods != NULL ? file : NULL;
}

/* Tries to enable WAL mode, which fails on file systems without shared memory. */
static bool use_log(struct store *store, int *result) {
  sqlite3_stmt *statement = NULL;
  *result = sqlite3_prepare_v2(store->db, "PRAGMA journal_mode = WAL", -1, &statement, NULL);
  if (*result == SQLITE_OK)
    *result = sqlite3_step(statement);
  bool has = *result == SQLITE_ROW && sqlite3_column_text(statement, 0) != NULL &&
             strcmp((const char *)sqlite3_column_text(statement, 0), "wal") == 0;
  (void)sqlite3_finalize(statement);
  return has;
}

/* Takes SQLite's RESERVED lock. WAL mode does not use that lock, so it stays until the file is
 * closed and does not block readers. */
static int reserve_file(sqlite3 *db) {
  sqlite3_file *file = file_of(db);
  if (file == NULL)
    return SQLITE_CANTOPEN;
  int result = file->pMethods->xLock(file, SQLITE_LOCK_SHARED);
  return result == SQLITE_OK ? file->pMethods->xLock(file, SQLITE_LOCK_RESERVED) : result;
}

/* From 3.51 on, SQLite refuses the lock to a connection that shares its WAL with another process,
 * even with an idle reader. A connection that reads nothing has no WAL, so only an owner stops it.
 * It is the second choice, because it keeps `db` from ever getting an exclusive lock. */
static int reserve_through_holder(struct store *store) {
  int result = SQLITE_OK;
  if (store->lock_holder == NULL)
    result =
        sqlite3_open_v2(real_name(store->db), &store->lock_holder, SQLITE_OPEN_READWRITE, NULL);
  if (result == SQLITE_OK)
    result = reserve_file(store->lock_holder);
  if (result != SQLITE_OK) {
    (void)sqlite3_close(store->lock_holder);
    store->lock_holder = NULL;
  }
  return result;
}

static bool hold_file(struct store *store) {
  const char *file = real_name(store->db);
  char index[OWNER_PATH_SIZE];
  if (!store_hold(store, file, HOLD_AS_OWNER))
    return false;
  if (!store->has_log)
    return true;
  /* A new database gets its -shm file when it is first read. */
  (void)sqlite3_exec(store->db, "PRAGMA schema_version", NULL, NULL, NULL);
  (void)snprintf(index, sizeof index, "%s-shm", file);
  return store_hold(store, file, HOLD_AS_READER) && store_hold(store, index, HOLD_SHM_AS_READER);
}

bool store_lock_file(struct store *store, char *error, size_t room) {
  int result = SQLITE_OK;
  store->has_log = use_log(store, &result);
  for (int waited = 0; store->has_log && waited <= STORE_OWNER_WAIT_MS; waited += STORE_LOOK_MS) {
    result = reserve_file(store->db);
    if (result == SQLITE_BUSY)
      result = reserve_through_holder(store);
    if (result != SQLITE_BUSY)
      break;
    (void)sqlite3_sleep(STORE_LOOK_MS);
  }
  if ((result == SQLITE_OK || result == SQLITE_ROW) && !hold_file(store))
    result = SQLITE_BUSY;
  /* Drop cached pages: a previous owner may have changed the file through another name. */
  (void)sqlite3_db_release_memory(store->db);
  if (result == SQLITE_OK || result == SQLITE_ROW)
    return true;
  if (result == SQLITE_BUSY) {
    snprintf(error, room, "%s is in use by another process", store->path);
    return false;
  }
  store_fail(store, "the database cannot be locked");
  snprintf(error, room, "%s: %s", store->path, store->error);
  return false;
}

/* --- while it is owned --- */

bool store_is_in_place(const struct store *store) {
  sqlite3_vfs *system = sqlite3_vfs_find(NULL);
  sqlite3_file *file = file_of(store->db);
  char log[OWNER_PATH_SIZE];
  int moved = 0, there = 1;
  if (file != NULL)
    (void)file->pMethods->xFileControl(file, SQLITE_FCNTL_HAS_MOVED, &moved);
  snprintf(log, sizeof log, "%s-wal", real_name(store->db));
  if (!moved && store->has_log &&
      system->xAccess(system, log, SQLITE_ACCESS_EXISTS, &there) == SQLITE_OK && !there)
    (void)system->xAccess(system, log, SQLITE_ACCESS_READWRITE, &there); /* it is empty */
  return !moved && there;
}

void store_save_moved(struct store *store) {
  if (!sqlite3_get_autocommit(store->db))
    (void)sqlite3_exec(store->db, "ROLLBACK", NULL, NULL, NULL);
  (void)sqlite3_wal_checkpoint_v2(store->db, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
}

/* SQLite leaves the WAL files behind if the database was moved or deleted. */
static void remove_log(const char *file) {
  static const char *const endings[] = {"-wal", "-shm"};
  sqlite3_vfs *system = sqlite3_vfs_find(NULL);
  int there = 1;
  if (system->xAccess(system, file, SQLITE_ACCESS_EXISTS, &there) != SQLITE_OK || there)
    return; /* another database has this name now */
  for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
    char name[OWNER_PATH_SIZE + 8];
    snprintf(name, sizeof name, "%s%s", file, endings[i]);
    (void)system->xDelete(system, name, 0);
  }
}

void store_close_file(struct store *store) {
  char file[OWNER_PATH_SIZE];
  bool moved = store->has_log && !store_is_in_place(store);
  snprintf(file, sizeof file, "%s", real_name(store->db));
  if (moved)
    store_save_moved(store);
  store_release_reader_holds(store);
  (void)sqlite3_close(store->lock_holder); /* first, so that `db` can remove the WAL */
  (void)sqlite3_close(store->db);
  if (moved)
    remove_log(file);
  (void)sqlite3_close(store->owner);
  (void)sqlite3_close(store->owner_as_given);
  store_release_holds(store);
}
