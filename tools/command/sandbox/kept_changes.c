#include "tools/command/sandbox/kept_changes.h"

#ifdef __linux__
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/sandbox/drive_litter.h"
#include "tools/command/sandbox/file_set.h"
#include "tools/command/sandbox/file_transfer.h"
#include "tools/command/sandbox/overlay_root.h"
#include "tools/command/sandbox/own_files.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NEW_FOLDER_NAMES_MAX = 5 }; /* a new folder with more entries gets one line */

struct keeping {
  const struct changes_order *order;
  struct change_summary *summary;
  size_t new_count; /* of the files and empty folders that are new */
};

/* One name that the script has changed. */
struct change {
  struct text written;      /* the script's version, or a whiteout */
  struct text target;       /* the real path */
  mode_t written_type;      /* S_IFREG and so on, or 0 if there is none */
  mode_t real_type;         /* the same */
  bool hides_real_siblings; /* the script has replaced a folder above it */
};

static mode_t type_at(const struct text *path) {
  struct stat status;
  return !path->failed && lstat(text_get(path), &status) == 0 ? status.st_mode & S_IFMT : 0;
}

/* The change whose paths are those of `near`, without their last `cut` bytes and with `end`. */
static struct change change_near(const struct change *near, size_t cut, const char *separator,
                                 const char *end) {
  struct change change = {.hides_real_siblings = near->hides_real_siblings};
  text_format(&change.written, "%.*s%s%s", (int)(near->written.used - cut),
              text_get(&near->written), separator, end);
  text_format(&change.target, "%.*s%s%s", (int)(near->target.used - cut), text_get(&near->target),
              separator, end);
  change.written_type = type_at(&change.written);
  change.real_type = type_at(&change.target);
  return change;
}

static void change_free(struct change *change) {
  text_free(&change->written);
  text_free(&change->target);
}

/* --- the summary --- */

static const char *shown_name(const struct keeping *keeping, const char *path) {
  const char *folder = keeping->order->current_folder;
  size_t length = strlen(folder);
  return length > 1 && path_lies_within(path, folder) && path[length] != '\0' ? path + length + 1
                                                                              : path;
}

static enum housekeeping housekeeping_at(const struct keeping *keeping, const struct text *path) {
  return housekeeping_of(keeping->order->housekeeping, text_get(path));
}

static void note_outcome(struct keeping *keeping, enum file_outcome outcome,
                         const struct text *path, const char *remark, const char *detail) {
  struct string_list *lines = &keeping->summary->lines[outcome];
  if (housekeeping_at(keeping, path) == HOUSEKEEPING_HISTORY)
    return;
  keeping->new_count += outcome == FILE_CREATED || outcome == FILE_NOT_WRITTEN;
  text_format(&lines->items, "%s%s", shown_name(keeping, text_get(path)), remark);
  string_list_add(lines, detail);
}

static void note_failure(struct keeping *keeping, const struct change *change, int error) {
  note_outcome(keeping, FILE_NOT_KEPT, &change->target, ": ", strerror(error));
}

static void note_removal(struct keeping *keeping, const struct change *change) {
  if (change->real_type != 0)
    note_outcome(keeping, FILE_NOT_REMOVED, &change->target,
                 change->real_type == S_IFDIR ? "/ and all files in it" : "", "");
}

/* --- files --- */

/* Returns NAME.new, or after that NAME.new.new, unless the script has used that name itself. */
static struct change next_new_name(const struct change *change) {
  struct change other = change_near(change, 0, "", ".new");
  while (other.written_type != 0) {
    struct change further = change_near(&other, 0, "", ".new");
    change_free(&other);
    other = further;
  }
  return other;
}

static void put_beside(struct keeping *keeping, const struct change *change,
                       const struct file_set *set, enum file_outcome outcome, const char *remark) {
  struct text backup = {0};
  enum set_standing standing = STANDING_FREE;
  struct change other = next_new_name(change);
  int error = 0;
  while (!file_set_is_at(set, text_get(&other.target)) &&
         (error = file_set_put(set, text_get(&other.target), &standing, &backup)) == 0 &&
         standing != STANDING_FREE && standing != STANDING_OWN) {
    struct change further = next_new_name(&other);
    change_free(&other);
    other = further;
  }
  if (error != 0)
    note_failure(keeping, change, error);
  else
    note_outcome(keeping, outcome, &change->target, remark,
                 shown_name(keeping, text_get(&other.target)));
  change_free(&other);
  text_free(&backup);
}

/* The mark of an own file cannot tell this, because another session renews it. */
static bool has_changed_since(const char *path, struct timespec time) {
  struct stat real;
  if (lstat(path, &real) != 0)
    return false;
  return real.st_ctim.tv_sec != time.tv_sec ? real.st_ctim.tv_sec > time.tv_sec
                                            : real.st_ctim.tv_nsec > time.tv_nsec;
}

static void put_in_place(struct keeping *keeping, const struct change *change,
                         const struct file_set *set) {
  struct text backup = {0};
  enum set_standing standing = STANDING_FREE;
  int error = file_set_put(set, text_get(&change->target), &standing, &backup);
  if (error != 0)
    note_failure(keeping, change, error);
  else if (standing == STANDING_FREE)
    note_outcome(keeping, FILE_CREATED, &change->target, "", "");
  else if (standing == STANDING_OWN)
    note_outcome(keeping, FILE_REPLACED, &change->target, "; the earlier version is ",
                 shown_name(keeping, text_get(&backup)));
  else
    put_beside(keeping, change, set, FILE_NOT_REPLACED,
               standing == STANDING_IN_USE
                   ? ", which another program has open; the script's version is "
                   : "; the script's version is ");
  text_free(&backup);
}

/* A script replaces only a version that it could read from its start. */
static void put_set(struct keeping *keeping, const struct change *change,
                    const struct file_set *set) {
  const char *target = text_get(&change->target);
  if (change->real_type != 0 && crowded_folders_hide(keeping->order->crowded, target))
    put_beside(keeping, change, set, FILE_NOT_SEEN,
               ", which the script could not see; the script's version is ");
  else if (has_changed_since(target, keeping->order->begun))
    put_beside(keeping, change, set, FILE_NOT_SEEN,
               ", which changed during the session; the script's version is ");
  else
    put_in_place(keeping, change, set);
}

static void append_rest(struct keeping *keeping, const struct change *change, off_t length) {
  const char *target = text_get(&change->target);
  unsigned long long last_backup = 0;
  bool was_own = own_file_is(target, &last_backup);
  int error = file_append_rest(text_get(&change->written), target, length);
  if (was_own)
    own_file_mark(target, last_backup);
  if (error != 0)
    note_failure(keeping, change, error);
  else
    note_outcome(keeping, FILE_APPENDED, &change->target, "", "");
}

/* A file that was only opened for writing is copied too, with its time and permissions. */
static void keep_same_content(struct keeping *keeping, const struct change *change) {
  const char *target = text_get(&change->target);
  struct stat written;
  struct stat real;
  unsigned long long last_backup = 0;
  if (lstat(text_get(&change->written), &written) != 0 || lstat(target, &real) != 0 ||
      (written.st_mode == real.st_mode && written.st_mtim.tv_sec == real.st_mtim.tv_sec &&
       written.st_mtim.tv_nsec == real.st_mtim.tv_nsec))
    return;
  if (keeping->order->keeps && own_file_is(target, &last_backup)) {
    (void)utimensat(AT_FDCWD, target, (struct timespec[]){written.st_atim, written.st_mtim},
                    AT_SYMLINK_NOFOLLOW);
    own_file_mark(target, last_backup);
  }
  note_outcome(keeping, FILE_UNCHANGED, &change->target,
               "; the script's version has the same content", "");
}

static void keep_file(struct keeping *keeping, const struct change *change) {
  struct file_set set = {.sources[SET_MAIN] = change->written};
  off_t length = 0;
  enum file_likeness likeness =
      file_compare(text_get(&change->written), text_get(&change->target), &length);
  if (likeness == LIKENESS_SAME)
    keep_same_content(keeping, change);
  else if (!keeping->order->keeps)
    note_outcome(keeping, FILE_NOT_WRITTEN, &change->target, "", "");
  else if (likeness == LIKENESS_LONGER)
    append_rest(keeping, change, length);
  else if (change->real_type == 0 ||
           housekeeping_at(keeping, &change->target) != HOUSEKEEPING_HISTORY)
    put_set(keeping, change, &set);
}

/* --- databases --- */

/* The path of the file that the script saw at its end, or NULL. */
static const struct text *version_of_script(const struct change *change) {
  if (change->written_type != 0)
    return change->written_type == S_IFREG ? &change->written : NULL;
  return change->real_type == S_IFREG && !change->hides_real_siblings ? &change->target : NULL;
}

/* If the name is that of a database or its companion, sets `database` and returns the member.
 * Otherwise returns SET_MEMBER_COUNT. The caller frees `database` in either case. */
static enum set_member find_database(const struct change *change, struct change *database) {
  const char *dash = strrchr(text_get(&change->target), '-');
  enum set_member member = SET_SHM;
  while (member > SET_MAIN && (dash == NULL || strcmp(dash, set_member_suffixes[member]) != 0))
    member--;
  *database = change_near(change, strlen(set_member_suffixes[member]), "", "");
  bool is_one = file_is_database(text_get(&database->written)) ||
                file_is_database(text_get(&database->target));
  return is_one ? member : SET_MEMBER_COUNT;
}

/* The set is kept once, at the first member that the script has changed. */
static void keep_database(struct keeping *keeping, const struct change *database,
                          enum set_member changed) {
  struct file_set set = {.is_database = true};
  bool is_first = true;
  for (enum set_member member = SET_MAIN; member < SET_MEMBER_COUNT; member++) {
    struct change one = change_near(database, 0, "", set_member_suffixes[member]);
    if (version_of_script(&one) != NULL)
      text_add(&set.sources[member], text_get(version_of_script(&one)));
    is_first = is_first && (member >= changed || one.written_type == 0);
    change_free(&one);
  }
  if (is_first && !file_set_is_at(&set, text_get(&database->target))) {
    if (keeping->order->keeps)
      put_set(keeping, database, &set);
    else
      note_outcome(keeping, FILE_NOT_WRITTEN, &database->target, "", "");
  }
  file_set_free(&set);
}

/* Anything but a folder. A socket or named pipe is not kept, so it counts as a removal. */
static void keep_leaf(struct keeping *keeping, const struct change *change) {
  struct change database;
  enum set_member member = find_database(change, &database);
  if (member != SET_MEMBER_COUNT && version_of_script(&database) != NULL) {
    if (change->written_type != 0)
      keep_database(keeping, &database, member);
  } else if (change->written_type != S_IFREG && change->written_type != S_IFLNK) {
    note_removal(keeping, change);
  } else if (member == SET_MAIN || member == SET_MEMBER_COUNT) {
    keep_file(keeping, change);
  }
  change_free(&database);
}

/* --- folders --- */

static void keep_entry(struct keeping *keeping, const struct change *change);

static int is_not_dots(const struct dirent *entry) {
  return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

/* Goes through the script's entries of a folder, or else through the real ones that it lacks.
 * Returns how many the listing has. */
/* NOLINTNEXTLINE(misc-no-recursion): the length of a path bounds it */
static int keep_listed(struct keeping *keeping, const struct change *folder, bool lists_written) {
  struct dirent **names = NULL;
  int count = scandir(text_get(lists_written ? &folder->written : &folder->target), &names,
                      is_not_dots, alphasort);
  if (count < 0 && lists_written)
    note_failure(keeping, folder, errno);
  for (int i = 0; i < count; i++) {
    struct change entry = change_near(folder, 0, "/", names[i]->d_name);
    if (lists_written && entry.written_type == 0)
      note_failure(keeping, &entry, ENAMETOOLONG);
    else if (lists_written || entry.written_type == 0)
      keep_entry(keeping, &entry);
    change_free(&entry);
    free(names[i]);
  }
  free(names);
  return count;
}

/* Its own permissions come last, because they may forbid writing. */
/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void keep_new_folder(struct keeping *keeping, const struct change *folder) {
  const char *target = text_get(&folder->target);
  enum file_outcome outcome = keeping->order->keeps ? FILE_CREATED : FILE_NOT_WRITTEN;
  struct text *lines = &keeping->summary->lines[outcome].items;
  size_t used_before = lines->used;
  size_t count_before = keeping->new_count;
  struct stat written;
  if (lstat(text_get(&folder->written), &written) != 0 ||
      (keeping->order->keeps && mkdir(target, S_IRWXU | (written.st_mode & ACCESSPERMS)) != 0 &&
       (errno != EEXIST || type_at(&folder->target) != S_IFDIR))) {
    note_failure(keeping, folder, errno);
    return;
  }
  if (keep_listed(keeping, folder, true) == 0 &&
      housekeeping_at(keeping, &folder->target) == HOUSEKEEPING_NONE)
    note_outcome(keeping, outcome, &folder->target, "/", "");
  if (keeping->new_count - count_before > NEW_FOLDER_NAMES_MAX) {
    lines->used = used_before;
    text_format(lines, "%s/ with %zu entries%c", shown_name(keeping, target),
                keeping->new_count - count_before, '\0');
  }
  if (!keeping->order->keeps)
    return;
  if ((written.st_mode & S_IRWXU) != S_IRWXU)
    (void)chmod(target, written.st_mode & ACCESSPERMS);
  (void)utimensat(AT_FDCWD, target, (struct timespec[]){written.st_atim, written.st_mtim}, 0);
}

/* Of the hosts' drives, only the script's own files are worth keeping. */
/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void keep_drives(struct keeping *keeping, const struct change *folder) {
  if (!keeping->order->keeps)
    return;
  drive_litter_remove(text_get(&folder->written));
  if (type_at(&folder->written) != 0)
    keep_new_folder(keeping, folder);
}

/* The script has put a folder in the place of a file or link. */
/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void keep_folder_beside(struct keeping *keeping, const struct change *folder) {
  struct change other = next_new_name(folder);
  while (other.real_type != 0) {
    struct change further = next_new_name(&other);
    change_free(&other);
    other = further;
  }
  note_outcome(keeping, FILE_NOT_REPLACED, &folder->target, "; the script's folder is ",
               shown_name(keeping, text_get(&other.target)));
  keep_new_folder(keeping, &(struct change){.written = folder->written, .target = other.target});
  change_free(&other);
}

/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void keep_changed_folder(struct keeping *keeping, const struct change *change) {
  struct change folder = *change;
  folder.hides_real_siblings =
      folder.hides_real_siblings || overlay_is_opaque(text_get(&folder.written));
  if (folder.hides_real_siblings)
    (void)keep_listed(keeping, &folder, false);
  (void)keep_listed(keeping, &folder, true);
}

/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void keep_entry(struct keeping *keeping, const struct change *change) {
  const char *name = strrchr(text_get(&change->target), '/') + 1;
  if (housekeeping_at(keeping, &change->target) == HOUSEKEEPING_CACHE)
    return;
  if (change->written_type != S_IFDIR)
    keep_leaf(keeping, change);
  else if (change->real_type == 0 && fnmatch(DRIVE_FOLDER_PATTERN, name, 0) == 0)
    keep_drives(keeping, change);
  else if (change->real_type == 0)
    keep_new_folder(keeping, change);
  else if (change->real_type != S_IFDIR && keeping->order->keeps)
    keep_folder_beside(keeping, change);
  else if (change->real_type != S_IFDIR)
    note_outcome(keeping, FILE_NOT_WRITTEN, &change->target, "/", "");
  else if (utf8_is_listed(name, ".git .hg .svn"))
    note_outcome(keeping, FILE_NOT_WRITTEN, &change->target,
                 "/, because keeping only some changes would damage the repository", "");
  else
    keep_changed_folder(keeping, change);
}

void kept_changes_apply(const struct changes_order *order, struct change_summary *summary) {
  struct keeping keeping = {.order = order, .summary = summary};
  struct change root = {0};
  text_add(&root.written, order->written);
  if (type_at(&root.written) != 0) /* it is gone if nothing was changed */
    (void)keep_listed(&keeping, &root, true);
  change_free(&root);
}
#endif
