/* The methods of .NET that the console has. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_time.h"
#include <math.h>
#include <string.h>

/* `variant` tells apart the methods that share a function. */
struct call {
  struct ps_heap *heap;
  const char *name;
  struct ps_value self, first, second;
  size_t count;
  int64_t variant;
};

static struct ps_value first_text(const struct call *call) {
  return ps_to_string(call->heap, call->first);
}

static struct ps_value refuse_argument(const struct call *call, const char *wanted) {
  return ps_raise(call->heap, PS_ENDS_STATEMENT, "The method %s needs %s.", call->name, wanted);
}

/* --- any value --- */

static struct ps_value to_string(const struct call *call) {
  struct text text = {0};
  if (call->self.type == PS_OBJECT && ps_map_of(call->self)->type_name.type == PS_NULL)
    return ps_string(call->heap, "");
  ps_print_formatted(call->heap, call->self, ps_chars(first_text(call)), &text);
  return ps_take_text(call->heap, &text);
}

static struct ps_value get_type(const struct call *call) {
  struct ps_value type = ps_own_object(call->heap, "System.RuntimeType", "Name,FullName");
  struct ps_value name = ps_string(call->heap, ps_type_name(call->self));
  ps_put(call->heap, type, "Name", ps_string(call->heap, ps_short_type_name(call->self)));
  ps_put(call->heap, type, "FullName", name);
  if (type.type == PS_OBJECT) {
    ps_map_of(type)->text = ps_map_of(type)->identity = name;
    ps_map_of(type)->is_partial = true;
  }
  return type;
}

/* --- strings --- */

enum { AT_START = 1, AT_END = 2, ANYWHERE = 4, POSITION = 8 };

static struct ps_value change_case(const struct call *call) {
  struct text text = {0};
  for (const char *p = ps_chars(call->self); *p != '\0';)
    utf8_add(&text, (call->variant != 0 ? character_upper : character_lower)(utf8_take(&p)));
  return ps_take_text(call->heap, &text);
}

static bool is_trimmed(const struct call *call, const char *set, uint32_t c) {
  if (*set == '\0')
    return character_is_blank(c);
  while (*set != '\0' && ps_spend(call->heap, 1))
    if (utf8_take(&set) == c)
      return true;
  return false;
}

static struct ps_value trim(const struct call *call) {
  const char *p = ps_chars(call->self), *start = NULL, *end = p, *set = ps_chars(first_text(call));
  while (*p != '\0') {
    const char *at = p;
    if (!is_trimmed(call, set, utf8_take(&p))) {
      start = start == NULL ? at : start;
      end = p;
    }
  }
  if (start == NULL)
    return ps_string(call->heap, "");
  return ps_substring(call->heap, (call->variant & AT_START) != 0 ? start : ps_chars(call->self),
                      (call->variant & AT_END) != 0 ? end : p);
}

static struct ps_value find_text(const struct call *call) {
  struct ps_value wanted = first_text(call);
  const char *text = ps_chars(call->self);
  size_t size = ps_size(call->self), length = ps_size(wanted);
  struct regex_match match;
  if (call->variant <= AT_END)
    return ps_bool(length <= size && memcmp(text + (call->variant == AT_END ? size - length : 0),
                                            ps_chars(wanted), length) == 0);
  struct regex *regex = ps_compile(call->heap, wanted, REGEX_LITERAL, true);
  bool found = ps_search(call->heap, regex, call->self, &match);
  regex_free(regex);
  if (call->variant == ANYWHERE)
    return ps_bool(found);
  return ps_integer(found ? (int64_t)(utf8_length(text) - utf8_length(match.start[0])) : -1);
}

static struct ps_value substring(const struct call *call) {
  int64_t length = (int64_t)utf8_length(ps_chars(call->self));
  int64_t start = ps_need_int(call->heap, call->first);
  int64_t count = call->count == 2 ? ps_need_int(call->heap, call->second) : length - start;
  if (start < 0 || count < 0 || start + count > length)
    return refuse_argument(call, "a start and a length within the string");
  const char *first = utf8_skip(ps_chars(call->self), (size_t)start);
  return ps_substring(call->heap, first, utf8_skip(first, (size_t)count));
}

static struct ps_value replace_method(const struct call *call) {
  struct ps_value old = first_text(call);
  if (ps_size(old) == 0)
    return refuse_argument(call, "a text to look for that is not empty");
  return ps_replace_text(call->heap, call->self, old, ps_to_string(call->heap, call->second));
}

static struct ps_value split_method(const struct call *call) {
  if (call->first.type == PS_NULL)
    return ps_split_text(call->heap, call->self, ps_string(call->heap, "\\s"), REGEX_EXPRESSION);
  return ps_split_text(call->heap, call->self, first_text(call), REGEX_LITERAL);
}

static struct ps_value pad(const struct call *call) {
  struct text text = {0};
  struct ps_value filler =
      call->count == 2 ? ps_to_string(call->heap, call->second) : ps_string(call->heap, " ");
  int32_t width = ps_need_int(call->heap, call->first);
  if (width < 0 || width > PS_STRING_MAX || utf8_length(ps_chars(filler)) != 1)
    return refuse_argument(call, "a width, and perhaps one character");
  ps_print(call->variant == AT_END ? call->self : ps_null(), &text);
  for (size_t i = utf8_length(ps_chars(call->self)); i < (size_t)width; i++)
    ps_print(filler, &text);
  ps_print(call->variant == AT_END ? ps_null() : call->self, &text);
  return ps_take_text(call->heap, &text);
}

static struct ps_value is_empty(const struct call *call) {
  const char *p = ps_chars(first_text(call));
  uint32_t c = utf8_take(&p);
  while (call->variant != 0 && character_is_blank(c))
    c = utf8_take(&p);
  return ps_bool(c == 0);
}

static struct ps_value join_method(const struct call *call) {
  return ps_operate(call->heap, PS_JOIN, call->second, call->first, NULL);
}

/* --- arrays and hash tables --- */

/* Unlike -contains, these methods convert nothing and respect case. */
static size_t find_item(const struct call *call) {
  struct ps_value wanted = ps_list_of(call->self)->is_collection ? first_text(call) : call->first;
  size_t at = 0;
  while (at < ps_count(call->self) &&
         !(ps_item(call->self, at).type == wanted.type &&
           ps_equal(call->heap, ps_item(call->self, at), wanted, true)))
    at++;
  return at;
}

static struct ps_value has_item(const struct call *call) {
  size_t at = find_item(call);
  bool found = at < ps_count(call->self);
  return call->variant == POSITION ? ps_integer(found ? (int64_t)at : -1) : ps_bool(found);
}

enum { ADD, ADD_RANGE, REMOVE, CLEAR };

static struct ps_value change_collection(const struct call *call) {
  struct ps_list *list = ps_list_of(call->self);
  if (!list->is_collection)
    return ps_raise(call->heap, call->variant == CLEAR ? PS_ENDS_TEXT : PS_ENDS_STATEMENT,
                    "An array has a fixed size, so %s does not work on it. Assign a new array, for "
                    "example with +=.",
                    call->name);
  if (call->variant == ADD) {
    ps_append(call->heap, call->self, first_text(call));
    return ps_integer((int64_t)list->count - 1);
  }
  for (size_t i = 0, count = ps_count(call->first); call->variant == ADD_RANGE && i < count; i++)
    ps_append(call->heap, call->self, ps_to_string(call->heap, ps_item(call->first, i)));
  size_t at = call->variant == REMOVE ? find_item(call) : list->count;
  if (at < list->count)
    memmove(list->items + at, list->items + at + 1, (--list->count - at) * sizeof *list->items);
  if (call->variant == CLEAR)
    list->count = 0;
  return ps_nothing();
}

static struct ps_value new_collection(const struct call *call) {
  return ps_string_collection(call->heap);
}

static struct ps_value use_key(const struct call *call) {
  bool is_known = ps_find(call->self, call->first) != NULL;
  if (call->first.type == PS_NULL)
    return refuse_argument(call, "a key that is not $null");
  if (call->variant == ANYWHERE)
    return ps_bool(is_known);
  if (call->variant == REMOVE)
    ps_remove(call->heap, call->self, call->first);
  else if (is_known)
    ps_raise(call->heap, PS_ENDS_STATEMENT, "The hash table already has the key '%s'.",
             ps_chars(first_text(call)));
  else
    ps_store(call->heap, call->self, call->first, call->second);
  return ps_nothing();
}

struct ps_value ps_list_pairs(struct ps_heap *heap, struct ps_value table) {
  struct ps_value pairs = ps_array(heap);
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(table, i)) != NULL && heap->fault == 0; i++) {
    struct ps_value pair =
        ps_own_object(heap, "System.Collections.DictionaryEntry", "Name:30,Value");
    ps_put(heap, pair, "Name", entry->key);
    ps_put(heap, pair, "Value", entry->value);
    ps_put_column(heap, pair, "Key", entry->key); /* lists do not repeat it */
    ps_append(heap, pairs, pair);
  }
  return pairs;
}

static struct ps_value get_enumerator(const struct call *call) {
  return ps_list_pairs(call->heap, call->self);
}

/* --- times and numbers --- */

static struct ps_value add_time(const struct call *call) {
  return ps_move_time(call->heap, call->self.type == PS_DATE ? call->self : ps_span(0),
                      ps_real(ps_need_number(call->heap, call->first)), call->variant);
}

/* A half goes to the even neighbour.  Whole numbers stay as they are. */
static struct ps_value round_number(const struct call *call) {
  struct ps_value number = ps_need_number(call->heap, call->first);
  int32_t digits = ps_need_int(call->heap, call->second);
  double scale = 1;
  if (digits < 0 || digits > 15)
    return refuse_argument(call, "0 to 15 digits");
  while (digits-- > 0)
    scale *= 10;
  if (number.type != PS_DOUBLE || !(fabs(number.real) < 1e16))
    return number;
  double (*const functions[])(double) = {rint, floor, ceil, trunc};
  return ps_double(functions[call->variant](number.real * scale) / scale);
}

static struct ps_value calculate(const struct call *call) {
  struct ps_value a = ps_need_number(call->heap, call->first);
  struct ps_value b = ps_need_number(call->heap, call->second);
  if (call->variant == 'p')
    return ps_double(pow(ps_real(a), ps_real(b)));
  if (call->variant == 'a')
    return ps_real(a) < 0 ? ps_operate_on_one(call->heap, PS_SUBTRACT, a) : a;
  return (ps_sort_order(call->heap, a, b, false) < 0) == (call->variant == '<') ? a : b;
}

/* --- the table --- */

enum { ANY_VALUE = -1, STATIC = -2 };

static const struct method {
  const char *name;
  int type;
  size_t least, most; /* arguments */
  struct ps_value (*function)(const struct call *call);
  int64_t variant;
} methods[] = {
    {"Add", PS_ARRAY, 1, 1, change_collection, ADD},
    {"Add", PS_TABLE, 2, 2, use_key, ADD},
    {"AddDays", PS_DATE, 1, 1, add_time, PS_DAY},
    {"AddHours", PS_DATE, 1, 1, add_time, PS_HOUR},
    {"AddMinutes", PS_DATE, 1, 1, add_time, PS_MINUTE},
    {"AddRange", PS_ARRAY, 1, 1, change_collection, ADD_RANGE},
    {"AddSeconds", PS_DATE, 1, 1, add_time, PS_SECOND},
    {"Clear", PS_ARRAY, 0, 0, change_collection, CLEAR},
    {"Contains", PS_ARRAY, 1, 1, has_item, ANYWHERE},
    {"Contains", PS_STRING, 1, 1, find_text, ANYWHERE},
    {"Contains", PS_TABLE, 1, 1, use_key, ANYWHERE},
    {"ContainsKey", PS_TABLE, 1, 1, use_key, ANYWHERE},
    {"EndsWith", PS_STRING, 1, 1, find_text, AT_END},
    {"GetEnumerator", PS_TABLE, 0, 0, get_enumerator, 0},
    {"GetType", ANY_VALUE, 0, 0, get_type, 0},
    {"IndexOf", PS_ARRAY, 1, 1, has_item, POSITION},
    {"IndexOf", PS_STRING, 1, 1, find_text, POSITION},
    {"PadLeft", PS_STRING, 1, 2, pad, AT_START},
    {"PadRight", PS_STRING, 1, 2, pad, AT_END},
    {"Remove", PS_ARRAY, 1, 1, change_collection, REMOVE},
    {"Remove", PS_TABLE, 1, 1, use_key, REMOVE},
    {"Replace", PS_STRING, 2, 2, replace_method, 0},
    {"Split", PS_STRING, 0, 1, split_method, 0},
    {"StartsWith", PS_STRING, 1, 1, find_text, AT_START},
    {"Substring", PS_STRING, 1, 2, substring, 0},
    {"ToLower", PS_STRING, 0, 0, change_case, false},
    {"ToString", ANY_VALUE, 0, 1, to_string, 0},
    {"ToUpper", PS_STRING, 0, 0, change_case, true},
    {"Trim", PS_STRING, 0, 1, trim, AT_START | AT_END},
    {"TrimEnd", PS_STRING, 0, 1, trim, AT_END},
    {"TrimStart", PS_STRING, 0, 1, trim, AT_START},
    {"Collections.Specialized.StringCollection::new", STATIC, 0, 0, new_collection, 0},
    {"Math::Abs", STATIC, 1, 1, calculate, 'a'},
    {"Math::Ceiling", STATIC, 1, 1, round_number, 2},
    {"Math::Floor", STATIC, 1, 1, round_number, 1},
    {"Math::Max", STATIC, 2, 2, calculate, '>'},
    {"Math::Min", STATIC, 2, 2, calculate, '<'},
    {"Math::Pow", STATIC, 2, 2, calculate, 'p'},
    {"Math::Round", STATIC, 1, 2, round_number, 0},
    {"Math::Truncate", STATIC, 1, 1, round_number, 3},
    {"String::IsNullOrEmpty", STATIC, 1, 1, is_empty, false},
    {"String::IsNullOrWhiteSpace", STATIC, 1, 1, is_empty, true},
    {"String::Join", STATIC, 2, 2, join_method, 0},
    {"TimeSpan::FromDays", STATIC, 1, 1, add_time, PS_DAY},
    {"TimeSpan::FromHours", STATIC, 1, 1, add_time, PS_HOUR},
    {"TimeSpan::FromMinutes", STATIC, 1, 1, add_time, PS_MINUTE},
    {"TimeSpan::FromSeconds", STATIC, 1, 1, add_time, PS_SECOND},
};

enum { METHODS = sizeof methods / sizeof methods[0] };

bool ps_is_method(const char *name) {
  for (size_t i = 0; i < METHODS; i++)
    if (utf8_same_name(name, methods[i].name))
      return true;
  return false;
}

static bool belongs_to(const struct method *method, struct ps_value value) {
  return value.type != PS_NULL && (method->type == ANY_VALUE || method->type == (int)value.type);
}

struct ps_value ps_list_methods(struct ps_heap *heap, struct ps_value value) {
  struct ps_value names = ps_array(heap);
  for (size_t i = 0; i < METHODS; i++)
    if (belongs_to(&methods[i], value))
      ps_append(heap, names, ps_string(heap, methods[i].name));
  return names;
}

static struct ps_value call_one(struct ps_heap *heap, const struct method *method,
                                struct ps_value value, const struct ps_value *arguments,
                                size_t count) {
  struct call call = {heap, method->name, value, .count = count, .variant = method->variant};
  if (count < method->least || count > method->most)
    return ps_raise(heap, PS_ENDS_TEXT,
                    "The console does not support the method %s with %d argument%s.", method->name,
                    (int)count, count == 1 ? "" : "s");
  call.first = count > 0 ? arguments[0] : ps_null();
  call.second = count > 1 ? arguments[1] : ps_null();
  if (value.type == PS_STRING && call.first.type == PS_ARRAY)
    return ps_raise(heap, PS_ENDS_TEXT, "The console does not support the method %s with an array.",
                    method->name);
  return ps_spend(heap, 64 + ps_size(value) + ps_size(call.first)) ? method->function(&call)
                                                                   : ps_null();
}

/* .NET has these, so an error that a script can hide or catch would be a wrong answer. */
static bool method_is_left_out(struct ps_value value, const char *name) {
  const char *names = value.type == PS_STRING                          ? "Remove GetEnumerator"
                      : value.type == PS_TABLE                         ? "Clear"
                      : value.type == PS_ARRAY                         ? "GetEnumerator"
                      : value.type == PS_DATE || value.type == PS_SPAN ? "Add"
                                                                       : "";
  return utf8_is_listed(name, names);
}

struct ps_value ps_call_method(struct ps_heap *heap, struct ps_value value, const char *name,
                               const struct ps_value *arguments, size_t count) {
  for (size_t i = 0; i < METHODS; i++)
    if ((methods[i].type == STATIC || belongs_to(&methods[i], value)) &&
        utf8_same_name(name, methods[i].name))
      return call_one(heap, &methods[i], value, arguments, count);
  if (value.type == PS_NULL)
    return ps_raise(heap, PS_ENDS_STATEMENT, "Cannot call the method %s on $null.", name);
  struct ps_value items = ps_array(heap), results = ps_array(heap);
  if (method_is_left_out(value, name))
    return ps_raise(heap, PS_ENDS_TEXT,
                    "The console does not support the method %s of the type %s.", name,
                    ps_short_type_name(value));
  if (value.type == PS_ARRAY)
    ps_flatten(heap, value, items, 0);
  if (ps_count(items) == 0)
    return ps_raise(heap, PS_ENDS_STATEMENT,
                    "In the console, a value of the type %s has no method %s.",
                    ps_short_type_name(value), name);
  for (size_t i = 0; i < ps_count(items) && heap->fault == 0; i++)
    if (ps_item(items, i).type != PS_NULL)
      ps_append_all(heap, results, ps_call_method(heap, ps_item(items, i), name, arguments, count));
  return ps_unwrap(results);
}
