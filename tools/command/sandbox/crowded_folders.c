#include "tools/command/sandbox/crowded_folders.h"

#ifdef __linux__
#include "sim/planning/whatif/wording.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/subcommands.h"
#include <string.h>

/* Programs need files of these folders that nobody names. */
static bool is_system_folder(const char *folder) {
  return strcmp(folder, "/") == 0 || path_lies_within(folder, "/usr") ||
         path_lies_within(folder, "/etc");
}

void crowded_folders_add(struct crowded_folders *crowded, const char *folder) {
  if (is_system_folder(folder) || wording_list_has(&crowded->found, folder))
    return;
  string_list_add(&crowded->found, folder);
  (void)complain("%s has over %d entries and a mount below it, so %s", folder,
                 CROWDED_FOLDER_ENTRIES,
                 strcmp(folder, crowded->current_folder) == 0
                     ? "the sandbox starts slowly while it is the current folder"
                     : "the script sees only the entries that the command line or an environment "
                       "variable names");
}

/* `rest` begins with a slash and the entry's name. A match by chance only shows one entry more. */
static bool is_named(const struct crowded_folders *crowded, const char *rest) {
  const struct text *texts = &crowded->naming_texts.items;
  return memmem(text_get(texts), texts->used, rest, 1 + strcspn(rest + 1, "/")) != NULL;
}

bool crowded_folders_hide(const struct crowded_folders *crowded, const char *path) {
  for (const char *folder = NULL; (folder = string_list_next(&crowded->found, folder)) != NULL;)
    if (strcmp(folder, crowded->current_folder) != 0 && strcmp(folder, path) != 0 &&
        path_lies_within(path, folder) && !is_named(crowded, path + strlen(folder)))
      return true;
  return false;
}

void crowded_folders_free(struct crowded_folders *crowded) {
  string_list_free(&crowded->naming_texts);
  string_list_free(&crowded->found);
}
#endif
