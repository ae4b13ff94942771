#include "tools/command/common/temporary_folder.h"
#include <stdio.h>
#include <uv.h>

int temporary_folder_make(const char *parent, const char *prefix, char path[FILE_PATH_SIZE]) {
  char usual[FILE_PATH_SIZE] = "";
  size_t size = sizeof usual;
  uv_fs_t request;
  int error = parent == NULL ? uv_os_tmpdir(usual, &size) : 0;
  if (snprintf(path, FILE_PATH_SIZE, "%s/%s-XXXXXX", parent == NULL ? usual : parent, prefix) >=
      FILE_PATH_SIZE)
    return UV_ENAMETOOLONG;
  if (error != 0)
    return error;
  error = uv_fs_mkdtemp(NULL, &request, path, NULL);
  if (error == 0)
    snprintf(path, FILE_PATH_SIZE, "%s", request.path);
  uv_fs_req_cleanup(&request);
  return error;
}
