#include "model/hardware/file_path.h"
#include "model/state/object_name.h"
#include <string.h>

static bool is_separator(char c) {
  return c == '\\' || c == '/';
}

static size_t part_length(const char *text) {
  size_t length = 0;
  while (text[length] != '\0' && !is_separator(text[length]))
    length++;
  return length;
}

static bool is_valid(const char *text, size_t length) {
  for (size_t i = 0; i < length; i++) {
    char c = text[i];
    if ((unsigned char)c < ' ' || c == '<' || c == '>' || c == ':' || c == '"' || c == '|' ||
        c == '?' || c == '*')
      return false;
  }
  return true;
}

size_t file_path_root(const char *path) {
  if ((path[0] >= 'A' && path[0] <= 'Z') || (path[0] >= 'a' && path[0] <= 'z'))
    return path[1] == ':' && part_length(path) == 2 ? 2 : 0;
  if (!is_separator(path[0]) || !is_separator(path[1]))
    return 0;
  size_t server = 2 + part_length(path + 2);
  size_t share = server == 2 || path[server] == '\0' ? 0 : part_length(path + server + 1);
  return share > 0 && is_valid(path, server + 1 + share) ? server + 1 + share : 0;
}

static bool append_parts(char path[FILE_PATH_SIZE], size_t root, const char *parts) {
  while (*parts != '\0') {
    size_t length = part_length(parts), used = strlen(path);
    if (!is_valid(parts, length) || used + 1 + length >= FILE_PATH_SIZE)
      return false;
    if (length == 2 && parts[0] == '.' && parts[1] == '.') {
      if (used > root)
        path[file_path_name(path) - path - 1] = '\0';
    } else if (length > 1 || (length == 1 && parts[0] != '.')) {
      path[used] = '\\';
      memcpy(path + used + 1, parts, length);
      path[used + 1 + length] = '\0';
    }
    parts += length > 0 ? length : 1;
  }
  return true;
}

bool file_path_join(const char *folder, const char *name, char path[FILE_PATH_SIZE]) {
  bool relative = file_path_root(name) == 0;
  const char *first = relative ? folder : name;
  size_t root = file_path_root(first);
  if (root == 0 || root >= FILE_PATH_SIZE ||
      (relative && is_separator(name[0]) && is_separator(name[1])))
    return false;
  for (size_t i = 0; i < root; i++)
    path[i] = (char)(first[i] == '/' ? '\\' : first[i]);
  path[root] = '\0';
  bool from_root = relative && is_separator(name[0]);
  return (from_root || append_parts(path, root, first + root)) &&
         (!relative || append_parts(path, root, name)) && object_text_is_utf8(path);
}

const char *file_path_name(const char *path) {
  size_t at = strlen(path);
  while (at > 0 && !is_separator(path[at - 1]))
    at--;
  return path + at;
}

const char *file_path_extension(const char *path) {
  const char *extension = path + strlen(path);
  for (const char *at = file_path_name(path); *at != '\0'; at++)
    if (*at == '.')
      extension = at;
  return extension;
}
