/* A line `doubt` can be read again, whatever its clause quotes and wherever that was cut. */
#include "model/state/object_name.h"
#include "sim/scenario/language/caution_lines.h"
#include "tests/support/test.h"
#include <string.h>

/* The result belongs to `words`. */
static const char *write_and_read(const char *clause, struct words *words) {
  struct text line = {0};
  struct caution_line parsed;
  size_t column = 0;
  caution_write_doubt(clause, "open", &line);
  cr_assert(!line.failed && object_text_is_utf8(text_get(&line)));
  cr_assert_eq(strchr(line.bytes, '\n'), line.bytes + line.used - 1);
  line.bytes[line.used - 1] = '\0';
  cr_assert_null(words_split(line.bytes, words, &column));
  cr_assert_null(caution_parse(words, &parsed));
  cr_assert_eq(parsed.doubt, DOUBT_OPEN);
  text_free(&line);
  return parsed.clause;
}

Test(caution_lines, a_clause_loses_only_what_cannot_be_read) {
  static const struct {
    const char *clause, *read;
  } rows[] = {{"M\u00FCnchen: \"$x\" of O'Neil", "M\u00FCnchen: \"$x\" of O'Neil"},
              {"not read: 'M\xC3 (--row A=up)", "not read: 'M (--row A=up)"},
              {"cut \xF0\x9F\x98", "cut "},
              {"two\r\nlines", "two  lines"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct words words;
    cr_expect_str_eq(write_and_read(rows[i].clause, &words), rows[i].read);
  }
}

Test(caution_lines, a_long_clause_keeps_its_beginning_and_its_options) {
  for (size_t shift = 0; shift < 4; shift++) { /* the cuts meet each byte of a character */
    struct text clause = {0};
    struct words words;
    text_format(&clause, "HV3%.*s", (int)shift, "   ");
    for (size_t i = 0; i < WORDS_TEXT_MAX; i++)
      text_add(&clause, "\u20AC\"");
    text_format(&clause, "%.*s(--row HV3=up)", (int)shift, "   ");
    const char *read = write_and_read(text_get(&clause), &words);
    check_row(shift, strncmp(read, "HV3", 3) == 0 && strstr(read, "(--row HV3=up)") != NULL);
    text_free(&clause);
  }
}
