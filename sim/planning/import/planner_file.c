#include "sim/planning/import/planner_file.h"
#include "model/state/object_name.h"
#include "sim/planning/import/planner_json.h"
#include "sim/planning/import/planner_sheet.h"
#include "sim/text/growing_array.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

static const char no_break_space[] = "\xC2\xA0";

bool planner_files_add(struct planner_files *files, struct planner_file *file, struct text *error) {
  struct planner_file *items = array_with_one_more(files->items, files->count, sizeof *items);
  if (items == NULL) {
    text_format(error, "%s: out of memory", file->path);
    planner_file_close(file);
    return false;
  }
  files->items = items;
  file->meanings = files->meanings;
  items[files->count++] = *file;
  return true;
}

static bool is_json(const struct table_file *table) {
  size_t first = 0;
  while (first < table->size && strchr(" \t\r\n", table->bytes[first]) != NULL)
    first++;
  return first < table->size && (table->bytes[first] == '[' || table->bytes[first] == '{');
}

static bool open_tables(struct planner_files *files, const char *path, struct text *notes,
                        struct text *error) {
  char problem[600];
  struct table_file table;
  struct planner_file file;
  bool ok = false;
  if (!table_file_read(path, &table, problem, sizeof problem)) {
    text_add(error, problem);
    return false;
  }
  if (table.windows_1252)
    text_format(notes, "%s: not UTF-8, so it is read as Windows-1252\n", path);
  if (table.is_workbook)
    ok = planner_workbook_open(path, &table, files, error);
  else if (is_json(&table) ? planner_json_parse(path, table.bytes, table.size, &file, error)
                           : planner_csv_parse(path, &table, files->meanings, &file, error))
    ok = planner_files_add(files, &file, error);
  free(table.bytes);
  return ok;
}

bool planner_files_open(struct planner_files *files, const char *path, struct text *notes,
                        struct text *error) {
  assert(files != NULL && path != NULL);
  struct text problem = {0};
  struct planner_file unreadable = {.path = path};
  size_t before = files->count;
  if (open_tables(files, path, notes, &problem))
    return true;
  while (files->count > before)
    planner_file_close(&files->items[--files->count]);
  string_list_add(&unreadable.errors, problem.used > 0 ? text_get(&problem) : "out of memory");
  text_free(&problem);
  return planner_files_add(files, &unreadable, error);
}

void planner_file_close(struct planner_file *file) {
  assert(file != NULL);
  if (file->content != NULL)
    file->format->close(file);
  string_list_free(&file->title);
  string_list_free(&file->errors);
  *file = (struct planner_file){0};
}

/* The length in bytes of the space or no-break space at `text`; 0 if there is none. */
static size_t blank(const char *text) {
  if (*text == ' ' || *text == '\t')
    return 1;
  return strncmp(text, no_break_space, 2) == 0 ? 2 : 0;
}

struct cell planner_cell(const struct planner_file *file, size_t row, size_t column) {
  struct cell cell;
  char room[PLANNER_VALUE_ROOM], *value = cell.text;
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
  if (!object_text_is_utf8(value))
    for (size_t i = 0; i < end; i++) /* SUB is in no valid name or number */
      if ((value[i] & 0x80) != 0)
        value[i] = '\x1A';
  return cell;
}

void planner_file_place(const struct planner_file *file, size_t row, struct text *text) {
  if (file->format->line != NULL)
    text_format(text, "%s:%zu", file->path, file->format->line(file, row));
  else
    text_format(text, "%s, %s %zu", file->path, file->element == NULL ? "element" : file->element,
                row + 1);
}
