/* Names in generated commands.  tests/powershell/names.Tests.ps1 has the same names in PowerShell.
 */
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/words.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

Test(quoting, forms) {
  static const struct {
    const char *value;
    enum quoting how;
    const char *expected;
  } rows[] = {
      {"SQL-01.a", QUOTE_NAME, "SQL-01.a"},
      {"\\\\files\\quorum", QUOTE_NAME, "\\\\files\\quorum"},
      {"Büro", QUOTE_NAME, "Büro"},
      {"a\u2003b", QUOTE_NAME, "\"a\u2003b\""},
      {"Site1", QUOTE_STRING, "\"Site1\""},
      {"", QUOTE_NAME, "\"\""},
      {"1kb", QUOTE_NAME, "\"1kb\""},
      {"-Force", QUOTE_NAME, "\"-Force\""},
      {"R&D", QUOTE_NAME, "\"R&D\""},
      {"O'Brien", QUOTE_NAME, "\"O'Brien\""},
      {"$(x) 'y'", QUOTE_NAME, "'$(x) ''y'''"},
      {"“a’", QUOTE_NAME, "'“a’’'"},
      {"db[1]", QUOTE_NAME, "\"db[1]\""},
      {"db[1]`*?", QUOTE_PATTERN, "'db`[1`]```*`?'"},
      {"./labs/01.scn", QUOTE_SH, "./labs/01.scn"},
      {"my lab's $1", QUOTE_SH, "'my lab'\\''s $1'"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text line = {0};
    char buffer[QUOTED_SIZE];
    quoting_add(&line, rows[i].value, rows[i].how);
    cr_expect_str_eq(text_get(&line), rows[i].expected);
    cr_expect_str_eq(quoting_write(rows[i].value, rows[i].how, buffer), rows[i].expected);
    text_free(&line);
  }
}

static const char *const pieces[] = {"",  "a", "'", "’", "‘", "\"", "“", "`",  "*",  "?", "[",
                                     "$", ",", " ", "-", "–", "#",  "|", ").", "@(", ";", "="};
enum { PIECES = sizeof pieces / sizeof pieces[0], NAME_SIZE = 16 };

static void name_of(size_t number, char name[NAME_SIZE]) {
  (void)snprintf(name, NAME_SIZE, "%s%s%s", pieces[number % PIECES],
                 pieces[number / PIECES % PIECES], pieces[number / PIECES / PIECES]);
}

Test(quoting, every_name_of_three_pieces_is_read_back) {
  static struct words words;
  size_t column = 0;
  for (size_t number = 1; number < (size_t)PIECES * PIECES * PIECES; number++) {
    char name[NAME_SIZE], line[8 * NAME_SIZE];
    name_of(number, name);
    (void)snprintf(line, sizeof line, "%s %s", AS_NAME(name), AS_PATTERN(name));
    if (words_split(line, &words, &column) != NULL || words.count != 2 ||
        strcmp(words.word[0].text, name) != 0 || words.word[0].member != 0 ||
        name_pattern_is(words.word[1].text) || !name_pattern_matches(words.word[1].text, name))
      cr_assert_fail("%s", line);
  }
}

Test(quoting, escapes_in_patterns) {
  static const struct {
    const char *pattern, *name;
    bool matches;
  } rows[] = {{"web`*", "web2", false}, {"web`**", "web*2", true}, {"web`**", "web2", false},
              {"a`?", "ab", false},     {"a``*", "a`b", true},     {"a`b*", "a`bc", true},
              {"db[1]", "db[1]", true}, {"db[1]", "db1", false},   {"*`[1`]", "db[1]", true}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    check_row(i, name_pattern_matches(rows[i].pattern, rows[i].name) == rows[i].matches);
}

Test(quoting, a_text_that_is_too_long_makes_the_line_invalid) {
  static struct words words;
  char text[QUOTED_SIZE + 1] = "";
  size_t column = 0;
  memset(text, 'a', QUOTED_SIZE);
  cr_assert_not_null(words_split(AS_NAME(text), &words, &column));
}
