#include "sim/training/console/object_views.h"
#include "sim/training/console/module_catalog.h"
#include "sim/training/console/typed_values.h"
#include <stdio.h>
#include <string.h>

enum { LABEL_SIZE = 96 };

static void write_printed_view(struct ps_value type, struct text *view) {
  struct ps_value labels = typed_value(type, "view"), right = typed_value(type, "right");
  for (size_t i = 0, next_right = 0; i < ps_count(labels); i++) {
    const char *label = ps_chars(ps_item(labels, i));
    bool is_right = strcmp(label, ps_chars(ps_item(right, next_right))) == 0;
    next_right += is_right;
    text_format(view, "%s%s%s", i > 0 ? "," : "", is_right ? ">" : "", label);
  }
}

bool object_view_write(struct ps_value type, bool names_one_host, struct text *view) {
  const struct module_view *listed = module_view_find(typed_text(type, "class"));
  if (listed == NULL) {
    write_printed_view(type, view);
    return ps_is_true(typed_value(type, "list"));
  }
  /* Unlike PowerShell, the console sees all hosts, so their objects must be told apart. */
  const char *columns = listed->columns;
  if (columns[0] == '?')
    columns = names_one_host ? strchr(columns, ',') + 1 : columns + 1;
  text_add(view, columns);
  return listed->is_list;
}

bool object_view_is_printed(struct ps_value type, bool names_one_host) {
  struct text view = {0}, printed = {0}, labels = {0};
  bool is_list = object_view_write(type, names_one_host, &view);
  write_printed_view(type, &printed);
  for (const char *at = text_get(&view); *at != '\0'; at += strcspn(at, ",")) {
    size_t length = 1 + strcspn(at + 1, ",=/"); /* with the comma before the label */
    text_add_n(&labels, at, length);
    at += length;
  }
  bool is_same = is_list == ps_is_true(typed_value(type, "list")) &&
                 strcmp(text_get(&labels), text_get(&printed)) == 0;
  text_free(&view);
  text_free(&printed);
  text_free(&labels);
  return is_same;
}

void object_view_put_cells(struct ps_heap *heap, struct ps_value object, struct ps_value cells) {
  const struct ps_entry *cell = NULL;
  for (size_t i = 0; (cell = ps_entry_at(cells, i)) != NULL; i++) {
    const char *label = ps_chars(cell->key);
    struct ps_value value = ps_null();
    int64_t number = 0;
    bool is_property = ps_get(object, label, &value);
    bool is_number = value.type == PS_INT || value.type == PS_LONG;
    bool is_reworded =
        is_number ? !ps_to_integer(cell->value, &number) || number != value.integer
                  : value.type == PS_SPAN ||
                        (value.type == PS_ENUM && strchr(ps_chars(cell->value), '(') != NULL);
    char shown[LABEL_SIZE];
    (void)snprintf(shown, sizeof shown, "%s" SHOWN_SUFFIX, label);
    if (!is_property || is_reworded)
      ps_put_column(heap, object, is_property ? shown : label, cell->value);
  }
}
