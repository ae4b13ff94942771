#include "sim/text/file_text.h"
#include "model/state/object_name.h"
#include "sim/text/code_page.h"
#include "sim/text/whole_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool skip_mark(const char **bytes, size_t *size, const char *mark) {
  size_t length = strlen(mark);
  if (*size < length || memcmp(*bytes, mark, length) != 0)
    return false;
  *bytes += length;
  *size -= length;
  return true;
}

/* Nearly every file is UTF-8 already.  iconv() would take three times as long to find that out. */
static bool copy_if_utf8(const char *bytes, size_t size, struct file_text *text) {
  char *copy = malloc(size + 1);
  if (copy == NULL)
    return true;
  memcpy(copy, bytes, size);
  copy[size] = '\0';
  if (object_text_is_utf8(copy))
    *text = (struct file_text){.bytes = copy, .size = size};
  else
    free(copy);
  return text->bytes != NULL;
}

static bool choose_and_convert(const char *bytes, size_t size, struct file_text *text) {
  if (skip_mark(&bytes, &size, "\xFF\xFE"))
    return code_page_to_utf8(CODE_PAGE_UTF16_LE, bytes, size, &text->bytes, &text->size);
  if (skip_mark(&bytes, &size, "\xFE\xFF"))
    return code_page_to_utf8(CODE_PAGE_UTF16_BE, bytes, size, &text->bytes, &text->size);
  (void)skip_mark(&bytes, &size, "\xEF\xBB\xBF");
  if (copy_if_utf8(bytes, size, text))
    return true;
  text->is_windows_1252 = true;
  return code_page_to_utf8(CODE_PAGE_WINDOWS_1252, bytes, size, &text->bytes, &text->size);
}

const char *file_text_decode(const char *bytes, size_t size, struct file_text *text) {
  *text = (struct file_text){0};
  bool is_converted = choose_and_convert(bytes, size, text);
  if (text->bytes == NULL)
    return "out of memory";
  if (strlen(text->bytes) < text->size)
    return "expected text, but found a NUL byte, as in UTF-16 without a byte order mark; save the "
           "file as UTF-8";
  return is_converted ? NULL
                      : "expected text in UTF-8, UTF-16 or Windows-1252; save the file as UTF-8";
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
  (void)snprintf(error, room, "%s: %s", path, problem);
  free(text.bytes);
  return NULL;
}
