/* Translates a failed database write into a message and a Win32 status. */
#include "model/state/status.h"
#include "sim/store/store_state.h"
#include <errno.h>
#include <stdio.h>
#include <string.h>

struct cause {
  int code; /* of SQLite, or of the system */
  enum win32_status status;
  const char *sentence;
};

static const struct cause refusals[] = {
    {SQLITE_FULL, WIN32_DISK_FULL, "the disk is full"},
    {SQLITE_BUSY, WIN32_LOCK_VIOLATION, "another program has locked it"},
    {SQLITE_READONLY, WIN32_WRITE_PROTECT, "it is read-only"},
    {SQLITE_NOMEM, WIN32_NOT_ENOUGH_MEMORY, "out of memory"},
    {SQLITE_CORRUPT, WIN32_FILE_CORRUPT, "it is damaged"},
};

/* What SQLite calls an I/O error. */
static const struct cause system_errors[] = {
    {ENOSPC, WIN32_DISK_FULL, "the disk is full"},
#ifdef EDQUOT
    {EDQUOT, WIN32_DISK_FULL, "the disk quota is exceeded"},
#endif
    {EFBIG, WIN32_FILE_TOO_LARGE, "the file size limit is exceeded"},
};

static const struct cause *find(const struct cause *causes, size_t count, int code) {
  for (size_t i = 0; i < count; i++)
    if (causes[i].code == code)
      return &causes[i];
  return NULL;
}

/* The errno behind an SQLite I/O error. It is read from the file, as errno has changed since. */
static int system_error(sqlite3 *db) {
  static const int files[] = {SQLITE_FCNTL_JOURNAL_POINTER, SQLITE_FCNTL_FILE_POINTER};
  int error = 0;
  for (size_t i = 0; error == 0 && i < sizeof files / sizeof files[0]; i++) {
    sqlite3_file *file = NULL;
    (void)sqlite3_file_control(db, "main", files[i], &file);
    if (file != NULL && file->pMethods != NULL)
      (void)file->pMethods->xFileControl(file, SQLITE_FCNTL_LAST_ERRNO, &error);
  }
  return error != 0 ? error : sqlite3_system_errno(db);
}

bool store_was_refused(sqlite3 *db) {
  int code = sqlite3_errcode(db);
  return code == SQLITE_BUSY || code == SQLITE_LOCKED || code == SQLITE_PROTOCOL ||
         code == SQLITE_IOERR || code == SQLITE_FULL || code == SQLITE_NOLFS ||
         code == SQLITE_CANTOPEN || code == SQLITE_READONLY || code == SQLITE_PERM ||
         code == SQLITE_AUTH || code == SQLITE_NOMEM;
}

void store_refuse(struct store *store, uint32_t status, const char *why) {
  snprintf(store->error, sizeof store->error, "the database cannot be written: %s", why);
  store->refusal = status;
  store->failed = true;
}

void store_fail(struct store *store, const char *what) {
  assert(what != NULL);
  if (store->failed)
    return;
  int code = sqlite3_errcode(store->db);
  const struct cause *cause =
      code == SQLITE_IOERR ? find(system_errors, sizeof system_errors / sizeof system_errors[0],
                                  system_error(store->db))
                           : find(refusals, sizeof refusals / sizeof refusals[0], code);
  if (cause != NULL) {
    store_refuse(store, cause->status, cause->sentence);
    return;
  }
  snprintf(store->error, sizeof store->error, "%s: %s", what, sqlite3_errmsg(store->db));
  store->refusal = WIN32_WRITE_FAULT;
  store->failed = true;
}

uint32_t store_refusal(const struct store *store) {
  return store != NULL && store->failed ? store->refusal : (uint32_t)WIN32_SUCCESS;
}
