#include "sim/planning/calibrate/event_text.h"
#include "sim/text/characters.h"
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_ROOM = 40, TEXT_ROOM = 1024 };

/* Copies the start of a message, and replaces no-break spaces with plain ones. */
static void copy_text(const char *message, char text[TEXT_ROOM]) {
  static const char *const blanks[] = {"\u00A0", "\u202F"};
  size_t used = 0;
  while (*message != '\0' && used + 1 < TEXT_ROOM) {
    size_t blank = 0;
    for (size_t i = 0; i < sizeof blanks / sizeof blanks[0]; i++)
      if (strncmp(message, blanks[i], strlen(blanks[i])) == 0)
        blank = strlen(blanks[i]);
    text[used++] = ' ';
    if (blank == 0)
      text[used - 1] = *message;
    message += blank == 0 ? 1 : blank;
  }
  text[used] = '\0';
}

/* --- the name --- */

static bool is_letter(char c) {
  return (unsigned char)c < 0x80 && isalnum((unsigned char)c);
}

/* An apostrophe after a letter does not open a name (l'ordinateur), and one before a letter does
 * not close it ('Bob's VM'). */
static const char *find_mark(const char *text, const char *mark, bool opens) {
  const char *found = strstr(text, mark);
  while (found != NULL && mark[0] == '\'' &&
         (opens ? found > text && is_letter(found[-1]) : is_letter(found[1])))
    found = strstr(found + 1, mark);
  return found;
}

/* Extracts the first quoted string, and blanks it in the text so that its digits are not read. */
static void take_name(char *text, char name[MEASURED_NAME_ROOM]) {
  static const char *const marks[][2] = {
      {"'", "'"},           {"\"", "\""},         {"\u201C", "\u201D"},
      {"\u201E", "\u201C"}, {"\u201E", "\u201D"}, {"\u201D", "\u201D"},
      {"\u2018", "\u2019"}, {"\u00AB", "\u00BB"}, {"\u300C", "\u300D"}};
  const char *first = NULL, *start = text, *end = text;
  for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
    const char *open = find_mark(text, marks[i][0], true);
    const char *inside = open == NULL ? NULL : open + strlen(marks[i][0]);
    const char *close = inside == NULL ? NULL : find_mark(inside, marks[i][1], false);
    if (close == NULL || (first != NULL && (open > first || (open == first && close > end))))
      continue;
    first = open;
    start = inside;
    end = close;
  }
  while (start < end && *start == ' ') /* French has spaces inside its quotation marks */
    start++;
  while (end > start && end[-1] == ' ')
    end--;
  (void)snprintf(name, MEASURED_NAME_ROOM, "%.*s", (int)(end - start), start);
  memset(text + (start - text), ' ', (size_t)(end - start));
}

/* --- numbers --- */

/* Returns the length of the unit in seconds, or 0 if it is not a unit of time. */
static double unit_of(const char *text) {
  static const struct {
    const char *beginning;
    double seconds;
  } units[] = {{"ms", 0.001},    {"mili", 0.001},   {"milli", 0.001}, {"мс", 0.001},
               {"милли", 0.001}, {"ミリ秒", 0.001}, {"毫秒", 0.001},  {"밀리초", 0.001},
               {"sec", 1},       {"sek", 1},        {"seg", 1},       {"saniye", 1},
               {"másodperc", 1}, {"сек", 1},        {"秒", 1},        {"초", 1}};
  text += strspn(text, " ");
  for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
    if (utf8_after_prefix(text, units[i].beginning, false) != NULL)
      return units[i].seconds;
  return text[0] == 's' && strchr(" .,;)", text[1]) != NULL ? 1 : 0;
}

/* In a duration the last point or comma is the decimal separator; in a count all separate
 * thousands. */
static double value_of(const char *digits, size_t length, bool is_count) {
  char plain[NUMBER_ROOM];
  size_t used = 0, last = length;
  while (last > 0 && isdigit((unsigned char)digits[last - 1]))
    last--;
  for (size_t i = 0; i < length && used + 1 < sizeof plain; i++)
    if (isdigit((unsigned char)digits[i]))
      plain[used++] = digits[i];
    else if (i + 1 == last && !is_count)
      plain[used++] = '.';
  plain[used] = '\0';
  return strtod(plain, NULL);
}

/* The length of the word at the start of a text.  Japanese and Chinese put no spaces around
 * numbers, so every character outside ASCII also ends a word. */
static size_t word_length(const char *text) {
  size_t length = 0;
  while ((unsigned char)text[length] < 0x80 && strchr(" \t\r\n:;()'\"", text[length]) == NULL)
    length++;
  return length;
}

/* Skips IDs such as 0E0D-9432. */
static void take_numbers(const char *text, struct event_text *result) {
  size_t numbers = 0;
  while (*text != '\0') {
    size_t word = word_length(text), length = strspn(text, "0123456789.,");
    double unit = unit_of(text + length);
    if (isdigit((unsigned char)*text) && (length == word || unit > 0)) {
      while (!isdigit((unsigned char)text[length - 1]))
        length--;
      result->lone = numbers++ == 0 ? value_of(text, length, false) : UNKNOWN;
      if (unit > 0 && result->seconds < 0)
        result->seconds = value_of(text, length, false) * unit;
      else if (unit == 0 && result->count < 0)
        result->count = value_of(text, length, true);
    }
    text += word > 0 ? word : 1;
  }
}

struct event_text event_text_read(const char *message) {
  struct event_text result = {.seconds = UNKNOWN, .count = UNKNOWN, .lone = UNKNOWN};
  char text[TEXT_ROOM];
  copy_text(message, text);
  take_name(text, result.machine);
  take_numbers(text, &result);
  return result;
}

double event_text_decimal(const char *field) {
  size_t length = strspn(field, "0123456789.,");
  bool is_number = isdigit((unsigned char)field[0]) && field[length] == '\0';
  return is_number ? value_of(field, length, false) : UNKNOWN;
}
