#ifndef SIM_TEXT_WHOLE_FILE_H
#define SIM_TEXT_WHOLE_FILE_H
/* Reads a whole file into memory. */
#include <stddef.h>

enum { WHOLE_FILE_PROBLEM_ROOM = 128 };

/* Reads an input file, and protects it from outputs (used_files.h).  The caller frees the result.
 * Returns NULL and sets `problem` if the file cannot be read or is larger than `most` bytes. */
char *whole_file_read(const char *path, size_t most, size_t *size,
                      char problem[WHOLE_FILE_PROBLEM_ROOM]);

/* The same for a file that is not an input and may be replaced afterwards. */
char *whole_file_inspect(const char *path, size_t most, size_t *size,
                         char problem[WHOLE_FILE_PROBLEM_ROOM]);

#endif
