/* The operator -f, and the formats of .NET that it shares with ToString(). */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_time.h"
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { DIGITS_MAX = 30, ALIGNMENT_MAX = 1000 };

/* Appends "1234.5" with at least `least` digits before the point, perhaps as 1,234.5. */
static void add_digits(const char *digits, size_t least, bool has_commas, struct text *out) {
  digits += strspn(digits, "0");
  size_t whole = strcspn(digits, ".");
  for (size_t left = whole > least ? whole : least; left > 0; left--) {
    text_add_n(out, left > whole ? "0" : digits + whole - left, 1);
    text_add(out, has_commas && left > 1 && left % 3 == 1 ? "," : "");
  }
  text_add(out, digits + whole);
}

/* The digits of a number without its sign, rounded exactly. */
static void round_exactly(struct ps_value number, int decimals, struct text *digits) {
  uint64_t whole = (uint64_t)number.integer;
  if (number.type == PS_DOUBLE) {
    ps_add_real(digits, 'f', decimals, fabs(number.real));
  } else {
    text_format(digits, "%" PRIu64 "%s", number.integer < 0 ? 0 - whole : whole,
                decimals > 0 ? "." : "");
    text_pad(digits, '0', (size_t)decimals);
  }
}

/* Custom formats take 15 digits first, and then round a half up: 1.005 becomes 1.01. */
static void round_as_shown(struct ps_value number, int decimals, struct text *digits) {
  struct text shown = {0};
  if (number.type != PS_DOUBLE) {
    round_exactly(number, decimals, digits);
    return;
  }
  ps_add_real(&shown, 'E', 14, fabs(number.real));
  digits->failed = shown.failed;
  long exponent = shown.failed ? 0 : strtol(strchr(shown.bytes, 'E') + 1, NULL, 10);
  for (long place = (exponent < 0 ? 0 : exponent) + 1; place >= -decimals - 1 && !shown.failed;
       place--) {
    long at = exponent - place;
    text_add(digits, place == -1 && decimals > 0 ? "." : "");
    text_add_n(digits, at < 0 || at > 14 ? "0" : shown.bytes + at + (at > 0), 1);
  }
  text_free(&shown);
  if (digits->failed || digits->used == 0)
    return;
  bool carries = digits->bytes[--digits->used] >= '5';
  digits->bytes[digits->used] = '\0';
  for (size_t i = digits->used; carries && i-- > 0;)
    if (digits->bytes[i] != '.') {
      carries = digits->bytes[i] == '9';
      digits->bytes[i] = (char)(carries ? '0' : digits->bytes[i] + 1);
    }
}

/* N2, F1, P0, D3 and X4. */
static bool print_standard(struct ps_value number, const char *format, struct text *digits,
                           struct text *out) {
  char letter = text_lower(*format);
  bool is_whole = letter == 'd' || letter == 'x';
  long precision = format[1] != '\0' ? strtol(format + 1, NULL, 10) : is_whole ? 1 : 2;
  if (strchr("nfpdx", letter) == NULL || precision > DIGITS_MAX ||
      (is_whole && number.type == PS_DOUBLE))
    return false;
  if (letter == 'x') {
    uint64_t bits = number.type == PS_INT ? (uint32_t)number.integer : (uint64_t)number.integer;
    text_format(out, *format == 'x' ? "%0*" PRIx64 : "%0*" PRIX64, (int)precision, bits);
    return true;
  }
  round_exactly(number, is_whole ? 0 : (int)precision + (letter == 'p' ? 2 : 0), digits);
  if (letter == 'p' && !digits->failed) {
    char *point = strchr(digits->bytes, '.');
    memmove(point, point + 1, 2);
    point[2] = precision > 0 ? '.' : '\0';
  }
  text_add(out, copysign(1, ps_real(number)) < 0 ? "-" : "");
  add_digits(text_get(digits), is_whole && precision > 1 ? (size_t)precision : 1,
             letter == 'n' || letter == 'p', out);
  text_add(out, letter == 'p' ? "%" : "");
  return true;
}

/* 00, 0.0, #.## and #,##0.00, perhaps with a unit: "0.0 GB". */
static bool print_custom(struct ps_value number, const char *format, struct text *digits,
                         struct text *out) {
  size_t whole = strspn(format, "#0,"), least = 0;
  const char *fraction = format + whole + (format[whole] == '.');
  size_t needed = strspn(fraction, "0"), decimals = needed + strspn(fraction + needed, "#");
  const char *unit = fraction + decimals;
  if ((*unit != '\0' && *unit != ' ') || strpbrk(unit, "0#.,%;'\"\\") != NULL || unit == format ||
      decimals > DIGITS_MAX || *format == ',' || (whole > 0 && format[whole - 1] == ','))
    return false;
  for (size_t i = 0; i < whole; i++)
    least += format[i] == '0' || (format[i] == '#' && least > 0);
  round_as_shown(number, (int)decimals, digits);
  if (digits->failed || digits->bytes == NULL)
    return true;
  for (; decimals > needed && digits->bytes[digits->used - 1] == '0'; decimals--)
    digits->used--;
  digits->used -= digits->bytes[digits->used - 1] == '.';
  digits->bytes[digits->used] = '\0';
  bool is_empty = least == 0 && digits->bytes[strspn(digits->bytes, "0")] == '\0';
  text_add(out, copysign(1, ps_real(number)) < 0 && !is_empty ? "-" : "");
  add_digits(digits->bytes, least, memchr(format, ',', whole) != NULL, out);
  text_add(out, unit);
  return true;
}

static bool print_number(struct ps_value number, const char *format, struct text *out) {
  struct text digits = {0};
  bool is_standard =
      strchr("#0.", *format) == NULL && format[1 + strspn(format + 1, "0123456789")] == '\0';
  bool ok = (is_standard ? print_standard : print_custom)(number, format, &digits, out);
  out->failed = out->failed || digits.failed;
  text_free(&digits);
  return ok;
}

void ps_print_formatted(struct ps_heap *heap, struct ps_value value, const char *format,
                        struct text *out) {
  bool is_time = value.type == PS_SPAN || value.type == PS_DATE;
  if (*format == '\0' ||
      !(is_time || value.type == PS_ENUM || (ps_is_number(value) && ps_is_finite(ps_real(value)))))
    ps_print_local(value, out);
  else if (value.type == PS_ENUM || !(is_time ? ps_print_time : print_number)(value, format, out))
    ps_raise(heap, PS_ENDS_TEXT,
             "The console does not support the format '%s' for a value of the type %s.", format,
             ps_short_type_name(value));
}

static void add_aligned(struct ps_heap *heap, struct ps_value value, struct ps_value format,
                        long width, struct text *out) {
  struct text text = {0};
  ps_print_formatted(heap, value, ps_chars(format), &text);
  struct ps_value string = ps_take_text(heap, &text);
  long length = (long)utf8_length(ps_chars(string));
  text_pad(out, ' ', width > length ? (size_t)(width - length) : 0);
  ps_print(string, out);
  text_pad(out, ' ', -width > length ? (size_t)(-width - length) : 0);
}

/* Appends {INDEX[,WIDTH][:FORMAT]}, and returns what follows it; NULL if it is malformed. */
static const char *add_item(struct ps_heap *heap, const char *item, struct ps_value arguments,
                            struct text *out) {
  char *end = NULL;
  if (!character_is_digit((unsigned char)item[1]))
    return NULL;
  long index = strtol(item + 1, &end, 10), width = 0;
  end += strspn(end, " ");
  if (*end == ',')
    width = strtol(end + 1, &end, 10);
  end += strspn(end, " ");
  const char *format = end + (*end == ':'), *close = *end == ':' ? strchr(end, '}') : end;
  if (close == NULL || *close != '}' || width > ALIGNMENT_MAX || width < -ALIGNMENT_MAX)
    return NULL;
  if ((size_t)index >= (arguments.type == PS_NULL ? 1 : ps_count(arguments)))
    ps_raise(heap, PS_ENDS_STATEMENT,
             "The format has {%ld}, but -f has no such value; the first is {0}.", index);
  add_aligned(heap, ps_item(arguments, (size_t)index), ps_substring(heap, format, close), width,
              out);
  return close + 1;
}

struct ps_value ps_format(struct ps_heap *heap, struct ps_value format, struct ps_value arguments) {
  struct text text = {0};
  for (const char *p = ps_chars(format);
       *p != '\0' && text.used <= PS_STRING_MAX && heap->fault == 0;) {
    bool is_brace = *p == '{' || *p == '}';
    if (!is_brace || p[1] == *p) {
      text_add_n(&text, p, 1);
      p += is_brace ? 2 : 1;
    } else if (*p == '}' || (p = add_item(heap, p, arguments, &text)) == NULL) {
      ps_raise(heap, PS_ENDS_STATEMENT,
               "The format '%.200s' is not valid. Its items look like {0}, {1,10} or {2:N1}.",
               ps_chars(format));
      break;
    }
  }
  return ps_take_text(heap, &text);
}
