#ifndef SIM_TEXT_WILDCARD_H
#define SIM_TEXT_WILDCARD_H
/* PowerShell's wildcards: *, ?, [a-c] and the backtick.  The work is at most pattern times text. */
#include <stdbool.h>
#include <stddef.h>

struct wildcard {
  const char *pattern;
  bool with_case;
  /* For the names of the scenario language, which have their own rule of case, and no sets. */
  bool (*is_same)(const char *a, const char *b);
  const char *escapable;  /* the characters that a backtick makes literal; NULL: all */
  size_t work, most_work; /* steps so far; after `most_work`, unless it is 0, nothing matches */
};

/* What is wrong with the sets of a pattern, such as "a ] is missing"; or NULL. */
const char *wildcard_problem(const char *pattern);

/* Whether the whole text matches.  An invalid set matches nothing. */
bool wildcard_matches(struct wildcard *wildcard, const char *text);

#endif
