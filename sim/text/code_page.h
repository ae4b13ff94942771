#ifndef SIM_TEXT_CODE_PAGE_H
#define SIM_TEXT_CODE_PAGE_H
/* Lets the system convert text to UTF-8: iconv(), or the functions of Windows, which has none. */
#include <stdbool.h>
#include <stddef.h>

enum code_page { CODE_PAGE_UTF16_LE, CODE_PAGE_UTF16_BE, CODE_PAGE_WINDOWS_1252 };

/* Sets `text`, which has a NUL after `length` bytes, for free(); NULL if memory runs out.  Returns
 * false if the bytes are not in that code page.  The text then ends early. */
bool code_page_to_utf8(enum code_page page, const char *bytes, size_t size, char **text,
                       size_t *length);

#endif
