#ifndef SIM_TEXT_FILE_TEXT_H
#define SIM_TEXT_FILE_TEXT_H
/* Turns the bytes of a file into text.  A byte order mark of UTF-16 decides the encoding.
 * Otherwise the file is UTF-8 if it can be, and else Windows-1252, in which Excel and Windows
 * PowerShell save files in western countries. */
#include <stdbool.h>
#include <stddef.h>

/* Windows PowerShell indents JSON so deeply that the largest cluster can take more than 100 MB. */
enum { FILE_TEXT_BYTES_MAX = 256 << 20 };

struct file_text {
  char *bytes; /* UTF-8 without a mark, with a NUL after it; the caller frees it */
  size_t size;
  bool is_windows_1252;
};

/* Returns NULL, or says why the bytes are no text.  Even then `text` has what could be decoded,
 * unless memory ran out. */
const char *file_text_decode(const char *bytes, size_t size, struct file_text *text);

/* Returns the text of an input file of at most `most` bytes, for free().  On failure, returns NULL
 * and sets `error`. */
char *file_text_read(const char *path, size_t most, size_t *size, char *error, size_t room);

#endif
