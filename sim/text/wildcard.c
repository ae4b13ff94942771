#include "sim/text/wildcard.h"
#include "sim/text/characters.h"
#include <string.h>

static const char *after_escape(const struct wildcard *wildcard, const char *at) {
  return at + (at[0] == '`' && at[1] != '\0' &&
               (wildcard->escapable == NULL || strchr(wildcard->escapable, at[1]) != NULL));
}

static uint32_t take_literal(const struct wildcard *wildcard, const char **at) {
  *at = after_escape(wildcard, *at);
  return utf8_take(at);
}

static bool is_between(uint32_t c, uint32_t first, uint32_t last) {
  return first <= c && c <= last;
}

/* Reads a character or a set of the pattern, and sets `has` if `c` is in it.  Returns its problem,
 * or NULL. */
static const char *take_set(const struct wildcard *wildcard, const char **at, uint32_t c,
                            bool *has) {
  bool is_set = **at == '[';
  *at += is_set;
  do {
    if (**at == '\0')
      return "a ] is missing";
    uint32_t first = take_literal(wildcard, at), last = first;
    if (is_set && **at == '-' && strchr("[]", (*at)[1]) == NULL) {
      ++*at;
      last = take_literal(wildcard, at);
    }
    if (last < first)
      return "a range of characters ends before it begins";
    *has = *has || is_between(c, first, last) ||
           (!wildcard->with_case && (is_between(character_lower(c), first, last) ||
                                     is_between(character_upper(c), first, last)));
  } while (is_set && **at != ']');
  *at += is_set;
  return NULL;
}

const char *wildcard_problem(const char *pattern) {
  const char *problem = NULL;
  bool has = false;
  while (problem == NULL && *pattern != '\0')
    problem = take_set(&(struct wildcard){.with_case = true}, &pattern, 0, &has);
  return problem;
}

static const char *copy_character(const char *at, char character[8]) {
  const char *end = utf8_skip(at, 1);
  memcpy(character, at, (size_t)(end - at));
  return end;
}

/* Steps over one character of the text, and over what stands for it in the pattern. */
static bool take_match(const struct wildcard *wildcard, const char **at, const char **text) {
  char wanted[8] = "", found[8] = "";
  bool has = **at == '?';
  if (wildcard->is_same == NULL)
    return take_set(wildcard, at, utf8_take(text), &has) == NULL && has;
  *at = copy_character(after_escape(wildcard, *at), wanted);
  *text = copy_character(*text, found);
  return has || wildcard->is_same(wanted, found);
}

/* A star takes nothing at first, and one character more each time the rest does not fit. */
bool wildcard_matches(struct wildcard *wildcard, const char *text) {
  const char *at = wildcard->pattern, *star = NULL, *taken = text;
  while (*text != '\0') {
    const char *before = at;
    if (*at == '*') {
      star = ++at;
      taken = text;
      continue;
    }
    bool fits = *at != '\0' && take_match(wildcard, &at, &text);
    wildcard->work += 1 + (size_t)(at - before);
    if ((!fits && star == NULL) ||
        (wildcard->most_work > 0 && wildcard->work > wildcard->most_work))
      return false;
    if (!fits) {
      at = star;
      text = taken = utf8_skip(taken, 1);
    }
  }
  return at[strspn(at, "*")] == '\0';
}
