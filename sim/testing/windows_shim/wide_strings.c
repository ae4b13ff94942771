/* The <wchar.h> functions for a 16-bit wchar_t. Hidden visibility makes the program use these,
 * while its shared libraries keep glibc's 32-bit versions. */

/* With these two macros, glibc's headers would rename or wrap the functions that are defined here,
 * and strtol() would accept the prefix 0b, depending on where the library is built. */
#undef _FORTIFY_SOURCE
#undef _GNU_SOURCE
#define _DEFAULT_SOURCE 1
#include "sim/testing/windows_shim/buffer_check.h"
#include "sim/testing/windows_shim/wide_text.h"
#include "sim/testing/windows_shim/windows.h"
#include <errno.h>
#include <wctype.h>

/* --- lengths, copies --- */

size_t wcsnlen(const wchar_t *text, size_t most) {
  size_t length = 0;
  while (length < most && text[length] != 0)
    length++;
  return length;
}

size_t wcslen(const wchar_t *text) {
  return wcsnlen(text, SIZE_MAX);
}

wchar_t *wmemcpy(wchar_t *to, const wchar_t *from, size_t count) {
  return memcpy(to, from, count * sizeof *to);
}

wchar_t *wmemmove(wchar_t *to, const wchar_t *from, size_t count) {
  return memmove(to, from, count * sizeof *to);
}

wchar_t *wmemset(wchar_t *to, wchar_t by, size_t count) {
  for (size_t i = 0; i < count; i++)
    to[i] = by;
  return to;
}

wchar_t *wcscpy(wchar_t *to, const wchar_t *from) {
  return wmemcpy(to, from, wcslen(from) + 1);
}

wchar_t *wcsncpy(wchar_t *to, const wchar_t *from, size_t count) {
  size_t length = wcsnlen(from, count);
  wmemset(to + length, 0, count - length);
  return wmemcpy(to, from, length);
}

wchar_t *wcsncat(wchar_t *to, const wchar_t *from, size_t count) {
  wchar_t *end = to + wcslen(to);
  size_t length = wcsnlen(from, count);
  wmemcpy(end, from, length);
  end[length] = 0;
  return to;
}

wchar_t *wcscat(wchar_t *to, const wchar_t *from) {
  return wcsncat(to, from, SIZE_MAX);
}

wchar_t *wcsdup(const wchar_t *text) {
  wchar_t *copy = malloc((wcslen(text) + 1) * sizeof *copy);
  return copy == NULL ? NULL : wcscpy(copy, text);
}

wchar_t *_wcsdup(const wchar_t *text) {
  return wcsdup(text);
}

/* --- comparing --- */

int wmemcmp(const wchar_t *one, const wchar_t *other, size_t count) {
  size_t i = 0;
  while (i < count && one[i] == other[i])
    i++;
  return i == count ? 0 : one[i] - other[i];
}

int wcsncmp(const wchar_t *one, const wchar_t *other, size_t count) {
  size_t length = wcsnlen(one, count);
  return wmemcmp(one, other, length < count ? length + 1 : count);
}

int wcscmp(const wchar_t *one, const wchar_t *other) {
  return wcsncmp(one, other, SIZE_MAX);
}

int wcscoll(const wchar_t *one, const wchar_t *other) {
  return wcscmp(one, other);
}

int _wcsnicmp(const wchar_t *one, const wchar_t *other, size_t count) {
  for (size_t i = 0; i < count; i++) {
    int difference = (int)towlower(one[i]) - (int)towlower(other[i]);
    if (difference != 0 || one[i] == 0)
      return difference;
  }
  return 0;
}

int _wcsicmp(const wchar_t *one, const wchar_t *other) {
  return _wcsnicmp(one, other, SIZE_MAX);
}

int WINAPI CompareStringW(LCID locale, DWORD flags, LPCWSTR one, int one_count, LPCWSTR other,
                          int other_count) {
  (void)locale;
  if (one == NULL || other == NULL || (flags & ~(DWORD)NORM_IGNORECASE) != 0) {
    SetLastError(one == NULL || other == NULL ? ERROR_INVALID_PARAMETER
                                              : ERROR_CALL_NOT_IMPLEMENTED);
    return 0;
  }
  size_t one_length = one_count < 0 ? wcslen(one) : (size_t)one_count;
  size_t other_length = other_count < 0 ? wcslen(other) : (size_t)other_count;
  size_t shared = one_length < other_length ? one_length : other_length;
  int order = flags != 0 ? _wcsnicmp(one, other, shared) : wcsncmp(one, other, shared);
  if (order == 0)
    order = (one_length > other_length) - (one_length < other_length);
  return order < 0 ? CSTR_LESS_THAN : order > 0 ? CSTR_GREATER_THAN : CSTR_EQUAL;
}

/* --- searching --- */

wchar_t *wmemchr(const wchar_t *text, wchar_t wanted, size_t count) {
  for (size_t i = 0; i < count; i++)
    if (text[i] == wanted)
      return (wchar_t *)text + i;
  return NULL;
}

wchar_t *wcschr(const wchar_t *text, wchar_t wanted) {
  return wmemchr(text, wanted, wcslen(text) + 1);
}

wchar_t *wcsrchr(const wchar_t *text, wchar_t wanted) {
  for (size_t i = wcslen(text) + 1; i > 0; i--)
    if (text[i - 1] == wanted)
      return (wchar_t *)text + i - 1;
  return NULL;
}

wchar_t *wcsstr(const wchar_t *text, const wchar_t *wanted) {
  size_t length = wcslen(wanted);
  for (; wcsncmp(text, wanted, length) != 0; text++)
    if (*text == 0)
      return NULL;
  return (wchar_t *)text;
}

size_t wcsspn(const wchar_t *text, const wchar_t *set) {
  size_t length = 0;
  while (text[length] != 0 && wcschr(set, text[length]) != NULL)
    length++;
  return length;
}

size_t wcscspn(const wchar_t *text, const wchar_t *set) {
  size_t length = 0;
  while (wcschr(set, text[length]) == NULL) /* the NUL is in every set */
    length++;
  return length;
}

wchar_t *wcspbrk(const wchar_t *text, const wchar_t *set) {
  text += wcscspn(text, set);
  return *text == 0 ? NULL : (wchar_t *)text;
}

wchar_t *wcstok(wchar_t *text, const wchar_t *set, wchar_t **next) {
  wchar_t *begin = text != NULL ? text : *next;
  begin += wcsspn(begin, set);
  wchar_t *end = begin + wcscspn(begin, set);
  *next = *end == 0 ? end : end + 1;
  *end = 0;
  return begin == end ? NULL : begin;
}

/* --- numbers --- */

enum { DIGITS_MAX = 400 };

/* A number is ASCII: it is read from a copy, and ends as far on in the text. */
static void copy_number(const wchar_t *text, char digits[DIGITS_MAX]) {
  size_t length = 0;
  for (; length < DIGITS_MAX - 1 && text[length] > 0 && text[length] < 0x80; length++)
    digits[length] = (char)text[length];
  digits[length] = '\0';
}

#define READS_NUMBER(type, name, narrow, parameters, arguments)                                    \
  type name parameters {                                                                           \
    char digits[DIGITS_MAX], *stop = NULL;                                                         \
    copy_number(text, digits);                                                                     \
    type number = narrow arguments;                                                                \
    if (end != NULL)                                                                               \
      *end = (wchar_t *)text + (stop - digits);                                                    \
    return number;                                                                                 \
  }
/* Since glibc 2.38, programs in C23, in C++ or with _GNU_SOURCE call these as __isoc23_NAME. */
#define READS_INTEGER(type, name, narrow)                                                          \
  READS_NUMBER(type, name, narrow, (const wchar_t *text, wchar_t **end, int base),                 \
               (digits, &stop, base))                                                              \
  type __isoc23_##name(const wchar_t *text, wchar_t **end, int base) {                             \
    return name(text, end, base);                                                                  \
  }
READS_INTEGER(long, wcstol, strtol)
READS_INTEGER(unsigned long, wcstoul, strtoul)
READS_INTEGER(long long, wcstoll, strtoll)
READS_INTEGER(unsigned long long, wcstoull, strtoull)
READS_NUMBER(double, wcstod, strtod, (const wchar_t *text, wchar_t **end), (digits, &stop))

long _wtol(const wchar_t *text) {
  return wcstol(text, NULL, 10);
}

int _wtoi(const wchar_t *text) {
  return (int)wcstol(text, NULL, 10);
}

/* --- UTF-8 --- */

size_t wcstombs(char *to, const wchar_t *from, size_t room) {
  size_t length = wcslen(from);
  if (to == NULL)
    return wide_to_utf8(from, length, NULL, 0);
  while (wide_to_utf8(from, length, NULL, 0) > room)
    length--;
  size_t size = wide_to_utf8(from, length, to, room);
  if (size < room)
    to[size] = '\0';
  return size;
}

size_t mbstowcs(wchar_t *to, const char *from, size_t room) {
  size_t units = wide_from_utf8(from, strlen(from), to, to != NULL ? room : 0);
  if (to != NULL && units < room)
    to[units] = 0;
  return to != NULL && units > room ? room : units;
}

/* --- what programs with _FORTIFY_SOURCE call instead --- */

#define CHECKED(type, name, to_type, from_type, needed)                                            \
  type __##name##_chk(to_type to, from_type from, size_t count, size_t capacity) {                 \
    buffer_check(needed, capacity);                                                                \
    return name(to, from, count);                                                                  \
  }
CHECKED(wchar_t *, wmemcpy, wchar_t *, const wchar_t *, count)
CHECKED(wchar_t *, wmemmove, wchar_t *, const wchar_t *, count)
CHECKED(wchar_t *, wmemset, wchar_t *, wchar_t, count)
CHECKED(wchar_t *, wcsncpy, wchar_t *, const wchar_t *, count)
CHECKED(wchar_t *, wcsncat, wchar_t *, const wchar_t *,
        wcsnlen(to, capacity) + wcsnlen(from, count) + 1)
CHECKED(size_t, wcstombs, char *, const wchar_t *, count)
CHECKED(size_t, mbstowcs, wchar_t *, const char *, count)

wchar_t *__wcscpy_chk(wchar_t *to, const wchar_t *from, size_t capacity) {
  return __wmemcpy_chk(to, from, wcslen(from) + 1, capacity);
}

wchar_t *__wcscat_chk(wchar_t *to, const wchar_t *from, size_t capacity) {
  return __wcsncat_chk(to, from, SIZE_MAX, capacity);
}
