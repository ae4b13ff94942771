#include "tools/command/sandbox/housekeeping.h"

#ifdef __linux__
#include "sim/text/characters.h"
#include "sim/text/file_identity.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_session.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A place is below the value of its variable, or else below its usual folder in the home. */
static const struct {
  const char *variable, *usual, *below;
  enum housekeeping kind;
} housekeeping_rows[] = {
    {"XDG_CACHE_HOME", "/.cache", "", HOUSEKEEPING_CACHE},
    {"XDG_CACHE_HOME", "/.cache", "/powershell", HOUSEKEEPING_CACHE},
    {"XDG_CACHE_HOME", "/.cache", "/wsfcsim", HOUSEKEEPING_CACHE},
    {"HOME", "", "/.cache", HOUSEKEEPING_CACHE},
    {"HOME", "", "/.dotnet/corefx", HOUSEKEEPING_CACHE},
    {"HOME", "", "/.ansible/tmp", HOUSEKEEPING_CACHE},
    {"XDG_DATA_HOME", "/.local/share", "/powershell/PSReadLine", HOUSEKEEPING_HISTORY},
    {"XDG_DATA_HOME", "/.local/share", "/powershell", HOUSEKEEPING_SETTINGS},
    {"XDG_CONFIG_HOME", "/.config", "/powershell", HOUSEKEEPING_SETTINGS},
    {"HOME", "", "/.ansible", HOUSEKEEPING_SETTINGS}};

/* Like realpath(), but the last parts of the path need not exist yet. */
static void resolve_existing_part(const char *path, char resolved[FILE_PATH_SIZE]) {
  char start[FILE_PATH_SIZE];
  snprintf(start, sizeof start, "%s", path);
  for (char *slash = NULL; realpath(start, resolved) == NULL; *slash = '\0')
    if ((slash = strrchr(start, '/')) == NULL) {
      resolved[0] = '\0';
      break;
    }
  size_t used = strlen(resolved);
  snprintf(resolved + used, FILE_PATH_SIZE - used, "%s", path + strlen(start));
}

void housekeeping_find(const char *current_folder, const char *own,
                       struct housekeeping_places *places) {
  char path[FILE_PATH_SIZE];
  char resolved[FILE_PATH_SIZE];
  string_list_add(&places->folders[HOUSEKEEPING_CACHE], own);
  for (size_t i = 0; i < sizeof housekeeping_rows / sizeof housekeeping_rows[0]; i++) {
    const char *named = session_variable(housekeeping_rows[i].variable);
    snprintf(path, sizeof path, "%s%s%s", named[0] != '\0' ? named : session_variable("HOME"),
             named[0] != '\0' ? "" : housekeeping_rows[i].usual, housekeeping_rows[i].below);
    resolve_existing_part(path, resolved);
    /* Some tools start a script in a checkout below ~/.cache, or set XDG_CACHE_HOME=/tmp. The
     * reports that it writes there are no cache. */
    if (!path_lies_within(current_folder, resolved) && !path_lies_within(own, resolved))
      string_list_add(&places->folders[housekeeping_rows[i].kind], resolved);
  }
}

enum housekeeping housekeeping_of(const struct housekeeping_places *places, const char *path) {
  if (utf8_is_listed(strrchr(path, '/') + 1, "__pycache__ .pytest_cache") ||
      strcmp(path, DOTNET_SHARED_FOLDER) == 0)
    return HOUSEKEEPING_CACHE;
  for (enum housekeeping kind = HOUSEKEEPING_CACHE; kind <= HOUSEKEEPING_SETTINGS; kind++)
    for (const char *one = NULL; (one = string_list_next(&places->folders[kind], one)) != NULL;)
      if (path_lies_within(path, one))
        return kind;
  return HOUSEKEEPING_NONE;
}

void housekeeping_free(struct housekeeping_places *places) {
  for (enum housekeeping kind = HOUSEKEEPING_CACHE; kind <= HOUSEKEEPING_SETTINGS; kind++)
    string_list_free(&places->folders[kind]);
}
#endif
