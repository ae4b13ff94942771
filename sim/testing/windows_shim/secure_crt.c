#include "sim/testing/windows_shim/secure_crt.h"
#include <errno.h>
#include <stdbool.h>

int memcpy_s(void *to, size_t room, const void *from, size_t size) {
  if (size > room) {
    memset(to, 0, room);
    return ERANGE;
  }
  memcpy(to, from, size);
  return 0;
}

int strncpy_s(char *to, size_t room, const char *from, size_t count) {
  size_t length = strnlen(from, count);
  if (room == 0)
    return EINVAL;
  bool fits = length < room;
  if (!fits)
    length = count == _TRUNCATE ? room - 1 : 0;
  memcpy(to, from, length);
  to[length] = '\0';
  return fits || count == _TRUNCATE ? 0 : ERANGE;
}

int strcpy_s(char *to, size_t room, const char *from) {
  return strncpy_s(to, room, from, SIZE_MAX - 1);
}

int strcat_s(char *to, size_t room, const char *from) {
  size_t length = strnlen(to, room);
  int status = length < room ? strcpy_s(to + length, room - length, from) : EINVAL;
  if (status != 0 && room > 0)
    to[0] = '\0';
  return status;
}

int wcsncpy_s(wchar_t *to, size_t room, const wchar_t *from, size_t count) {
  size_t length = wcsnlen(from, count);
  if (room == 0)
    return EINVAL;
  bool fits = length < room;
  if (!fits)
    length = count == _TRUNCATE ? room - 1 : 0;
  wmemcpy(to, from, length);
  to[length] = 0;
  return fits || count == _TRUNCATE ? 0 : ERANGE;
}

int wcsncat_s(wchar_t *to, size_t room, const wchar_t *from, size_t count) {
  size_t length = wcsnlen(to, room);
  int status = length < room ? wcsncpy_s(to + length, room - length, from, count) : EINVAL;
  if (status != 0 && room > 0)
    to[0] = 0;
  return status;
}

int wcscpy_s(wchar_t *to, size_t room, const wchar_t *from) {
  return wcsncpy_s(to, room, from, SIZE_MAX - 1);
}

int wcscat_s(wchar_t *to, size_t room, const wchar_t *from) {
  return wcsncat_s(to, room, from, SIZE_MAX - 1);
}
