#include "tools/command/rehearse/rehearsal_litter.h"

#ifdef __linux__
#include "sim/planning/whatif/wording.h"
#include "sim/text/characters.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/remote/command_remains.h"
#include "tools/command/sandbox/drive_litter.h"
#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <uv.h>

static struct string_list process_ids;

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
    if (file_resolve(link, folder) == 0)
      drive_litter_remove(folder);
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
