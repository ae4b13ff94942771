#include "sim/training/dashboard/inspection_sheet.h"
#include "model/control/object_property.h"
#include "sim/requests/world_questions.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/property_text.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct quoted_name inspection_name(const struct inspection *sheet, enum object_kind kind,
                                   uint32_t index) {
  struct quoted_name quoted;
  (void)quoting_write(cluster_name(sheet->cluster, kind, index), QUOTE_NAME, quoted.text);
  return quoted;
}

bool inspection_permits(const struct inspection *sheet, const char *line) {
  const struct dashboard_query *query = sheet->query;
  return query->permits == NULL || query->permits(query->permits_context, line);
}

void inspection_end(struct inspection *sheet) {
  if (sheet->sections.used == 0)
    return;
  json_end_array(&sheet->sections);
  json_end_object(&sheet->sections);
}

void inspection_free(struct inspection *sheet) {
  text_free(&sheet->explanation);
  text_free(&sheet->sections);
  text_free(&sheet->actions);
  text_free(&sheet->dialogs);
  text_free(&sheet->migration);
  text_free(&sheet->value);
  text_free(&sheet->line);
}

/* Returns false if the line is too long, has too many words, or is not permitted. */
__attribute__((format(printf, 3, 0))) static bool format_line(const struct inspection *sheet,
                                                              char line[WORDS_TEXT_MAX],
                                                              const char *format,
                                                              va_list arguments) {
  struct words words;
  size_t column = 0;
  (void)vsnprintf(line, WORDS_TEXT_MAX, format, arguments);
  return words_split(line, &words, &column) == NULL && inspection_permits(sheet, line);
}

/* The page can only open a form that is offered, so a form need not test whether it applies. */
static void offer_form(struct inspection *sheet, struct form_link form, struct text *json) {
  json_put_string(json, "form", form_name_of(form).text);
  if (sheet->query->form != NULL && form_is_requested(sheet->query->form, form)) {
    sheet->has_form = true;
    sheet->form = form;
  }
}

/* --- properties --- */

void inspection_section(struct inspection *sheet, const char *title) {
  inspection_end(sheet);
  json_begin_object(&sheet->sections, NULL);
  json_put_string(&sheet->sections, "title", title);
  json_begin_array(&sheet->sections, "properties");
}

static void put_property(struct inspection *sheet, const char *name, const char *value,
                         const char *edit, const struct form_link *form) {
  json_begin_object(&sheet->sections, NULL);
  json_put_string(&sheet->sections, "name", name);
  json_put_string(&sheet->sections, "value", value);
  if (edit != NULL) {
    json_put_string(&sheet->sections, "edit", edit);
    offer_form(sheet, *form, &sheet->sections);
  }
  json_end_object(&sheet->sections);
  sheet->sections.failed |= sheet->value.failed || sheet->line.failed;
}

void inspection_value(struct inspection *sheet, const char *name, const char *format, ...) {
  char value[WORDS_TEXT_MAX];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(value, sizeof value, format, arguments);
  va_end(arguments);
  put_property(sheet, name, value, NULL, NULL);
}

void inspection_setting(struct inspection *sheet, const char *name, const char *value,
                        struct form_link form, const char *format, ...) {
  char line[WORDS_TEXT_MAX];
  va_list arguments;
  va_start(arguments, format);
  bool readable = format_line(sheet, line, format, arguments);
  va_end(arguments);
  put_property(sheet, name, value, readable ? line : NULL, &form);
}

void inspection_state(struct inspection *sheet, const struct status_note *note) {
  inspection_value(sheet, "State", "%s", sheet->status.text);
  if (note->text[0] != '\0')
    inspection_value(sheet, "Information", "%s", note->text);
}

/* What a number means, or its unit. */
static void add_meaning(enum property_row row, uint32_t number, struct text *value) {
  for (const struct property_meaning *one = NULL; (one = property_text_meaning(row, one)) != NULL;)
    if (one->is_unit || one->number == number) {
      text_format(value, one->is_unit ? " %s" : " (%s)", one->words);
      return;
    }
}

/* Writes a string or a list of strings as a value.  Returns false if one of them is too long. */
static bool write_strings(const struct property_item *item, struct text *line) {
  struct string_list strings = {0};
  bool fits = property_text_strings(item, &strings);
  const char *first = string_list_next(&strings, NULL);
  if (item->syntax == PROPERTY_SYNTAX_MULTI_SZ)
    quoting_add_strings(line, &strings);
  else
    quoting_add(line, first != NULL ? first : "", QUOTE_STRING);
  line->failed |= strings.items.failed;
  string_list_free(&strings);
  return fits;
}

static bool write_edit(struct inspection *sheet, struct property_holder holder,
                       const struct property_schema *schema, const struct property_item *item) {
  uint32_t number = 0;
  text_clear(&sheet->line);
  if (!sheet->runs || schema->access != ACCESS_READ_WRITE)
    return false;
  property_text_setter(sheet->cluster, holder, schema, &sheet->line);
  if (!property_item_dword(item, &number))
    return (schema->format == FORMAT_MULTI_SZ || schema->format == FORMAT_SZ) &&
           write_strings(item, &sheet->line);
  text_format(&sheet->line, "%u", (unsigned)number);
  return true;
}

void inspection_property(struct inspection *sheet, struct property_holder holder,
                         enum property_row row) {
  const struct property_schema *schema = property_schema_at(row);
  struct property_value value;
  uint32_t number = 0;
  if (!sheet->cluster->created || !property_schema_exists_in(sheet->cluster, schema))
    return;
  property_value_of_row(&(struct property_reader){.cluster = sheet->cluster,
                                                  .holder = holder,
                                                  .timed = world_timed_properties(sheet->world)},
                        schema, &value);
  struct property_item item = {.syntax = value.syntax, .size = value.size, .data = value.data};
  text_clear(&sheet->value);
  object_value_text(&item, &sheet->value);
  if (property_item_dword(&item, &number))
    add_meaning(row, number, &sheet->value);
  if (write_edit(sheet, holder, schema, &item))
    inspection_setting(sheet, schema->name, text_get(&sheet->value),
                       (struct form_link){FORM_PROPERTY, holder.index, row, holder.object}, "%s",
                       text_get(&sheet->line));
  else
    put_property(sheet, schema->name, text_get(&sheet->value), NULL, NULL);
}

/* --- actions --- */

void inspection_menu(struct inspection *sheet, const char *menu) {
  sheet->menu = menu;
  sheet->faults = false;
}

void inspection_fault_menu(struct inspection *sheet, const char *menu) {
  sheet->menu = menu;
  sheet->faults = true;
}

void inspection_action(struct inspection *sheet, const char *label, const char *format, ...) {
  char line[WORDS_TEXT_MAX];
  va_list arguments;
  va_start(arguments, format);
  bool readable = format_line(sheet, line, format, arguments);
  va_end(arguments);
  if (!readable)
    return;
  json_begin_object(&sheet->actions, NULL);
  json_put_string(&sheet->actions, "menu", sheet->menu);
  json_put_string(&sheet->actions, "label", label);
  json_put_string(&sheet->actions, "line", line);
  if (sheet->faults)
    json_put_bool(&sheet->actions, "fault", true);
  json_end_object(&sheet->actions);
}

void inspection_dialog(struct inspection *sheet, const char *label, struct form_link form) {
  json_begin_object(&sheet->dialogs, NULL);
  json_put_string(&sheet->dialogs, "menu", sheet->menu);
  json_put_string(&sheet->dialogs, "label", label != NULL ? label : form_label_of(form.id));
  offer_form(sheet, form, &sheet->dialogs);
  json_end_object(&sheet->dialogs);
}

void inspection_choice(struct inspection *sheet, const char *label, struct property_holder holder,
                       enum property_row row, uint32_t number) {
  const struct property_schema *schema = property_schema_at(row);
  text_clear(&sheet->line);
  property_text_setter(sheet->cluster, holder, schema, &sheet->line);
  if (sheet->runs && property_schema_exists_in(sheet->cluster, schema))
    inspection_action(sheet, label, "%s%u", text_get(&sheet->line), (unsigned)number);
  sheet->actions.failed |= sheet->line.failed;
}

struct action_label inspection_label(const char *before, const char *name) {
  struct action_label label;
  (void)snprintf(label.text, sizeof label.text, "%s %s", before, name);
  return label;
}

void inspection_fault(struct inspection *sheet, const char *label, const char *kind,
                      const char *word, struct event event) {
  if (world_would_accept(sheet->world, &event))
    inspection_action(sheet, label, "fault %s %s %s", kind,
                      inspection_name(sheet, event_subject(event.kind), event.subject).text, word);
}

void inspection_destinations(struct inspection *sheet, const char *menu, uint32_t owner,
                             const char *format, ...) {
  const struct cluster *cluster = sheet->cluster;
  char command[WORDS_TEXT_MAX];
  bool first = true;
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(command, sizeof command, format, arguments);
  va_end(arguments);
  inspection_menu(sheet, menu);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (node == owner || cluster_node(cluster, node)->state != NODE_UP)
      continue;
    if (first)
      inspection_action(sheet, "Best possible node", "%s -Wait 0", command);
    first = false;
    inspection_action(sheet, inspection_label("To", cluster_name(cluster, OBJECT_NODE, node)).text,
                      "%s -Node %s -Wait 0", command,
                      inspection_name(sheet, OBJECT_NODE, node).text);
  }
}
