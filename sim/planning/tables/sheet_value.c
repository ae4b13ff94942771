#include "sim/planning/tables/sheet_value.h"
#include <stdlib.h>
#include <string.h>

enum { NUMBER_ROOM = 64, SECOND = 1000000 };

static bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/* --- numbers --- */

/* How a number is written: its digits, and where its last point or comma stands. */
struct written {
  char mark;            /* the last point or comma; '\0' if there is none */
  size_t marks;         /* how often that mark occurs */
  bool both;            /* the other kind comes before it */
  bool groups;          /* three digits after every mark */
  size_t before, after; /* digits before the first, and after the last mark */
  bool leading_zero;
};

/* Returns false if the text is not a number. */
static bool look_at(const char *text, struct written *written) {
  const char *p = text + (*text == '-' || *text == '+');
  size_t digits = 0;
  *written = (struct written){.groups = true, .leading_zero = *p == '0'};
  for (; is_digit(*p) || *p == '.' || *p == ','; p++) {
    if (is_digit(*p)) {
      digits++;
      continue;
    }
    if (digits == 0)
      return false;
    if (written->mark == '\0')
      written->before = digits;
    else
      written->groups = written->groups && digits == 3;
    written->both = written->both || (written->mark != '\0' && written->mark != *p);
    written->marks = written->mark == *p ? written->marks + 1 : 1;
    written->mark = *p;
    digits = 0;
  }
  written->after = digits;
  if (digits == 0)
    return false;
  if ((*p == 'e' || *p == 'E') && is_digit(p[1 + (p[1] == '-' || p[1] == '+')]))
    return strspn(p + 2, "0123456789") == strlen(p + 2);
  return *p == '\0';
}

/* Returns the decimal separator, or '\0' if this number alone is ambiguous, like 1,234. */
static char decimal_mark(const struct written *written) {
  if (written->mark == '\0' || (!written->both && written->marks > 1 && written->mark == ','))
    return '.';
  if (!written->both && written->marks > 1)
    return ',';
  if (written->both ? written->marks == 1
                    : written->after != 3 || written->before > 3 || written->leading_zero)
    return written->mark;
  return '\0';
}

enum sheet_value sheet_number(const struct sheet *sheet, const char *text, double *number) {
  struct written written;
  char plain[NUMBER_ROOM];
  size_t length = 0;
  if (*text == '\0')
    return SHEET_EMPTY;
  if (!look_at(text, &written) || strlen(text) >= sizeof plain)
    return SHEET_OTHER;
  char mark = decimal_mark(&written);
  if (mark == '\0' && sheet->decimal_point != sheet->decimal_comma)
    mark = sheet->decimal_point ? '.' : ',';
  if (mark == '\0')
    return SHEET_AMBIGUOUS;
  if (written.marks > 1 && !written.groups)
    return SHEET_OTHER;
  for (; *text != '\0'; text++)
    if (*text == mark)
      plain[length++] = '.';
    else if (*text != '.' && *text != ',')
      plain[length++] = *text;
  plain[length] = '\0';
  *number = strtod(plain, NULL);
  return SHEET_VALUE;
}

/* --- times --- */

/* Parses up to `most` digits and returns their count. */
static size_t take_digits(const char **text, size_t most, int *number) {
  size_t count = 0;
  for (*number = 0; count < most && is_digit(**text); count++, (*text)++)
    *number = *number * 10 + (**text - '0');
  return count;
}

static bool take_one_of(const char **text, const char *characters) {
  if (**text == '\0' || strchr(characters, **text) == NULL)
    return false;
  (*text)++;
  return true;
}

struct date {
  int year, month, day;
  bool day_first; /* the date is only valid with the day first */
};

static bool take_date(const char **text, bool day_first, struct date *date) {
  int part[3];
  size_t digits[3];
  bool points = false;
  for (int i = 0; i < 3; i++) {
    digits[i] = take_digits(text, 4, &part[i]);
    points = points || **text == '.';
    if (digits[i] == 0 || (i < 2 && !take_one_of(text, "./-")))
      return false;
    while (i < 2 && **text == ' ') /* 21. 11. 2017 */
      (*text)++;
  }
  if (digits[0] == 4) {
    *date = (struct date){part[0], part[1], part[2], false};
  } else {
    date->day_first = part[0] > 12;
    bool turned = date->day_first || day_first || points;
    date->year = part[2] < 100 ? 2000 + part[2] : part[2];
    date->month = part[turned ? 1 : 0];
    date->day = part[turned ? 0 : 1];
  }
  return date->month >= 1 && date->month <= 12 && date->day >= 1 && date->day <= 31;
}

/* Days since 1970 in the Gregorian calendar; years begin in March, so that a leap day ends one. */
static int64_t days_of(const struct date *date) {
  int64_t year = date->year - (date->month <= 2);
  int64_t month = (date->month + 9) % 12;
  return year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + date->day - 1 -
         719468;
}

/* Skips spaces, including the narrow no-break space (U+202F) that PowerShell 7 writes before PM. */
static void skip_blanks(const char **text) {
  static const char *const blanks[] = {" ", "\u00A0", "\u202F"};
  for (size_t i = 0; i < sizeof blanks / sizeof blanks[0]; i++)
    while (strncmp(*text, blanks[i], strlen(blanks[i])) == 0)
      *text += strlen(blanks[i]);
}

/* Skips a word, ignoring the case of ASCII letters, and the spaces around it. */
static bool take_word(const char **text, const char *word) {
  const char *at = *text;
  skip_blanks(&at);
  for (; *word != '\0'; word++, at++)
    if (*at != *word && (*word < 'a' || *word > 'z' || (*at | 0x20) != *word))
      return false;
  skip_blanks(&at);
  *text = at;
  return true;
}

enum half_of_day { WHOLE_DAY, MORNING, AFTERNOON };

static enum half_of_day take_half_of_day(const char **text) {
  static const char *const words[][2] = {{"am", "pm"},       {"a.m.", "p.m."},
                                         {"a. m.", "p. m."}, {"a.\u00A0m.", "p.\u00A0m."},
                                         {"오전", "오후"},   {"上午", "下午"}};
  for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
    for (int half = 0; half < 2; half++)
      if (take_word(text, words[i][half]))
        return half == 0 ? MORNING : AFTERNOON;
  return WHOLE_DAY;
}

/* 4:57:53 PM, 16:57:53.874, 오후 4:57:53, 16 h 57 min 53 s */
static bool take_clock(const char **text, int64_t *microseconds) {
  int hour = 0, minute = 0, second = 0;
  enum half_of_day half = take_half_of_day(text);
  if (take_digits(text, 2, &hour) == 0 || !(take_one_of(text, ":.") || take_word(text, "h")) ||
      take_digits(text, 2, &minute) == 0)
    return false;
  if ((take_one_of(text, ":.") || take_word(text, "min")) && take_digits(text, 2, &second) == 0)
    return false;
  *microseconds = 0;
  if (take_one_of(text, ".,"))
    for (int64_t unit = SECOND / 10; is_digit(**text); unit /= 10, (*text)++)
      *microseconds += unit * (**text - '0');
  skip_blanks(text);
  (void)take_word(text, "s");
  if (half == WHOLE_DAY)
    half = take_half_of_day(text);
  if (half != WHOLE_DAY) {
    if (hour < 1 || hour > 12)
      return false;
    hour = hour % 12 + (half == AFTERNOON ? 12 : 0);
  }
  *microseconds += (hour * INT64_C(3600) + minute * INT64_C(60) + second) * SECOND;
  return hour < 24 && minute < 60 && second <= 60;
}

/* Parses an optional time zone: Z or an offset from UTC. */
static bool take_zone(const char **text, int64_t *microseconds) {
  int hours = 0, minutes = 0;
  char sign = **text;
  if (take_one_of(text, "Z"))
    return true;
  if (!take_one_of(text, "+-"))
    return true;
  if (take_digits(text, 2, &hours) != 2)
    return false;
  (void)take_one_of(text, ":");
  (void)take_digits(text, 2, &minutes);
  *microseconds +=
      (sign == '-' ? 1 : -1) * (hours * INT64_C(3600) + minutes * INT64_C(60)) * SECOND;
  return true;
}

enum sheet_value sheet_time(const struct sheet *sheet, const char *text, int64_t *microseconds) {
  struct date date;
  int64_t clock = 0;
  if (*text == '\0')
    return SHEET_EMPTY;
  if (!take_date(&text, sheet->day_first, &date))
    return SHEET_OTHER;
  (void)take_one_of(&text, ",."); /* 2026. 03. 04. 15:20:41 */
  while (*text == ' ' || *text == 'T')
    text++;
  if (!take_clock(&text, &clock) || !take_zone(&text, &clock) || *text != '\0')
    return SHEET_OTHER;
  *microseconds = days_of(&date) * 86400 * SECOND + clock;
  return SHEET_VALUE;
}

void sheet_learn(struct sheet *sheet, const char *text) {
  struct written written;
  struct date date;
  if (!is_digit(*text) && *text != '-')
    return;
  if (look_at(text, &written)) {
    if (written.mark == '\0' || (written.marks > 1 && !written.groups))
      return;
    char mark = decimal_mark(&written);
    sheet->decimal_point = sheet->decimal_point || mark == '.';
    sheet->decimal_comma = sheet->decimal_comma || mark == ',';
  } else if (take_date(&text, false, &date)) {
    sheet->day_first = sheet->day_first || date.day_first;
  }
}
