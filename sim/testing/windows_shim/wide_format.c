/* The printf() family with Windows semantics. %s is a string of the format's width and %S of the
 * other width; %hs is narrow and %ls wide. A long has 32 bits, like a DWORD. Streams get UTF-8. */
#undef _FORTIFY_SOURCE /* glibc's headers would wrap the functions that are defined here */
#include "sim/testing/windows_shim/buffer_check.h"
#include "sim/testing/windows_shim/secure_crt.h"
#include "sim/testing/windows_shim/strsafe.h"
#include "sim/testing/windows_shim/wide_text.h"
#include <errno.h>
#include <limits.h>
#include <stdint.h>

struct output {
  char *text; /* UTF-8; NULL once memory was short */
  size_t size, room;
};

/* Room for `more` bytes and a NUL; they are counted as written. */
static char *extend(struct output *output, size_t more) {
  if (output->text != NULL && output->size + more >= output->room) {
    output->room = 2 * (output->size + more) + 1;
    char *larger = realloc(output->text, output->room);
    if (larger == NULL)
      free(output->text);
    output->text = larger;
  }
  if (output->text == NULL)
    return NULL;
  char *at = output->text + output->size;
  output->size += more;
  return at;
}

static void append(struct output *output, const char *bytes, size_t size) {
  char *at = extend(output, size);
  if (at != NULL)
    memcpy(at, bytes, size);
}

/* --- one conversion --- */

struct conversion {
  char flags[8];
  int width, precision; /* -1: none */
  char size[4];         /* h, l, ll, w, I64 ... */
  char letter;
};

static int read_count(const char **format, va_list *arguments, int otherwise) {
  int count = otherwise;
  if (**format == '*') {
    ++*format;
    return va_arg(*arguments, int);
  }
  while (**format >= '0' && **format <= '9' && count < 1000000)
    count = (count < 0 ? 0 : count) * 10 + *(*format)++ - '0';
  return count;
}

static struct conversion read_conversion(const char **format, va_list *arguments) {
  struct conversion found = {.width = -1, .precision = -1};
  size_t count = strspn(*format, "-+ #0");
  memcpy(found.flags, *format, count < sizeof found.flags ? count : sizeof found.flags - 1);
  *format += count;
  found.width = read_count(format, arguments, -1);
  if (found.width < -1) { /* the argument of a star */
    found.width = -found.width;
    strcpy(found.flags, "-");
  }
  if (**format == '.') {
    ++*format;
    found.precision = read_count(format, arguments, 0);
  }
  static const char *const sizes[] = {"I64", "I32", "I", "hh", "h", "ll",
                                      "l",   "w",   "z", "t",  "j", "L"};
  for (size_t i = 0; i < sizeof sizes / sizeof *sizes && found.size[0] == '\0'; i++)
    if (strncmp(*format, sizes[i], strlen(sizes[i])) == 0) {
      memcpy(found.size, sizes[i], strlen(sizes[i]));
      *format += strlen(sizes[i]);
    }
  found.letter = **format;
  *format += found.letter != '\0';
  return found;
}

static bool is_size(const struct conversion *is, const char *size) {
  return strcmp(is->size, size) == 0;
}

/* With the fields of a conversion, but another size, glibc does the rest; not by snprintf(), which
 * is the one below. */
static void print(struct output *output, const struct conversion *is, const char *size, ...) {
  char format[40] = "%", *text;
  char *end = stpcpy(stpcpy(stpcpy(format + 1, is->flags), "*.*"), size);
  *end++ = is->letter;
  *end = '\0';
  va_list arguments;
  va_start(arguments, size);
  int length = vasprintf(&text, format, arguments);
  va_end(arguments);
  if (length < 0) /* memory was short */
    return;
  append(output, text, (size_t)length);
  free(text);
}

/* As wide as its `count` characters. */
static void print_text(struct output *output, const struct conversion *is, const char *text,
                       size_t size, size_t count) {
  size_t width = is->width < 0 ? 0 : (size_t)is->width;
  bool left = strchr(is->flags, '-') != NULL;
  for (size_t i = count; !left && i < width; i++)
    append(output, " ", 1);
  append(output, text, size);
  for (size_t i = count; left && i < width; i++)
    append(output, " ", 1);
}

static void print_wide(struct output *output, const struct conversion *is, const wchar_t *text,
                       size_t count) {
  size_t size = wide_to_utf8(text, count, NULL, 0);
  char *narrow = malloc(size + 1);
  if (narrow == NULL)
    return;
  wide_to_utf8(text, count, narrow, size);
  print_text(output, is, narrow, size, count);
  free(narrow);
}

static void print_characters(struct output *output, const struct conversion *is, bool wide,
                             va_list *arguments) {
  size_t most = is->precision < 0 ? SIZE_MAX : (size_t)is->precision;
  if (is->letter == 'c' || is->letter == 'C') {
    wchar_t character = (wchar_t)va_arg(*arguments, int);
    char byte = (char)character;
    if (wide)
      print_wide(output, is, &character, 1);
    else
      print_text(output, is, &byte, 1, 1);
    return;
  }
  const void *text = va_arg(*arguments, const void *);
  if (text == NULL)
    text = wide ? (const void *)L"(null)" : "(null)";
  size_t count = wide ? wcsnlen(text, most) : strnlen(text, most);
  if (wide)
    print_wide(output, is, text, count);
  else
    print_text(output, is, text, count, count);
}

static void print_integer(struct output *output, const struct conversion *is, va_list *arguments) {
  bool is_signed = is->letter == 'd' || is->letter == 'i';
  bool large = is_size(is, "ll") || is_size(is, "I64") || is_size(is, "I") || is_size(is, "z") ||
               is_size(is, "t") || is_size(is, "j");
  int64_t number = large ? va_arg(*arguments, int64_t) : va_arg(*arguments, int32_t);
  if (!large && !is_signed)
    number = (uint32_t)number;
  if (is_size(is, "h"))
    number = is_signed ? (int16_t)number : (uint16_t)number;
  if (is_size(is, "hh"))
    number = is_signed ? (int8_t)number : (uint8_t)number;
  print(output, is, "ll", is->width < 0 ? 0 : is->width, is->precision, (long long)number);
}

static void convert(struct output *output, const struct conversion *is, bool wide_format,
                    va_list *arguments) {
  if (is->letter == '%')
    append(output, "%", 1);
  else if (is->letter != '\0' && strchr("sScC", is->letter) != NULL)
    print_characters(output, is,
                     is_size(is, "l") || is_size(is, "w") ||
                         (!is_size(is, "h") && wide_format == (is->letter >= 'a')),
                     arguments);
  else if (is->letter != '\0' && strchr("diouxX", is->letter) != NULL)
    print_integer(output, is, arguments);
  else if (is->letter == 'p') { /* 16 digits, without 0x */
    struct conversion digits = {.width = is->width, .precision = 16, .letter = 'X'};
    print(output, &digits, "ll", is->width < 0 ? 0 : is->width, 16,
          (long long)(intptr_t)va_arg(*arguments, void *));
  } else if (is->letter != '\0' && strchr("aAeEfFgG", is->letter) != NULL) {
    if (is_size(is, "L"))
      print(output, is, "L", is->width < 0 ? 0 : is->width, is->precision,
            va_arg(*arguments, long double));
    else
      print(output, is, "", is->width < 0 ? 0 : is->width, is->precision,
            va_arg(*arguments, double));
  }
}

/* --- a whole format --- */

/* Allocated; its text is NULL if memory is short. */
static struct output format_text(const char *format, bool wide, va_list given) {
  struct output output = {.text = malloc(1), .room = 1};
  va_list arguments;
  va_copy(arguments, given);
  while (*format != '\0') {
    size_t plain = strcspn(format, "%");
    append(&output, format, plain);
    format += plain;
    if (*format == '\0')
      break;
    format++;
    struct conversion is = read_conversion(&format, &arguments);
    convert(&output, &is, wide, &arguments);
  }
  va_end(arguments);
  if (output.text != NULL)
    output.text[output.size] = '\0';
  return output;
}

static struct output format_wide(const wchar_t *format, va_list arguments) {
  size_t length = wcslen(format), size = wide_to_utf8(format, length, NULL, 0);
  char *narrow = malloc(size + 1);
  if (narrow == NULL)
    return (struct output){.text = NULL};
  wide_to_utf8(format, length, narrow, size);
  narrow[size] = '\0';
  struct output output = format_text(narrow, true, arguments);
  free(narrow);
  return output;
}

static int write_out(FILE *stream, struct output output) {
  bool written = output.text != NULL && fwrite(output.text, 1, output.size, stream) == output.size;
  free(output.text);
  return written ? (int)output.size : -1;
}

/* What fits of it, with a NUL; the number of characters of the whole text, or -1. */
static int write_wide(wchar_t *text, size_t room, struct output output) {
  if (output.text == NULL)
    return -1;
  size_t units = wide_from_utf8(output.text, output.size, NULL, 0);
  if (room > 0) {
    size_t fits = units < room ? units : room - 1;
    wmemset(text, 0, fits + 1);
    wide_from_utf8(output.text, output.size, text, fits);
  }
  free(output.text);
  return (int)units;
}

/* --- the functions --- */

#define WITH_ARGUMENTS(last, expression)                                                           \
  va_list arguments;                                                                               \
  va_start(arguments, last);                                                                       \
  int result = expression;                                                                         \
  va_end(arguments);                                                                               \
  return result

int vfwprintf(FILE *stream, const wchar_t *format, va_list arguments) {
  return write_out(stream, format_wide(format, arguments));
}

int vwprintf(const wchar_t *format, va_list arguments) {
  return vfwprintf(stdout, format, arguments);
}

int fwprintf(FILE *stream, const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vfwprintf(stream, format, arguments));
}

int wprintf(const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vwprintf(format, arguments));
}

int fwprintf_s(FILE *stream, const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vfwprintf(stream, format, arguments));
}

int wprintf_s(const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vwprintf(format, arguments));
}

int vswprintf(wchar_t *text, size_t room, const wchar_t *format, va_list arguments) {
  int units = write_wide(text, room, format_wide(format, arguments));
  return units >= 0 && (size_t)units < room ? units : -1;
}

int swprintf(wchar_t *text, size_t room, const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vswprintf(text, room, format, arguments));
}

int swprintf_s(wchar_t *text, size_t room, const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vswprintf(text, room, format, arguments));
}

int _snwprintf(wchar_t *text, size_t room, const wchar_t *format, ...) {
  WITH_ARGUMENTS(format, vswprintf(text, room, format, arguments));
}

int fputws(const wchar_t *text, FILE *stream) {
  return fwprintf(stream, L"%s", text);
}

int _putws(const wchar_t *text) {
  return wprintf(L"%s\n", text);
}

int vfprintf(FILE *stream, const char *format, va_list arguments) {
  return write_out(stream, format_text(format, false, arguments));
}

int vprintf(const char *format, va_list arguments) {
  return vfprintf(stdout, format, arguments);
}

int fprintf(FILE *stream, const char *format, ...) {
  WITH_ARGUMENTS(format, write_out(stream, format_text(format, false, arguments)));
}

int printf(const char *format, ...) {
  WITH_ARGUMENTS(format, write_out(stdout, format_text(format, false, arguments)));
}

int printf_s(const char *format, ...) {
  WITH_ARGUMENTS(format, write_out(stdout, format_text(format, false, arguments)));
}

int vsnprintf(char *text, size_t room, const char *format, va_list arguments) {
  struct output output = format_text(format, false, arguments);
  if (output.text == NULL)
    return -1;
  if (room > 0) {
    size_t fits = output.size < room ? output.size : room - 1;
    memcpy(text, output.text, fits);
    text[fits] = '\0';
  }
  free(output.text);
  return (int)output.size;
}

int snprintf(char *text, size_t room, const char *format, ...) {
  WITH_ARGUMENTS(format, vsnprintf(text, room, format, arguments));
}

int vsprintf(char *text, const char *format, va_list arguments) {
  return vsnprintf(text, INT_MAX, format, arguments);
}

int sprintf(char *text, const char *format, ...) {
  WITH_ARGUMENTS(format, vsnprintf(text, INT_MAX, format, arguments));
}

int sprintf_s(char *text, size_t room, const char *format, ...) {
  WITH_ARGUMENTS(format, vsnprintf(text, room, format, arguments));
}

/* user32.dll: never more than 1024 characters. */
int wsprintfW(LPWSTR text, LPCWSTR format, ...) {
  WITH_ARGUMENTS(format, vswprintf(text, 1024, format, arguments));
}

/* --- what programs with _FORTIFY_SOURCE call instead --- */

static int print_within(char *text, size_t capacity, const char *format, va_list arguments) {
  int length = vsnprintf(text, capacity, format, arguments);
  buffer_check(length < 0 ? 0 : (size_t)length + 1, capacity);
  return length;
}

/* Defines __NAME_chk and __vNAME_chk. In glibc, `flag` restricts %n and %1$, which are not
 * supported here. */
#define CHECKED(name, expression, ...)                                                             \
  int __v##name##_chk(__VA_ARGS__, va_list arguments) {                                            \
    (void)flag;                                                                                    \
    return expression;                                                                             \
  }                                                                                                \
  int __##name##_chk(__VA_ARGS__, ...) {                                                           \
    (void)flag;                                                                                    \
    WITH_ARGUMENTS(format, expression);                                                            \
  }
CHECKED(printf, vprintf(format, arguments), int flag, const char *format)
CHECKED(wprintf, vwprintf(format, arguments), int flag, const wchar_t *format)
CHECKED(fprintf, vfprintf(stream, format, arguments), FILE *stream, int flag, const char *format)
CHECKED(fwprintf, vfwprintf(stream, format, arguments), FILE *stream, int flag,
        const wchar_t *format)
CHECKED(sprintf, print_within(text, capacity, format, arguments), char *text, int flag,
        size_t capacity, const char *format)
CHECKED(snprintf, (buffer_check(count, capacity), vsnprintf(text, count, format, arguments)),
        char *text, size_t count, int flag, size_t capacity, const char *format)
CHECKED(swprintf, (buffer_check(count, capacity), vswprintf(text, count, format, arguments)),
        wchar_t *text, size_t count, int flag, size_t capacity, const wchar_t *format)

/* --- strsafe.h --- */

HRESULT StringCchVPrintfW(LPWSTR text, size_t room, LPCWSTR format, va_list arguments) {
  if (room == 0 || room > STRSAFE_MAX_CCH)
    return STRSAFE_E_INVALID_PARAMETER;
  return vswprintf(text, room, format, arguments) < 0 ? STRSAFE_E_INSUFFICIENT_BUFFER : S_OK;
}

HRESULT StringCchPrintfW(LPWSTR text, size_t room, LPCWSTR format, ...) {
  WITH_ARGUMENTS(format, StringCchVPrintfW(text, room, format, arguments));
}

HRESULT StringCchLengthW(LPCWSTR text, size_t most, size_t *length) {
  size_t found = text == NULL || most > STRSAFE_MAX_CCH ? most : wcsnlen(text, most);
  if (length != NULL)
    *length = found < most ? found : 0;
  return found < most ? S_OK : STRSAFE_E_INVALID_PARAMETER;
}

HRESULT StringCchCopyNW(LPWSTR to, size_t room, LPCWSTR from, size_t count) {
  if (room == 0 || room > STRSAFE_MAX_CCH)
    return STRSAFE_E_INVALID_PARAMETER;
  size_t length = wcsnlen(from, count), fits = length < room ? length : room - 1;
  wmemcpy(to, from, fits);
  to[fits] = 0;
  return fits == length ? S_OK : STRSAFE_E_INSUFFICIENT_BUFFER;
}

HRESULT StringCchCopyW(LPWSTR to, size_t room, LPCWSTR from) {
  return StringCchCopyNW(to, room, from, SIZE_MAX);
}

HRESULT StringCchCatW(LPWSTR to, size_t room, LPCWSTR from) {
  size_t length = wcsnlen(to, room);
  return length == room ? STRSAFE_E_INVALID_PARAMETER
                        : StringCchCopyW(to + length, room - length, from);
}
