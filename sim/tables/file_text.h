#ifndef SIM_TABLES_FILE_TEXT_H
#define SIM_TABLES_FILE_TEXT_H
/* Reads text files in UTF-8 or UTF-16, with or without a byte order mark. */
#include <stdbool.h>
#include <stddef.h>

/* Returns the text in UTF-8, which the caller frees.  On failure, returns NULL and sets `error`. */
char *file_text_read(const char *path, size_t *length, char *error, size_t room);

#endif
