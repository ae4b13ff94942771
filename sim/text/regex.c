#include "sim/text/regex.h"
#include "sim/text/characters.h"
#include "sim/text/regex_dialect.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

enum { STEPS_MAX = 1 << 25, BYTES_PER_STEP = 8, BACKTRACKING_BYTES_MAX = 48 << 20 };

struct regex {
  pcre2_code *code;
  pcre2_match_data *data;
  pcre2_match_context *context;
  uint32_t groups, backreferences;
  size_t places[REGEX_GROUPS_MAX];     /* PCRE2's number for each of .NET's */
  const char *names[REGEX_GROUPS_MAX]; /* by PCRE2's numbers */
  size_t longest_repetition;

  const char *text; /* while it runs */
  size_t length, work, position;
};

/* --- compiling --- */

static bool refuse_pattern(struct regex_problem *problem, const char *clause) {
  (void)snprintf(problem->clause, sizeof problem->clause, "%s", clause);
  problem->is_unsupported = true;
  return false;
}

static bool refuse_place(struct regex_problem *problem, const char *at) {
  problem->is_unsupported = !regex_dialect_lacks_escape(at);
  (void)snprintf(problem->clause, sizeof problem->clause,
                 problem->is_unsupported ? "the console would misread what begins with %.*s"
                                         : "there is no escape %.*s; write \\\\ for a backslash",
                 (int)(utf8_skip(at, 2) - at), at);
  return false;
}

/* The mistakes that .NET does not accept either. */
static bool is_mistake(int error, const char *pattern) {
  return error == PCRE2_ERROR_END_BACKSLASH || error == PCRE2_ERROR_MISSING_SQUARE_BRACKET ||
         error == PCRE2_ERROR_MISSING_CLOSING_PARENTHESIS ||
         error == PCRE2_ERROR_UNMATCHED_CLOSING_PARENTHESIS ||
         (error == PCRE2_ERROR_QUANTIFIER_INVALID && strchr("*+?", pattern[0]) != NULL);
}

static bool compile_code(struct regex *regex, const char *pattern, uint32_t options,
                         struct regex_problem *problem) {
  pcre2_compile_context *context = pcre2_compile_context_create(NULL);
  int error = PCRE2_ERROR_HEAP_FAILED;
  PCRE2_SIZE offset = 0;
  if (context != NULL) {
    pcre2_set_newline(context, PCRE2_NEWLINE_LF);
#if PCRE2_MAJOR > 10 || PCRE2_MINOR >= 43
    pcre2_set_max_varlookbehind(context, 0); /* every build refuses the same patterns */
#endif
    regex->code = pcre2_compile((PCRE2_SPTR)pattern, PCRE2_ZERO_TERMINATED,
                                options | PCRE2_UTF | PCRE2_AUTO_CALLOUT, &error, &offset, context);
  }
  pcre2_compile_context_free(context);
  if (regex->code == NULL && error != PCRE2_ERROR_HEAP_FAILED) {
    (void)pcre2_get_error_message(error, (PCRE2_UCHAR *)problem->clause, sizeof problem->clause);
    problem->is_unsupported = !is_mistake(error, pattern);
  }
  return regex->code != NULL;
}

/* Gives the named groups the highest numbers, as .NET does. */
static bool number_groups(struct regex *regex, bool has_numbered_reference,
                          struct regex_problem *problem) {
  uint32_t named = 0, entry_size = 0;
  PCRE2_SPTR entry = NULL;
  pcre2_pattern_info(regex->code, PCRE2_INFO_CAPTURECOUNT, &regex->groups);
  pcre2_pattern_info(regex->code, PCRE2_INFO_BACKREFMAX, &regex->backreferences);
  pcre2_pattern_info(regex->code, PCRE2_INFO_NAMECOUNT, &named);
  pcre2_pattern_info(regex->code, PCRE2_INFO_NAMEENTRYSIZE, &entry_size);
  pcre2_pattern_info(regex->code, PCRE2_INFO_NAMETABLE, (void *)&entry);
  if (++regex->groups > REGEX_GROUPS_MAX)
    return refuse_pattern(problem, "it has too many groups for the console");
  if (named > 0 && has_numbered_reference)
    return refuse_pattern(problem, "beside a named group, the console needs \\k<name> and not \\1");
  for (uint32_t i = 0; i < named; i++, entry += entry_size)
    regex->names[entry[1]] = (const char *)entry + 2;
  size_t next_plain = 0, next_named = regex->groups - named;
  for (size_t place = 0; place < regex->groups; place++)
    regex->places[regex->names[place] == NULL ? next_plain++ : next_named++] = place;
  return true;
}

/* PCRE2 calls this before each item of the pattern.  An item such as \w+, \w{99} or \1 reads many
 * characters, also when it fails. */
static int count_step(pcre2_callout_block *block, void *data) {
  struct regex *regex = data;
  size_t now = block->current_position, bytes = regex->longest_repetition;
  bytes += now > regex->position ? now - regex->position : 0;
  for (size_t i = 1; regex->backreferences > 0 && i < block->capture_top; i++)
    bytes += block->offset_vector[2 * i + 1] - block->offset_vector[2 * i];
  regex->position = now;
  regex->work += 1 + bytes / BYTES_PER_STEP;
  return regex->work < STEPS_MAX ? 0 : PCRE2_ERROR_CALLOUT;
}

static bool prepare_matching(struct regex *regex) {
  regex->data = pcre2_match_data_create(regex->groups, NULL);
  regex->context = pcre2_match_context_create(NULL);
  if (regex->data == NULL || regex->context == NULL)
    return false;
  pcre2_set_callout(regex->context, count_step, regex);
  pcre2_set_match_limit(regex->context, UINT32_MAX);
  /* A limit in bytes would allow more in WebAssembly, where PCRE2's frames are smaller. */
  pcre2_set_depth_limit(regex->context, BACKTRACKING_BYTES_MAX / (128 + 16 * regex->groups));
  return true;
}

struct regex *regex_compile(const char *pattern, enum regex_syntax syntax, bool with_case,
                            struct regex_problem *problem) {
  struct regex *regex = calloc(1, sizeof *regex);
  struct adapted_pattern adapted = {0};
  const char *misread = NULL;
  uint32_t options = PCRE2_LITERAL;
  *problem = (struct regex_problem){"", false};
  if (syntax == REGEX_EXPRESSION) {
    misread = regex_dialect_adapt(pattern, with_case, &adapted);
    pattern = text_get(&adapted.text);
    options = PCRE2_UCP | PCRE2_ALT_BSUX | PCRE2_ALT_CIRCUMFLEX;
  }
  bool ok = regex != NULL && !adapted.text.failed &&
            (misread == NULL || refuse_place(problem, misread)) &&
            compile_code(regex, pattern, options | (with_case ? 0 : PCRE2_CASELESS), problem) &&
            number_groups(regex, adapted.has_numbered_reference, problem) &&
            prepare_matching(regex);
  text_free(&adapted.text);
  if (!ok) {
    regex_free(regex);
    return NULL;
  }
  regex->longest_repetition = adapted.longest_repetition;
  return regex;
}

void regex_free(struct regex *regex) {
  if (regex == NULL)
    return;
  pcre2_code_free(regex->code);
  pcre2_match_data_free(regex->data);
  pcre2_match_context_free(regex->context);
  free(regex);
}

size_t regex_group_count(const struct regex *regex) {
  return regex->groups;
}

const char *regex_group_name(const struct regex *regex, size_t group) {
  const char *name = regex->names[regex->places[group]];
  return name != NULL ? name : "";
}

/* --- matching --- */

size_t regex_work(const struct regex *regex) {
  return regex->work;
}

static enum regex_result search(struct regex *regex, size_t start, uint32_t options,
                                struct regex_match *match) {
  regex->position = start;
  int status = pcre2_match(regex->code, (PCRE2_SPTR)regex->text, regex->length, start, options,
                           regex->data, regex->context);
  if (status <= PCRE2_ERROR_UTF8_ERR1 && status >= PCRE2_ERROR_UTF8_ERR21)
    return REGEX_NOT_UTF8;
  if (status < 0)
    return status == PCRE2_ERROR_NOMATCH ? REGEX_NO_MATCH : REGEX_TOO_LARGE;
  const PCRE2_SIZE *bounds = pcre2_get_ovector_pointer(regex->data);
  *match = (struct regex_match){.start = {NULL}};
  for (size_t i = 0; i < regex->groups; i++) {
    const PCRE2_SIZE *own = bounds + 2 * regex->places[i];
    match->start[i] = own[0] == PCRE2_UNSET ? NULL : regex->text + own[0];
    match->end[i] = own[0] == PCRE2_UNSET ? NULL : regex->text + own[1];
  }
  return REGEX_MATCH;
}

enum regex_result regex_find(struct regex *regex, const char *text, struct regex_match *match) {
  regex->text = text;
  regex->length = strlen(text);
  regex->work = regex->length / BYTES_PER_STEP;
  return search(regex, 0, 0, match);
}

enum regex_result regex_find_next(struct regex *regex, struct regex_match *match) {
  const char *rest = match->end[0];
  if (match->start[0] == rest && utf8_take(&rest) == 0)
    return REGEX_NO_MATCH;
  return search(regex, (size_t)(rest - regex->text), PCRE2_NO_UTF_CHECK, match);
}
