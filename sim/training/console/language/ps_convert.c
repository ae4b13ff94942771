#include "sim/training/console/language/ps_convert.h"
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_time.h"
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"

enum { NUMBER_SIZE = 400, ENUM_NAME_SIZE = 128 };

/* --- enumerations --- */

/* Steps to the next name of an enumeration.  `*number` is -1 before the first one. */
static bool take_enumerator(const char **names, char name[ENUM_NAME_SIZE], int64_t *number) {
  size_t length = strcspn(*names, "=,");
  if (length == 0)
    return false;
  (void)snprintf(name, ENUM_NAME_SIZE, "%.*s", (int)length, *names);
  *number = (*names)[length] == '=' ? strtoll(*names + length + 1, NULL, 0) : *number + 1;
  *names += strcspn(*names, ",");
  *names += **names == ',';
  return true;
}

/* With `may_shorten`, the beginning of exactly one name is enough, as in PowerShell. */
static struct ps_value find_enumerator(const struct ps_enumeration *enumeration, const char *wanted,
                                       bool may_shorten) {
  char name[ENUM_NAME_SIZE];
  int64_t number = -1, found = 0, candidates = 0;
  for (const char *names = enumeration->names; take_enumerator(&names, name, &number);) {
    const char *rest = utf8_after_prefix(name, wanted, false);
    if (rest != NULL && *rest == '\0')
      return ps_enum(enumeration, number);
    if (rest != NULL && *wanted != '\0' && candidates++ == 0)
      found = number;
  }
  return may_shorten && candidates == 1 ? ps_enum(enumeration, found) : ps_null();
}

struct ps_value ps_enum_named(const struct ps_enumeration *enumeration, const char *name) {
  return name == NULL ? ps_null() : find_enumerator(enumeration, name, false);
}

static void print_enum(struct ps_value value, struct text *out) {
  char name[ENUM_NAME_SIZE];
  int64_t number = -1;
  for (const char *names = value.enumeration->names; take_enumerator(&names, name, &number);)
    if (number == value.integer) {
      text_add(out, name);
      return;
    }
  text_format(out, "%" PRId64, value.integer);
}

/* --- numbers --- */

bool ps_is_number(struct ps_value value) {
  return value.type == PS_INT || value.type == PS_LONG || value.type == PS_DOUBLE;
}

double ps_real(struct ps_value number) {
  return number.type == PS_DOUBLE ? number.real : (double)number.integer;
}

/* Like strtod(), but the program's locale cannot change the decimal point. */
static double read_real(const char *text, size_t length) {
  char digits[NUMBER_SIZE + 32];
  size_t count = 0, at = 0;
  long exponent = 0;
  for (bool is_fraction = false; at < length && text_lower(text[at]) != 'e'; at++) {
    exponent -= is_fraction;
    is_fraction = is_fraction || text[at] == '.';
    if (text[at] != '.')
      digits[count++] = text[at];
  }
  long given = at < length ? strtol(text + at + 1, NULL, 10) : 0;
  exponent += given < -9999 ? -9999 : given > 9999 ? 9999 : given;
  (void)snprintf(digits + count, sizeof digits - count, "e%ld", exponent);
  return strtod(digits, NULL);
}

static const char *scan_hexadecimal(const char *digits, struct ps_value *number) {
  size_t count = strspn(digits, DIGITS "abcdefABCDEF"), used = count - strspn(digits, "0");
  uint64_t bits = strtoull(digits, NULL, 16);
  *number = used > 16    ? ps_null()
            : count == 8 ? ps_integer((int32_t)bits)
                         : ps_integer((int64_t)bits);
  return count == 0 ? NULL : digits + count;
}

static const char *scan_decimal(const char *text, struct ps_value *number) {
  const char *whole_end = text + strspn(text, DIGITS), *end = whole_end;
  if (*end == '.' && end[1] != '.' && (end > text || character_is_digit((unsigned char)end[1])))
    end += 1 + strspn(end + 1, DIGITS);
  if (end == text || end - text > NUMBER_SIZE / 2)
    return NULL;
  if (text_lower(*end) == 'e') {
    const char *digits = end + 1 + (end[1] == '+' || end[1] == '-');
    end = character_is_digit((unsigned char)*digits) ? digits + strspn(digits, DIGITS) : end;
  }
  if (end == whole_end) {
    unsigned long long whole = strtoull(text, NULL, 10);
    *number = whole > INT64_MAX ? ps_null() : ps_integer((int64_t)whole);
  } else {
    double real = read_real(text, (size_t)(end - text));
    *number = ps_is_finite(real) ? ps_double(real) : ps_null();
  }
  return end;
}

const char *ps_scan_number(const char *text, struct ps_value *number) {
  static const char units[] = "kmgtp";
  bool is_hexadecimal = text[0] == '0' && text_lower(text[1]) == 'x';
  const char *end =
      is_hexadecimal ? scan_hexadecimal(text + 2, number) : scan_decimal(text, number);
  if (end == NULL)
    return NULL;
  if (text_lower(*end) == 'l' || text_lower(*end) == 'd') {
    bool is_long = text_lower(*end++) == 'l' && (number->type == PS_INT || number->type == PS_LONG);
    *number = is_long ? ps_long(number->integer) : ps_null();
  }
  const char *unit = *end == '\0' ? NULL : strchr(units, text_lower(*end));
  if (unit == NULL || text_lower(end[1]) != 'b')
    return end;
  int64_t factor = INT64_C(1) << (10 * (unit - units + 1));
  if (number->type == PS_DOUBLE)
    number->real *= (double)factor;
  else if (number->type == PS_NULL || number->integer > INT64_MAX / factor ||
           number->integer < INT64_MIN / factor)
    *number = ps_null();
  else
    *number = (number->type == PS_LONG ? ps_long : ps_integer)(number->integer * factor);
  return end + 2;
}

/* Blanks around the number are ignored, and so are the commas of 1,000.  "" is 0. */
static bool parse_number(const char *text, struct ps_value *number) {
  char plain[NUMBER_SIZE];
  size_t count = 0;
  text += strspn(text, " \t\r\n");
  *number = ps_integer(0);
  if (*text == '\0')
    return true;
  bool is_negative = *text == '-', has_commas = false;
  text += *text == '-' || *text == '+';
  for (const char *p = text; *p != '\0'; p++) {
    if (count == sizeof plain - 1)
      return false;
    if (*p == ',' && p > text && strspn(text, DIGITS ",") > (size_t)(p - text))
      has_commas = true;
    else
      plain[count++] = *p;
  }
  plain[count] = '\0';
  const char *end = ps_scan_number(plain, number);
  if (end == NULL || end[strspn(end, " \t\r\n")] != '\0' || number->type == PS_NULL)
    return false;
  if (number->type == PS_DOUBLE || has_commas || number->integer == INT64_MIN)
    *number = ps_double(is_negative ? -ps_real(*number) : ps_real(*number));
  else if (is_negative)
    *number = ps_integer(-number->integer);
  return true;
}

bool ps_try_number(struct ps_value value, struct ps_value *number) {
  if (ps_is_number(value)) {
    *number = value;
    number->cell = NULL; /* its spelling */
    return true;
  }
  if (value.type == PS_STRING && !ps_is_character(value))
    return parse_number(ps_chars(value), number);
  *number = ps_integer(value.type == PS_NULL ? 0 : value.integer);
  return value.type <= PS_ENUM || ps_is_character(value);
}

bool ps_to_integer(struct ps_value value, int64_t *integer) {
  struct ps_value number;
  *integer = 0;
  if (!ps_try_number(value, &number))
    return false;
  if (number.type == PS_DOUBLE && !(number.real >= -0x1p63 && number.real < 0x1p63))
    return false;
  *integer = number.type == PS_DOUBLE ? (int64_t)rint(number.real) : number.integer;
  return true;
}

struct ps_value ps_cannot_convert(struct ps_heap *heap, struct ps_value value, const char *wanted) {
  if (value.type == PS_ARRAY)
    return ps_raise(heap, PS_ENDS_STATEMENT, "Cannot convert an array to %s.", wanted);
  return ps_raise(heap, PS_ENDS_STATEMENT, "Cannot convert '%s' to %s.",
                  value.type == PS_NULL ? "$null" : ps_chars(ps_to_string(heap, value)), wanted);
}

struct ps_value ps_need_number(struct ps_heap *heap, struct ps_value value) {
  struct ps_value number;
  if (ps_spend(heap, 8 + ps_size(value)) && ps_try_number(value, &number))
    return number;
  ps_cannot_convert(heap, value, "a number");
  return ps_integer(0);
}

int32_t ps_need_int(struct ps_heap *heap, struct ps_value value) {
  int64_t integer = 0;
  if (ps_spend(heap, 8 + ps_size(value)) && ps_to_integer(value, &integer) &&
      ps_integer(integer).type == PS_INT)
    return (int32_t)integer;
  ps_cannot_convert(heap, value, "a whole number of 32 bits");
  return 0;
}

bool ps_try_like(struct ps_value model, struct ps_value value, struct ps_value *converted) {
  int64_t integer = 0;
  *converted = value;
  if (model.type == PS_ENUM) {
    if (value.type == PS_STRING &&
        !character_is_digit((unsigned char)ps_chars(value)[*ps_chars(value) == '-']))
      *converted = find_enumerator(model.enumeration, ps_chars(value), true);
    else if (value.type != PS_NULL && ps_to_integer(value, &integer))
      *converted = ps_enum(model.enumeration, integer);
  } else if (value.type == PS_STRING) {
    *converted = (model.type == PS_SPAN ? ps_parse_span : ps_parse_date)(ps_chars(value));
  } else if (model.type == PS_SPAN && (value.type == PS_INT || value.type == PS_LONG)) {
    *converted = ps_span(value.integer / 10); /* a number counts ticks */
  }
  return converted->type == model.type;
}

bool ps_is_true(struct ps_value value) {
  switch (value.type) {
  case PS_NULL:
    return false;
  case PS_BOOL:
  case PS_INT:
  case PS_LONG:
  case PS_ENUM:
    return value.integer != 0;
  case PS_DOUBLE:
    return value.real != 0;
  case PS_STRING:
    return ps_size(value) > 0;
  case PS_ARRAY: {
    struct ps_value first = ps_item(value, 0);
    return ps_count(value) > 1 ||
           (first.type == PS_ARRAY ? ps_count(first) > 0 : ps_is_true(first));
  }
  default:
    return true;
  }
}

/* --- text --- */

void ps_add_real(struct text *out, char conversion, int precision, double real) {
  size_t start = out->used;
  text_format(out,
              conversion == 'f'   ? "%.*f"
              : conversion == 'E' ? "%.*E"
                                  : "%.*G",
              precision, real);
  for (size_t i = start; i < out->used; i++)
    if (out->bytes[i] == ',')
      out->bytes[i] = '.';
}

/* PowerShell shows 15 digits.  .NET's ToString() shows as many as it takes to be exact. */
static void print_real(double real, bool is_exact, struct text *out) {
  char digits[40];
  int precision = 15;
  if (!ps_is_finite(real)) {
    text_add(out, real > 0 ? "Infinity" : real < 0 ? "-Infinity" : "NaN");
    return;
  }
  for (; is_exact && precision < 17; precision++) {
    (void)snprintf(digits, sizeof digits, "%.*G", precision, real);
    if (strtod(digits, NULL) == real)
      break;
  }
  ps_add_real(out, 'G', precision, real);
}

void ps_print_item(struct ps_value value, struct text *out) {
  const struct ps_map *map = ps_map_of(value);
  if (value.type == PS_ARRAY)
    text_add(out, ps_type_name(value));
  else if (value.type != PS_OBJECT || map->type_name.type == PS_STRING)
    ps_print(value, out);
}

static void print_properties(struct ps_value object, struct text *out) {
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(object, i)) != NULL && out->used <= PS_STRING_MAX; i++) {
    text_format(out, "%s%s=", i == 0 ? "@{" : "; ", ps_chars(entry->key));
    ps_print_item(entry->value, out);
  }
  text_add(out, ps_entry_at(object, 0) == NULL ? "" : "}");
}

static void print_object(struct ps_value object, struct text *out) {
  const struct ps_map *map = ps_map_of(object);
  if (map->text.type == PS_STRING || map->type_name.type == PS_STRING)
    text_add(out, ps_chars(map->text.type == PS_STRING ? map->text : map->type_name));
  else
    print_properties(object, out);
}

void ps_print(struct ps_value value, struct text *out) {
  if (out->used > PS_STRING_MAX)
    return; /* ps_take_text() refuses it */
  if (value.type == PS_STRING || (ps_is_number(value) && value.cell != NULL)) {
    text_add(out, ((const struct ps_bytes *)value.cell)->bytes);
  } else if (value.type == PS_INT || value.type == PS_LONG) {
    text_format(out, "%" PRId64, value.integer);
  } else if (value.type == PS_DOUBLE) {
    print_real(value.real, false, out);
  } else if (value.type == PS_BOOL) {
    text_add(out, value.integer != 0 ? "True" : "False");
  } else if (value.type == PS_ENUM) {
    print_enum(value, out);
  } else if (value.type == PS_SPAN || value.type == PS_DATE) {
    ps_print_time(value, value.type == PS_SPAN ? "c" : "MM/dd/yyyy HH:mm:ss", out);
  } else if (value.type == PS_ARRAY) {
    for (size_t i = 0; i < ps_count(value); i++) {
      text_add(out, i == 0 ? "" : " ");
      ps_print_item(ps_item(value, i), out);
    }
  } else if (value.type == PS_OBJECT) {
    print_object(value, out);
  } else if (value.type != PS_NULL) {
    text_add(out,
             value.type == PS_BLOCK ? ps_chars(ps_node_of(value)->value) : ps_type_name(value));
  }
}

void ps_print_local(struct ps_value value, struct text *out) {
  if (value.type == PS_DATE)
    ps_print_time(value, "G", out);
  else if (value.type == PS_DOUBLE && value.cell == NULL)
    print_real(value.real, true, out);
  else if (value.type == PS_ARRAY)
    text_add(out, ps_type_name(value));
  else
    ps_print(value, out);
}

struct ps_value ps_to_string(struct ps_heap *heap, struct ps_value value) {
  struct text text = {0};
  if (value.type == PS_STRING)
    return (struct ps_value){.type = PS_STRING, .cell = value.cell};
  if (heap->fault == 0)
    ps_print(value, &text);
  return ps_take_text(heap, &text);
}

const char *ps_type_name(struct ps_value value) {
  static const char *const names[] = {[PS_NULL] = "System.Object",
                                      [PS_BOOL] = "System.Boolean",
                                      [PS_INT] = "System.Int32",
                                      [PS_LONG] = "System.Int64",
                                      [PS_DOUBLE] = "System.Double",
                                      [PS_SPAN] = "System.TimeSpan",
                                      [PS_DATE] = "System.DateTime",
                                      [PS_STRING] = "System.String",
                                      [PS_ARRAY] = "System.Object[]",
                                      [PS_TABLE] = "System.Collections.Hashtable",
                                      [PS_OBJECT] = "System.Management.Automation.PSCustomObject",
                                      [PS_BLOCK] = "System.Management.Automation.ScriptBlock"};
  const struct ps_map *map = ps_map_of(value);
  if (value.type == PS_ENUM)
    return value.enumeration->type_name;
  if (value.type == PS_ARRAY && ps_list_of(value)->is_collection)
    return "System.Collections.Specialized.StringCollection";
  if (map != NULL && map->is_ordered)
    return "System.Collections.Specialized.OrderedDictionary";
  if (map != NULL && map->type_name.type == PS_STRING)
    return ps_chars(map->type_name);
  return ps_is_character(value) ? "System.Char" : names[value.type];
}

const char *ps_short_type_name(struct ps_value value) {
  const char *name = ps_type_name(value), *dot = strrchr(name, '.');
  return dot == NULL ? name : dot + 1;
}

/* --- casts --- */

enum cast {
  TO_INT,
  TO_LONG,
  TO_DOUBLE,
  TO_STRING,
  TO_BOOL,
  TO_SPAN,
  TO_DATE,
  TO_ARRAY,
  TO_INTS,
  TO_STRINGS,
  TO_OBJECT,
  TO_ORDERED,
  TO_VOID,
  CASTS
};

int ps_find_cast(const char *name) {
  static const char *const names[CASTS] = {
      "int int32", "long int64",     "double",        "string",   "bool boolean",   "timespan",
      "datetime",  "array object[]", "int[] int32[]", "string[]", "pscustomobject", "ordered",
      "void"};
  const char *rest = utf8_after_prefix(name, "System.", false);
  for (int cast = 0; cast < CASTS; cast++)
    if (utf8_is_listed(rest != NULL ? rest : name, names[cast]))
      return cast;
  return -1;
}

static struct ps_value cast_items(struct ps_heap *heap, int cast, struct ps_value value) {
  if (value.type == PS_NULL ||
      (cast == TO_ARRAY && value.type == PS_ARRAY && !ps_list_of(value)->is_collection))
    return value;
  struct ps_value array = ps_array(heap);
  for (size_t i = 0; i < ps_count(value) && heap->fault == 0; i++) {
    struct ps_value item = ps_item(value, i);
    ps_append(heap, array,
              cast == TO_ARRAY ? item : ps_cast(heap, cast == TO_INTS ? TO_INT : TO_STRING, item));
  }
  return array;
}

static struct ps_value cast_table(struct ps_heap *heap, int cast, struct ps_value value) {
  const struct ps_entry *entry = NULL;
  if (value.type != PS_TABLE)
    return cast == TO_OBJECT ? value : ps_cannot_convert(heap, value, "an ordered hash table");
  if (cast == TO_ORDERED) {
    ps_map_of(value)->is_ordered = true;
    return value;
  }
  struct ps_value object = ps_own_object(heap, NULL, NULL);
  for (size_t i = 0; (entry = ps_entry_at(value, i)) != NULL; i++)
    ps_store(heap, object, ps_to_string(heap, entry->key), entry->value);
  return object;
}

struct ps_value ps_cast(struct ps_heap *heap, int cast, struct ps_value value) {
  struct ps_value result;
  int64_t integer = 0;
  switch (cast) {
  case TO_INT:
    return ps_integer(ps_need_int(heap, value));
  case TO_LONG:
    return ps_to_integer(value, &integer) ? ps_long(integer)
                                          : ps_cannot_convert(heap, value, "a whole number");
  case TO_DOUBLE:
    return ps_double(ps_real(ps_need_number(heap, value)));
  case TO_STRING:
    return ps_is_nothing(value) ? ps_null() : ps_to_string(heap, value);
  case TO_BOOL:
    return ps_bool(ps_is_true(value));
  case TO_SPAN:
    return ps_try_like(ps_span(0), value, &result)
               ? result
               : ps_cannot_convert(heap, value, "a time span such as '00:05:00'");
  case TO_DATE:
    return ps_try_like(ps_date(0), value, &result)
               ? result
               : ps_cannot_convert(heap, value, "a date such as '2025-01-31 22:00'");
  case TO_OBJECT:
  case TO_ORDERED:
    return cast_table(heap, cast, value);
  case TO_VOID:
    return ps_nothing();
  default:
    return cast_items(heap, cast, value);
  }
}
