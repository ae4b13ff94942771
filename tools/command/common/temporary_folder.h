#ifndef TOOLS_COMMAND_COMMON_TEMPORARY_FOLDER_H
#define TOOLS_COMMAND_COMMON_TEMPORARY_FOLDER_H
/* New folders with random names, which only their owner can open. */
#include "sim/text/file_identity.h"

/* Creates PARENT/PREFIX-XXXXXX.  A `parent` of NULL is the system's folder for temporary files.
 * Returns 0 or an error of libuv.  After an error, `path` has the pattern, for a message. */
int temporary_folder_make(const char *parent, const char *prefix, char path[FILE_PATH_SIZE]);

#endif
