#include "tools/command/sandbox/own_files.h"

#ifdef __linux__
#include "tools/command/common/host_session.h"
#include "tools/command/common/state_folder.h"
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OWN_TARGET_SIZE = 96 };

struct own_mark {
  char path[STATE_PATH_SIZE];
  char facts[64]; /* the start of its target */
};

static bool own_mark_of(const char *path, struct own_mark *mark) {
  char name[32];
  struct stat status;
  if (lstat(path, &status) != 0)
    return false;
  snprintf(name, sizeof name, "own-files/%016" PRIx64, session_hash(1, path));
  snprintf(mark->facts, sizeof mark->facts, "%jd %jd.%09ld ", (intmax_t)status.st_size,
           (intmax_t)status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
  return state_path(name, mark->path);
}

void own_file_mark(const char *path, unsigned long long last_backup) {
  struct own_mark mark;
  char target[OWN_TARGET_SIZE];
  if (!own_mark_of(path, &mark))
    return;
  if (unlink(mark.path) != 0 && errno == ENOENT)
    (void)state_make_folders(mark.path);
  snprintf(target, sizeof target, "%s%llu", mark.facts, last_backup);
  if (symlink(target, mark.path) != 0)
    return; /* the next script's version becomes NAME.new, which loses nothing */
}

bool own_file_is(const char *path, unsigned long long *last_backup) {
  struct own_mark mark;
  char target[OWN_TARGET_SIZE] = "";
  bool is_own = own_mark_of(path, &mark) && readlink(mark.path, target, sizeof target - 1) > 0 &&
                strncmp(target, mark.facts, strlen(mark.facts)) == 0;
  if (is_own)
    *last_backup = strtoull(target + strlen(mark.facts), NULL, 10);
  return is_own;
}
#endif
