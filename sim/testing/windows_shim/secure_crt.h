#ifndef SIM_TESTING_WINDOWS_SHIM_SECURE_CRT_H
#define SIM_TESTING_WINDOWS_SHIM_SECURE_CRT_H
/* The bounds-checked functions of Windows' C library. On overflow they leave an empty string and
 * return ERANGE. The C++ overloads deduce an array's size. */
#include "sim/testing/windows_shim/windef.h"

#define _TRUNCATE ((size_t)-1) /* as much as fits */

#ifdef __cplusplus
extern "C" {
#endif

int memcpy_s(void *to, size_t room, const void *from, size_t size);
int strcpy_s(char *to, size_t room, const char *from);
int strcat_s(char *to, size_t room, const char *from);
int strncpy_s(char *to, size_t room, const char *from, size_t count);
int wcscpy_s(wchar_t *to, size_t room, const wchar_t *from);
int wcscat_s(wchar_t *to, size_t room, const wchar_t *from);
int wcsncpy_s(wchar_t *to, size_t room, const wchar_t *from, size_t count);
int wcsncat_s(wchar_t *to, size_t room, const wchar_t *from, size_t count);

int printf_s(const char *format, ...);
int sprintf_s(char *text, size_t room, const char *format, ...);
int wprintf_s(const wchar_t *format, ...);
int fwprintf_s(FILE *stream, const wchar_t *format, ...);
int swprintf_s(wchar_t *text, size_t room, const wchar_t *format, ...);

#ifdef __cplusplus
}

template <size_t room> int strcpy_s(char (&to)[room], const char *from) {
  return strcpy_s(to, room, from);
}
template <size_t room> int strcat_s(char (&to)[room], const char *from) {
  return strcat_s(to, room, from);
}
template <size_t room> int wcscpy_s(wchar_t (&to)[room], const wchar_t *from) {
  return wcscpy_s(to, room, from);
}
template <size_t room> int wcscat_s(wchar_t (&to)[room], const wchar_t *from) {
  return wcscat_s(to, room, from);
}
template <size_t room> int wcsncpy_s(wchar_t (&to)[room], const wchar_t *from, size_t count) {
  return wcsncpy_s(to, room, from, count);
}
template <size_t room, class... Arguments>
int sprintf_s(char (&text)[room], const char *format, Arguments... arguments) {
  return sprintf_s(text, room, format, arguments...);
}
template <size_t room, class... Arguments>
int swprintf_s(wchar_t (&text)[room], const wchar_t *format, Arguments... arguments) {
  return swprintf_s(text, room, format, arguments...);
}
#endif

#define wcstok_s wcstok
#define strtok_s strtok_r

#endif
