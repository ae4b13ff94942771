#include "tools/command/sandbox/own_files.h"

#ifdef __linux__
#include "tools/command/common/state_folder.h"
#include "tools/command/remote/host_session.h"
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct own_mark {
  char path[STATE_PATH_SIZE];
  char facts[64];
};

static bool own_mark_of(const char *path, struct own_mark *mark) {
  char name[32];
  struct stat status;
  if (lstat(path, &status) != 0)
    return false;
  snprintf(name, sizeof name, "own-files/%016" PRIx64, session_hash(1, path));
  snprintf(mark->facts, sizeof mark->facts, "%jd %jd.%09ld", (intmax_t)status.st_size,
           (intmax_t)status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
  return state_path(name, mark->path);
}

void own_file_mark(const char *path) {
  struct own_mark mark;
  if (!own_mark_of(path, &mark))
    return;
  if (unlink(mark.path) != 0 && errno == ENOENT)
    (void)state_make_folders(mark.path);
  if (symlink(mark.facts, mark.path) != 0)
    return; /* the next script's version becomes NAME.new, which loses nothing */
}

bool own_file_is(const char *path) {
  struct own_mark mark;
  char stored[sizeof mark.facts] = "";
  return own_mark_of(path, &mark) && readlink(mark.path, stored, sizeof stored - 1) > 0 &&
         strcmp(stored, mark.facts) == 0;
}
#endif
