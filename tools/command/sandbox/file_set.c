#include "tools/command/sandbox/file_set.h"

#ifdef __linux__
#include "sim/text/numbered_backup.h"
#include "tools/command/sandbox/file_transfer.h"
#include "tools/command/sandbox/own_files.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MEMBER_PATH_SIZE = FILE_PATH_SIZE + 16 };

const char *const set_member_suffixes[SET_MEMBER_COUNT] = {"", "-journal", "-wal", "-shm"};

static enum set_member member_count(const struct file_set *set) {
  return set->is_database ? SET_MEMBER_COUNT : SET_MAIN + 1;
}

static const char *member_path(const char *main_file, enum set_member member,
                               char path[MEMBER_PATH_SIZE]) {
  snprintf(path, MEMBER_PATH_SIZE, "%s%s", main_file, set_member_suffixes[member]);
  return path;
}

/* Readers leave empty companions behind, and change NAME-shm, which SQLite can rebuild. */
static bool member_has_data(const char *path, enum set_member member) {
  struct stat status;
  return member != SET_SHM && lstat(path, &status) == 0 &&
         (member == SET_MAIN || status.st_size > 0);
}

bool file_is_database(const char *path) {
  static const char header[] = "SQLite format 3";
  char start[sizeof header];
  struct stat status;
  if (lstat(path, &status) != 0 || !S_ISREG(status.st_mode))
    return false;
  int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0)
    return false;
  bool has_header =
      read(file, start, sizeof start) == sizeof start && memcmp(start, header, sizeof start) == 0;
  (void)close(file);
  return has_header;
}

bool file_set_is_at(const struct file_set *set, const char *target) {
  char path[MEMBER_PATH_SIZE];
  for (enum set_member member = SET_MAIN; member < member_count(set); member++) {
    const char *source = text_get(&set->sources[member]);
    (void)member_path(target, member, path);
    if ((member_has_data(source, member) || member_has_data(path, member)) &&
        file_compare(source, path, &(off_t){0}) != LIKENESS_SAME)
      return false;
  }
  return true;
}

/* A kept database has no companion, so one with data is another program's work. */
static enum set_standing standing_of(const struct file_set *set, const char *target,
                                     unsigned long long *last_backup) {
  char path[MEMBER_PATH_SIZE];
  for (enum set_member member = SET_JOURNAL; member < member_count(set); member++)
    if (member_has_data(member_path(target, member, path), member))
      return STANDING_FOREIGN;
  if (!member_has_data(target, SET_MAIN))
    return STANDING_FREE;
  return own_file_is(target, last_backup) ? STANDING_OWN : STANDING_FOREIGN;
}

/* Returns a descriptor whose lock keeps SQLite out, or -1 if the database is in use. An idle
 * connection may hold no lock, but Linux grants a lease only on a file that nobody else has open.
 */
static int lock_unused_database(const char *path) {
  struct flock whole = {.l_type = F_WRLCK};
  int file = open(path, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
  if (file < 0)
    return -1;
  (void)signal(SIGIO, SIG_IGN); /* the holder of a lease gets it when the file is opened */
  bool is_open = fcntl(file, F_SETLEASE, F_WRLCK) != 0 && errno == EAGAIN;
  (void)fcntl(file, F_SETLEASE, F_UNLCK);
  if (!is_open && fcntl(file, F_OFD_SETLK, &whole) == 0)
    return file;
  (void)close(file);
  return -1;
}

static void remove_companions(const struct file_set *set, const char *main_file) {
  char path[MEMBER_PATH_SIZE];
  for (enum set_member member = SET_JOURNAL; member < member_count(set); member++)
    (void)unlink(member_path(main_file, member, path));
}

/* Opening rolls a journal back, and closing writes a WAL into the main file. With an exclusive
 * lock, that needs no shared memory, which a network drive lacks. */
static int let_sqlite_recover(const char *database) {
  sqlite3 *connection = NULL;
  int result = sqlite3_open_v2(database, &connection, SQLITE_OPEN_READWRITE, NULL);
  if (result == SQLITE_OK)
    result = sqlite3_exec(connection,
                          "PRAGMA locking_mode = EXCLUSIVE; PRAGMA schema_version; "
                          "PRAGMA wal_checkpoint(TRUNCATE)",
                          NULL, NULL, NULL);
  (void)sqlite3_close(connection);
  return result == SQLITE_OK ? 0 : result == SQLITE_FULL ? ENOSPC : EIO;
}

/* Makes one file of the staged database and its companions. One rename can then put it in place,
 * so no crash leaves a database beside the WAL of another version. */
static int fold_companions(const struct file_set *set, const char *database) {
  char path[MEMBER_PATH_SIZE];
  char staged[FILE_PATH_SIZE];
  bool has_companion = false;
  int error = 0;
  for (enum set_member member = SET_JOURNAL; error == 0 && member < member_count(set); member++) {
    const char *source = text_get(&set->sources[member]);
    if (!member_has_data(source, member))
      continue;
    has_companion = true;
    error = file_stage(source, database, false, staged);
    if (error == 0 && (error = file_place(staged, member_path(database, member, path))) != 0)
      (void)unlink(staged);
  }
  if (error == 0 && has_companion && file_is_database(database))
    error = let_sqlite_recover(database);
  remove_companions(set, database);
  return error;
}

/* All that needs space comes before the first change of a real file. */
static int copy_set(const struct file_set *set, const char *target, bool replaces,
                    unsigned long long last_backup, struct text *backup) {
  char staged[FILE_PATH_SIZE];
  int error = file_stage(text_get(&set->sources[SET_MAIN]), target, replaces, staged);
  if (error != 0)
    return error;
  error = fold_companions(set, staged);
  if (error == 0 && replaces)
    error = numbered_backup_make_after(target, &last_backup, backup);
  if (error == 0) {
    remove_companions(set, target); /* they have no data */
    error = !replaces ? file_place(staged, target) : rename(staged, target) == 0 ? 0 : errno;
  }
  if (error == 0)
    own_file_mark(target, last_backup);
  else
    (void)unlink(staged);
  return error;
}

int file_set_put(const struct file_set *set, const char *target, enum set_standing *standing,
                 struct text *backup) {
  int lock = -1;
  unsigned long long last_backup = 0;
  *standing = standing_of(set, target, &last_backup);
  if (set->is_database && *standing == STANDING_OWN && (lock = lock_unused_database(target)) < 0)
    *standing = STANDING_IN_USE;
  if (*standing != STANDING_FREE && *standing != STANDING_OWN)
    return 0;
  int error = copy_set(set, target, *standing == STANDING_OWN, last_backup, backup);
  if (lock >= 0)
    (void)close(lock);
  return error;
}

void file_set_free(struct file_set *set) {
  for (enum set_member member = SET_MAIN; member < SET_MEMBER_COUNT; member++)
    text_free(&set->sources[member]);
}
#endif
