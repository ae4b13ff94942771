#include "tools/command/common/host_folders.h"
#include <stddef.h>

#ifdef __linux__
#include "tools/command/common/temporary_folder.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <uv.h>

/* A command that is being ended may create files for a moment longer. */
enum { REMOVAL_ATTEMPTS = 5, PAUSE_MILLISECONDS = 20 };

/* A script may have taken the owner's rights from a folder. */
static bool allow_access(int parent, const char *name) {
  return fchmodat(parent, name, S_IRWXU, AT_SYMLINK_NOFOLLOW) == 0;
}

/* Every operation names one entry of an open folder, so a script that swaps a folder for a link
 * meanwhile cannot lead it elsewhere. */
static DIR *open_folder(int parent, const char *name) {
  (void)allow_access(parent, name);
  int descriptor = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  DIR *folder = descriptor >= 0 ? fdopendir(descriptor) : NULL;
  if (folder == NULL && descriptor >= 0)
    (void)close(descriptor);
  return folder;
}

static const char *next_name(DIR *folder) {
  const struct dirent *entry = readdir(folder);
  while (entry != NULL && (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0))
    entry = readdir(folder);
  return entry != NULL ? entry->d_name : NULL;
}

/* Removes a folder after moving its subfolders to the list in `trash`, whose entries are named 0 to
 * `count` - 1. A tree of any depth therefore needs no recursion. */
static void remove_level(int trash, const char *name, unsigned long *count) {
  DIR *folder = open_folder(trash, name);
  for (const char *entry = NULL; folder != NULL && (entry = next_name(folder)) != NULL;) {
    char moved[32];
    if (unlinkat(dirfd(folder), entry, 0) == 0 || errno != EISDIR)
      continue;
    snprintf(moved, sizeof moved, "%lu", *count);
    (void)allow_access(dirfd(folder), entry);
    *count += renameat(dirfd(folder), entry, trash, moved) == 0;
  }
  if (folder != NULL)
    (void)closedir(folder);
  if (unlinkat(trash, name, AT_REMOVEDIR) != 0)
    (void)unlinkat(trash, name, 0);
}

/* Removes an entry of the folder `parent`. What cannot be removed yet stays in `parent`. */
static void remove_tree(const char *parent, const char *name) {
  char path[FILE_PATH_SIZE], entry[32];
  DIR *folder = open_folder(AT_FDCWD, parent);
  if (folder == NULL)
    return;
  bool is_gone =
      unlinkat(dirfd(folder), name, 0) == 0 || unlinkat(dirfd(folder), name, AT_REMOVEDIR) == 0;
  DIR *trash = !is_gone && temporary_folder_make(parent, "trash", path) == 0
                   ? open_folder(AT_FDCWD, path)
                   : NULL;
  if (trash != NULL) {
    (void)allow_access(dirfd(folder), name);
    unsigned long count = renameat(dirfd(folder), name, dirfd(trash), "0") == 0;
    for (unsigned long i = 0; i < count; i++) {
      snprintf(entry, sizeof entry, "%lu", i);
      remove_level(dirfd(trash), entry, &count);
    }
    (void)closedir(trash);
    (void)rmdir(path);
  }
  (void)closedir(folder);
}

static bool make_parent(struct host_folders *folders) {
  char prefix[64], path[FILE_PATH_SIZE];
  snprintf(prefix, sizeof prefix, "wsfcsim-%s",
           folders->purpose != NULL ? folders->purpose : "hosts");
  return temporary_folder_make(NULL, prefix, path) == 0 && file_resolve(path, folders->parent) == 0;
}

const char *host_folders_get(struct host_folders *folders) {
  if (folders->current[0] != '\0')
    return folders->current;
  if (folders->parent[0] == '\0' && !make_parent(folders))
    return NULL;
  if (snprintf(folders->current, sizeof folders->current, "%s/%u", folders->parent,
               ++folders->count) < FILE_PATH_SIZE &&
      mkdir(folders->current, S_IRWXU) == 0)
    return folders->current;
  folders->current[0] = '\0';
  return NULL;
}

void host_folders_empty(struct host_folders *folders) {
  if (folders->current[0] != '\0')
    remove_tree(folders->parent, strrchr(folders->current, '/') + 1);
  folders->current[0] = '\0';
}

void host_folders_remove(struct host_folders *folders) {
  for (unsigned i = 0; folders->parent[0] != '\0' && i < REMOVAL_ATTEMPTS; i++) {
    uv_sleep(i * PAUSE_MILLISECONDS);
    DIR *folder = open_folder(AT_FDCWD, folders->parent);
    if (folder == NULL)
      return;
    for (const char *name = NULL; (name = next_name(folder)) != NULL;)
      remove_tree(folders->parent, name);
    (void)closedir(folder);
    if (rmdir(folders->parent) == 0)
      return;
  }
}
#else
/* `wsfcsim remote` exists only on Linux. */
const char *host_folders_get(struct host_folders *folders) {
  (void)folders;
  return NULL;
}

void host_folders_empty(struct host_folders *folders) {
  (void)folders;
}

void host_folders_remove(struct host_folders *folders) {
  (void)folders;
}
#endif
