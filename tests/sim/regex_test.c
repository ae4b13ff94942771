#include "sim/text/regex.h"
#include "sim/text/text.h"
#include "sim/text/wildcard.h"
#include <criterion/criterion.h>
#include <string.h>

/* Each match in brackets, with its groups after commas; or the pattern's problem. */
static void describe(const char *pattern, enum regex_syntax syntax, const char *text,
                     struct text *out) {
  struct regex_problem problem;
  struct regex_match match;
  struct regex *regex = regex_compile(pattern, syntax, false, &problem);
  if (regex == NULL) {
    text_format(out, "%s%s", problem.is_unsupported ? "unsupported: " : "", problem.clause);
    return;
  }
  for (enum regex_result result = regex_find(regex, text, &match); result == REGEX_MATCH;
       result = regex_find_next(regex, &match)) {
    for (size_t i = 0; i < regex_group_count(regex); i++) {
      text_format(out, "%c%s", i == 0 ? '[' : ',', regex_group_name(regex, i));
      if (match.start[i] != NULL)
        text_add_n(out, match.start[i], (size_t)(match.end[i] - match.start[i]));
    }
    text_add(out, "]");
  }
  regex_free(regex);
}

Test(regex, finds_matches_and_groups_or_names_the_problem) {
  static const struct {
    enum regex_syntax syntax;
    const char *pattern, *text, *expected;
  } rows[] = {
      {REGEX_EXPRESSION, "\\d+", "SQL01 on NODE2", "[01][2]"},
      {REGEX_EXPRESSION, "^(sql|web|app)(\\d{2,3})$", "WEB012", "[WEB012,WEB,012]"},
      {REGEX_EXPRESSION, "a|b|", "ba", "[b][a][]"},
      {REGEX_EXPRESSION, "(?<n>b)(x)?(c)", "abc", "[bc,,c,nb]"},
      {REGEX_EXPRESSION, "<.+?>", "<a><b>", "[<a>][<b>]"},
      {REGEX_EXPRESSION, "x*", "axx", "[][xx][]"},
      {REGEX_EXPRESSION, "a{0}b{2,}", "abbb", "[bbb]"},
      {REGEX_EXPRESSION, "[^\\s,a-c]+", "ab,de f", "[de][f]"},
      {REGEX_EXPRESSION, "\\bÄ\\w", "bäx äb", "[äb]"},
      {REGEX_EXPRESSION, "(a*)*b", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", ""},
      {REGEX_EXPRESSION, "(a", "", "a ) is missing"},
      {REGEX_EXPRESSION, "a)", "", "a ) has no ("},
      {REGEX_EXPRESSION, "[a", "", "a ] is missing"},
      {REGEX_EXPRESSION, "a{9999}", "", "unsupported: it is too long for the console"},
      {REGEX_EXPRESSION, "*a", "",
       "a *, + or ? has nothing to repeat; write .* for any characters"},
      {REGEX_EXPRESSION, "(?=a)", "",
       "unsupported: of the groups that begin with (?, the console knows only (?: and (?<name>"},
      {REGEX_EXPRESSION, "(a)\\1", "",
       "unsupported: the console knows no such escape sequence; write \\\\ for a backslash"},
      {REGEX_EXPRESSION, "[a-z-[b]]", "",
       "unsupported: the console cannot subtract a class from another"},
      {REGEX_EXPRESSION, "(?<n>a)(?<n>b)", "",
       "unsupported: the console needs a different name for each group"},
      {REGEX_EXPRESSION, "()()()()()()()()()()()()()()()()()()()()()()()()", "",
       "unsupported: it has too many groups for the console"},
      {REGEX_LITERAL, "a.(", "abc A.(", "[A.(]"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text found = {0};
    describe(rows[i].pattern, rows[i].syntax, rows[i].text, &found);
    cr_expect_str_eq(text_get(&found), rows[i].expected, "%s: %s", rows[i].pattern,
                     text_get(&found));
    text_free(&found);
  }
}

Test(wildcard, matches_whole_texts_or_names_the_problem) {
  static const char *const rows[][3] = {
      {"n*[1-3]?", "NODE2x", "yes"},
      {"n*[1-3]?", "NODE4x", "no"},
      {"n", "NODE", "no"},
      {"a`*", "a*", "yes"},
      {"a`*", "ab", "no"},
      {"a`", "a`", "yes"},
      {"*ab", "aab", "yes"},
      {"**", "", "yes"},
      {"?", "", "no"},
      {"?\u00c4", "\u00f6\u00e4", "yes"},
      {"[]a-]", "-", "yes"},
      {"[?*]", "a", "no"},
      {"[a`]]", "]", "yes"},
      {"a[b", "a[b", "a ] is missing"},
      {"[a-", "a", "a ] is missing"},
      {"[z-a]", "a", "a range of characters ends before it begins"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    const char *problem = wildcard_problem(rows[i][0]);
    bool matches = wildcard_matches(&(struct wildcard){.pattern = rows[i][0]}, rows[i][1]);
    cr_expect_str_eq(matches           ? "yes"
                     : problem != NULL ? problem
                                       : "no",
                     rows[i][2], "%s", rows[i][0]);
  }
  cr_expect_not(wildcard_matches(&(struct wildcard){.pattern = "[a]", .with_case = true}, "A"));
  cr_expect_not(wildcard_matches(&(struct wildcard){.pattern = "*ab", .most_work = 5}, "aaaaab"));
}
