/* The operators that take a regular expression or wildcards. */
#include "sim/text/characters.h"
#include "sim/text/wildcard.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_operators.h"
#include <stdio.h>
#include <string.h>

struct regex *ps_compile(struct ps_heap *heap, struct ps_value pattern, enum regex_syntax syntax,
                         bool with_case) {
  struct regex_problem problem;
  pattern = ps_to_string(heap, pattern);
  if (!ps_spend(heap, 64 + 16 * ps_size(pattern)))
    return NULL;
  struct regex *regex = regex_compile(ps_chars(pattern), syntax, with_case, &problem);
  if (regex == NULL && problem.clause[0] == '\0')
    ps_out_of_memory(heap);
  else if (regex == NULL && problem.is_unsupported)
    ps_raise(heap, PS_ENDS_TEXT, "The pattern '%.200s' is not supported: %s.", ps_chars(pattern),
             problem.clause);
  else if (regex == NULL)
    ps_raise(heap, PS_ENDS_STATEMENT, "The regular expression '%.200s' is not valid: %s.",
             ps_chars(pattern), problem.clause);
  return regex;
}

static bool has_found(struct ps_heap *heap, enum regex_result result, size_t work) {
  if (result == REGEX_NOT_UTF8)
    ps_raise(heap, PS_ENDS_TEXT, "A pattern is not supported for a text with half a character.");
  return ps_spend(heap, result == REGEX_TOO_LARGE ? SIZE_MAX : work) && result == REGEX_MATCH;
}

bool ps_search(struct ps_heap *heap, struct regex *regex, struct ps_value string,
               struct regex_match *match) {
  if (regex == NULL || !ps_spend(heap, 16 + ps_size(string)))
    return false;
  enum regex_result result = regex_find(regex, ps_chars(string), match);
  return has_found(heap, result, regex_work(regex));
}

static bool search_again(struct ps_heap *heap, struct regex *regex, struct regex_match *match) {
  size_t before = regex_work(regex);
  enum regex_result result = regex_find_next(regex, match);
  return has_found(heap, result, regex_work(regex) - before);
}

static bool is_like(struct ps_heap *heap, struct ps_value name, struct ps_value pattern,
                    bool with_case) {
  enum { MOST_WORK = 50000000 };
  struct wildcard wildcard = {.pattern = ps_chars(ps_to_string(heap, pattern)),
                              .with_case = with_case,
                              .most_work = MOST_WORK};
  const char *problem = wildcard_problem(wildcard.pattern);
  if (problem != NULL)
    ps_raise(heap, PS_ENDS_STATEMENT, "The pattern '%.200s' is not valid: %s.", wildcard.pattern,
             problem);
  bool matches = problem == NULL && wildcard_matches(&wildcard, ps_chars(name));
  return ps_spend(heap, wildcard.work > MOST_WORK
                            ? SIZE_MAX
                            : 16 + strlen(wildcard.pattern) + wildcard.work) &&
         matches;
}

bool ps_is_like(struct ps_heap *heap, struct ps_value name, struct ps_value pattern) {
  return is_like(heap, name, pattern, false);
}

static struct ps_value select_like(struct ps_heap *heap, int operation, struct ps_value left,
                                   struct ps_value pattern) {
  bool wanted = operation % PS_WITH_CASE == PS_LIKE, with_case = operation >= PS_WITH_CASE;
  if (left.type != PS_ARRAY)
    return ps_bool(is_like(heap, ps_to_string(heap, left), pattern, with_case) == wanted);
  struct ps_value selected = ps_array(heap);
  for (size_t i = 0; i < ps_count(left) && heap->fault == 0; i++) {
    struct ps_value string = ps_to_string(heap, ps_item(left, i));
    if (is_like(heap, string, pattern, with_case) == wanted)
      ps_append(heap, selected, string);
  }
  return selected;
}

static struct ps_value table_of_groups(struct ps_heap *heap, const struct regex *regex,
                                       const struct regex_match *match) {
  struct ps_value table = ps_table(heap);
  for (size_t i = regex_group_count(regex); i-- > 0;) {
    const char *name = regex_group_name(regex, i);
    if (match->end[i] != NULL)
      ps_store(heap, table, *name == '\0' ? ps_integer((int64_t)i) : ps_string(heap, name),
               ps_substring(heap, match->start[i], match->end[i]));
  }
  return table;
}

/* -like has no `matches`, and selects the items as strings. */
static struct ps_value select_matching(struct ps_heap *heap, struct regex *regex, bool wanted,
                                       struct ps_value left, struct ps_value *matches) {
  struct regex_match match;
  if (left.type != PS_ARRAY) {
    bool found = ps_search(heap, regex, ps_to_string(heap, left), &match);
    if (found && matches != NULL)
      *matches = table_of_groups(heap, regex, &match);
    return ps_bool(found == wanted);
  }
  struct ps_value selected = ps_array(heap);
  for (size_t i = 0; i < ps_count(left) && heap->fault == 0; i++) {
    struct ps_value string = ps_to_string(heap, ps_item(left, i));
    if (ps_search(heap, regex, string, &match) == wanted)
      ps_append(heap, selected, matches == NULL ? string : ps_item(left, i));
  }
  return selected;
}

/* Reads what follows a $ in a replacement: &, 1, {1} or {name}.  Returns the group's number, or -1.
 */
static int take_group(const struct regex *regex, const char **text) {
  bool is_braced = **text == '{';
  const char *name = *text + is_braced;
  size_t length = is_braced ? strcspn(name, "}") : strspn(name, "0123456789");
  if (**text == '&') {
    ++*text;
    return 0;
  }
  for (; length > 1 && name[0] == '0' && character_is_digit((unsigned char)name[1]); length--)
    name++;
  for (size_t i = 0; i < regex_group_count(regex) && length > 0; i++) {
    char number[24];
    (void)snprintf(number, sizeof number, "%d", (int)i);
    const char *own =
        character_is_digit((unsigned char)*name) ? number : regex_group_name(regex, i);
    if (strlen(own) == length && memcmp(own, name, length) == 0 &&
        (!is_braced || name[length] == '}')) {
      *text = name + length + is_braced;
      return (int)i;
    }
  }
  return -1;
}

static void add_replacement(struct ps_heap *heap, const struct regex *regex,
                            const struct regex_match *match, const char *text, struct text *out) {
  while (*text != '\0' && out->used <= PS_STRING_MAX) {
    char c = *text++;
    int group = c == '$' ? take_group(regex, &text) : -1;
    if (group < 0 && c == '$' && *text != '\0' && strchr("`'+_", *text) != NULL)
      ps_raise(heap, PS_ENDS_TEXT, "The console does not support $%c in a replacement.", *text);
    if (group < 0) {
      text += c == '$' && *text == '$';
      text_add_n(out, &c, 1);
    } else if (match->end[group] != NULL) {
      text_add_n(out, match->start[group], (size_t)(match->end[group] - match->start[group]));
    }
  }
}

static struct ps_value replace(struct ps_heap *heap, struct regex *regex, struct ps_value string,
                               struct ps_value replacement, bool is_literal) {
  struct text text = {0};
  struct regex_match match;
  const char *rest = ps_chars(string);
  for (bool found = ps_search(heap, regex, string, &match);
       found && ps_spend(heap, ps_size(replacement)); found = search_again(heap, regex, &match)) {
    text_add_n(&text, rest, (size_t)(match.start[0] - rest));
    if (is_literal)
      ps_print(replacement, &text);
    else
      add_replacement(heap, regex, &match, ps_chars(replacement), &text);
    rest = match.end[0];
  }
  text_add(&text, rest);
  return ps_take_text(heap, &text);
}

/* Appends at most `most` parts, not counting the groups of the separator; 0 is no limit. */
static void split(struct ps_heap *heap, struct regex *regex, struct ps_value string, int32_t most,
                  struct ps_value parts) {
  struct regex_match match;
  const char *rest = ps_chars(string);
  for (bool found = ps_search(heap, regex, string, &match); found && --most != 0;
       found = search_again(heap, regex, &match)) {
    ps_append(heap, parts, ps_substring(heap, rest, match.start[0]));
    for (size_t i = 1; i < regex_group_count(regex); i++)
      if (match.end[i] != NULL)
        ps_append(heap, parts, ps_substring(heap, match.start[i], match.end[i]));
    rest = match.end[0];
  }
  ps_append(heap, parts, ps_string(heap, rest));
}

static struct ps_value edit_each(struct ps_heap *heap, bool is_split, struct regex *regex,
                                 struct ps_value left, struct ps_value right) {
  struct ps_value second = ps_item(right, 1), results = ps_array(heap);
  int32_t most = is_split ? ps_need_int(heap, second) : 0;
  if (ps_count(right) > 2 || most < 0 || second.type == PS_BLOCK ||
      ps_item(right, 0).type == PS_BLOCK)
    return ps_raise(heap, PS_ENDS_TEXT, "In the console, %s.",
                    is_split ? "-split takes a pattern, and perhaps the greatest number of parts"
                             : "-replace takes a pattern, and perhaps the text that replaces it");
  for (size_t i = 0; i < (left.type == PS_NULL ? 1 : ps_count(left)) && heap->fault == 0; i++) {
    struct ps_value string = ps_to_string(heap, ps_item(left, i));
    if (is_split)
      split(heap, regex, string, most, results);
    else
      ps_append(heap, results, replace(heap, regex, string, ps_to_string(heap, second), false));
  }
  return is_split || left.type == PS_ARRAY ? results : ps_item(results, 0);
}

struct ps_value ps_apply_pattern(struct ps_heap *heap, int operation, struct ps_value left,
                                 struct ps_value right, struct ps_value *matches) {
  int plain = operation % PS_WITH_CASE;
  if (plain == PS_LIKE || plain == PS_NOTLIKE)
    return select_like(heap, operation, left, right);
  bool edits = plain <= PS_REPLACE;
  struct regex *regex =
      ps_compile(heap, edits ? ps_item(right, 0) : right, REGEX_EXPRESSION, operation != plain);
  struct ps_value result = edits ? edit_each(heap, plain == PS_SPLIT, regex, left, right)
                                 : select_matching(heap, regex, plain == PS_MATCH, left, matches);
  regex_free(regex);
  return result;
}

struct ps_value ps_replace_text(struct ps_heap *heap, struct ps_value string, struct ps_value old,
                                struct ps_value replacement) {
  struct regex *regex = ps_compile(heap, old, REGEX_LITERAL, true);
  struct ps_value result = replace(heap, regex, string, replacement, true);
  regex_free(regex);
  return result;
}

struct ps_value ps_split_text(struct ps_heap *heap, struct ps_value string,
                              struct ps_value separator, enum regex_syntax syntax) {
  struct ps_value parts = ps_array(heap);
  struct regex *regex = ps_compile(heap, separator, syntax, true);
  split(heap, regex, string, ps_size(separator) == 0 ? 1 : 0, parts);
  regex_free(regex);
  return parts;
}
