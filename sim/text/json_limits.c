#include "sim/text/json_limits.h"

struct json_count {
  size_t values_max;
  const char *too_many_values;
  size_t line, values, containers, depth;
  struct json_container {
    size_t items;
    bool is_object;
  } open[JSON_DEPTH_MAX + 1]; /* the first stands for the text itself */
};

/* Returns the offset of the quotation mark that ends a string, or at least `size`. */
static size_t json_string_end(const char *bytes, size_t size, size_t at) {
  while (at < size && bytes[at] != '"')
    at += bytes[at] == '\\' ? 2 : 1;
  return at;
}

static const char *count_json_value(struct json_count *count) {
  struct json_container *container = &count->open[count->depth];
  if (++count->values > count->values_max)
    return count->too_many_values;
  container->items++;
  if (container->is_object && container->items > JSON_OBJECT_MEMBERS_MAX)
    return "expected at most 16,384 members in a JSON object";
  return container->items > JSON_ARRAY_ITEMS_MAX
             ? "expected at most 1,048,576 items in a JSON array"
             : NULL;
}

static const char *count_json(struct json_count *count, const char *bytes, size_t size) {
  bool awaits_value = true;
  count->line = 1;
  for (size_t at = 0; at < size; at++) {
    char c = bytes[at];
    if ((unsigned char)c <= ' ') {
      count->line += c == '\n';
      continue;
    }
    bool opens = c == '[' || c == '{', closes = c == ']' || c == '}';
    const char *problem = awaits_value && !closes ? count_json_value(count) : NULL;
    if (problem != NULL)
      return problem;
    if (opens && count->depth == JSON_DEPTH_MAX)
      return "expected JSON that is nested at most 256 deep";
    if (opens && ++count->containers > JSON_CONTAINERS_MAX)
      return "expected at most 2,000,000 JSON objects and arrays";
    if (opens)
      count->open[++count->depth] = (struct json_container){.is_object = c == '{'};
    else if (closes && count->depth > 0)
      count->depth--;
    else if (c == '"')
      at = json_string_end(bytes, size, at + 1);
    if (count->depth == 0) /* jansson builds nothing after the first value */
      break;
    awaits_value = opens || c == ',';
  }
  return NULL;
}

bool json_limits_admit_file(const char *path, const char *bytes, size_t size, struct text *error) {
  struct json_count count = {.values_max = JSON_FILE_VALUES_MAX,
                             .too_many_values = "expected at most 5,000,000 JSON values; export "
                                                "fewer properties, or use Export-Csv"};
  const char *problem = count_json(&count, bytes, size);
  if (problem != NULL)
    text_format(error, "%s:%zu: %s", path, count.line, problem);
  return problem == NULL;
}

const char *json_limits_problem_of_message(const char *bytes, size_t size) {
  struct json_count count = {.values_max = JSON_MESSAGE_VALUES_MAX,
                             .too_many_values = "expected at most 1,000 JSON values"};
  return count_json(&count, bytes, size);
}
