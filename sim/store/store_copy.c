#include "sim/store/store_copy.h"
#include "sim/store/store_format.h"
#include <stdio.h>

/* Returns SQLite's primary result code. */
static int copy_pages(sqlite3 *from, sqlite3 *to) {
  sqlite3_backup *copy = sqlite3_backup_init(to, "main", from, "main");
  if (copy == NULL)
    return sqlite3_errcode(to);
  int copied = sqlite3_backup_step(copy, -1), finished = sqlite3_backup_finish(copy);
  return (copied == SQLITE_DONE ? finished : copied) & 0xFF;
}

/* A database in WAL mode needs its -shm file, unless it is opened as immutable.  That ignores the
 * -wal file, so use it only if that holds no commits. */
static int copy_immutable(const char *path, sqlite3 *to) {
  sqlite3 *from = NULL;
  sqlite3_str *uri = sqlite3_str_new(NULL);
  sqlite3_str_appendall(uri, "file:");
  for (; *path != '\0'; path++)
    sqlite3_str_appendf(uri, "%%%02X", (unsigned char)*path);
  sqlite3_str_appendall(uri, "?immutable=1");
  char *name = sqlite3_str_finish(uri);
  int result = name == NULL
                   ? SQLITE_NOMEM
                   : sqlite3_open_v2(name, &from, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, NULL);
  if (result == SQLITE_OK)
    result = copy_pages(from, to);
  (void)sqlite3_close(from);
  sqlite3_free(name);
  return result;
}

static bool has_log_file(sqlite3 *db) {
  sqlite3_vfs *system = sqlite3_vfs_find(NULL);
  int exists = 1; /* SQLite counts an empty file as missing */
  (void)system->xAccess(system, sqlite3_filename_wal(sqlite3_db_filename(db, "main")),
                        SQLITE_ACCESS_EXISTS, &exists);
  return exists != 0;
}

const char *store_copy_to_memory(struct store *store) {
  sqlite3 *from = NULL;
  const char *problem = NULL;
  int result = sqlite3_open_v2(store->path, &from, SQLITE_OPEN_READONLY, NULL);
  if (result == SQLITE_OK)
    result = sqlite3_open(":memory:", &store->db);
  if (result == SQLITE_OK) {
    (void)sqlite3_busy_timeout(from, STORE_BUSY_MS);
    result = copy_pages(from, store->db);
    bool lacks_shm = result == SQLITE_READONLY || result == SQLITE_CANTOPEN;
    if (lacks_shm && has_log_file(from))
      problem = "the last commits are in its -wal file, which can only be read in a writable "
                "folder; copy both files to one";
    else if (lacks_shm)
      result = copy_immutable(store->path, store->db);
    store_set_up_connection(store->db);
  }
  (void)sqlite3_close(from);
  return problem != NULL || result == SQLITE_OK ? problem : store_problem_text(result);
}
