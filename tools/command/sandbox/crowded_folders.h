#ifndef TOOLS_COMMAND_SANDBOX_CROWDED_FOLDERS_H
#define TOOLS_COMMAND_SANDBOX_CROWDED_FOLDERS_H
/* A folder with a mount below it needs one mount for each entry, and the start of PowerShell grows
 * with the square of the mounts. So of a crowded one, the sandbox shows only the named entries. All
 * paths are full, and lead through no link. */
#include "sim/text/string_list.h"

enum { CROWDED_FOLDER_ENTRIES = 200 }; /* a folder with more is crowded */

struct crowded_folders {
  /* Set by the owner */
  const char *current_folder;
  struct string_list naming_texts; /* an entry is named if one of these contains "/ENTRY" */
  /* Zero at first */
  struct string_list found;
};

/* Takes note of a crowded folder, and tells the user once what that means. */
void crowded_folders_add(struct crowded_folders *crowded, const char *folder);

/* Whether the path is an entry that is left out, or lies below one. */
bool crowded_folders_hide(const struct crowded_folders *crowded, const char *path);

void crowded_folders_free(struct crowded_folders *crowded);

#endif
