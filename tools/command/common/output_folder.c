#include "tools/command/common/output_folder.h"
#include "sim/text/file_identity.h"
#include <stdio.h>
#include <string.h>
#include <uv.h>

/* Returns 0 or a libuv error code. */
static int make_folder(const char *path) {
  uv_fs_t request;
  int result = uv_fs_mkdir(NULL, &request, path, 0777, NULL);
  uv_fs_req_cleanup(&request);
  if (result != UV_EEXIST)
    return result;
  result = uv_fs_stat(NULL, &request, path, NULL);
  if (result == 0 && (request.statbuf.st_mode & 0170000) != 0040000)
    result = UV_ENOTDIR;
  uv_fs_req_cleanup(&request);
  return result;
}

const char *output_folder_make(const char *path) {
  char above[FILE_PATH_SIZE];
  for (const char *slash = strchr(path, '/'); slash != NULL; slash = strchr(slash + 1, '/'))
    if (slash > path && (size_t)(slash - path) < sizeof above) {
      snprintf(above, sizeof above, "%.*s", (int)(slash - path), path);
      (void)make_folder(above);
    }
  int result = make_folder(path);
  return result == 0 ? NULL : uv_strerror(result);
}
