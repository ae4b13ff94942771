#ifndef TOOLS_COMMAND_COMMON_PROGRAM_FILES_H
#define TOOLS_COMMAND_COMMON_PROGRAM_FILES_H
/* Finds files that are built or installed with the program. */
#include "sim/text/file_identity.h"

/* Sets `found` to the first of `folders` that has the file `name`, or returns false. The folders
 * are relative to that of the program, and the list ends with NULL. */
bool program_folder_with(const char *const *folders, const char *name, char found[FILE_PATH_SIZE]);

/* Copies the next folder of a list such as PATH, and moves `rest` after it. Empty entries are
 * skipped. Returns false after the last. */
bool search_path_next(const char **rest, char folder[FILE_PATH_SIZE]);

/* Whether this user may start the file. */
bool program_is_executable(const char *path);

/* Finds the program `name` in the PATH of a POSIX system. */
bool program_in_path(const char *name, char path[FILE_PATH_SIZE]);

#endif
