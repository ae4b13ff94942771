/* The bytes of files as Windows, Excel and PowerShell save them. */
#include "sim/text/file_text.h"
#include "tests/support/test.h"
#include <stdlib.h>
#include <string.h>

#define BYTES(text) text, sizeof(text) - 1

Test(file_text, what_is_decoded) {
  static const struct {
    const char *bytes;
    size_t size;
    const char *text;
    bool is_windows_1252;
  } rows[] = {
      {BYTES(""), "", false},
      {BYTES("\xFF\xFE"), "", false},
      {BYTES("R\u00E9seau \U0001F600"), "R\u00E9seau \U0001F600", false},
      {BYTES("\xEF\xBB\xBFR\u00E9seau"), "R\u00E9seau", false},
      {BYTES("\xFF\xFEx\0\xF6\0\xAC\x20\x3D\xD8\0\xDE"), "x\u00F6\u20AC\U0001F600", false},
      {BYTES("\xFE\xFF\0x\0\xF6\x20\xAC\xD8\x3D\xDE\0"), "x\u00F6\u20AC\U0001F600", false},
      {BYTES("R\xE9seau"), "R\u00E9seau", true},
      {BYTES("\x80\x96\x80\x96\xFF"), "\u20AC\u2013\u20AC\u2013\u00FF", true},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct file_text text;
    cr_assert_null(file_text_decode(rows[i].bytes, rows[i].size, &text), "row %zu", i);
    cr_expect_str_eq(text.bytes, rows[i].text, "row %zu", i);
    check_row(i, text.size == strlen(rows[i].text));
    check_row(i, text.is_windows_1252 == rows[i].is_windows_1252);
    free(text.bytes);
  }
}

Test(file_text, a_mark_of_utf8_excludes_windows_1252) {
  static const struct {
    const char *bytes, *text;
    size_t line;
  } rows[] = {
      /* Windows PowerShell's Add-Content after Out-File -Encoding UTF8. */
      {"\xEF\xBB\xBFName\r\nM\xFCnchen", "Name\r\nM?nchen", 2},
      {"\xEF\xBB\xBF\x81\n\xFC", "?\n?", 1},
      {"\xEF\xBB\xBFName\rK\u00F6ln\rcut \xE2\x82", "Name\rK\u00F6ln\rcut ??", 3},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct file_text text;
    const char *problem = file_text_decode(rows[i].bytes, strlen(rows[i].bytes), &text);
    check_row(i, problem != NULL && strcmp(problem, FILE_TEXT_DAMAGED) == 0);
    check_row(i, text.damaged_line == rows[i].line && !text.is_windows_1252);
    cr_expect_str_eq(text.bytes, rows[i].text, "row %zu", i);
    free(text.bytes);
  }
}

Test(file_text, what_is_no_text) {
  static const struct {
    const char *bytes;
    size_t size;
    const char *cause;
  } rows[] = {
      {BYTES("x\0y\0"), "UTF-16 without a byte order mark"},
      {BYTES("\0x\0y"), "UTF-16 without a byte order mark"},
      {BYTES("\xFC\0x\0"), "UTF-16 without a byte order mark"},
      {BYTES("M\x81nchen"), "expected text in UTF-8, UTF-16 or Windows-1252"},
      {BYTES("\xFF\xFEx\0y"), "expected text in UTF-8, UTF-16 or Windows-1252"},
      {BYTES("\xFF\xFEx\0\x3D\xD8y\0"), "expected text in UTF-8, UTF-16 or Windows-1252"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct file_text text;
    const char *problem = file_text_decode(rows[i].bytes, rows[i].size, &text);
    check_row(i, problem != NULL && strstr(problem, rows[i].cause) != NULL);
    free(text.bytes);
  }
}
