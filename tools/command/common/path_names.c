/* The part of folder_listing.h that needs no file system, so that the lab page can use it. */
#include "model/state/object_name.h"
#include "tools/command/common/folder_listing.h"
#include <string.h>

const char *path_base_name(const char *path) {
  const char *base = path;
  for (; *path != '\0'; path++)
    if (*path == '/' || *path == '\\')
      base = path + 1;
  return base;
}

bool path_lies_within(const char *path, const char *folder) {
  size_t length = strlen(folder);
  return strncmp(path, folder, length) == 0 &&
         (length == 1 || path[length] == '/' || path[length] == '\0');
}

bool path_has_scenario_suffix(const char *path) {
  size_t length = strlen(path);
  return length > 4 && object_name_is(path + length - 4, ".scn");
}
