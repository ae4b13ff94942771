/* Number formats.  A workbook stores a date, a time or a percentage as a plain number, and only
 * the cell's style tells them apart. */
#include "sim/planning/tables/xlsx/workbook_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { FORMAT_IDS = 1024, DAY = 86400 };

struct format_reading {
  struct workbook *workbook;
  enum cell_format of_id[FORMAT_IDS];
  bool in_formats, in_styles; /* other lists have elements of the same names */
};

/* Classifies a format code such as "dd.mm.yyyy hh:mm" or "0.0 \"days\"". */
static enum cell_format format_of_code(const char *code) {
  enum cell_format format = FORMAT_NUMBER;
  for (; *code != '\0' && *code != ';'; code++) {
    const char *end = NULL; /* of literal text, a colour or a locale */
    if (*code == '"' || *code == '[')
      end = strchr(code + 1, *code == '"' ? '"' : ']');
    else if (strchr("\\_*", *code) != NULL && code[1] != '\0')
      end = code + 1;
    if (end != NULL)
      code = end;
    else if (strchr("yYdD", *code) != NULL)
      return FORMAT_DATE;
    else if (*code == ':')
      format = FORMAT_TIME;
    else if (*code == '%')
      format = FORMAT_PERCENT;
  }
  return format;
}

/* The formats that need no definition (ECMA-376 part 1, 18.8.30). */
static enum cell_format built_in_format(size_t id) {
  if (id == 9 || id == 10)
    return FORMAT_PERCENT;
  if ((id >= 14 && id <= 17) || id == 22)
    return FORMAT_DATE;
  return (id >= 18 && id <= 21) || (id >= 45 && id <= 47) ? FORMAT_TIME : FORMAT_NUMBER;
}

static void enter_list(struct format_reading *reading, const char *name, bool begins) {
  if (strcmp(name, "numFmts") == 0)
    reading->in_formats = begins;
  if (strcmp(name, "cellXfs") == 0)
    reading->in_styles = begins;
}

static void begin_style_element(void *context, const char *name, const char **attributes) {
  struct format_reading *reading = context;
  unsigned long id = strtoul(xml_attribute(attributes, "numFmtId"), NULL, 10);
  enter_list(reading, name, true);
  if (reading->in_formats && strcmp(name, "numFmt") == 0 && id < FORMAT_IDS)
    reading->of_id[id] = format_of_code(xml_attribute(attributes, "formatCode"));
  if (reading->in_styles && strcmp(name, "xf") == 0)
    text_pad(&reading->workbook->formats,
             (char)(id < FORMAT_IDS ? reading->of_id[id] : FORMAT_NUMBER), 1);
}

static void end_style_element(void *context, const char *name) {
  enter_list(context, name, false);
}

bool cell_formats_read(struct workbook *workbook, const char *part) {
  static const struct xml_handlers handlers = {begin_style_element, end_style_element, NULL};
  struct format_reading reading = {.workbook = workbook};
  for (size_t id = 0; id < FORMAT_IDS; id++)
    reading.of_id[id] = built_in_format(id);
  return xml_package_parse(&workbook->package, part, &handlers, &reading) &&
         (!workbook->formats.failed || xml_package_fail(&workbook->package, "out of memory"));
}

/* `days` counts from 1970. */
static bool write_date(double days, char text[CELL_NUMBER_SIZE]) {
  if (!(days >= 0 && days < 1e5))
    return false;
  long long milliseconds = (long long)(days * DAY * 1000 + 0.5);
  time_t seconds = (time_t)(milliseconds / 1000);
  const struct tm *date = gmtime(&seconds);
  size_t length = date == NULL ? 0 : strftime(text, CELL_NUMBER_SIZE, "%Y-%m-%d %H:%M:%S", date);
  (void)snprintf(text + length, CELL_NUMBER_SIZE - length, ".%03d", (int)(milliseconds % 1000));
  return length > 0;
}

static bool write_time(double days, char text[CELL_NUMBER_SIZE]) {
  if (!(days >= 0 && days < 20))
    return false;
  int milliseconds = (int)(days * DAY * 1000 + 0.5);
  (void)snprintf(text, CELL_NUMBER_SIZE, "%d:%02d:%02d.%03d", milliseconds / 3600000,
                 milliseconds / 60000 % 60, milliseconds / 1000 % 60, milliseconds % 1000);
  return true;
}

void cell_format_number(const struct workbook *workbook, size_t style, double number,
                        char text[CELL_NUMBER_SIZE]) {
  enum cell_format format = FORMAT_NUMBER;
  if (style < workbook->formats.used)
    format = (enum cell_format)workbook->formats.bytes[style];
  if (format == FORMAT_TIME && write_time(number, text))
    return;
  if ((format == FORMAT_DATE || format == FORMAT_TIME) &&
      write_date(number - (workbook->from_1904 ? 24107 : 25569), text))
    return;
  /* Excel shows 15 digits, which hides the binary fraction of 7.9999999999999991. */
  if (format == FORMAT_PERCENT)
    (void)snprintf(text, CELL_NUMBER_SIZE, "%.15g%%", number * 100);
  else
    (void)snprintf(text, CELL_NUMBER_SIZE, "%.15g", number);
}
