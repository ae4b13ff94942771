#ifndef TOOLS_COMMAND_COMMON_FILE_LOCK_H
#define TOOLS_COMMAND_COMMON_FILE_LOCK_H
/* Opens a file for one process at a time.  The lock ends with the process, however that ends. */

enum { FILE_LOCK_FAILED = -1, FILE_LOCK_IN_USE = -2 };

/* Returns a descriptor for reading and writing, FILE_LOCK_IN_USE, or FILE_LOCK_FAILED with errno
 * set.  A missing file is created with these permissions.  Closing any other descriptor of the file
 * in this process releases the lock. */
int file_lock(const char *path, int permissions);

void file_unlock(int descriptor);

#endif
