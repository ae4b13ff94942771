#ifndef TOOLS_COMMAND_COMMON_FOLDER_LISTING_H
#define TOOLS_COMMAND_COMMON_FOLDER_LISTING_H
#include "sim/text/string_list.h"

/* Adds the paths of a folder's entries, sorted by name, without the hidden ones. Returns NULL, or
 * why the folder cannot be read. */
const char *folder_list(const char *folder, struct string_list *paths);

/* For a subfolder that a search has found.  If it is a link, which could lead in a circle, prints a
 * note and returns true. */
bool folder_skip_if_linked(const char *folder);

/* The last part of a path. */
const char *path_base_name(const char *path);

/* Whether a full path is that of the folder, or of anything below it. */
bool path_lies_within(const char *path, const char *folder);

/* Whether a path ends in ".scn", in any case. */
bool path_has_scenario_suffix(const char *path);

#endif
