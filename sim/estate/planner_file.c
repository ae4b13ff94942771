#include "sim/estate/planner_file.h"
#include "sim/estate/planner_csv.h"
#include "sim/estate/planner_json.h"
#include "sim/tables/file_text.h"
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char no_break_space[] = "\xC2\xA0";

/* Formats that are not read, and what to do instead. */
static const struct {
  const char *begins, *advice;
} others[] = {
    {"PK\x03\x04", "a workbook cannot be read: save the sheet as CSV"},
    {"\xD0\xCF\x11\xE0", "a workbook cannot be read: save the sheet as CSV"},
    {"<Objs", "PowerShell's XML cannot be read: write the file with ConvertTo-Json or Export-Csv"
              " instead of Export-Clixml"},
    {"<", "XML cannot be read: save the file as CSV or JSON"},
};

static const char *advice(const char *text, size_t size) {
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    if (size >= strlen(others[i].begins) &&
        memcmp(text, others[i].begins, strlen(others[i].begins)) == 0)
      return others[i].advice;
  return NULL;
}

/* Recognizes unsupported formats by their first bytes. */
static const char *advice_on_file(const char *path) {
  char begin[8];
  FILE *file = fopen(path, "rb");
  size_t size = file == NULL ? 0 : fread(begin, 1, sizeof begin, file);
  if (file != NULL)
    (void)fclose(file);
  return advice(begin, size);
}

bool planner_file_open(const char *path, struct planner_file *file, struct text *error) {
  char problem[600];
  size_t length = 0;
  assert(path != NULL && file != NULL && error != NULL);
  *file = (struct planner_file){0};
  const char *instead = advice_on_file(path);
  char *text = instead != NULL ? NULL : file_text_read(path, &length, problem, sizeof problem);
  if (text != NULL)
    instead = advice(text, length);
  if (instead != NULL)
    text_format(error, "%s: %s", path, instead);
  else if (text == NULL)
    text_add(error, problem);
  size_t first = 0;
  while (text != NULL && first < length && strchr(" \t\r\n", text[first]) != NULL)
    first++;
  bool json = text != NULL && first < length && (text[first] == '[' || text[first] == '{');
  bool ok = text != NULL && instead == NULL &&
            (json ? planner_json_parse(path, text, length, file, error)
                  : planner_csv_open(path, file, error));
  free(text);
  return ok;
}

void planner_file_close(struct planner_file *file) {
  assert(file != NULL);
  if (file->content != NULL)
    file->format->close(file);
  *file = (struct planner_file){0};
}

/* The length in bytes of the space or no-break space at `text`; 0 if there is none. */
static size_t blank(const char *text) {
  if (*text == ' ' || *text == '\t')
    return 1;
  return strncmp(text, no_break_space, 2) == 0 ? 2 : 0;
}

void planner_file_value(const struct planner_file *file, size_t row, size_t column,
                        char value[PLANNER_VALUE_ROOM]) {
  char room[PLANNER_VALUE_ROOM];
  const char *text = file->format->value(file, row, column, room);
  size_t used = 0, end = 0;
  while (blank(text) > 0)
    text += blank(text);
  while (text[used] != '\0' && used + 1 < PLANNER_VALUE_ROOM) {
    size_t size = blank(text + used);
    value[used] = text[used];
    used++;
    if (size == 2 && used + 1 < PLANNER_VALUE_ROOM) {
      value[used] = text[used];
      used++;
    }
    end = size > 0 ? end : used;
  }
  value[end] = '\0';
}

void planner_file_place(const struct planner_file *file, size_t row, struct text *text) {
  if (file->format->line != NULL)
    text_format(text, "%s:%zu", file->path, file->format->line(file, row));
  else
    text_format(text, "%s, %s %zu", file->path, file->element == NULL ? "element" : file->element,
                row + 1);
}
