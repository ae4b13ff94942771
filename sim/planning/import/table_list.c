/* Describes each table as JSON, for "What was read" of the planner page.
 * clients/web/source/planner/ job.ts has the type, Table. */
#include "sim/planning/import/estate_rows.h"
#include "sim/text/json_writer.h"

static void list_column(const struct estate_source *source, size_t column, struct text *json) {
  const struct planner_file *file = source->file;
  enum estate_field field =
      source->use == TABLE_READ ? estate_field_in(source, column) : FIELD_NONE;
  const struct cell example =
      file->row_count > 0 ? planner_cell(file, 0, column) : (struct cell){""};
  json_begin_object(json, NULL);
  json_put_string(json, "header", planner_header(file, column));
  json_put_string(json, "example", example.text);
  json_put_bool(json, "used", field != FIELD_NONE);
  json_put_string(json, "meaning",
                  given_meaning_word(field == FIELD_ASSIGNED ? FIELD_MEMORY : field));
  json_end_object(json);
}

void estate_list_tables(struct estate *estate, const struct estate_source *sources) {
  struct text *json = &estate->tables;
  for (size_t i = 0; i < estate->file_count; i++) {
    const struct planner_file *file = &estate->files[i];
    json_begin_object(json, NULL);
    json_put_string(json, "name", file->path);
    json_put_string(json, "file", file->origin != NULL ? file->origin : file->path);
    json_put_string(json, "element", file->element);
    json_put_string(json, "ignored", file->ignored);
    json_put_number(json, "rows", sources[i].listed_rows);
    json_begin_array(json, "errors");
    for (const char *line = NULL; (line = string_list_next(&file->errors, line)) != NULL;)
      json_put_string(json, NULL, line);
    json_end_array(json);
    json_begin_array(json, "columns");
    for (size_t column = 0; column < file->column_count; column++)
      list_column(&sources[i], column, json);
    json_end_array(json);
    json_end_object(json);
  }
}
