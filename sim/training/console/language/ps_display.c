#include "sim/training/console/language/ps_display.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_time.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ITEMS_SHOWN = 4, COLUMNS_OF_A_TABLE = 4, CELLS_HELD_MAX = 100000, WIDTH_MAX = 99 };

static void put(struct ps_heap *heap, struct ps_display *display, const char *text) {
  if (display->pieces.type == PS_ARRAY)
    ps_append(heap, display->pieces, ps_string(heap, text));
  else if (ps_spend(heap, 64 + strlen(text)))
    heap->host->write(heap->host->context, text);
}

/* Frees the text. */
static void put_part(struct ps_heap *heap, struct ps_display *display, enum ps_printed part,
                     struct text *text) {
  if (text->failed)
    ps_out_of_memory(heap);
  if (display->last == PS_PRINTED_PARAGRAPH ||
      (display->last == PS_PRINTED_LINE && part == PS_PRINTED_PARAGRAPH))
    put(heap, display, "\n");
  put(heap, display, text_get(text));
  display->last = part;
  text_free(text);
}

/* PowerShell leaves such columns out without a word. */
static void warn_of_missing_columns(struct ps_heap *heap, const struct table *table,
                                    size_t wanted) {
  struct text missing = {0}, line = {0};
  table_tell_missing_columns(table, wanted, &missing);
  if (missing.used > 0) {
    text_format(&line, "WARNING: %s\n", text_get(&missing));
    heap->host->write(heap->host->context, text_get(&line));
  }
  text_free(&missing);
  text_free(&line);
}

static void flush(struct ps_heap *heap, struct ps_display *display) {
  size_t width = ps_count(display->labels);
  if (width == 0)
    return;
  size_t heading = width > 1 && strcmp(ps_chars(ps_item(display->labels, 0)), "^" PS_HEADING) == 0;
  size_t wanted = width - heading;
  struct table table = {.column_count = wanted < TABLE_COLUMNS_MAX ? wanted : TABLE_COLUMNS_MAX,
                        .uncut = display->is_uncut};
  struct text text = {0};
  const char *cells[TABLE_COLUMNS_MAX];
  for (size_t i = 0; i < table.column_count; i++)
    table.columns[i] = (struct table_column){ps_chars(ps_item(display->labels, heading + i)),
                                             ps_is_true(ps_item(display->is_right, heading + i))};
  for (size_t first = 0; first + width <= ps_count(display->cells); first += width) {
    for (size_t i = 0; i < table.column_count; i++)
      cells[i] = ps_chars(ps_item(display->cells, first + heading + i));
    table_add_row(&table, cells);
  }
  warn_of_missing_columns(heap, &table, wanted);
  if (heading > 0)
    text_format(&text, "   " PS_HEADING ": %s\n\n", ps_chars(ps_item(display->cells, 0)));
  table_print(&table, &text);
  for (int i = 0; i < 2 && display->hides_headers && strchr(text_get(&text), '\n') != NULL; i++)
    text_skip(&text, strcspn(text.bytes, "\n") + 1);
  if (ps_count(display->cells) > 0)
    put_part(heap, display, PS_PRINTED_PARAGRAPH, &text);
  text_free(&text);
  display->labels = display->is_right = display->cells = ps_null();
}

void ps_display_write(struct ps_heap *heap, struct ps_display *display, const char *text) {
  struct text line = {0};
  flush(heap, display);
  if (*text == '\0')
    return;
  text_add(&line, text);
  put_part(heap, display, PS_PRINTED_LINE, &line);
}

void ps_display_mark(struct ps_heap *heap, const struct ps_display *display) {
  ps_mark(heap, display->pieces);
  ps_mark(heap, display->type_name);
  ps_mark(heap, display->labels);
  ps_mark(heap, display->is_right);
  ps_mark(heap, display->cells);
}

static void print_plain(struct ps_value value, struct text *out) {
  (value.type == PS_DOUBLE ? ps_print : ps_print_local)(value, out);
}

/* An array shows its first items, and a hash table its first keys.  An item shows its name. */
static struct ps_value cell_of(struct ps_heap *heap, struct ps_value value) {
  struct text text = {0};
  if (value.type != PS_ARRAY && value.type != PS_TABLE) {
    print_plain(value, &text);
    return ps_take_text(heap, &text);
  }
  size_t count = value.type == PS_TABLE ? ps_map_of(value)->count : ps_count(value);
  text_add(&text, "{");
  for (size_t i = 0; i < count && i < ITEMS_SHOWN; i++) {
    struct ps_value item = value.type == PS_TABLE ? ps_entry_at(value, i)->key : ps_item(value, i),
                    name;
    bool is_named = item.type == PS_OBJECT && ps_map_of(item)->type_name.type == PS_STRING &&
                    ps_map_of(item)->text.type == PS_NULL && ps_get(item, "Name", &name);
    text_add(&text, i > 0 ? ", " : "");
    text_add(&text, item.type == PS_NULL ? "$null" : "");
    print_plain(is_named ? name : item, &text);
  }
  text_add(&text, count > ITEMS_SHOWN ? "...}" : "}");
  return ps_take_text(heap, &text);
}

/* What one object shows. */
struct row {
  struct ps_value labels, is_right, cells;
};

static void add_cell(struct ps_heap *heap, struct row *row, struct ps_value label,
                     struct ps_value cell, bool is_right) {
  ps_append(heap, row->is_right, ps_bool(is_right));
  ps_append(heap, row->labels, label);
  ps_append(heap, row->cells, cell);
}

/* `source` is a property, which may have a unit, or a text in quotes. */
static struct ps_value read_column(struct ps_heap *heap, struct ps_value object,
                                   const char *source) {
  const char *unit = strchr(source, '/');
  char size[MEMBER_SIZE_TEXT];
  struct ps_value value = ps_null();
  int64_t bytes = 0;
  if (*source == '\'')
    return ps_substring(heap, source + 1, source + strlen(source) - 1);
  ps_read_property(heap, object, unit == NULL ? source : ps_chars(ps_substring(heap, source, unit)),
                   PS_READ_FOR_VIEW, &value);
  if (unit == NULL || value.type == PS_NULL || !ps_to_integer(value, &bytes))
    return value;
  return strcmp(unit, "/MB") == 0 ? ps_double((double)bytes / (1 << 20))
                                  : ps_string(heap, member_size_text((uint64_t)bytes, size));
}

/* Beside what ps_description says, a view has "Name:30" for a least width, and ^ for a heading. */
static void read_view(struct ps_heap *heap, struct ps_value object, const char *view, bool pads,
                      struct row *row) {
  for (; *view != '\0' && heap->fault == 0; view += strcspn(view, ","), view += *view == ',') {
    struct text text = {0};
    struct ps_value value;
    char shown[TABLE_WIDTH];
    size_t length = strcspn(view, ","), name = strcspn(view, ",:"), named = strcspn(view, ",:=/");
    size_t width = name < length ? strtoul(view + name + 1, NULL, 10) : 0;
    bool is_right = *view == '>';
    struct ps_value label = ps_substring(heap, view + is_right, view + named);
    const char *source = view[named] == '=' ? view + named + 1 : view + is_right + (*view == '^');
    (void)snprintf(shown, sizeof shown, "%s shown", ps_chars(label));
    if (!ps_get(object, shown, &value))
      value = read_column(heap, object, ps_chars(ps_substring(heap, source, view + name)));
    ps_print(cell_of(heap, value), &text);
    size_t used = utf8_length(text_get(&text));
    text_pad(&text, ' ', pads && used < width && width <= WIDTH_MAX ? width - used : 0);
    add_cell(heap, row, label, ps_take_text(heap, &text), is_right);
  }
}

static void read_all(struct ps_heap *heap, struct ps_value object, struct row *row) {
  struct ps_value properties = ps_list_properties(heap, object), value;
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(properties, i)) != NULL && heap->fault == 0; i++) {
    struct ps_value name = entry->key;
    if (entry->is_column)
      continue;
    ps_read_property(heap, object, ps_chars(name), PS_READ_FOR_VIEW, &value);
    add_cell(heap, row, name, cell_of(heap, value), value.type >= PS_BOOL && value.type <= PS_ENUM);
  }
}

static void add_list(struct ps_heap *heap, struct ps_display *display, const struct row *row) {
  struct text text = {0};
  size_t width = 0;
  for (size_t i = 0; i < ps_count(row->labels); i++) {
    size_t length = utf8_length(ps_chars(ps_item(row->labels, i)));
    width = length > width ? length : width;
  }
  for (size_t i = 0; i < ps_count(row->labels) && ps_spend(heap, width); i++) {
    const char *label = ps_chars(ps_item(row->labels, i)), *line = ps_chars(ps_item(row->cells, i));
    text_add(&text, label);
    text_pad(&text, ' ', width - utf8_length(label));
    text_add(&text, " : ");
    for (; line[strcspn(line, "\n")] != '\0' && ps_spend(heap, width);
         line += strcspn(line, "\n") + 1) {
      text_add_n(&text, line, strcspn(line, "\n") + 1);
      text_pad(&text, ' ', width + 3);
    }
    text_format(&text, "%s\n", line);
  }
  text_trim_lines(&text);
  flush(heap, display);
  put_part(heap, display, PS_PRINTED_PARAGRAPH, &text);
}

static bool continues_table(const struct ps_display *display, struct ps_value type_name,
                            const struct row *row, size_t columns) {
  bool is_same = ps_count(display->labels) == columns && ps_same_key(display->type_name, type_name);
  for (size_t i = 0; is_same && i < columns; i++)
    is_same = ps_same_key(ps_item(display->labels, i), ps_item(row->labels, i));
  if (is_same && *ps_chars(ps_item(row->labels, 0)) == '^')
    is_same = ps_same_key(ps_item(display->cells, 0), ps_item(row->cells, 0));
  return is_same && ps_count(display->cells) < CELLS_HELD_MAX;
}

static void add_row(struct ps_heap *heap, struct ps_display *display, struct ps_value type_name,
                    const struct row *row) {
  size_t columns = ps_count(row->labels);
  if (!continues_table(display, type_name, row, columns)) {
    flush(heap, display);
    display->type_name = type_name;
    display->labels = row->labels;
    display->is_right = row->is_right;
    display->cells = ps_array(heap);
  }
  for (size_t i = 0; i < columns; i++) {
    struct text text = {0};
    const char *cell = ps_chars(ps_item(row->cells, i));
    size_t length = strcspn(cell, "\r\n"),
           most = (size_t)(utf8_skip(cell, 10 * (size_t)TABLE_WIDTH) - cell);
    length = length < most ? length : most;
    text_add_n(&text, cell, length);
    text_add(&text, cell[length] == '\0' ? "" : "...");
    ps_append(heap, display->cells, ps_take_text(heap, &text));
  }
}

static void add_object(struct ps_heap *heap, struct ps_display *display, struct ps_value object) {
  const struct ps_map *map = ps_map_of(object);
  struct row row = {ps_array(heap), ps_array(heap), ps_array(heap)};
  if (map == NULL)
    return;
  bool as_list = display->layout == PS_LAYOUT_OF_OBJECT ? map->view_is_list
                                                        : display->layout == PS_LAYOUT_LIST;
  bool uses_view = map->view.type == PS_STRING && (map->view_is_list || !as_list);
  if (uses_view)
    read_view(heap, object, ps_chars(map->view), !as_list, &row);
  else
    read_all(heap, object, &row);
  if (heap->fault != 0 || ps_count(row.labels) == 0)
    return;
  if (as_list || (display->layout == PS_LAYOUT_OF_OBJECT && !uses_view &&
                  ps_count(row.labels) > COLUMNS_OF_A_TABLE))
    add_list(heap, display, &row);
  else
    add_row(heap, display, uses_view ? map->view : map->type_name, &row);
}

static void add_single(struct ps_heap *heap, struct ps_display *display, struct ps_value value) {
  struct text text = {0};
  bool is_formatted = strcmp(ps_type_name(value), PS_FORMATTED_TYPE) == 0;
  bool is_default = display->layout == PS_LAYOUT_OF_OBJECT;
  if (value.type == PS_TABLE) {
    struct ps_value pairs = ps_list_pairs(heap, value);
    for (size_t i = 0; i < ps_count(pairs) && heap->fault == 0; i++)
      add_object(heap, display, ps_item(pairs, i));
  } else if (value.type == PS_SPAN || (value.type == PS_DATE && !is_default)) {
    struct ps_value object = ps_time_properties(heap, value);
    if (value.type == PS_SPAN && display->layout == PS_LAYOUT_TABLE && heap->fault == 0)
      ps_map_of(object)->view = ps_string(heap, "Days,Hours,Minutes,Seconds,Milliseconds");
    add_object(heap, display, object);
  } else if (value.type == PS_OBJECT && !(ps_map_of(value)->view_is_text && is_default)) {
    add_object(heap, display, value);
  } else {
    if (value.type == PS_DATE)
      ps_print_time(value, "F", &text);
    else
      ps_print(value, &text);
    text_add(&text, is_formatted ? "" : "\n");
    flush(heap, display);
    put_part(heap, display,
             is_formatted || value.type == PS_DATE ? PS_PRINTED_PARAGRAPH : PS_PRINTED_LINE, &text);
  }
}

void ps_display_add(struct ps_heap *heap, struct ps_display *display, struct ps_value value) {
  struct ps_value items = value;
  if (value.type == PS_ARRAY) {
    items = ps_array(heap);
    ps_flatten(heap, value, items, 0);
  }
  for (size_t i = 0; i < ps_count(items) && heap->fault == 0; i++)
    if (ps_item(items, i).type != PS_NULL)
      add_single(heap, display, ps_item(items, i));
}
