/* Expands environment variables (%NAME%) in strings. */
#include "model/state/status.h"
#include "sim/testing/resutils/local_memory.h"
#include "sim/testing/resutils/resapi.h"
#include <stdlib.h>

#ifdef _WIN32
/* Windows' own expansion: the size with the NUL, in units. */
static DWORD expand(LPCWSTR text, LPWSTR out, DWORD room) {
  return ExpandEnvironmentStringsW(text, out, room);
}
#else
/* The value of the variable whose name stands between two %; NULL if there is none. */
static const char *value_of(LPCWSTR name, size_t units) {
  char text[NAME_BYTES_MAX];
  if (units == 0 || units >= sizeof text)
    return NULL;
  for (size_t i = 0; i < units; i++) {
    if (name[i] > 0x7E)
      return NULL;
    text[i] = (char)name[i];
  }
  text[units] = '\0';
  return getenv(text);
}

static size_t put(LPWSTR out, size_t room, size_t at, WCHAR unit) {
  if (at < room)
    out[at] = unit;
  return at + 1;
}

/* As Windows expands: what names no variable stays as it is.  Values are ASCII here. */
static DWORD expand(LPCWSTR text, LPWSTR out, DWORD room) {
  size_t at = 0;
  while (*text != 0) {
    size_t units = 0;
    while (*text == '%' && text[1 + units] != 0 && text[1 + units] != '%')
      units++;
    const char *value = *text == '%' && text[1 + units] == '%' ? value_of(text + 1, units) : NULL;
    for (const char *p = value; p != NULL && *p != '\0'; p++)
      at = put(out, room, at, (WCHAR)(unsigned char)*p);
    if (value == NULL)
      at = put(out, room, at, *text);
    text += value != NULL ? units + 2 : 1;
  }
  return (DWORD)put(out, room, at, 0);
}
#endif

LPWSTR WINAPI ResUtilExpandEnvironmentStrings(LPCWSTR text) {
  WCHAR none = 0;
  if (text == NULL) {
    SetLastError(WIN32_INVALID_PARAMETER);
    return NULL;
  }
  DWORD units = expand(text, &none, 1);
  LPWSTR expanded = local_allocate(units * sizeof *expanded);
  if (expanded == NULL)
    SetLastError(WIN32_NOT_ENOUGH_MEMORY);
  else
    (void)expand(text, expanded, units);
  return expanded;
}
