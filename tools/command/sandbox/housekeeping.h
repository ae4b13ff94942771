#ifndef TOOLS_COMMAND_SANDBOX_HOUSEKEEPING_H
#define TOOLS_COMMAND_SANDBOX_HOUSEKEEPING_H
/* Recognizes the files that PowerShell, .NET, Python and Ansible write for themselves, on Linux.
 * They are not the script's work, so they cause no message and no exit code. */
#include "sim/text/string_list.h"

/* .NET keeps its named locks here for all users, whatever TMPDIR says. */
#define DOTNET_SHARED_FOLDER "/tmp/.dotnet"

enum housekeeping {
  HOUSEKEEPING_NONE,
  HOUSEKEEPING_CACHE,   /* thrown away */
  HOUSEKEEPING_HISTORY, /* kept if it is new or has grown */
  HOUSEKEEPING_SETTINGS /* the usual rules apply, but a new empty folder is not named */
};

/* Zero at first. */
struct housekeeping_places {
  struct string_list folders[HOUSEKEEPING_SETTINGS + 1];
};

/* `own` is the sandbox's temporary folder. */
void housekeeping_find(const char *current_folder, const char *own,
                       struct housekeeping_places *places);

enum housekeeping housekeeping_of(const struct housekeeping_places *places, const char *path);

void housekeeping_free(struct housekeeping_places *places);

#endif
