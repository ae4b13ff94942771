#include "sim/testing/resource_host/log_inserts.h"
#include "model/state/object_name.h"
#include <stdio.h>
#include <string.h>

struct insert {
  size_t length; /* in the format; 0 if no insert begins here */
  size_t number;
  char specification[16]; /* what stands between the exclamation marks */
};

struct output {
  WCHAR units[LOG_UNITS_MAX + 1];
  size_t count;
};

static bool is_digit(WCHAR unit) {
  return unit >= '0' && unit <= '9';
}

static struct insert read_insert(const WCHAR *at) {
  struct insert insert = {.length = 1, .specification = "s"};
  if (at[0] != '%' || !is_digit(at[1]) || at[1] == '0')
    return (struct insert){0};
  while (insert.length < 3 && is_digit(at[insert.length]))
    insert.number = 10 * insert.number + (size_t)(at[insert.length++] - '0');
  if (at[insert.length] != '!')
    return insert;
  at += insert.length + 1;
  for (size_t i = 0; i < sizeof insert.specification && at[i] > ' ' && at[i] < 127; i++) {
    insert.specification[i] = (char)(at[i] == '!' ? 0 : at[i]);
    if (at[i] == '!') {
      insert.length += i + 2;
      return insert;
    }
  }
  return (struct insert){0};
}

size_t log_insert_count(const WCHAR *format) {
  size_t count = 0;
  for (; *format != 0; format += format[0] == '%' && format[1] == '%' ? 2 : 1)
    if (read_insert(format).number > count)
      count = read_insert(format).number;
  return count;
}

/* --- writing --- */

static void put(struct output *output, WCHAR unit) {
  if (output->count < LOG_UNITS_MAX)
    output->units[output->count++] = unit < ' ' ? (WCHAR)' ' : unit;
}

/* A printf specification: flags, width, precision, size and type. */
struct conversion {
  char flags[6];
  int width, precision; /* the precision is negative if there is none */
  const char *size;     /* it is followed by the type */
  char type;
};

static int read_count(const char **at) {
  int count = 0;
  for (; is_digit((WCHAR) * *at); ++*at)
    count = count < LOG_UNITS_MAX ? 10 * count + (**at - '0') : count;
  return count < LOG_UNITS_MAX ? count : LOG_UNITS_MAX;
}

static bool read_conversion(const char *at, struct conversion *conversion) {
  size_t flag_count = strspn(at, "-+#0");
  *conversion = (struct conversion){.precision = -1};
  snprintf(conversion->flags, sizeof conversion->flags, "%.*s", (int)flag_count, at);
  at += flag_count;
  conversion->width = read_count(&at);
  if (*at == '.') {
    at++;
    conversion->precision = read_count(&at);
  }
  conversion->size = at;
  at += strspn(at, "hlwI632z4");
  conversion->type = *at;
  return *at != '\0' && at[1] == '\0' && strchr("diuxXopcCsS", *at) != NULL;
}

static void put_string(struct output *output, const struct conversion *conversion,
                       const void *string, bool is_narrow) {
  size_t most = conversion->precision < 0 ? LOG_UNITS_MAX : (size_t)conversion->precision;
  size_t length = 0, width = (size_t)conversion->width;
  const unsigned char *narrow = string;
  const WCHAR *wide = string;
  bool pads_after = strchr(conversion->flags, '-') != NULL;
  while (length < most && (is_narrow ? narrow[length] : wide[length]) != 0)
    length++;
  for (size_t i = length; !pads_after && i < width; i++)
    put(output, ' ');
  for (size_t i = 0; i < length; i++)
    put(output, is_narrow ? (WCHAR)narrow[i] : wide[i]);
  for (size_t i = length; pads_after && i < width; i++)
    put(output, ' ');
}

/* As on Windows, `long` has 32 bits. */
static void put_number(struct output *output, const struct conversion *conversion, uint64_t value) {
  char format[sizeof conversion->flags + 8], digits[LOG_UNITS_MAX + 1];
  const char *size = conversion->size;
  bool is_pointer = conversion->type == 'p';
  bool is_wide = is_pointer || size[0] == 'z' || strncmp(size, "ll", 2) == 0 ||
                 (size[0] == 'I' && size[1] != '3');
  int precision = is_pointer ? 16 : conversion->precision;
  snprintf(format, sizeof format, "%%%s*.*ll%c", conversion->flags,
           is_pointer ? 'X' : conversion->type);
  if (conversion->type == 'd' || conversion->type == 'i')
    snprintf(digits, sizeof digits, format, conversion->width, precision,
             is_wide ? (long long)value : (long long)(int32_t)value);
  else
    snprintf(digits, sizeof digits, format, conversion->width, precision,
             (unsigned long long)(is_wide ? value : (uint32_t)value));
  for (const char *digit = digits; *digit != '\0'; digit++)
    put(output, (WCHAR)*digit);
}

static bool put_insert(struct output *output, const char *specification, uint64_t value) {
  struct conversion conversion;
  if (!read_conversion(specification, &conversion))
    return false;
  bool is_narrow = conversion.size[0] == 'h' || conversion.size[0] == 'S';
  if (conversion.type == 'c' || conversion.type == 'C')
    put(output, (WCHAR)value);
  else if (conversion.type != 's' && conversion.type != 'S')
    put_number(output, &conversion, value);
  else if (value == 0)
    put_string(output, &conversion, "(null)", true);
  else
    put_string(output, &conversion, (const void *)(uintptr_t)value, is_narrow);
  return true;
}

static void replace_lone_surrogates(struct output *output) {
  for (size_t i = 0; i < output->count; i++) {
    WCHAR *unit = &output->units[i];
    if ((unit[0] & 0xFC00) == 0xD800 && (unit[1] & 0xFC00) == 0xDC00)
      i++;
    else if ((unit[0] & 0xF800) == 0xD800)
      unit[0] = '?';
  }
}

void log_format(const WCHAR *format, const uint64_t inserts[LOG_INSERTS_MAX],
                char line[LOG_LINE_SIZE]) {
  struct output output = {.count = 0};
  while (*format != 0 && (format[0] != '%' || format[1] != '0')) {
    struct insert insert = read_insert(format);
    if (insert.length > 0 &&
        put_insert(&output, insert.specification, inserts[insert.number - 1])) {
      format += insert.length;
    } else if (format[0] == '%' && format[1] != 0 && !is_digit(format[1])) {
      put(&output,
          format[1] == 'n' || format[1] == 'r' || format[1] == 't' ? (WCHAR)' ' : format[1]);
      format += 2;
    } else {
      put(&output, *format++);
    }
  }
  while (output.count > 0 && output.units[output.count - 1] == ' ')
    output.units[--output.count] = 0;
  replace_lone_surrogates(&output);
  (void)object_name_from_utf16le((const uint8_t *)output.units, sizeof output.units, line,
                                 LOG_LINE_SIZE);
}
