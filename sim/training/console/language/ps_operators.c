/* Chooses the operation, and has the comparisons. */
#include "sim/training/console/language/ps_operators.h"
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"

int ps_find_operator(const char *word) {
  static const char *const words[] = {[PS_AND] = "and",
                                      "or",
                                      "xor",
                                      "band",
                                      "bor",
                                      "join",
                                      "split",
                                      "replace",
                                      "eq",
                                      "ne",
                                      "gt",
                                      "ge",
                                      "lt",
                                      "le",
                                      "like",
                                      "notlike",
                                      "match",
                                      "notmatch",
                                      "contains",
                                      "notcontains",
                                      "in",
                                      "notin",
                                      [PS_FORMAT] = "f",
                                      [PS_NOT] = "not"};
  char prefix = text_lower(*word);
  for (int i = PS_AND; i <= PS_NOT; i++) {
    if (words[i] != NULL && utf8_same_name(word, words[i]))
      return i;
    if (i >= PS_SPLIT && i <= PS_NOTIN && (prefix == 'c' || prefix == 'i') &&
        utf8_same_name(word + 1, words[i]))
      return prefix == 'c' ? i + PS_WITH_CASE : i;
  }
  return PS_NO_OPERATOR;
}

enum { UNORDERED = 2, INCOMPARABLE = 3 }; /* beside -1, 0 and 1; the first is for NaN */

static int compare_numbers(struct ps_value a, struct ps_value b) {
  if (a.type != PS_DOUBLE && b.type != PS_DOUBLE)
    return (a.integer > b.integer) - (a.integer < b.integer);
  double x = ps_real(a), y = ps_real(b);
  return x < y ? -1 : x > y ? 1 : x == y ? 0 : UNORDERED;
}

/* $null is greater than negative numbers, and less than everything else. */
static int compare_with_null(struct ps_value value) {
  return value.type == PS_NULL ? 0 : ps_is_number(value) && ps_real(value) < 0 ? -1 : 1;
}

static int compare(struct ps_heap *heap, struct ps_value left, struct ps_value right,
                   bool with_case) {
  struct ps_value converted;
  /* A cluster's objects count as their names, as in $group.OwnerNode -eq 'NODE1'. */
  if (left.type == PS_OBJECT && right.type == PS_STRING && ps_describe(left).text != NULL)
    left = ps_map_of(left)->text;
  if (!ps_spend(heap, 8 + ps_size(left) + ps_size(right)))
    return INCOMPARABLE;
  if (left.type == PS_NULL || right.type == PS_NULL)
    return right.type == PS_NULL ? compare_with_null(left) : -compare_with_null(right);
  if (ps_is_character(left) && ps_is_number(right))
    return compare_numbers(ps_integer(left.integer), right);
  if (left.type == PS_STRING)
    return utf8_collate(ps_chars(left), ps_chars(ps_to_string(heap, right)), with_case);
  if (left.type == PS_BOOL)
    return (int)left.integer - ps_is_true(right);
  if (ps_is_number(left))
    return ps_try_number(right, &converted) ? compare_numbers(left, converted) : INCOMPARABLE;
  if (left.type <= PS_DATE && ps_try_like(left, right, &converted))
    return compare_numbers(left, converted);
  return ps_same_key(left, right) ? 0 : INCOMPARABLE;
}

bool ps_equal(struct ps_heap *heap, struct ps_value left, struct ps_value right, bool with_case) {

  return compare(heap, left, right, with_case) == 0;
}

int ps_sort_order(struct ps_heap *heap, struct ps_value left, struct ps_value right,
                  bool with_case) {
  int order = compare(heap, left, right, with_case);
  if (order == INCOMPARABLE && heap->fault == 0)
    order = compare(heap, ps_to_string(heap, left), ps_to_string(heap, right), with_case);
  return order >= UNORDERED ? 0 : order;
}

static bool is_in_relation(struct ps_heap *heap, int operation, struct ps_value left,
                           struct ps_value right, bool with_case) {
  if (operation == PS_EQ || operation == PS_NE)
    return ps_equal(heap, left, right, with_case) == (operation == PS_EQ);
  int order = compare(heap, left, right, with_case);
  if (order == INCOMPARABLE)
    ps_raise(heap, PS_ENDS_STATEMENT, "Cannot compare '%s' with '%s'.",
             ps_chars(ps_to_string(heap, left)), ps_chars(ps_to_string(heap, right)));
  if (order == 0)
    return operation == PS_GE || operation == PS_LE;
  return order == (operation == PS_GT || operation == PS_GE ? 1 : -1);
}

/* With an array on the left, a comparison selects its items. */
static struct ps_value relate(struct ps_heap *heap, int operation, struct ps_value left,
                              struct ps_value right, bool with_case) {
  if (left.type != PS_ARRAY)
    return ps_bool(is_in_relation(heap, operation, left, right, with_case));
  struct ps_value selected = ps_array(heap);
  for (size_t i = 0; i < ps_count(left) && heap->fault == 0; i++)
    if (is_in_relation(heap, operation, ps_item(left, i), right, with_case))
      ps_append(heap, selected, ps_item(left, i));
  return selected;
}

static bool contains(struct ps_heap *heap, struct ps_value items, struct ps_value wanted,
                     bool with_case) {
  for (size_t i = 0; i < ps_count(items) && heap->fault == 0; i++)
    if (ps_equal(heap, ps_item(items, i), wanted, with_case))
      return true;
  return items.type == PS_NULL && wanted.type == PS_NULL;
}

static struct ps_value join(struct ps_heap *heap, struct ps_value items,
                            struct ps_value separator) {
  struct text text = {0};
  separator = ps_to_string(heap, separator);
  for (size_t i = 0; i < ps_count(items) && !text.failed; i++) {
    ps_print(i == 0 ? ps_null() : separator, &text);
    struct ps_value item = ps_item(items, i);
    if (item.type == PS_DATE)
      ps_print_local(item, &text);
    else
      (items.type == PS_ARRAY ? ps_print_item : ps_print)(item, &text);
  }
  return ps_take_text(heap, &text);
}

static struct ps_value combine_bits(struct ps_heap *heap, int operation, struct ps_value left,
                                    struct ps_value right) {
  int64_t a = 0, b = 0;
  if (!ps_to_integer(left, &a) || !ps_to_integer(right, &b))
    return ps_raise(heap, PS_ENDS_STATEMENT, "-band and -bor need whole numbers.");
  int64_t bits = operation == PS_BAND ? a & b : a | b;
  if (left.type == PS_ENUM)
    return ps_enum(left.enumeration, bits);
  bool is_short =
      ps_need_number(heap, left).type == PS_INT && ps_need_number(heap, right).type == PS_INT;
  return is_short ? ps_integer(bits) : ps_long(bits);
}

struct ps_value ps_operate(struct ps_heap *heap, int operation, struct ps_value left,
                           struct ps_value right, struct ps_value *matches) {
  int plain = operation % PS_WITH_CASE;
  bool with_case = operation != plain;
  switch (plain) {
  case PS_XOR:
    return ps_bool(ps_is_true(left) != ps_is_true(right));
  case PS_BAND:
  case PS_BOR:
    return combine_bits(heap, plain, left, right);
  case PS_JOIN:
    return join(heap, left, right);
  case PS_CONTAINS:
  case PS_NOTCONTAINS:
    return ps_bool(contains(heap, left, right, with_case) == (plain == PS_CONTAINS));
  case PS_IN:
  case PS_NOTIN:
    return ps_bool(contains(heap, right, left, with_case) == (plain == PS_IN));
  case PS_FORMAT:
    return ps_format(heap, ps_to_string(heap, left), right);
  default:
    if (plain >= PS_ADD)
      return ps_calculate(heap, (enum ps_operator)plain, left, right);
    if (plain >= PS_EQ && plain <= PS_LE)
      return relate(heap, plain, left, right, with_case);
    return ps_apply_pattern(heap, operation, left, right, matches);
  }
}

static struct ps_value split_at_blanks(struct ps_heap *heap, struct ps_value operand) {
  struct ps_value parts = ps_array(heap), blanks = ps_string(heap, "\\s+");
  for (size_t i = 0; i < (operand.type == PS_NULL ? 1 : ps_count(operand)) && heap->fault == 0;
       i++) {
    struct ps_value words =
        ps_split_text(heap, ps_to_string(heap, ps_item(operand, i)), blanks, REGEX_EXPRESSION);
    size_t before = ps_count(parts);
    for (size_t k = 0; k < ps_count(words); k++)
      if (ps_size(ps_item(words, k)) > 0 || (k + 1 == ps_count(words) && ps_count(parts) == before))
        ps_append(heap, parts, ps_item(words, k));
  }
  return parts;
}

struct ps_value ps_operate_on_one(struct ps_heap *heap, int operation, struct ps_value operand) {
  if (operation == PS_NOT)
    return ps_bool(!ps_is_true(operand));
  if (operation == PS_JOIN)
    return join(heap, operand, ps_null());
  if (operation == PS_SPLIT)
    return split_at_blanks(heap, operand);
  if (operation == PS_SUBTRACT && operand.type == PS_SPAN)
    return ps_span(-operand.integer);

  return ps_calculate(heap, (enum ps_operator)operation, ps_integer(0), operand);
}
