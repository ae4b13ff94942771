/* Validates database file names, and finds write-ahead logs under a file's other hard links. */
#define _POSIX_C_SOURCE 200809L /* lstat */
#include "sim/store/store_state.h"
#include <stdio.h>
#include <string.h>
#ifndef _WIN32
#include <dirent.h>
#include <sys/stat.h>
#endif

enum { PATH_ROOM = 4096 };

static bool is_no_file(const char *path) {
#ifdef _WIN32
  (void)path; /* opening it says so */
  return false;
#else
  struct stat it;
  return stat(path, &it) == 0 && !S_ISREG(it.st_mode);
#endif
}

const char *store_name_problem(const char *path) {
  if (path[0] == '\0')
    return "expected a file, not an empty name";
  if (strcmp(path, ":memory:") == 0)
    return ":memory: is not a file; without a database the cluster is in memory";
  if (strncmp(path, "file:", 5) == 0)
    return "expected the path of a file, not a URI";
  return is_no_file(path) ? "expected a file, not a folder or a device" : NULL;
}

#ifdef _WIN32
bool store_find_other_log(const char *file, char *other, size_t room) {
  (void)file;
  (void)other;
  (void)room;
  return false;
}
#else
/* Whether this entry of the folder is the same file with a log that is not empty. */
static bool has_log_of(const char *name, const struct stat *file) {
  char log[PATH_ROOM];
  struct stat it;
  if (lstat(name, &it) != 0 || it.st_ino != file->st_ino || it.st_dev != file->st_dev)
    return false;
  int length = snprintf(log, sizeof log, "%s-wal", name);
  return length > 0 && (size_t)length < sizeof log && stat(log, &it) == 0 && it.st_size > 0;
}

bool store_find_other_log(const char *file, char *other, size_t room) {
  const char *base = strrchr(file, '/');
  struct stat its;
  char folder[PATH_ROOM];
  if (base == NULL || stat(file, &its) != 0 || its.st_nlink < 2)
    return false;
  snprintf(folder, sizeof folder, "%.*s", (int)(base - file) + 1, file);
  DIR *entries = opendir(folder);
  bool found = false;
  for (struct dirent *entry; entries != NULL && !found && (entry = readdir(entries)) != NULL;) {
    int length = snprintf(other, room, "%s%s", folder, entry->d_name);
    found = strcmp(entry->d_name, base + 1) != 0 && length > 0 && (size_t)length < room &&
            has_log_of(other, &its);
  }
  if (entries != NULL)
    (void)closedir(entries);
  return found;
}
#endif
