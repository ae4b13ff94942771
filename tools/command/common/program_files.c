#include "tools/command/common/program_files.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

bool program_folder_with(const char *const *folders, const char *name, char found[FILE_PATH_SIZE]) {
  char program[FILE_PATH_SIZE], path[2 * FILE_PATH_SIZE];
  size_t size = sizeof program;
  if (uv_exepath(program, &size) != 0)
    return false;
  char *last = strrchr(program, '/');
  last = last == NULL ? strrchr(program, '\\') : last;
  if (last == NULL)
    return false;
  *last = '\0';
  for (; *folders != NULL; folders++) {
    if (snprintf(found, FILE_PATH_SIZE, "%s/%s", program, *folders) >= FILE_PATH_SIZE)
      continue;
    snprintf(path, sizeof path, "%s/%s", found, name);
    if (file_identify(path).type != FILE_IS_MISSING)
      return true;
  }
  return false;
}

bool search_path_next(const char **rest, char folder[FILE_PATH_SIZE]) {
  *rest += strspn(*rest, ":");
  size_t length = strcspn(*rest, ":");
  snprintf(folder, FILE_PATH_SIZE, "%.*s", (int)length, *rest);
  *rest += length;
  return length > 0;
}

bool program_is_executable(const char *path) {
  uv_fs_t request;
  int result = uv_fs_access(NULL, &request, path, X_OK, NULL);
  uv_fs_req_cleanup(&request);
  return result == 0 && file_identify(path).type == FILE_IS_REGULAR;
}

bool program_in_path(const char *name, char path[FILE_PATH_SIZE]) {
  char folder[FILE_PATH_SIZE];
  for (const char *rest = getenv("PATH"); rest != NULL && search_path_next(&rest, folder);)
    if (snprintf(path, FILE_PATH_SIZE, "%s/%s", folder, name) < FILE_PATH_SIZE &&
        program_is_executable(path))
      return true;
  return false;
}
