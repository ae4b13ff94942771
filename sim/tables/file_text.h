#ifndef SIM_TABLES_FILE_TEXT_H
#define SIM_TABLES_FILE_TEXT_H
/* Reads text files in UTF-8 or UTF-16, with or without a byte order mark, or in Windows-1252. */
#include <stdbool.h>
#include <stddef.h>

/* Windows PowerShell indents JSON so deeply that the largest cluster can take more than 100 MB. */
enum { FILE_TEXT_BYTES_MAX = 256 << 20 };

/* Returns the text in UTF-8 with a NUL after it; the caller frees it.  On failure, returns NULL and
 * sets `error`. */
char *file_text_read(const char *path, size_t *length, char *error, size_t room);

/* The same for the bytes of a file, which it takes over.  The result has no NUL. */
char *file_text_decode(const char *path, char *bytes, size_t *length, bool *windows_1252,
                       char *error, size_t room);

#endif
