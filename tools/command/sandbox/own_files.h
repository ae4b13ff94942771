#ifndef TOOLS_COMMAND_SANDBOX_OWN_FILES_H
#define TOOLS_COMMAND_SANDBOX_OWN_FILES_H
/* Remembers the files that scripts have created, which later scripts may replace. The mark of a
 * file is a link in the state folder. Its name is a hash of the file's full path, and its target
 * has the file's size and time, and the number of its last backup. */
#include <stdbool.h>

/* Marks the file as it is now. Without a state folder, the file counts as the user's. */
void own_file_mark(const char *path, unsigned long long last_backup);

/* Whether the file is marked, and has not changed since. If so, it sets `last_backup`. */
bool own_file_is(const char *path, unsigned long long *last_backup);

#endif
