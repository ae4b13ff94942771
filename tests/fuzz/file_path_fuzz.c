/* Any bytes as a path: it is refused, or becomes a full path that cannot leave its root. */
#include "model/hardware/file_path.h"
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  char *text = calloc(size + 1, 1), path[FILE_PATH_SIZE], again[FILE_PATH_SIZE];
  if (text == NULL)
    return 0;
  memcpy(text, data, size);
  if (file_path_join("C:\\Folder", text, path) &&
      (file_path_root(path) == 0 || strchr(path, '/') != NULL ||
       strstr(path + file_path_root(path), "\\..\\") != NULL || !file_path_join("", path, again) ||
       strcmp(path, again) != 0))
    abort();
  free(text);
  return 0;
}
