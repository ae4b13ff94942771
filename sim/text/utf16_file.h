#ifndef SIM_TEXT_UTF16_FILE_H
#define SIM_TEXT_UTF16_FILE_H
/* Files as Windows editors and PowerShell's redirection save them: UTF-16 with a byte order mark.
 */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

bool utf16_file_is(const char *bytes, size_t size);

/* Converts the text after the byte order mark to UTF-8; unpaired surrogates become U+FFFD. The
 * result ends with a NUL, and the caller frees it. Returns NULL if out of memory. */
char *utf16_file_text(const char *bytes, size_t size, size_t *length);

/* Writes a code point as one to four bytes, and returns their number. */
size_t utf8_put(char *out, uint32_t c);

#endif
