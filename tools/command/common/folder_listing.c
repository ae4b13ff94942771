#include "tools/command/common/folder_listing.h"
#include "tools/command/common/terminal_text.h"
#include <uv.h>

const char *folder_list(const char *folder, struct string_list *paths) {
  uv_fs_t request;
  uv_dirent_t entry;
  struct text path = {0};
  const char *separator = *path_base_name(folder) == '\0' ? "" : "/";
  int result = uv_fs_scandir(NULL, &request, folder, 0, NULL);
  while (result >= 0 && uv_fs_scandir_next(&request, &entry) != UV_EOF) {
    text_clear(&path);
    text_format(&path, "%s%s%s", folder, separator, entry.name);
    if (entry.name[0] != '.')
      string_list_add(paths, text_get(&path));
  }
  uv_fs_req_cleanup(&request);
  if (path.failed || paths->items.failed)
    result = UV_ENOMEM;
  text_free(&path);
  return result >= 0 ? NULL : uv_strerror(result);
}

bool folder_skip_if_linked(const char *folder) {
  uv_fs_t request;
  bool is_link = uv_fs_readlink(NULL, &request, folder, NULL) == 0;
  uv_fs_req_cleanup(&request);
  if (is_link)
    print_format(stderr,
                 "wsfcsim: %s: note: a link to a folder is skipped unless it is an argument\n",
                 folder);
  return is_link;
}
