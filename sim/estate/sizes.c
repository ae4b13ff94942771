#include "sim/estate/sizes.h"
#include "model/state/fixed_point.h"
#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { FRACTION = 1000000000, MIB_SHIFT = 20 };

/* More than any host or VM has, whatever the header says. */
#define SIZE_MOST (UINT64_C(256) << 40)

struct number {
  uint64_t whole, fraction; /* billionths */
  enum size_unit unit;      /* the unit written in the value */
};

/* --- one number --- */

static bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/* The length in bytes of the thousands separator at `p`: the comma or point that is not the
 * decimal separator, any kind of space, or the Swiss apostrophe.  Three digits must follow. */
static size_t thousands(const char *p, char decimal) {
  static const char *const signs[] = {",",           ".", " ", "'", "\xC2\xA0", "\xE2\x80\xAF",
                                      "\xE2\x80\x99"};
  for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
    size_t size = strlen(signs[i]);
    if (signs[i][0] != decimal && strncmp(p, signs[i], size) == 0 && is_digit(p[size]) &&
        is_digit(p[size + 1]) && is_digit(p[size + 2]) && !is_digit(p[size + 3]))
      return size;
  }
  return 0;
}

/* Parses the exponent of 8.589934592E+09.  Rejects 8.59E+09, where a spreadsheet has dropped
 * digits. */
static bool take_exponent(const char **p, size_t decimals, struct number *number) {
  size_t exponent = 0;
  *p += 1 + ((*p)[1] == '+');
  if (!is_digit(**p))
    return false;
  for (; is_digit(**p) && exponent <= decimals; ++*p)
    exponent = exponent * 10 + (size_t)(**p - '0');
  for (size_t i = 0; i < exponent && exponent <= decimals; i++) {
    if (number->whole > UINT64_MAX / 16)
      return false;
    number->whole = number->whole * 10 + number->fraction * 10 / FRACTION;
    number->fraction = number->fraction * 10 % FRACTION;
  }
  return exponent <= decimals;
}

static bool read_number(const char *text, char decimal, struct number *number) {
  const char *p = text;
  size_t digits = 0, groups = 0;
  *number = (struct number){.unit = UNIT_NONE};
  while (is_digit(*p) || (digits > 0 && (groups > 0 || digits <= 3) && thousands(p, decimal) > 0)) {
    if (!is_digit(*p)) {
      p += thousands(p, decimal);
      groups++;
    }
    if (number->whole > UINT64_MAX / 16)
      return false;
    number->whole = number->whole * 10 + (uint64_t)(*p++ - '0');
    digits++;
  }
  size_t decimals = 0;
  if (digits > 0 && *p != '\0' && *p == decimal && is_digit(p[1]))
    for (uint64_t place = FRACTION / 10; is_digit(*++p); place /= 10, decimals++)
      number->fraction += place * (uint64_t)(*p - '0');
  if (digits > 0 && (*p == 'E' || *p == 'e') && !take_exponent(&p, decimals, number))
    return false;
  if (*p == '\0' || digits == 0)
    return digits > 0;
  size_t before = 0;
  number->unit = size_unit_at_end(p, &before);
  return number->unit != UNIT_NONE && before == 0;
}

bool count_read(const char *value, uint64_t *count) {
  static const char decimals[] = {'\0', '.', ','}; /* 3.000 is three thousand, 4.0 is four */
  struct number number;
  for (size_t i = 0; i < sizeof decimals; i++)
    if (read_number(value, decimals[i], &number) && number.fraction == 0 &&
        number.unit == UNIT_NONE) {
      *count = number.whole;
      return true;
    }
  return false;
}

bool percent_read(const char *value, uint64_t *percent) {
  char digits[PLANNER_VALUE_ROOM];
  struct number number;
  size_t length = strcspn(value, " %");
  memcpy(digits, value, length);
  digits[length] = '\0';
  bool ok = (read_number(digits, '.', &number) || read_number(digits, ',', &number)) &&
            number.unit == UNIT_NONE && strspn(value + length, " %") == strlen(value + length) &&
            (number.whole < 100 || (number.whole == 100 && number.fraction == 0));
  *percent = ok ? number.whole : 0;
  return ok;
}

/* Returns UINT64_MAX on overflow. */
static uint64_t bytes_of(const struct number *number, enum size_unit unit) {
  uint64_t factor =
      UINT64_C(1) << (10 * (unsigned)(number->unit == UNIT_NONE ? unit : number->unit));
  uint64_t whole = fixed_point_multiply_divide(number->whole, factor, 1);
  uint64_t rest = fixed_point_multiply_divide(number->fraction, factor, FRACTION);
  return whole > UINT64_MAX - rest ? UINT64_MAX : whole + rest;
}

uint64_t size_read(const char *value, const struct size_reading *reading) {
  struct number number;
  if (!read_number(value, reading->decimal, &number))
    return 0;
  uint64_t bytes = bytes_of(&number, reading->unit);
  return (bytes + (UINT64_C(1) << (MIB_SHIFT - 1))) >> MIB_SHIFT << MIB_SHIFT;
}

/* --- a column of them --- */

struct column_sizes {
  const struct planner_file *file;
  const struct estate_column *column;
  uint64_t least, most; /* the plausible range, in bytes */
  struct text *error;
};

static bool bad(const struct column_sizes *sizes, size_t row, const char *value, const char *what) {
  if (row != SIZE_MAX)
    planner_file_place(sizes->file, row, sizes->error);
  else
    text_add(sizes->error, sizes->file->path);
  text_format(sizes->error, "%s%s",
              row != SIZE_MAX && sizes->file->format->line == NULL ? ", " : ": ",
              sizes->file->format->column(sizes->file, sizes->column->column));
  if (value != NULL)
    text_format(sizes->error, " '%s'", value);
  text_format(sizes->error, ": %s", what);
  return false;
}

static bool same(const struct number *a, const struct number *b) {
  return a->whole == b->whole && a->fraction == b->fraction;
}

static bool is_less(const struct number *a, const struct number *b) {
  return a->whole < b->whole || (a->whole == b->whole && a->fraction < b->fraction);
}

/* Finds the smallest and largest nonzero values that have no unit of their own. */
static bool find_ends(const struct column_sizes *sizes, char decimal, struct number ends[2]) {
  char value[PLANNER_VALUE_ROOM];
  bool found = false;
  for (size_t row = 0; row < sizes->file->row_count; row++) {
    struct number number;
    planner_file_value(sizes->file, row, sizes->column->column, value);
    if (!read_number(value, decimal, &number) || number.unit != UNIT_NONE ||
        (number.whole == 0 && number.fraction == 0))
      continue;
    if (!found || is_less(&number, &ends[0]))
      ends[0] = number;
    if (!found || is_less(&ends[1], &number))
      ends[1] = number;
    found = true;
  }
  return found;
}

static bool can_be(const struct number ends[2], enum size_unit unit, uint64_t least,
                   uint64_t most) {
  return bytes_of(&ends[0], unit) >= least && bytes_of(&ends[1], unit) <= most;
}

/* Whether this decimal separator gives plausible sizes.  That requires a known unit. */
static bool is_likely(const struct column_sizes *sizes, char decimal) {
  const struct estate_column *column = sizes->column;
  enum size_unit unit = column->said != UNIT_NONE ? column->said : column->tool;
  struct number ends[2];
  return unit == UNIT_NONE || !find_ends(sizes, decimal, ends) ||
         can_be(ends, unit, sizes->least, sizes->most);
}

/* Finds the decimal separator.  A semicolon-separated file can use either, so "1.234" is
 * ambiguous. */
static bool find_decimal(const struct column_sizes *sizes, char *decimal) {
  char value[PLANNER_VALUE_ROOM];
  size_t in_question = SIZE_MAX;
  bool points = true, commas = true;
  for (size_t row = 0; row < sizes->file->row_count; row++) {
    struct number point, comma;
    planner_file_value(sizes->file, row, sizes->column->column, value);
    if (value[0] == '\0')
      continue;
    bool is_point = read_number(value, '.', &point), is_comma = read_number(value, ',', &comma);
    points = points && is_point;
    commas = commas && is_comma;
    if (!points && !commas)
      return bad(sizes, row, value, "expected a size, such as 8192 or 7.5");
    if (is_point && is_comma && !same(&point, &comma) && in_question == SIZE_MAX)
      in_question = row;
  }
  if (points && commas && in_question != SIZE_MAX && !sizes->file->decimal_point) {
    points = is_likely(sizes, '.');
    commas = is_likely(sizes, ',');
    planner_file_value(sizes->file, in_question, sizes->column->column, value);
    if (points == commas)
      return bad(sizes, in_question, value,
                 "the point or comma could be a decimal or a thousands separator: write the number "
                 "without it");
  }
  *decimal = points ? '.' : ',';
  return true;
}

/* Chooses the unit of the header; else that of the exporting tool, if it gives plausible sizes;
 * else the only unit that does. */
static bool find_unit(const struct column_sizes *sizes, char decimal, enum size_unit *unit) {
  struct number ends[2];
  enum size_unit found = UNIT_NONE;
  char question[200];
  *unit = sizes->column->said;
  if (*unit != UNIT_NONE || !find_ends(sizes, decimal, ends))
    return true;
  *unit = sizes->column->tool;
  if (*unit != UNIT_NONE && can_be(ends, *unit, sizes->least, SIZE_MOST))
    return true;
  for (unsigned i = UNIT_BYTES; i <= UNIT_GIB; i++) {
    if (!can_be(ends, (enum size_unit)i, sizes->least, sizes->most))
      continue;
    if (found != UNIT_NONE) {
      (void)snprintf(
          question, sizeof question,
          "the sizes may be in %s or in %s: add the unit to the header, as in Memory (MB)",
          size_unit_name(found), size_unit_name((enum size_unit)i));
      return bad(sizes, SIZE_MAX, NULL, question);
    }
    found = (enum size_unit)i;
  }
  *unit = found;
  return found != UNIT_NONE || bad(sizes, SIZE_MAX, NULL,
                                   "the values are not plausible memory sizes in any unit: add the "
                                   "unit to the header, as in Memory (MB)");
}

bool size_reading_find(const struct planner_file *file, const struct estate_column *column,
                       uint64_t least, uint64_t most, struct size_reading *reading,
                       struct text *error) {
  const struct column_sizes sizes = {file, column, least, most, error};
  char value[PLANNER_VALUE_ROOM];
  assert(column->column != COLUMN_NONE);
  *reading = (struct size_reading){.unit = UNIT_NONE};
  if (!find_decimal(&sizes, &reading->decimal) ||
      !find_unit(&sizes, reading->decimal, &reading->unit))
    return false;
  for (size_t row = 0; row < file->row_count; row++) {
    planner_file_value(file, row, column->column, value);
    uint64_t bytes = size_read(value, reading);
    if (bytes > SIZE_MOST)
      return bad(&sizes, row, value, "the memory size is too large");
    if (bytes > 0 && (reading->least == 0 || bytes < reading->least))
      reading->least = bytes;
    reading->most = bytes > reading->most ? bytes : reading->most;
  }
  return true;
}

/* --- written --- */

static unsigned shift_of(uint64_t bytes) {
  return bytes % (UINT64_C(1) << 30) == 0 ? 30 : MIB_SHIFT;
}

static const char *unit_of(unsigned shift) {
  return shift == 30 ? "GiB" : "MiB";
}

void size_write(uint64_t bytes, struct text *text) {
  unsigned shift = shift_of(bytes);
  text_format(text, "%llu%s", (unsigned long long)(bytes >> shift), unit_of(shift));
}

void size_write_range(uint64_t least, uint64_t most, struct text *text) {
  unsigned from = shift_of(least), to = shift_of(most);
  text_format(text, "%llu", (unsigned long long)(least >> from));
  if (from != to)
    text_format(text, " %s", unit_of(from));
  if (least != most)
    text_format(text, " to %llu", (unsigned long long)(most >> to));
  text_format(text, " %s", unit_of(to));
}
