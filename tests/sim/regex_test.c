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
  enum regex_result result = regex_find(regex, text, &match);
  for (; result == REGEX_MATCH; result = regex_find_next(regex, &match)) {
    for (size_t i = 0; i < regex_group_count(regex); i++) {
      text_format(out, "%c%s", i == 0 ? '[' : ',', regex_group_name(regex, i));
      if (match.start[i] != NULL)
        text_add_n(out, match.start[i], (size_t)(match.end[i] - match.start[i]));
    }
    text_add(out, "]");
  }
  if (result != REGEX_NO_MATCH)
    text_add(out, result == REGEX_TOO_LARGE ? "too large" : "not UTF-8");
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
      {REGEX_EXPRESSION, "(a", "", "missing closing parenthesis"},
      {REGEX_EXPRESSION, "a)", "", "unmatched closing parenthesis"},
      {REGEX_EXPRESSION, "[a", "", "missing terminating ] for character class"},
      {REGEX_EXPRESSION, "a{99999}", "", "unsupported: number too big in {} quantifier"},
      {REGEX_EXPRESSION, "*a", "", "quantifier does not follow a repeatable item"},
      {REGEX_EXPRESSION, "(?<=a)b(?!c)", "abc aB", "[B]"},
      {REGEX_EXPRESSION, "(.)(.)\\2\\1", "abab abba", "[abba,a,b]"},
      {REGEX_EXPRESSION, "(?<n>.)(.)\\1", "",
       "unsupported: beside a named group, the console needs \\k<name> and not \\1"},
      {REGEX_EXPRESSION, "(?nx) (a) # [c\n(?<n>\\w)", "ab", "[ab,nb]"},
      {REGEX_EXPRESSION, "\\w+", "m² e\u0301", "[m][e\u0301]"},
      {REGEX_EXPRESSION, "[\\w-.]+", "hv-1.lab/x", "[hv-1.lab][x]"},
      {REGEX_EXPRESSION, "\\p{Lu}+", "Ab1", "[Ab]"},
      {REGEX_EXPRESSION, "", "ä€", "[][][]"},
      {REGEX_EXPRESSION, "a", "a\xE4z", "not UTF-8"},
      {REGEX_EXPRESSION, "C:\\ClusterStorage", "",
       "there is no escape \\C; write \\\\ for a backslash"},
      {REGEX_EXPRESSION, "C:\\users", "", "there is no escape \\u; write \\\\ for a backslash"},
      {REGEX_EXPRESSION, "[a-z-[b]]", "",
       "unsupported: the console would misread what begins with -["},
      {REGEX_EXPRESSION, "a++", "", "unsupported: the console would misread what begins with ++"},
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

Test(regex, limits_its_steps_and_its_memory) {
  static const struct {
    const char *pattern;
    size_t length;
  } rows[] = {{"a{9000}(a|a)+!a", 9100}, {"^(a|b)*!", 1000000}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text text = {0}, found = {0};
    text_pad(&text, 'a', rows[i].length);
    text_add(&text, "!?a");
    describe(rows[i].pattern, REGEX_EXPRESSION, text_get(&text), &found);
    cr_expect_str_eq(text_get(&found), "too large", "%s", rows[i].pattern);
    text_free(&text);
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
