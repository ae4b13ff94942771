#include "tools/command/remote/command_remains.h"

#ifdef __linux__
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_session.h"
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

enum { KILL_ROUNDS = 200, KILL_PAUSE_MILLISECONDS = 5, OPEN_FOLDERS_MAX = 16 };

static struct {
  bool is_confined;
  long at_first; /* the entries that cannot be removed, because a mount is below them */
  long counted;  /* nftw() passes no context */
} remains;

/* --- processes --- */

/* Returns 0 for a process that has ended. */
static long parent_of(const char *folder) {
  char path[64], status[512] = "";
  snprintf(path, sizeof path, "%s/stat", folder);
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return 0;
  size_t size = fread(status, 1, sizeof status - 1, file);
  (void)fclose(file);
  const char *name_end = size > 0 ? strrchr(status, ')') : NULL; /* then " STATE PARENT" */
  return name_end != NULL && strlen(name_end) > 4 && name_end[2] != 'Z'
             ? strtol(name_end + 4, NULL, 10)
             : 0;
}

void command_remains_list(struct string_list *ids) {
  struct string_list entries = {0};
  (void)folder_list("/proc", &entries);
  for (const char *entry = NULL; (entry = string_list_next(&entries, entry)) != NULL;) {
    long ancestor = parent_of(entry);
    while (ancestor > 1 && ancestor != getpid()) {
      char folder[32];
      snprintf(folder, sizeof folder, "/proc/%ld", ancestor);
      ancestor = parent_of(folder);
    }
    if (ancestor == getpid())
      string_list_add(ids, path_base_name(entry));
  }
  string_list_free(&entries);
}

/* The children of a killed process become children of this one, and die in the next round. */
static bool kill_children(int pwsh) {
  struct string_list entries = {0};
  bool has_found = folder_list("/proc", &entries) != NULL || entries.items.failed;
  for (const char *entry = NULL; (entry = string_list_next(&entries, entry)) != NULL;) {
    pid_t process = (pid_t)strtol(path_base_name(entry), NULL, 10);
    long parent = process > 0 && process != pwsh ? parent_of(entry) : 0;
    if (parent != 0 && (parent == pwsh || parent == getpid())) {
      (void)kill(process, SIGKILL);
      has_found = true;
    }
  }
  string_list_free(&entries);
  return has_found;
}

static bool end_processes(int pwsh) {
  for (int round = 0; round < KILL_ROUNDS; round++) {
    bool has_found = kill_children(pwsh);
    for (pid_t ended = 0; (ended = waitpid(-1, NULL, WNOHANG)) > 0;)
      if (ended == pwsh)
        return false;
    if (!has_found)
      return true;
    uv_sleep(KILL_PAUSE_MILLISECONDS);
  }
  return false;
}

/* --- files --- */

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
  (void)status;
  (void)type;
  remains.counted += place->level > 0 && remove(path) != 0;
  return 0;
}

/* The hosts' drives may be mounted below /tmp, so the walk stays on one file system. Returns the
 * number of entries that are left, or -1. */
static long empty_folders(void) {
  static const char *const folders[] = {"/tmp", "/dev/shm"};
  remains.counted = 0;
  for (size_t i = 0; remains.is_confined && i < sizeof folders / sizeof folders[0]; i++)
    if (nftw(folders[i], remove_entry, OPEN_FOLDERS_MAX, FTW_DEPTH | FTW_MOUNT | FTW_PHYS) != 0)
      return -1;
  return remains.counted;
}

void command_remains_begin(bool is_confined) {
  (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
  remains.is_confined = is_confined;
  remains.at_first = empty_folders();
}

bool command_remains_remove(int pwsh) {
  return end_processes(pwsh) && remains.at_first >= 0 && empty_folders() == remains.at_first;
}
#endif
