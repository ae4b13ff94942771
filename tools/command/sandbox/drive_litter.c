#include "tools/command/sandbox/drive_litter.h"

#ifdef __linux__
#include "sim/text/characters.h"
#include <ftw.h>
#include <stdio.h>
#include <string.h>

#define PLACEHOLDER_MARK "wsfcsim placeholder " /* see HostDrives.cs */

/* The levels of the path FOLDER/host-HV1/C/ClusterStorage */
enum { LEVEL_OF_HOSTS = 1, LEVEL_OF_DRIVES, LEVEL_IN_DRIVE };
enum { OPEN_FOLDERS_MAX = 16 };

/* nftw() passes no context. */
static size_t folder_length;

static bool is_placeholder(const char *path) {
  char start[sizeof PLACEHOLDER_MARK] = "";
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return false;
  bool has_mark = fgets(start, sizeof start, file) != NULL && strcmp(start, PLACEHOLDER_MARK) == 0;
  (void)fclose(file);
  return has_mark;
}

/* The command writes only inside drives and shares. remove() keeps a folder that has files. The
 * pipes and sockets are those of .NET. */
static int remove_if_ours(const char *path, const struct stat *status, int type, struct FTW *at) {
  const char *name = path + at->base;
  if (type == FTW_DP || at->level == LEVEL_OF_HOSTS ||
      utf8_after_prefix(path + folder_length, "/stores/", true) != NULL ||
      (at->level == LEVEL_OF_DRIVES && utf8_after_prefix(name, "exit-", true) != NULL) ||
      (at->level == LEVEL_IN_DRIVE && type == FTW_SL && strcmp(name, "ClusterStorage") == 0) ||
      (S_ISREG(status->st_mode) && is_placeholder(path)) || S_ISFIFO(status->st_mode) ||
      S_ISSOCK(status->st_mode))
    (void)remove(path);
  return 0;
}

void drive_litter_remove(const char *folder) {
  folder_length = strlen(folder);
  (void)nftw(folder, remove_if_ours, OPEN_FOLDERS_MAX, FTW_DEPTH | FTW_MOUNT | FTW_PHYS);
}
#endif
