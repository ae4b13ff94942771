#ifndef SIM_TESTING_WINDOWS_SHIM_WIDE_TEXT_H
#define SIM_TESTING_WINDOWS_SHIM_WIDE_TEXT_H
/* Conversion between UTF-16 and UTF-8. Invalid sequences become U+FFFD. */
#include <stdbool.h>
#include <stddef.h>
#include <wchar.h>

/* Both convert `count` input units and return the length of the whole result. They write at most
 * `room` units, never part of a character, and add no NUL. */
size_t wide_to_utf8(const wchar_t *wide, size_t count, char *text, size_t room);
size_t wide_from_utf8(const char *text, size_t count, wchar_t *wide, size_t room);

#endif
