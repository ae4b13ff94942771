#include "sim/text/regex_dialect.h"
#include <stdlib.h>
#include <string.h>

#define DIGITS  "0123456789"
#define OPTIONS "imnsx-"
#define WORD    "\\p{L}\\p{Mn}\\p{Nd}\\p{Pc}"
#define NO_WORD                                                                                    \
  "\\p{Z}\\p{Po}\\p{Pd}\\p{Ps}\\p{Pe}\\p{Pi}\\p{Pf}\\p{S}\\p{C}\\p{Mc}\\p{Me}\\p{Nl}\\p{No}"
#define IN_WORD "[" WORD "\\u200c\\u200d]"
#define BLANK   "\\t-\\r\\x85\\p{Z}"

/* What .NET means by an escape, outside and inside a class.  For example, PCRE2's own \w has
 * superscript digits, and lacks combining marks. */
static const char *const meanings[][3] = {
    {"\\w", "[" WORD "]", WORD},
    {"\\W", "[^" WORD "]", NO_WORD},
    {"\\s", "[" BLANK "]", BLANK},
    {"\\S", "[^" BLANK "]", "\\S\\u180e"},
    {"\\b", "(?(?<=" IN_WORD ")(?!" IN_WORD ")|(?=" IN_WORD "))", "\\b"},
    {"\\B", "(?(?<=" IN_WORD ")(?=" IN_WORD ")|(?!" IN_WORD "))", "\\B"},
    {"\\v", "\\x0b", "\\x0b"}};

struct dialect_reader {
  const char *members; /* where those of the open class begin, or NULL */
  bool with_case, has_case_option, has_comments;
  struct adapted_pattern *out;
};

static bool is_one_of(char c, const char *list) {
  return c != '\0' && strchr(list, c) != NULL;
}

bool regex_dialect_lacks_escape(const char *at) {
  if (at[0] == '\\' && is_one_of(at[1], "xu"))
    return strspn(at + 2, DIGITS "abcdefABCDEF") < (at[1] == 'x' ? 2U : 4U);
  return at[0] == '\\' && is_one_of(at[1], "CEFHIJKLMNOQRTUVXYghijlmoqy_");
}

/* The length of an escape that both read alike, or 0.  To .NET, \<name> is a backreference. */
static size_t escape_length(const char *at) {
  if (is_one_of(at[1], "pP")) { /* only categories, such as {L} and {Lu} */
    bool is_category = at[2] == '{' && is_one_of(at[3], "CLMNPSZ");
    size_t end = is_category && at[4] >= 'a' && at[4] <= 'z' ? 5 : 4;
    return is_category && at[end] == '}' && strncmp(at + 3, "Lc", 2) != 0 ? end + 1 : 0;
  }
  if (regex_dialect_lacks_escape(at) || is_one_of(at[1], "Gc") || (unsigned char)at[1] >= 0x80 ||
      (at[1] == 'k' && !is_one_of(at[2], "<'")) ||
      (at[1] == '<' && at[2] != '>' && at[2 + strcspn(at + 2, "<>\\ ([./")] == '>'))
    return 0;
  return at[1] == '\0' ? 1 : 2;
}

/* Returns the length of the escape, or 0 to refuse it. */
static size_t adapt_escape(struct dialect_reader *reader, const char *at) {
  size_t length = escape_length(at);
  const char *meaning = NULL;
  for (size_t i = 0; i < sizeof meanings / sizeof meanings[0]; i++)
    if (strncmp(at, meanings[i][0], 2) == 0)
      meaning = meanings[i][reader->members == NULL ? 1 : 2];
  if (length == strlen("\\p{Lu}") && at[3] == 'L' && is_one_of(at[4], "lut")) {
    if (reader->has_case_option)
      return 0;
    meaning = reader->with_case ? NULL : at[1] == 'p' ? "\\p{L&}" : "\\P{L&}";
  }
  reader->out->has_numbered_reference |= is_one_of(at[1], "123456789");
  text_add_n(&reader->out->text, meaning != NULL ? meaning : at,
             meaning != NULL ? strlen(meaning) : length);
  if (reader->members != NULL && is_one_of(at[1], "dDwWsSpP-") && at[length] == '-' &&
      at[length + 1] != '[') {
    text_add(&reader->out->text, "\\-"); /* the hyphen of [\w-.] begins no range */
    length++;
  }
  return length;
}

/* Verbs, recursion and conditions; a++ and a{2}{3}; and a{,2}, which newer versions repeat. */
static bool is_other_operator(const char *at) {
  if (at[0] == '(' && at[1] == '?')
    return !is_one_of(at[2], "=!>#<':") &&
           (!is_one_of(at[2], OPTIONS) || !is_one_of(at[2 + strspn(at + 2, OPTIONS)], ":)"));
  if (at[0] == '{') {
    size_t length = strspn(at + 1, DIGITS ", ");
    return at[1 + length] == '}' && (at[1] == ',' || memchr(at + 1, ' ', length) != NULL);
  }
  return (at[0] == '(' && at[1] == '*') ||
         (is_one_of(at[0], "*+?}") && (at[1] == '+' || (at[1] == '{' && is_one_of(at[2], DIGITS))));
}

/* Returns how many bytes can be copied as they are, or 0 to refuse what stands here. */
static size_t plain_length(struct dialect_reader *reader, const char *at) {
  if (reader->members != NULL) {
    if (at[0] == ']' && at > reader->members)
      reader->members = NULL;
    return strncmp(at, "[:", 2) == 0 || strncmp(at, "-[", 2) == 0 ? 0 : 1;
  }
  if (strncmp(at, "(?#", 3) == 0 || (at[0] == '#' && reader->has_comments))
    return strcspn(at, at[0] == '#' ? "\n" : ")");
  if (at[0] == '[')
    reader->members = at + 1 + (at[1] == '^');
  if (at[0] == '{' && strtoul(at + 1, NULL, 10) % 65536 > reader->out->longest_repetition)
    reader->out->longest_repetition = strtoul(at + 1, NULL, 10) % 65536;
  if (strncmp(at, "(?", 2) == 0) {
    reader->has_case_option |= memchr(at + 2, 'i', strspn(at + 2, OPTIONS)) != NULL;
    reader->has_comments |= memchr(at + 2, 'x', strspn(at + 2, "imnsx")) != NULL;
  }
  return is_other_operator(at) ? 0 : 1;
}

const char *regex_dialect_adapt(const char *pattern, bool with_case, struct adapted_pattern *out) {
  struct dialect_reader reader = {.with_case = with_case, .out = out};
  for (size_t length = 0; *pattern != '\0'; pattern += length) {
    length = *pattern == '\\' ? adapt_escape(&reader, pattern) : plain_length(&reader, pattern);
    if (length == 0)
      return pattern;
    if (*pattern != '\\')
      text_add_n(&out->text, pattern, length);
  }
  return NULL;
}
