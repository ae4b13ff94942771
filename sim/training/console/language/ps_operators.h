#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_OPERATORS_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_OPERATORS_H
/* PowerShell's operators.  The left operand decides how the right one is converted. */
#include "sim/text/regex.h"
#include "sim/training/console/language/ps_heap.h"

/* From the lowest precedence to the highest; the parser relies on this order. */
enum ps_operator {
  PS_NO_OPERATOR,
  PS_AND,
  PS_OR,
  PS_XOR,
  PS_BAND,
  PS_BOR,
  PS_JOIN,
  PS_SPLIT,
  PS_REPLACE,
  PS_EQ,
  PS_NE,
  PS_GT,
  PS_GE,
  PS_LT,
  PS_LE,
  PS_LIKE,
  PS_NOTLIKE,
  PS_MATCH,
  PS_NOTMATCH,
  PS_CONTAINS,
  PS_NOTCONTAINS,
  PS_IN,
  PS_NOTIN,
  PS_ADD,
  PS_SUBTRACT,
  PS_MULTIPLY,
  PS_DIVIDE,
  PS_REMAINDER,
  PS_FORMAT,
  PS_RANGE,
  PS_NOT,
  PS_WITH_CASE = 64 /* is added for -ceq and the like */
};

/* The operator with this word after its dash, or PS_NO_OPERATOR. */
int ps_find_operator(const char *word);

/* -match sets `*matches` to the new value of $Matches, if there is one. */
struct ps_value ps_operate(struct ps_heap *heap, int operation, struct ps_value left,
                           struct ps_value right, struct ps_value *matches);

/* +, -, -not, -join or -split before one operand. */
struct ps_value ps_operate_on_one(struct ps_heap *heap, int operation, struct ps_value operand);

/* --- ps_arithmetic.c --- */

struct ps_value ps_calculate(struct ps_heap *heap, enum ps_operator operation, struct ps_value left,
                             struct ps_value right);

/* --- ps_operators.c --- */

bool ps_equal(struct ps_heap *heap, struct ps_value left, struct ps_value right, bool with_case);

/* The order of Sort-Object: values that cannot be compared are ordered by their text. */
int ps_sort_order(struct ps_heap *heap, struct ps_value left, struct ps_value right,
                  bool with_case);

/* --- ps_patterns.c --- */

/* Returns NULL after raising a fault. */
struct regex *ps_compile(struct ps_heap *heap, struct ps_value pattern, enum regex_syntax syntax,
                         bool with_case);

/* Finds the first match in the string. */
bool ps_search(struct ps_heap *heap, struct regex *regex, struct ps_value string,
               struct regex_match *match);

/* Whether the name matches a pattern with wildcards, ignoring case. */
bool ps_is_like(struct ps_heap *heap, struct ps_value name, struct ps_value pattern);

/* -like, -match, -replace, -split and their negations. */
struct ps_value ps_apply_pattern(struct ps_heap *heap, int operation, struct ps_value left,
                                 struct ps_value right, struct ps_value *matches);

/* The methods Replace and Split of a string. */
struct ps_value ps_replace_text(struct ps_heap *heap, struct ps_value string, struct ps_value old,
                                struct ps_value replacement);
struct ps_value ps_split_text(struct ps_heap *heap, struct ps_value string,
                              struct ps_value separator, enum regex_syntax syntax);

/* --- ps_format_string.c --- */

/* Appends what $value.ToString(format) gives. */
void ps_print_formatted(struct ps_heap *heap, struct ps_value value, const char *format,
                        struct text *out);

/* The operator -f. */
struct ps_value ps_format(struct ps_heap *heap, struct ps_value format, struct ps_value arguments);

#endif
