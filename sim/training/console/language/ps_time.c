#include "sim/training/console/language/ps_time.h"
#include "sim/scenario/language/calendar.h"
#include "sim/text/characters.h"
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define SPAN_MAX   (INT64_MAX / 10)   /* .NET counts ticks of 100 ns */
#define FIRST_DATE (-739251 * PS_DAY) /* 1 January of the year 1 */
#define LAST_DATE  (2912808 * PS_DAY - 1)
#define CYCLE      (146097 * PS_DAY) /* the calendar repeats after 400 years */

static int64_t within(int64_t value, int64_t least, int64_t most) {
  return value < least ? least : value > most ? most : value;
}

struct ps_value ps_span(int64_t microseconds) {
  return (struct ps_value){.type = PS_SPAN, .integer = within(microseconds, -SPAN_MAX, SPAN_MAX)};
}

struct ps_value ps_date(int64_t microseconds) {
  return (struct ps_value){.type = PS_DATE, .integer = within(microseconds, FIRST_DATE, LAST_DATE)};
}

struct ps_value ps_move_time(struct ps_heap *heap, struct ps_value time, double count,
                             int64_t unit) {
  if (fabs(count * (double)unit) <= (double)SPAN_MAX) {
    int64_t moved =
        time.integer + (int64_t)count * unit + (int64_t)rint((count - trunc(count)) * (double)unit);
    time = time.type == PS_SPAN ? ps_span(moved) : ps_date(moved);
    if (time.integer == moved)
      return time;
  }
  return ps_raise(heap, PS_ENDS_STATEMENT, "The resulting time is out of range.");
}

/* --- reading --- */

/* Reads a separator, unless it is NUL, and a number.  On failure `*text` is unchanged. */
static bool take_number(const char **text, char separator, int64_t most, int64_t *number) {
  const char *p = *text;
  int64_t read = 0;
  if ((separator != '\0' && *p++ != separator) || !character_is_digit((unsigned char)*p))
    return false;
  for (; character_is_digit((unsigned char)*p) && read <= most; p++)
    read = read * 10 + (*p - '0');
  if (read > most)
    return false;
  *text = p;
  *number = read;
  return true;
}

/* Reads HOURS:MINUTES[:SECONDS[.FRACTION]]. */
static bool take_clock(const char **text, char separator, int64_t *microseconds) {
  int64_t hour = 0, minute = 0, second = 0, fraction = 0;
  if (!take_number(text, separator, 23, &hour) || !take_number(text, ':', 59, &minute))
    return false;
  if (take_number(text, ':', 59, &second) && **text == '.')
    for (int64_t unit = PS_SECOND / 10; character_is_digit((unsigned char)*++*text); unit /= 10)
      fraction += (**text - '0') * unit;
  *microseconds = hour * PS_HOUR + minute * PS_MINUTE + second * PS_SECOND + fraction;
  return true;
}

struct ps_value ps_parse_span(const char *text) {
  int64_t sign = *text == '-' ? -1 : 1, days = 0, clock = 0;
  text += sign < 0;
  bool has_days = text[strspn(text, "0123456789")] != ':';
  bool ok = has_days ? take_number(&text, '\0', SPAN_MAX / PS_DAY - 1, &days) &&
                           (*text == '\0' || take_clock(&text, '.', &clock))
                     : take_clock(&text, '\0', &clock);
  return ok && *text == '\0' ? ps_span(sign * (days * PS_DAY + clock)) : ps_null();
}

struct ps_value ps_parse_date(const char *text) {
  int64_t year = 0, month = 0, day = 0, clock = 0, midnight = 0;
  char plain[CALENDAR_TEXT_SIZE];
  bool ok = text[strspn(text, "0123456789")] == '/'
                ? take_number(&text, '\0', 12, &month) && take_number(&text, '/', 31, &day) &&
                      take_number(&text, '/', 9999, &year)
                : take_number(&text, '\0', 9999, &year) && take_number(&text, '-', 12, &month) &&
                      take_number(&text, '-', 31, &day);
  if (!ok || year < 100 || (*text != '\0' && !take_clock(&text, *text == 'T' ? 'T' : ' ', &clock)))
    return ps_null();
  bool is_afternoon = utf8_same_name(text, " PM");
  if (is_afternoon || (utf8_same_name(text, " AM") && clock < 13 * PS_HOUR))
    clock = clock % (12 * PS_HOUR) + (is_afternoon ? 12 * PS_HOUR : 0);
  else if (*text != '\0')
    return ps_null();
  (void)snprintf(plain, sizeof plain, "%d-%d-%d", (int)year, (int)month, (int)day);
  return calendar_parse_date(plain, &midnight) ? ps_date(midnight + clock) : ps_null();
}

/* --- writing --- */

static const struct ps_enumeration weekdays = {
    "System.DayOfWeek", "Sunday,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday"};
static const struct ps_enumeration months = {
    "Month", "January=1,February,March,April,May,June,July,August,September,October,November,"
             "December"};

struct time_parts {
  struct calendar_time calendar; /* of a time span: `day` counts its days */
  int64_t microsecond, weekday;
  bool is_span;
};

static struct time_parts split_time(struct ps_value time) {
  struct time_parts parts = {.is_span = time.type == PS_SPAN};
  int64_t cycles = parts.is_span ? 0 : (time.integer < 0) - time.integer / CYCLE;
  int64_t at = parts.is_span && time.integer < 0 ? -time.integer : time.integer + cycles * CYCLE;
  parts.calendar = calendar_time((uint64_t)(parts.is_span ? at % PS_DAY : at));
  parts.calendar.year -= 400 * (unsigned)cycles;
  if (parts.is_span)
    parts.calendar.day = (unsigned)(at / PS_DAY);
  parts.microsecond = at % PS_SECOND;
  parts.weekday = (at / PS_DAY + 3) % 7;
  return parts;
}

static void print_name(struct ps_value name, size_t letters, struct text *out) {
  size_t start = out->used;
  ps_print(name, out);
  if (letters == 3 && !out->failed)
    out->bytes[out->used = start + 3] = '\0';
}

/* Appends what a run of `count` equal letters stands for. */
static bool print_part(const struct time_parts *parts, char letter, int count, struct text *out) {
  const struct calendar_time *time = &parts->calendar;
  unsigned half_hour = parts->is_span ? time->hour : (time->hour + 11) % 12 + 1;
  static const char letters[] = "yMdHhms";
  const unsigned numbers[] = {count <= 2 ? time->year % 100 : time->year,
                              time->month,
                              time->day,
                              time->hour,
                              half_hour,
                              time->minute,
                              time->second};
  char fraction[32];
  if (strchr(parts->is_span ? "dhmsf" : "yMdHhmsft", letter) == NULL || count > 7)
    return false;
  if (letter == 'f') {
    (void)snprintf(fraction, sizeof fraction, "%06" PRId64 "0", parts->microsecond);
    text_add_n(out, fraction, (size_t)count);
  } else if (letter == 't') {
    text_add_n(out, time->hour < 12 ? "AM" : "PM", count == 1 ? 1 : 2);
  } else if (count > 2 && !parts->is_span && (letter == 'M' || letter == 'd')) {
    print_name(letter == 'M' ? ps_enum(&months, time->month) : ps_enum(&weekdays, parts->weekday),
               (size_t)count, out);
  } else {
    text_format(out, "%0*u", count > 2 && letter != 'y' && letter != 'd' ? 2 : count,
                numbers[strchr(letters, letter) - letters]);
  }
  return true;
}

static bool print_custom_time(const struct time_parts *parts, const char *format,
                              struct text *out) {
  while (*format != '\0') {
    const char letter[] = {*format, '\0'};
    size_t count = strspn(format, letter);
    if (*format == '\\' && format[1] != '\0') {
      format++;
      utf8_add(out, utf8_take(&format));
    } else if (*format == '\'' && strchr(format + 1, '\'') != NULL) {
      text_add_n(out, format + 1, strcspn(format + 1, "'"));
      format = strchr(format + 1, '\'') + 1;
    } else if (!parts->is_span && strchr("yMdHhmsftFgKz%\\'\"", *format) == NULL) {
      text_add_n(out, format, count);
      format += count;
    } else if (print_part(parts, *format, (int)count, out)) {
      format += count;
    } else {
      return false;
    }
  }
  return true;
}

bool ps_print_time(struct ps_value time, const char *format, struct text *out) {
  static const char letters[] = "dDFgGstTu";
  static const char *const standard[] = {
      "M/d/yyyy",         "dddd, MMMM d, yyyy",  "dddd, MMMM d, yyyy h:mm:ss tt",
      "M/d/yyyy h:mm tt", "M/d/yyyy h:mm:ss tt", "yyyy-MM-ddTHH:mm:ss",
      "h:mm tt",          "h:mm:ss tt",          "yyyy-MM-dd HH:mm:ssZ"};
  struct time_parts parts = split_time(time);
  if (parts.is_span && strcmp(format, "c") == 0) {
    text_add(out, time.integer < 0 ? "-" : "");
    return print_custom_time(&parts, parts.calendar.day > 0 ? "d\\." : "", out) &&
           print_custom_time(&parts, "hh\\:mm\\:ss", out) &&
           print_custom_time(&parts, parts.microsecond > 0 ? "\\.fffffff" : "", out);
  }
  if (strlen(format) != 1)
    return print_custom_time(&parts, format, out);
  const char *letter = parts.is_span ? NULL : strchr(letters, *format);
  return letter != NULL && print_custom_time(&parts, standard[letter - letters], out);
}

/* --- properties --- */

static void put_span_properties(struct ps_heap *heap, struct ps_value object, int64_t span) {
  static const struct {
    const char *part, *total;
    int64_t unit, limit;
  } rows[] = {{"Days", "TotalDays", PS_DAY, INT64_MAX},
              {"Hours", "TotalHours", PS_HOUR, 24},
              {"Minutes", "TotalMinutes", PS_MINUTE, 60},
              {"Seconds", "TotalSeconds", PS_SECOND, 60},
              {"Milliseconds", "TotalMilliseconds", 1000, 1000}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    ps_put(heap, object, rows[i].part, ps_integer(span / rows[i].unit % rows[i].limit));
  ps_put(heap, object, "Ticks", ps_long(span * 10));
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    ps_put(heap, object, rows[i].total, ps_double((double)span / (double)rows[i].unit));
}

static void put_date_properties(struct ps_heap *heap, struct ps_value object,
                                struct ps_value date) {
  struct time_parts parts = split_time(date);
  int64_t clock = (date.integer - FIRST_DATE) % PS_DAY;
  ps_put(heap, object, "Date", ps_date(date.integer - clock));
  ps_put(heap, object, "Day", ps_integer(parts.calendar.day));
  ps_put(heap, object, "DayOfWeek", ps_enum(&weekdays, parts.weekday));
  ps_put(heap, object, "Hour", ps_integer(parts.calendar.hour));
  ps_put(heap, object, "Millisecond", ps_integer(parts.calendar.millisecond));
  ps_put(heap, object, "Minute", ps_integer(parts.calendar.minute));
  ps_put(heap, object, "Month", ps_integer(parts.calendar.month));
  ps_put(heap, object, "Second", ps_integer(parts.calendar.second));
  ps_put(heap, object, "Ticks", ps_long((date.integer - FIRST_DATE) * 10));
  ps_put(heap, object, "TimeOfDay", ps_span(clock));
  ps_put(heap, object, "Year", ps_integer(parts.calendar.year));
}

struct ps_value ps_time_properties(struct ps_heap *heap, struct ps_value time) {
  struct ps_value object = ps_own_object(heap, ps_type_name(time), NULL);
  if (time.type == PS_SPAN)
    put_span_properties(heap, object, time.integer);
  else
    put_date_properties(heap, object, time);
  return object;
}
