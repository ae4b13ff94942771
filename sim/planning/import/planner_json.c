#include "sim/planning/import/planner_json.h"
#include "sim/planning/tables/sheet_limits.h"
#include "sim/text/json_error.h"
#include "sim/text/json_limits.h"
#include <assert.h>

#ifdef WSFCSIM_JANSSON
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct json_content {
  json_t *root;
  json_t *elements; /* the array of rows; NULL if the root is the only row */
  json_t *places;   /* the set of column names */
  const char **columns;
};

static json_t *element(const struct json_content *content, size_t row) {
  return content->elements == NULL ? content->root : json_array_get(content->elements, row);
}

static const char *json_column_name(const struct planner_file *file, size_t column) {
  const struct json_content *content = file->content;
  return content->columns[column];
}

/* Reduces a nested object to its name, and an enumeration to its value. */
static const json_t *simple(const json_t *value) {
  static const char *const members[] = {"Name", "Value", "value"};
  for (size_t i = 0; json_is_object(value) && i < sizeof members / sizeof members[0]; i++)
    if (json_object_get(value, members[i]) != NULL)
      return json_object_get(value, members[i]);
  return value;
}

/* Omits trailing zeros, so that 2.0 matches the state number 2. */
static void put_real(double number, char room[PLANNER_VALUE_ROOM]) {
  (void)snprintf(room, PLANNER_VALUE_ROOM, "%.9f", number);
  size_t length = strlen(room);
  while (room[length - 1] == '0')
    length--;
  room[length - (room[length - 1] == '.')] = '\0';
}

/* A NUL inside a value must not silently cut it off, so it becomes the control character SUB. */
static const char *string_text(const json_t *value, char room[PLANNER_VALUE_ROOM]) {
  const char *text = json_string_value(value);
  if (strlen(text) == json_string_length(value))
    return text;
  (void)snprintf(room, PLANNER_VALUE_ROOM, "%.*s\x1A", PLANNER_VALUE_ROOM - 2, text);
  return room;
}

static const char *value_text(const struct planner_file *file, size_t row, size_t column,
                              char room[PLANNER_VALUE_ROOM]) {
  const struct json_content *content = file->content;
  const json_t *value =
      simple(json_object_get(element(content, row), json_column_name(file, column)));
  if (json_is_string(value))
    return string_text(value, room);
  if (json_is_boolean(value))
    return json_is_true(value) ? "True" : "False";
  if (!json_is_real(value))
    return "";
  put_real(json_real_value(value), room);
  return room;
}

static void close_json(struct planner_file *file) {
  struct json_content *content = file->content;
  json_decref(content->root);
  json_decref(content->places);
  free(content->columns);
  free(content);
}

static const struct planner_format json_format = {json_column_name, value_text, NULL, close_json};

/* The names of all elements' members, in the order in which they come. */
static bool find_columns(struct planner_file *file, struct text *error) {
  struct json_content *content = file->content;
  const char *name = NULL;
  json_t *value = NULL;
  for (size_t row = 0; row < file->row_count; row++) {
    json_t *object = element(content, row);
    if (!json_is_object(object)) {
      planner_file_place(file, row, error);
      text_add(error, ": expected an object with the properties of a virtual machine, a host or a"
                      " group");
      return false;
    }
    json_object_foreach(object, name, value) {
      if (json_object_get(content->places, name) == NULL &&
          json_object_set_new(content->places, name, json_integer(0)) != 0) {
        text_format(error, "%s: out of memory", file->path);
        return false;
      }
    }
    const char *problem = sheet_limits_problem(file->row_count, json_object_size(content->places));
    if (problem != NULL) {
      text_format(error, "%s: %s", file->path, problem);
      return false;
    }
  }
  file->column_count = json_object_size(content->places);
  content->columns = calloc(file->column_count + 1, sizeof *content->columns);
  size_t column = 0;
  json_object_foreach(content->places, name, value) {
    if (content->columns != NULL)
      content->columns[column++] = name;
  }
  if (content->columns == NULL)
    text_format(error, "%s: out of memory", file->path);
  return content->columns != NULL;
}

bool planner_json_parse(const char *path, const char *bytes, size_t size, struct planner_file *file,
                        struct text *error) {
  json_error_t wrong;
  struct json_content *content = calloc(1, sizeof *content);
  assert(path != NULL && file != NULL);
  *file = (struct planner_file){
      .path = path, .format = &json_format, .content = content, .decimal_point = true};
  if (content == NULL) {
    text_format(error, "%s: out of memory", path);
    return false;
  }
  if (!json_limits_admit_file(path, bytes, size, error)) {
    planner_file_close(file);
    return false;
  }
  content->places = json_object();
  json_error_reset();
  /* Exports contain NUL characters and UInt64 values in properties that are not used here. */
  content->root = json_loadb(bytes, size, JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL, &wrong);
  if (content->root == NULL || content->places == NULL) {
    if (content->places == NULL || json_error_is_memory(wrong.text))
      text_format(error, "%s: out of memory", path);
    else
      text_format(error, "%s:%d: expected JSON, as ConvertTo-Json writes it: %s", path, wrong.line,
                  wrong.text);
    planner_file_close(file);
    return false;
  }
  /* Windows PowerShell wraps an array that is piped as one object in {"value": [...]}. */
  json_t *wrapped = json_object_get(content->root, "value");
  content->elements = json_is_array(content->root) ? content->root
                      : json_is_array(wrapped)     ? wrapped
                                                   : NULL;
  file->row_count = content->elements == NULL ? 1 : json_array_size(content->elements);
  if (find_columns(file, error))
    return true;
  planner_file_close(file);
  return false;
}

#else

bool planner_json_parse(const char *path, const char *bytes, size_t size, struct planner_file *file,
                        struct text *error) {
  (void)bytes;
  (void)size;
  assert(path != NULL);
  *file = (struct planner_file){0};
  text_format(
      error,
      "%s: this wsfcsim was built without JSON support; install libjansson-dev and build again",
      path);
  return false;
}

#endif
