#include "tools/command/rehearse/rehearsal_litter.h"

#ifdef __linux__
#include "sim/planning/whatif/wording.h"
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/remote/command_remains.h"
#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <string.h>
#include <uv.h>

#define PLACEHOLDER_MARK "wsfcsim placeholder " /* see HostDrives.cs */

/* The levels of the path FOLDER/host-HV1/C/ClusterStorage */
enum { LEVEL_OF_HOSTS = 1, LEVEL_OF_DRIVES, LEVEL_IN_DRIVE };
enum { OPEN_FOLDERS_MAX = 16 };

/* nftw() passes no context. */
static struct string_list process_ids;
static size_t folder_length;

void rehearsal_litter_begin(struct host_folders *hosts) {
  (void)uv_os_setenv("WSFCSIM_REHEARSAL_LINKS", host_folders_get(hosts) ? hosts->parent : "");
}

void rehearsal_litter_note_processes(void) {
  command_remains_list(&process_ids);
}

/* The ID may belong to another process by now. A zombie has no current folder. */
static bool has_ended(const char *id) {
  char path[32];
  struct stat status;
  snprintf(path, sizeof path, "/proc/%s/cwd", id);
  return stat(path, &status) != 0 && errno == ENOENT;
}

static bool is_pipe_of_ended_process(const char *path) {
  const char *name = path_base_name(path);
  char id[16];
  return (sscanf(name, "clr-debug-pipe-%15[0-9]", id) == 1 ||
          sscanf(name, "dotnet-diagnostic-%15[0-9]", id) == 1 ||
          sscanf(name, "CoreFxPipe_PSHost.%*[^.].%15[0-9]", id) == 1) &&
         wording_list_has(&process_ids, id) && has_ended(id);
}

static bool is_placeholder(const char *path) {
  char start[sizeof PLACEHOLDER_MARK] = "";
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return false;
  bool has_mark = fgets(start, sizeof start, file) != NULL && strcmp(start, PLACEHOLDER_MARK) == 0;
  (void)fclose(file);
  return has_mark;
}

/* The command writes only inside drives and shares. remove() keeps a folder that has files. */
static int remove_if_ours(const char *path, const struct stat *status, int type, struct FTW *at) {
  const char *name = path + at->base;
  if (type == FTW_DP || at->level == LEVEL_OF_HOSTS ||
      utf8_after_prefix(path + folder_length, "/stores/", true) != NULL ||
      (at->level == LEVEL_OF_DRIVES && utf8_after_prefix(name, "exit-", true) != NULL) ||
      (at->level == LEVEL_IN_DRIVE && type == FTW_SL && strcmp(name, "ClusterStorage") == 0) ||
      (S_ISREG(status->st_mode) ? is_placeholder(path) : is_pipe_of_ended_process(path)))
    (void)remove(path);
  return 0;
}

void rehearsal_litter_remove(const struct host_folders *hosts) {
  struct string_list links = {0}, entries = {0};
  char folder[FILE_PATH_SIZE];
  size_t size = sizeof folder;
  (void)folder_list(hosts->parent, &links);
  for (const char *link = NULL; (link = string_list_next(&links, link)) != NULL;) {
    const char *id = utf8_after_prefix(path_base_name(link), "process-", true);
    if (id == NULL)
      continue;
    string_list_add(&process_ids, id);
    if (file_resolve(link, folder) != 0)
      continue;
    folder_length = strlen(folder);
    (void)nftw(folder, remove_if_ours, OPEN_FOLDERS_MAX, FTW_DEPTH | FTW_MOUNT | FTW_PHYS);
  }
  if (uv_os_tmpdir(folder, &size) == 0)
    (void)folder_list(folder, &entries);
  for (const char *entry = NULL; (entry = string_list_next(&entries, entry)) != NULL;)
    if (is_pipe_of_ended_process(entry))
      (void)remove(entry);
  string_list_free(&links);
  string_list_free(&entries);
  string_list_free(&process_ids);
}
#else
void rehearsal_litter_begin(struct host_folders *hosts) {
  (void)hosts;
}

void rehearsal_litter_note_processes(void) {}

void rehearsal_litter_remove(const struct host_folders *hosts) {
  (void)hosts;
}
#endif
