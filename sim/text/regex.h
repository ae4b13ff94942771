#ifndef SIM_TEXT_REGEX_H
#define SIM_TEXT_REGEX_H
/* .NET's regular expressions, on PCRE2.  Syntax that PCRE2 would misread is refused.  The steps and
 * the memory of a search are limited. */
#include <stdbool.h>
#include <stddef.h>

enum { REGEX_GROUPS_MAX = 24 };

enum regex_syntax { REGEX_EXPRESSION, REGEX_LITERAL };

struct regex;

struct regex_problem {
  char clause[120];    /* such as "missing closing parenthesis"; empty if memory ran out */
  bool is_unsupported; /* .NET might accept the pattern */
};

/* On failure, returns NULL and fills `problem`. */
struct regex *regex_compile(const char *pattern, enum regex_syntax syntax, bool with_case,
                            struct regex_problem *problem);
void regex_free(struct regex *regex);

/* Group 0 is the whole match.  As in .NET, named groups follow the others. */
size_t regex_group_count(const struct regex *regex);

/* "" for a group without a name. */
const char *regex_group_name(const struct regex *regex, size_t group);

struct regex_match {
  const char *start[REGEX_GROUPS_MAX], *end[REGEX_GROUPS_MAX]; /* NULL: it took no part */
};

enum regex_result {
  REGEX_NO_MATCH,
  REGEX_MATCH,
  REGEX_TOO_LARGE, /* for the time or the memory */
  REGEX_NOT_UTF8
};

/* Finds the first match in a text. */
enum regex_result regex_find(struct regex *regex, const char *text, struct regex_match *match);

/* Replaces `match`, which the last call found, with the next one in the same text. */
enum regex_result regex_find_next(struct regex *regex, struct regex_match *match);

/* The steps taken since regex_find() was last called. */
size_t regex_work(const struct regex *regex);

#endif
