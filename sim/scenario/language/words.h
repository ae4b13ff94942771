#ifndef SIM_SCENARIO_LANGUAGE_WORDS_H
#define SIM_SCENARIO_LANGUAGE_WORDS_H
/* A command line as words.  Blanks separate; "..." and '...' hold blanks together (a doubled quote
 * inside is one, as in PowerShell); a quote may start after key= as well.  "A","B" are three words,
 * the second one the comma.  A word that is a lone | is a pipe; @{...} is one word, -Wait:30 are
 * two.  Quotes, dashes and blanks of web pages and word processors count as plain ones. */
#include "sim/scenario/language/quoting.h"
#include <stdbool.h>
#include <stddef.h>

enum { WORDS_MAX = 64, WORDS_TEXT_MAX = 4096, WORDS_LINE_BYTES_MAX = WORDS_TEXT_MAX / 2 };

struct word {
  const char *text;
  size_t column; /* from 1, where it starts in the line */
  bool quoted;   /* it held quotes: "-1" in quotes is no parameter */
  bool listed;   /* it stood in @(...) */
  bool piped;    /* it is the name of an object from a pipeline, and never a pattern */
  size_t
      member; /* where the text continues after its first ")." outside quotes; 0 if it has none */
  /* A cmdlet's list that is too long for `struct words` stays in the line, and begins here. */
  const char *long_list;
};

struct words {
  struct word word[WORDS_MAX];
  size_t count;
  bool drops_result; /* the line has "$null =" or "| Out-Null", which are none of its words */
  bool says_still;   /* "still" follows `check` or `await`, and is none of the words either */
  char text[WORDS_TEXT_MAX];
};

/* NULL, or what is wrong; *column says where. */
const char *words_split(const char *line, struct words *words, size_t *column);

/* The problems that are limits of wsfcsim, and not mistakes. */
bool words_is_limit(const char *problem);

/* Reads the next word of a long list into `out`, which needs as many bytes as the rest of the line.
 * Returns where the list continues, or NULL after its last word. */
const char *words_take_listed(const char *list, char *out, struct word *word);

/* Whether there is a word at this place, from 0, and it is this one. */
bool words_is(const struct words *words, size_t at, const char *text);

/* Whether a line's first word is this one.  If so, `words` has the line's words. */
bool words_begin(const char *line, const char *first, struct words *words);

/* Whether a line is empty or a comment. */
bool words_are_absent(const char *line);

/* The size in bytes of the quotation mark at `p`, if it is `mark` (' or ") or a curly form of it;
 * otherwise 0. */
size_t words_quote_size(const char *p, char mark);

#endif
