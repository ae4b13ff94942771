/* The results of a command: printed for people, and typed for programs. */
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/text/json_writer.h"
#include <stdarg.h>
#include <stdio.h>

void scenario_name_class(struct scenario *scenario, const char *class_name) {
  scenario->result.class_name = class_name;
}

/* Describes the next objects.  They are printed as rows of `table`, as `list`, or not at all. */
static void describe_results(struct scenario *scenario, const struct table *table,
                             const struct member *list) {
  struct text *types = &scenario->answer->types;
  size_t columns = table != NULL ? table->column_count - table->unprinted : 0;
  scenario->result.described = scenario->result.class_name;
  json_begin_object(types, NULL);
  json_put_number(types, "first", scenario->result.count);
  json_put_string(types, "class", scenario->result.class_name);
  json_begin_array(types, "view");
  for (size_t i = 0; i < columns; i++)
    json_put_string(types, NULL, table->columns[i].label);
  for (const struct member *member = list; member != NULL && member->name != NULL; member++)
    json_put_string(types, NULL, member->label);
  json_end_array(types);
  json_begin_array(types, "right");
  for (size_t i = 0; i < columns; i++)
    if (table->columns[i].right)
      json_put_string(types, NULL, table->columns[i].label);
  json_end_array(types);
  json_put_bool(types, "list", list != NULL);
  json_put_bool(types, "failed", scenario->result.has_failed);
  json_end_object(types);
}

/* The rows of a table share a description as long as their class stays the same. */
static void return_object(struct scenario *scenario, const struct table *table,
                          const struct member *list, const struct member *members) {
  if (scenario->answer == NULL)
    return;
  if (table == NULL || table->row_count <= 1 ||
      scenario->result.described != scenario->result.class_name)
    describe_results(scenario, table, list);
  members_to_json(members, &scenario->answer->values);
  scenario->result.count++;
}

void scenario_return(struct scenario *scenario, const struct member *members) {
  return_object(scenario, NULL, NULL, members);
}

void scenario_print_list(struct scenario *scenario, const struct member *members) {
  if (scenario->pipeline.collects) {
    object_list_add(scenario->pipeline.objects, NULL, members);
    return;
  }
  members_print(members, &scenario->output);
  return_object(scenario, NULL, members, members);
}

void scenario_print_line(struct scenario *scenario, const struct member *members) {
  if (scenario->pipeline.collects) {
    struct table table = {.column_count = 1, .columns = {{members[0].label, false}}};
    object_list_add(scenario->pipeline.objects, &table, members);
    scenario->pipeline.objects->as_lines = true;
    return;
  }
  member_print(&members[0], &scenario->output);
  text_add(&scenario->output, "\n");
  scenario_return(scenario, members);
}

void scenario_add_row(struct scenario *scenario, struct table *table,
                      const struct member *members) {
  table->returned = true;
  if (scenario->pipeline.collects) {
    object_list_add(scenario->pipeline.objects, table, members);
    return;
  }
  table_add_members(table, members);
  return_object(scenario, table, NULL, members);
}

void scenario_print_table(struct scenario *scenario, struct table *table) {
  if (scenario->pipeline.collects) {
    object_list_add_rows(scenario->pipeline.objects, table);
    table_free(table);
    return;
  }
  if (scenario->answer != NULL && !table->returned && table->row_count > 0) {
    describe_results(scenario, table, NULL);
    table_add_objects(table, &scenario->answer->values);
    scenario->result.count += table->row_count;
  }
  table->returned = true;
  if (scenario->rows != NULL) {
    table_append(scenario->rows, table);
    return;
  }
  if (scenario->answer != NULL)
    table_add_objects(table, &scenario->answer->objects);
  table_print(table, &scenario->output);
}

void scenario_warn(struct scenario *scenario, const char *format, ...) {
  char message[WORDS_TEXT_MAX];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  size_t begin = scenario->output.used;
  text_format(&scenario->output, "WARNING: %s\n", message);
  scenario_keep_error(scenario, begin);
  if (scenario->answer != NULL)
    json_put_string(&scenario->answer->notices, NULL, message);
}
