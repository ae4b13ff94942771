#include "sim/text/file_text.h"
#include "model/state/object_name.h"
#include "sim/text/characters.h"
#include "sim/text/code_page.h"
#include "sim/text/whole_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define UTF8_MARK "\xEF\xBB\xBF"

static bool skip_mark(const char **bytes, size_t *size, const char *mark) {
  size_t length = strlen(mark);
  if (*size < length || memcmp(*bytes, mark, length) != 0)
    return false;
  *bytes += length;
  *size -= length;
  return true;
}

bool file_text_has_utf8_mark(const char *bytes, size_t size) {
  return skip_mark(&bytes, &size, UTF8_MARK);
}

/* Replaces each byte that is not UTF-8, and notes the line of the first one. */
static void mark_damage(struct file_text *text) {
  uint32_t line_end = strchr(text->bytes, '\n') != NULL ? '\n' : '\r';
  size_t line = 1;
  for (const char *rest = text->bytes; *rest != '\0';) {
    const char *start = rest;
    uint32_t character = utf8_take(&rest);
    line += character == line_end;
    if (character >= 0x80 && rest == start + 1) {
      text->bytes[start - text->bytes] = '?';
      text->damaged_line = text->damaged_line > 0 ? text->damaged_line : line;
    }
  }
}

static bool choose_and_convert(const char *bytes, size_t size, struct file_text *text) {
  if (skip_mark(&bytes, &size, "\xFF\xFE"))
    return code_page_to_utf8(CODE_PAGE_UTF16_LE, bytes, size, &text->bytes, &text->size);
  if (skip_mark(&bytes, &size, "\xFE\xFF"))
    return code_page_to_utf8(CODE_PAGE_UTF16_BE, bytes, size, &text->bytes, &text->size);
  bool is_marked = skip_mark(&bytes, &size, UTF8_MARK);
  *text = (struct file_text){.bytes = malloc(size + 1), .size = size};
  if (text->bytes == NULL)
    return false;
  memcpy(text->bytes, bytes, size);
  text->bytes[size] = '\0';
  /* Nearly every file is UTF-8 already.  iconv() would take three times as long to find that out.
   */
  if (object_text_is_utf8(text->bytes))
    return true;
  if (is_marked) {
    mark_damage(text);
    return false;
  }
  free(text->bytes);
  *text = (struct file_text){.is_windows_1252 = true};
  return code_page_to_utf8(CODE_PAGE_WINDOWS_1252, bytes, size, &text->bytes, &text->size);
}

const char *file_text_decode(const char *bytes, size_t size, struct file_text *text) {
  *text = (struct file_text){0};
  bool is_converted = choose_and_convert(bytes, size, text);
  if (text->bytes == NULL)
    return "out of memory";
  if (text->damaged_line > 0)
    return FILE_TEXT_DAMAGED;
  if (strlen(text->bytes) < text->size)
    return "expected text, but found a NUL byte, as in UTF-16 without a byte order mark; save the "
           "file as UTF-8";
  return is_converted ? NULL
                      : "expected text in UTF-8, UTF-16 or Windows-1252; save the file as UTF-8";
}

void file_text_describe(const char *path, size_t line, const char *problem, char *error,
                        size_t room) {
  if (line > 0)
    (void)snprintf(error, room, "%s:%zu: %s", path, line, problem);
  else
    (void)snprintf(error, room, "%s: %s", path, problem);
}

char *file_text_read(const char *path, size_t most, size_t *size, char *error, size_t room) {
  char unread[WHOLE_FILE_PROBLEM_ROOM];
  struct file_text text = {0};
  char *bytes = whole_file_read(path, most, size, unread);
  const char *problem = bytes == NULL ? unread : file_text_decode(bytes, *size, &text);
  free(bytes);
  *size = text.size;
  if (problem == NULL)
    return text.bytes;
  file_text_describe(path, text.damaged_line, problem, error, room);
  free(text.bytes);
  return NULL;
}
