#include "sim/text/code_page.h"
#include <stdint.h>
#include <stdlib.h>

#ifdef _WIN32
#include <uv.h>

bool code_page_to_utf8(enum code_page page, const char *bytes, size_t size, char **text,
                       size_t *length) {
  int count = (int)(page == CODE_PAGE_WINDOWS_1252 ? size : size / 2);
  wchar_t *units = malloc(((size_t)count + 1) * sizeof *units);
  *text = units == NULL ? NULL : calloc((size_t)count * 3 + 1, 1);
  *length = 0;
  if (*text != NULL) {
    if (page == CODE_PAGE_WINDOWS_1252)
      MultiByteToWideChar(1252, 0, bytes, count, units, count);
    else if (page == CODE_PAGE_UTF16_BE)
      _swab((char *)(uintptr_t)bytes, (char *)units, 2 * count);
    else
      memcpy(units, bytes, (size_t)count * sizeof *units);
    *length = (size_t)WideCharToMultiByte(CP_UTF8, WC_ERR_INVALID_CHARS, units, count, *text,
                                          3 * count, NULL, NULL);
  }
  free(units);
  return (*length > 0 || size == 0) && (page == CODE_PAGE_WINDOWS_1252 || size % 2 == 0);
}

#else
#include <errno.h>
#include <iconv.h>

bool code_page_to_utf8(enum code_page page, const char *bytes, size_t size, char **text,
                       size_t *length) {
  static const char *const names[] = {[CODE_PAGE_UTF16_LE] = "UTF-16LE",
                                      [CODE_PAGE_UTF16_BE] = "UTF-16BE",
                                      [CODE_PAGE_WINDOWS_1252] = "WINDOWS-1252"};
  char *rest = (char *)(uintptr_t)bytes;
  iconv_t converter = iconv_open("UTF-8", names[page]);
  bool is_open = (intptr_t)converter != -1;
  *text = NULL;
  *length = 0;
  /* A byte can become three, but few do.  So only what does not fit at first gets that much. */
  for (size_t room = size;; room = 3 * size) {
    char *grown = realloc(*text, *length + room + 1), *end = grown;
    if (grown == NULL)
      free(*text);
    *text = grown;
    if (grown == NULL)
      break;
    end += *length;
    bool is_full =
        is_open && iconv(converter, &rest, &size, &end, &room) == (size_t)-1 && errno == E2BIG;
    *end = '\0';
    *length = (size_t)(end - grown);
    if (!is_full)
      break;
  }
  if (is_open)
    (void)iconv_close(converter);
  return size == 0;
}
#endif
