#ifndef SIM_TEXT_FILE_TEXT_H
#define SIM_TEXT_FILE_TEXT_H
/* Turns the bytes of a file into text.  A byte order mark decides the encoding.
 * Otherwise the file is UTF-8 if it can be, and else Windows-1252, in which Excel and Windows
 * PowerShell save files in western countries. */
#include <stdbool.h>
#include <stddef.h>

/* Windows PowerShell indents JSON so deeply that the largest cluster can take more than 100 MB. */
enum { FILE_TEXT_BYTES_MAX = 256 << 20 };

#define FILE_TEXT_DAMAGED                                                                          \
  "the file has the byte order mark of UTF-8, but a byte in this line is damaged or in another "   \
  "encoding; correct the line, and save the file as UTF-8"

struct file_text {
  char *bytes; /* UTF-8 without a mark, with a NUL after it; the caller frees it */
  size_t size;
  bool is_windows_1252;
  size_t damaged_line; /* from 1, with FILE_TEXT_DAMAGED; otherwise 0.  Such bytes become "?". */
};

bool file_text_has_utf8_mark(const char *bytes, size_t size);

/* Returns NULL, or says why the bytes are no text.  Even then `text` has what could be decoded,
 * unless memory ran out. */
const char *file_text_decode(const char *bytes, size_t size, struct file_text *text);

/* Writes "PATH: PROBLEM", or "PATH:LINE: PROBLEM" unless `line` is 0. */
void file_text_describe(const char *path, size_t line, const char *problem, char *error,
                        size_t room);

/* Returns the text of an input file of at most `most` bytes, for free().  On failure, returns NULL
 * and sets `error`. */
char *file_text_read(const char *path, size_t most, size_t *size, char *error, size_t room);

#endif
