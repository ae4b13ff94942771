#include "tools/command/sandbox/file_set.h"

#ifdef __linux__
#include "sim/text/numbered_backup.h"
#include "tools/command/sandbox/file_transfer.h"
#include "tools/command/sandbox/own_files.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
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

static enum set_standing standing_of(const struct file_set *set, const char *target) {
  char path[MEMBER_PATH_SIZE];
  for (enum set_member member = SET_MAIN; member < member_count(set); member++)
    if (member_has_data(member_path(target, member, path), member) && !own_file_is(path))
      return STANDING_FOREIGN;
  return member_has_data(target, SET_MAIN) ? STANDING_OWN : STANDING_FREE;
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

/* The companions are named after the backup, so SQLite opens that as it is. */
static int back_up_set(const struct file_set *set, const char *target, struct text *backup) {
  char path[MEMBER_PATH_SIZE];
  char copy[MEMBER_PATH_SIZE];
  char staged[FILE_PATH_SIZE];
  int error = numbered_backup_make(target, backup);
  for (enum set_member member = SET_JOURNAL; error == 0 && member < member_count(set); member++) {
    if (!member_has_data(member_path(target, member, path), member))
      continue;
    error = file_stage(path, member_path(text_get(backup), member, copy), true, staged);
    if (error == 0 && (error = file_place(staged, copy)) != 0)
      (void)unlink(staged);
    if (error != 0)
      (void)unlink(text_get(backup)); /* it would lack its last commits */
  }
  return error;
}

/* One rename replaces a lone file. Otherwise the main file goes first and comes last, so that no
 * crash leaves it beside a companion of the other version. */
static int switch_to_staged(const struct file_set *set, char staged[][FILE_PATH_SIZE],
                            const char *target, bool replaces) {
  char path[MEMBER_PATH_SIZE];
  for (enum set_member member = SET_JOURNAL; member < member_count(set); member++) {
    bool is_involved =
        staged[member][0] != '\0' || access(member_path(target, member, path), F_OK) == 0;
    if (!is_involved)
      continue;
    if (replaces && unlink(target) != 0)
      return errno;
    replaces = false;
    if (unlink(member_path(target, member, path)) != 0 && errno != ENOENT)
      return errno;
    int error = staged[member][0] != '\0' ? file_place(staged[member], path) : 0;
    if (error != 0)
      return error;
  }
  if (!replaces)
    return file_place(staged[SET_MAIN], target);
  return rename(staged[SET_MAIN], target) == 0 ? 0 : errno;
}

/* All that needs space comes before the first change of a real file. */
static int copy_set(const struct file_set *set, const char *target, bool replaces,
                    struct text *backup) {
  char staged[SET_MEMBER_COUNT][FILE_PATH_SIZE] = {""};
  char path[MEMBER_PATH_SIZE];
  int error = 0;
  for (enum set_member member = SET_MAIN; error == 0 && member < member_count(set); member++)
    if (set->sources[member].used > 0)
      error = file_stage(text_get(&set->sources[member]), target, replaces, staged[member]);
  if (error == 0 && replaces)
    error = back_up_set(set, target, backup);
  if (error == 0)
    error = switch_to_staged(set, staged, target, replaces);
  for (enum set_member member = SET_MAIN; member < member_count(set); member++)
    if (staged[member][0] != '\0' && error == 0)
      own_file_mark(member_path(target, member, path));
    else if (staged[member][0] != '\0')
      (void)unlink(staged[member]);
  return error;
}

int file_set_put(const struct file_set *set, const char *target, enum set_standing *standing,
                 struct text *backup) {
  int lock = -1;
  *standing = standing_of(set, target);
  if (set->is_database && *standing == STANDING_OWN && (lock = lock_unused_database(target)) < 0)
    *standing = STANDING_IN_USE;
  if (*standing != STANDING_FREE && *standing != STANDING_OWN)
    return 0;
  int error = copy_set(set, target, *standing == STANDING_OWN, backup);
  if (lock >= 0)
    (void)close(lock);
  return error;
}

void file_set_free(struct file_set *set) {
  for (enum set_member member = SET_MAIN; member < SET_MEMBER_COUNT; member++)
    text_free(&set->sources[member]);
}
#endif
