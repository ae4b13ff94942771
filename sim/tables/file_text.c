#include "sim/tables/file_text.h"
#include "sim/text/utf16_file.h"
#include "sim/text/whole_file.h"
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Detects UTF-16 without a byte order mark by the zero bytes in its ASCII header. */
static bool lacks_mark(const char *text, size_t size) {
  return size >= 4 && size % 2 == 0 && text[0] != '\0' && text[1] == '\0' && text[3] == '\0';
}

/* Whether eight bytes are ASCII characters other than NUL. */
static bool are_plain(const char *bytes) {
  const uint64_t ones = UINT64_C(0x0101010101010101);
  uint64_t word = 0;
  memcpy(&word, bytes, sizeof word);
  return ((word | (word - ones)) & 0x80 * ones) == 0;
}

/* The first byte that is not UTF-8, or the end. */
static size_t good_until(const char *text, size_t length) {
  size_t i = 0;
  while (i < length) {
    if (length - i >= sizeof(uint64_t) && are_plain(text + i)) {
      i += sizeof(uint64_t);
      continue;
    }
    uint8_t c = (uint8_t)text[i];
    size_t more = c < 0x80 ? 0 : c >= 0xC2 && c < 0xE0 ? 1 : c >= 0xE0 && c < 0xF0 ? 2 : 3;
    if (c == 0 || (c >= 0x80 && c < 0xC2) || c > 0xF4 || i + more >= length)
      return i;
    for (size_t k = 1; k <= more; k++)
      if (((uint8_t)text[i + k] & 0xC0) != 0x80)
        return i;
    i += more + 1;
  }
  return length;
}

static size_t line_of(const char *text, size_t at) {
  size_t line = 1;
  for (size_t i = 0; i < at; i++)
    line += text[i] == '\n';
  return line;
}

/* The text with the byte order mark that it lacks; NULL if memory runs out. */
static char *with_mark(char *text, size_t *length) {
  char *marked = malloc(*length + 3);
  if (marked != NULL) {
    memcpy(marked, "\xFF\xFE", 2);
    memcpy(marked + 2, text, *length);
    *length += 2;
    marked[*length] = '\0';
  }
  free(text);
  return marked;
}

/* The text in UTF-8, without a mark; NULL if memory runs out. */
static char *as_utf8(char *text, size_t *length) {
  if (lacks_mark(text, *length))
    text = with_mark(text, length);
  if (text != NULL && utf16_file_is(text, *length)) {
    char *result = utf16_file_text(text, *length, length);
    free(text);
    return result;
  }
  if (text != NULL && *length >= 3 && memcmp(text, "\xEF\xBB\xBF", 3) == 0) {
    *length -= 3;
    memmove(text, text + 3, *length);
  }
  return text;
}

/* Whether text that is not UTF-8 can be Windows-1252, in which Excel and Windows PowerShell save
 * files in western countries.  A damaged UTF-8 file has more valid sequences than invalid ones. */
static bool is_windows_1252(const char *text, size_t length) {
  size_t valid = 0, invalid = 0;
  for (size_t at = 0; at < length; at++) {
    for (size_t end = at + good_until(text + at, length - at); at < end; at++)
      valid += (uint8_t)text[at] >= 0xC0;
    if (at < length && (text[at] == '\0' || strchr("\x81\x8D\x8F\x90\x9D", text[at]) != NULL))
      return false;
    invalid += at < length;
  }
  return invalid > valid;
}

/* Frees `text`.  Returns NULL if memory runs out. */
static char *from_windows_1252(char *text, size_t *length) {
  static const uint16_t from_0x80[32] = {
      0x20AC, 0xFFFD, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
      0x2039, 0x0152, 0xFFFD, 0x017D, 0xFFFD, 0xFFFD, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
      0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0xFFFD, 0x017E, 0x0178};
  size_t size = *length, room = size + 1, used = 0;
  for (size_t i = 0; i < size; i++)
    room += (uint8_t)text[i] >= 0x80 ? 2 : 0;
  char *result = malloc(room);
  for (size_t i = 0; result != NULL && i < size; i++) {
    unsigned c = (uint8_t)text[i];
    if (c < 0x80)
      result[used++] = text[i];
    else
      used += utf8_put(result + used, c < 0xA0 ? from_0x80[c - 0x80] : c);
  }
  *length = used;
  free(text);
  return result;
}

char *file_text_decode(const char *path, char *bytes, size_t *length, bool *windows_1252,
                       char *error, size_t room) {
  size_t size = *length;
  char *text = as_utf8(bytes, length);
  size_t good = text == NULL ? 0 : good_until(text, *length);
  bool marked = size != *length; /* a byte order mark has named the encoding */
  *windows_1252 = text != NULL && good < *length && !marked && is_windows_1252(text, *length);
  if (*windows_1252)
    text = from_windows_1252(text, length);
  if (text == NULL) {
    snprintf(error, room, "%s: out of memory", path);
  } else if (!*windows_1252 && good < *length) {
    snprintf(error, room,
             "%s:%zu: a character that is not UTF-8; save the file as UTF-8 or UTF-16 (Unicode)",
             path, line_of(text, good));
    free(text);
    text = NULL;
  }
  return text;
}

char *file_text_read(const char *path, size_t *length, char *error, size_t room) {
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  bool windows_1252 = false;
  char *bytes = whole_file_read(path, FILE_TEXT_BYTES_MAX, length, problem);
  if (bytes == NULL) {
    snprintf(error, room, "%s: %s", path, problem);
    return NULL;
  }
  char *text = file_text_decode(path, bytes, length, &windows_1252, error, room);
  char *terminated = text == NULL ? NULL : realloc(text, *length + 1);
  if (terminated != NULL) {
    terminated[*length] = '\0';
  } else if (text != NULL) {
    snprintf(error, room, "%s: out of memory", path);
    free(text);
  }
  return terminated;
}
