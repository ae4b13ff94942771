#include "tools/command/common/wsl_guard.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/state_folder.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

static bool variable_has_value(const char *name, const char *value) {
  const char *found = getenv(name);
  return found != NULL && strcmp(found, value) == 0;
}

/* sudo and ssh drop WSL's variable, and wsl.conf can move the drives. */
static bool runs_in_wsl(void) {
#ifdef __linux__
  return getenv("WSL_DISTRO_NAME") != NULL || file_identify("/run/WSL").type == FILE_IS_FOLDER ||
         file_identify("/mnt/c/Windows").type == FILE_IS_FOLDER;
#else
  return false;
#endif
}

/* Makes `links` a folder with a link to each allowed file. Other sessions may be using it, so the
 * links that are still right stay. */
static bool link_allowed_files(const struct string_list *allowed, const char *links) {
  char link[2 * FILE_PATH_SIZE];
  struct string_list earlier = {0};
  bool ok = state_make_folders(links) && folder_list(links, &earlier) == NULL;
  for (const char *one = NULL; ok && (one = string_list_next(&earlier, one)) != NULL;)
    ok = !windows_program_is_refused_at(one) || remove(one) == 0;
  for (const char *file = NULL; ok && (file = string_list_next(allowed, file)) != NULL;) {
    uv_fs_t request;
    snprintf(link, sizeof link, "%s%s", links, path_base_name(file));
    (void)uv_fs_symlink(NULL, &request, file, link, 0, NULL);
    uv_fs_req_cleanup(&request);
  }
  string_list_free(&earlier);
  return ok;
}

/* Returns whether the folder has no refused file. Libraries are not listed, because the folder of
 * pwsh.exe has hundreds. */
static bool list_allowed_files(const char *folder, struct string_list *allowed) {
  struct string_list files = {0};
  bool are_all_allowed = folder_list(folder, &files) == NULL;
  for (const char *file = NULL; (file = string_list_next(&files, file)) != NULL;)
    if (windows_program_is_refused(file))
      are_all_allowed = false;
    else if (strstr(path_base_name(file), ".dll") == NULL)
      string_list_add(allowed, file);
  string_list_free(&files);
  return are_all_allowed;
}

/* A folder with a refused program is replaced by links to its other files, such as clip.exe. Stubs
 * in front of it would not do, because the folder answers to every spelling of a name. */
static void add_guarded_folder(const char *folder, const char *level, struct text *path) {
  char resolved[FILE_PATH_SIZE], name[FILE_PATH_SIZE + 32], links[STATE_PATH_SIZE];
  struct string_list allowed = {0};
  if (file_identify(folder).type != FILE_IS_FOLDER || file_resolve(folder, resolved) != 0 ||
      !windows_drive_contains(resolved) || list_allowed_files(resolved, &allowed)) {
    text_format(path, ":%s", folder);
  } else if (allowed.items.used > 0) {
    /* Without its slashes, the name is not mistaken for a folder of Windows. */
    for (char *slash = resolved; (slash = strchr(slash, '/')) != NULL;)
      *slash = '%';
    snprintf(name, sizeof name, "wsl/%s%s/", level, resolved);
    if (state_path(name, links) && link_allowed_files(&allowed, links))
      text_format(path, ":%s", links);
  }
  string_list_free(&allowed);
}

int wsl_guard_export(const char *level) {
  char folder[FILE_PATH_SIZE];
  struct text path = {0};
  if (variable_has_value(WSL_GUARD_VARIABLE, WSL_GUARD_ALL))
    return 0; /* this process is part of a rehearsal */
  if (variable_has_value(WSL_ALLOW_VARIABLE, "1") || !runs_in_wsl())
    return uv_os_unsetenv(WSL_GUARD_VARIABLE);
  int result = uv_os_setenv(WSL_GUARD_VARIABLE, level);
  const char *rest = getenv("PATH");
  if (result != 0 || rest == NULL)
    return result;
  if (program_in_path("xdg-open", folder) && powershell_modules_find(folder))
    text_format(&path, ":%s/programs/wsl", folder);
  if (getenv(WSL_PATH_VARIABLE) == NULL)
    result = uv_os_setenv(WSL_PATH_VARIABLE, rest);
  while (search_path_next(&rest, folder))
    add_guarded_folder(folder, level, &path);
  if (result == 0)
    result = path.failed ? UV_ENOMEM : uv_os_setenv("PATH", path.used > 0 ? path.bytes + 1 : "");
  text_free(&path);
  return result;
}
