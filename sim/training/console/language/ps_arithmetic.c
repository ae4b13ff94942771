/* +, -, *, /, % and the range operator. */
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_time.h"
#include <math.h>

static double calculate_real(enum ps_operator operation, double a, double b) {
  switch (operation) {
  case PS_ADD:
    return a + b;
  case PS_SUBTRACT:
    return a - b;
  case PS_MULTIPLY:
    return a * b;
  case PS_DIVIDE:
    return a / b;
  default:
    return fmod(a, b);
  }
}

/* Returns false if the result is no whole number of 64 bits. */
static bool calculate_whole(enum ps_operator operation, int64_t a, int64_t b, int64_t *result) {
  uint64_t x = (uint64_t)a, y = (uint64_t)b;
  switch (operation) {
  case PS_ADD:
    *result = (int64_t)(x + y);
    return (b < 0) == (*result < a);
  case PS_SUBTRACT:
    *result = (int64_t)(x - y);
    return (b > 0) == (*result < a);
  case PS_MULTIPLY:
    *result = (int64_t)(x * y);
    return a == 0 || (a == -1 ? b != INT64_MIN : *result / a == b);
  case PS_DIVIDE:
    *result = b == -1 ? (int64_t)(0 - x) : a / b;
    return b == -1 ? a != INT64_MIN : a % b == 0;
  default:
    *result = b == -1 ? 0 : a % b;
    return true;
  }
}

/* A result that does not fit the type of its operands becomes a double. */
static struct ps_value calculate_numbers(struct ps_heap *heap, enum ps_operator operation,
                                         struct ps_value a, struct ps_value b) {
  int64_t whole = 0;
  if (a.type == PS_DOUBLE || b.type == PS_DOUBLE)
    return ps_double(calculate_real(operation, ps_real(a), ps_real(b)));
  if (operation >= PS_DIVIDE && b.integer == 0)
    return ps_raise(heap, PS_ENDS_STATEMENT, "Attempted to divide by zero.");
  if (!calculate_whole(operation, a.integer, b.integer, &whole))
    return ps_double(calculate_real(operation, ps_real(a), ps_real(b)));
  if (a.type == PS_LONG || b.type == PS_LONG)
    return ps_long(whole);
  return ps_integer(whole).type == PS_INT ? ps_integer(whole) : ps_double((double)whole);
}

static struct ps_value not_defined(struct ps_heap *heap, enum ps_operator operation,
                                   struct ps_value left, struct ps_value right) {
  return ps_raise(heap, PS_ENDS_STATEMENT, "The operation [%s] %c [%s] is not defined.",
                  ps_short_type_name(left), "+-*/%"[operation - PS_ADD], ps_short_type_name(right));
}

static struct ps_value calculate_time(struct ps_heap *heap, enum ps_operator operation,
                                      struct ps_value left, struct ps_value right) {
  struct ps_value span;
  if (operation == PS_SUBTRACT && left.type == PS_DATE && right.type == PS_DATE)
    return ps_span(left.integer - right.integer);
  if (left.type == PS_SPAN && operation == PS_DIVIDE && right.type == PS_SPAN)
    return ps_double((double)left.integer / (double)right.integer);
  if (left.type == PS_SPAN && (operation == PS_MULTIPLY || operation == PS_DIVIDE) &&
      ps_is_number(right))
    return ps_move_time(heap, ps_span(0),
                        calculate_real(operation, (double)left.integer, ps_real(right)), 1);
  if (operation > PS_SUBTRACT || !ps_try_like(ps_span(0), right, &span))
    return not_defined(heap, operation, left, right);
  int64_t sign = operation == PS_ADD ? 1 : -1, seconds = span.integer / PS_SECOND;
  left = ps_move_time(heap, left, (double)(sign * seconds), PS_SECOND);
  return ps_move_time(heap, left, (double)(sign * (span.integer % PS_SECOND)), 1);
}

static void add_entries(struct ps_heap *heap, struct ps_value table, struct ps_value from) {
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(from, i)) != NULL && heap->fault == 0; i++) {
    if (ps_find(table, entry->key) != NULL)
      ps_raise(heap, PS_ENDS_STATEMENT, "Both hash tables have the key '%s'.",
               ps_chars(ps_to_string(heap, entry->key)));
    ps_store(heap, table, entry->key, entry->value);
  }
}

static struct ps_value concatenate(struct ps_heap *heap, struct ps_value left,
                                   struct ps_value right) {
  struct text text = {0};
  if (left.type == PS_STRING) {
    ps_print(left, &text);
    ps_print(right, &text);
    return ps_take_text(heap, &text);
  }
  if (left.type == PS_ARRAY) {
    struct ps_value array = ps_array(heap);
    ps_append_all(heap, array, left);
    ps_append_all(heap, array, right);
    return array;
  }
  if (right.type != PS_TABLE)
    return ps_raise(heap, PS_ENDS_STATEMENT, "Only a hash table can be added to a hash table.");
  struct ps_value table = ps_table(heap);
  add_entries(heap, table, left);
  add_entries(heap, table, right);
  return table;
}

static struct ps_value repeat(struct ps_heap *heap, struct ps_value left, int32_t times) {
  struct text text = {0};
  if (times < 0)
    return ps_raise(heap, PS_ENDS_STATEMENT, "Nothing can be repeated %d times.", (int)times);
  if (left.type == PS_STRING) {
    for (; times > 0 && ps_size(left) > 0 && text.used <= PS_STRING_MAX && !text.failed; times--)
      ps_print(left, &text);
    return ps_take_text(heap, &text);
  }
  struct ps_value array = ps_array(heap);
  for (; times > 0 && ps_count(left) > 0 && heap->fault == 0; times--)
    ps_append_all(heap, array, left);
  return array;
}

static struct ps_value range(struct ps_heap *heap, struct ps_value left, struct ps_value right) {
  struct ps_value number;
  if (left.type == PS_STRING && right.type == PS_STRING && !ps_try_number(left, &number))
    return ps_raise(heap, PS_ENDS_TEXT, "The console has no ranges of letters.");
  int64_t first = ps_need_int(heap, left), last = ps_need_int(heap, right);
  struct ps_value array = ps_array(heap);
  for (int64_t i = first; heap->fault == 0; i += first < last ? 1 : -1) {
    ps_append(heap, array, ps_integer(i));
    if (i == last)
      break;
  }
  return array;
}

struct ps_value ps_calculate(struct ps_heap *heap, enum ps_operator operation, struct ps_value left,
                             struct ps_value right) {
  bool is_sequence = left.type == PS_STRING || left.type == PS_ARRAY;
  if (operation == PS_RANGE)
    return range(heap, left, right);
  if (left.type == PS_NULL && (operation == PS_ADD || operation == PS_MULTIPLY))
    return operation == PS_ADD ? right : ps_null();
  if (operation == PS_ADD && (is_sequence || left.type == PS_TABLE))
    return concatenate(heap, left, right);
  if (operation == PS_MULTIPLY && is_sequence && !ps_is_character(left))
    return repeat(heap, left, ps_need_int(heap, right));
  if (left.type == PS_SPAN || left.type == PS_DATE)
    return calculate_time(heap, operation, left, right);
  if (left.type > PS_STRING || (operation == PS_MULTIPLY && !ps_is_number(left)))
    return not_defined(heap, operation, left, right);
  struct ps_value a = ps_need_number(heap, left), b = ps_need_number(heap, right);
  struct ps_value result = calculate_numbers(heap, operation, a, b);
  bool stays_enum = left.type == PS_ENUM && result.type == PS_INT && operation <= PS_SUBTRACT;
  return stays_enum ? ps_enum(left.enumeration, result.integer) : result;
}
