#include "sim/tables/file_text.h"
#include "sim/text/utf16_file.h"
#include "sim/text/whole_file.h"
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const size_t most = (size_t)1 << 30;

/* Detects UTF-16 without a byte order mark by the zero bytes in its ASCII header. */
static bool lacks_mark(const char *text, size_t size) {
  return size >= 4 && size % 2 == 0 && text[0] != '\0' && text[1] == '\0' && text[3] == '\0';
}

/* The first byte that is not UTF-8, or the end. */
static size_t good_until(const char *text, size_t length) {
  size_t i = 0;
  while (i < length) {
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

char *file_text_read(const char *path, size_t *length, char *error, size_t room) {
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  char *bytes = whole_file_read(path, most, length, problem);
  if (bytes == NULL) {
    snprintf(error, room, "%s: %s", path, problem);
    return NULL;
  }
  char *text = as_utf8(bytes, length);
  size_t good = text == NULL ? 0 : good_until(text, *length);
  if (text == NULL) {
    snprintf(error, room, "%s: out of memory", path);
  } else if (good < *length) {
    snprintf(error, room,
             "%s:%zu: a character that is not UTF-8; save the file as UTF-8 or UTF-16 (Unicode)",
             path, line_of(text, good));
    free(text);
    text = NULL;
  }
  return text;
}
