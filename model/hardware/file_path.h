#ifndef MODEL_HARDWARE_FILE_PATH_H
#define MODEL_HARDWARE_FILE_PATH_H
/* Windows paths on simulated hosts.  They are only names: no real file is ever opened. */
#include <stdbool.h>
#include <stddef.h>

enum { FILE_PATH_SIZE = 1024 };

/* The length of "C:" or "\\server\share" at the start of a path; 0 if it is relative. */
size_t file_path_root(const char *path);

/* Writes the full path of `name`, with backslashes and without "." and "..".  A relative name is in
 * `folder`.  Returns false if the result is relative or too long, or has a forbidden character. */
bool file_path_join(const char *folder, const char *name, char path[FILE_PATH_SIZE]);

/* The last part of a full path, and its extension with the dot or "". */
const char *file_path_name(const char *path);
const char *file_path_extension(const char *path);

#endif
