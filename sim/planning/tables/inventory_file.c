#include "sim/planning/tables/inventory_file.h"
#include "model/state/object_name.h"
#include "sim/text/file_identity.h"
#include "sim/text/file_text.h"
#include "sim/text/input_file.h"
#include "sim/text/json_error.h"
#include "sim/text/json_limits.h"
#include <stdlib.h>
#include <string.h>

#define FORMAT "wsfcsim-inventory"

enum { PROBLEM_ROOM = 600, START_ROOM = 512 };

/* Reads the ASCII characters among a file's first bytes, which are the same in every encoding. */
static void read_start(const char *path, char start[START_ROOM]) {
  FILE *stream = input_file_open(path);
  size_t size = stream == NULL ? 0 : fread(start, 1, START_ROOM - 1, stream), kept = 0;
  if (stream != NULL)
    (void)fclose(stream);
  for (size_t i = 0; i < size; i++)
    if (start[i] != '\0' && (unsigned char)start[i] < 0x80)
      start[kept++] = start[i];
  start[kept] = '\0';
}

bool inventory_is(const char *path) {
  char problem[PROBLEM_ROOM], start[START_ROOM];
  size_t size = 0;
  if (file_identify(path).type != FILE_IS_REGULAR) /* a pipe can be read only once */
    return false;
  read_start(path, start); /* it usually decides, and a large file is then read only once */
  char first = start[strspn(start, " \t\r\n")];
  if (first != '{' && first != '\0')
    return false;
  if (first == '{' && strstr(start, "\"" FORMAT "\"") != NULL)
    return true;
  char *text = file_text_read(path, FILE_TEXT_BYTES_MAX, &size, problem, sizeof problem);
  bool is = text != NULL && text[strspn(text, " \t\r\n")] == '{' &&
            strstr(text, "\"" FORMAT "\"") != NULL;
  free(text);
  return is;
}

struct inventory *inventory_open(const char *path, struct text *error) {
  char problem[PROBLEM_ROOM];
  size_t size = 0;
  char *text = file_text_read(path, FILE_TEXT_BYTES_MAX, &size, problem, sizeof problem);
  struct inventory *file = text == NULL ? NULL : inventory_parse(path, text, size, error);
  if (text == NULL)
    text_add(error, problem);
  free(text);
  return file;
}

void inventory_note_problems(const struct inventory *file, const char *path, struct text *notes) {
  const struct inventory *problem = NULL;
  for (size_t i = 0; (problem = inventory_item(file, "problems", i)) != NULL; i++) {
    const char *node = inventory_text(problem, "node"), *why = inventory_text(problem, "message");
    if (why[0] == '\0')
      why = inventory_text(problem, "category");
    text_format(notes, "%s: the collector could not read %s%s%s: %.*s\n", path,
                inventory_text(problem, "part"), node[0] == '\0' ? "" : " of ", node,
                (int)strcspn(why, "\r\n"), why);
  }
}

#ifdef WSFCSIM_JANSSON
#include <jansson.h>

static json_t *json_of(const struct inventory *object) {
  return (json_t *)(uintptr_t)object;
}

static json_t *get(const struct inventory *object, const char *member) {
  json_t *value = json_object_get(json_of(object), member);
  return json_is_null(value) ? NULL : value;
}

/* --- checking --- */

static bool is_line(const json_t *value) {
  const char *text = json_string_value(value);
  while (text != NULL && (unsigned char)*text >= ' ')
    text++;
  return text != NULL && *text == '\0';
}

static bool is_name(const json_t *value) {
  return is_line(value) && json_string_length(value) < NAME_BYTES_MAX;
}

static bool is_key(const json_t *value) {
  return is_name(value) && json_string_length(value) > 0;
}

static bool is_text(const json_t *value) {
  return json_is_string(value);
}

static bool is_flag(const json_t *value) {
  return json_is_boolean(value);
}

/* The limit keeps sums and percentages of sizes from overflowing. */
static bool is_number(const json_t *value) {
  return json_is_integer(value) && json_integer_value(value) >= 0 &&
         json_integer_value(value) < (json_int_t)1 << 54;
}

static bool is_list_of(const json_t *list, bool (*is)(const json_t *value)) {
  for (size_t i = 0; i < json_array_size(list); i++)
    if (!is(json_array_get(list, i)))
      return false;
  return json_is_array(list);
}

static bool is_names(const json_t *value) {
  return is_list_of(value, is_key);
}

static bool is_lines(const json_t *value) {
  return is_list_of(value, is_line);
}

static bool is_texts(const json_t *value) {
  return is_list_of(value, is_text);
}

/* Some properties of Windows are signed: -1 is the same as 4294967295. */
static bool is_numbers(const json_t *value) {
  static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  const struct inventory *object = (const struct inventory *)value;
  for (const char *name = NULL; (name = inventory_next_member(object, name)) != NULL;) {
    const json_t *number = get(object, name);
    if (!json_is_integer(number) || json_integer_value(number) < INT32_MIN ||
        json_integer_value(number) > UINT32_MAX || name[0] == '\0' ||
        name[strspn(name, letters)] != '\0')
      return false;
  }
  return json_is_object(value);
}

enum kind { KEY, NAME, LINE, TEXT, FLAG, NUMBER, NAMES, LINES, TEXTS, NUMBERS };

static const struct {
  bool (*is)(const json_t *value);
  const char *expected;
} kinds[] = {
    [KEY] = {is_key, "a short text on one line"},
    [NAME] = {is_name, "a short text on one line"},
    [LINE] = {is_line, "a text on one line"},
    [TEXT] = {is_text, "a text"},
    [FLAG] = {is_flag, "true or false"},
    [NUMBER] = {is_number, "a whole number that is not negative"},
    [NAMES] = {is_names, "a list of names"},
    [LINES] = {is_lines, "a list of texts, each on one line"},
    [TEXTS] = {is_texts, "a list of texts"},
    [NUMBERS] = {is_numbers, "an object with names of properties and 32-bit numbers"},
};

static const struct member {
  const char *part, *name;
  enum kind kind;
} members[] = {
#define MEMBER(part, name, kind) {part, name, kind},
#include "sim/planning/tables/inventory_members.def"
#undef MEMBER
};

static bool fits(const struct inventory *object, const struct member *member) {
  const json_t *value = get(object, member->name);
  return value == NULL ? member->kind != KEY : kinds[member->kind].is(value);
}

static bool check_member(const struct inventory *file, const struct member *member,
                         const char *path, struct text *error) {
  const char *expected = kinds[member->kind].expected;
  const json_t *part = get(file, member->part);
  if (strcmp(member->part, "cluster") == 0) {
    if (fits(inventory_object(file, member->part), member))
      return true;
    text_format(error, "%s: cluster.%s: expected %s", path, member->name, expected);
    return false;
  }
  if (part != NULL && !json_is_array(part)) {
    text_format(error, "%s: %s: expected a list", path, member->part);
    return false;
  }
  for (size_t i = 0; i < json_array_size(part); i++)
    if (!fits(inventory_item(file, member->part, i), member)) {
      text_format(error, "%s: %s[%zu].%s: expected %s", path, member->part, i, member->name,
                  expected);
      return false;
    }
  return true;
}

static bool check(const struct inventory *file, const char *path, struct text *error) {
  const json_t *version = get(file, "version");
  if (strcmp(inventory_text(file, "format"), FORMAT) != 0 || json_integer_value(version) < 1) {
    text_format(error, "%s: expected \"format\": \"" FORMAT "\" and a whole number as \"version\"",
                path);
    return false;
  }
  if (json_integer_value(version) > INVENTORY_VERSION) {
    text_format(error,
                "%s: the inventory has version %lld, and this wsfcsim reads up to version %d; "
                "update wsfcsim, or use the collector that came with it",
                path, (long long)json_integer_value(version), INVENTORY_VERSION);
    return false;
  }
  for (size_t i = 0; i < sizeof members / sizeof members[0]; i++)
    if (!check_member(file, &members[i], path, error))
      return false;
  return true;
}

/* --- sorting --- */

enum { SORT_KEYS = 3 };

static const struct sorted_list {
  const char *name, *keys[SORT_KEYS];
} sorted_lists[] = {{"nodes", {"name"}},
                    {"roles", {"name"}},
                    {"resources", {"role"}},
                    {"vms", {"name", "host", "id"}}};

struct sorted_item {
  json_t *item;
  bool lacks_vote;
  const char *keys[SORT_KEYS];
  size_t position; /* decides among equals */
};

static int compare_sorted_items(const void *left, const void *right) {
  const struct sorted_item *a = left, *b = right;
  if (a->lacks_vote != b->lacks_vote)
    return a->lacks_vote ? 1 : -1;
  for (size_t i = 0; i < SORT_KEYS && a->keys[i] != NULL; i++) {
    int order = strcmp(a->keys[i], b->keys[i]);
    if (order != 0)
      return order;
  }
  return (a->position > b->position) - (a->position < b->position);
}

/* Returns false if memory runs out. */
static bool sort_list(struct inventory *file, const struct sorted_list *list) {
  json_t *array = get(file, list->name);
  size_t count = json_array_size(array);
  struct sorted_item *items = calloc(count + 1, sizeof *items);
  if (items == NULL)
    return false;
  for (size_t i = 0; i < count; i++) {
    const struct inventory *item = inventory_item(file, list->name, i);
    items[i] = (struct sorted_item){.item = json_incref(json_of(item)),
                                    .lacks_vote = inventory_has(item, "currentVote") &&
                                                  inventory_number(item, "currentVote") == 0,
                                    .position = i};
    for (size_t key = 0; key < SORT_KEYS && list->keys[key] != NULL; key++)
      items[i].keys[key] = inventory_text(item, list->keys[key]);
  }
  qsort(items, count, sizeof *items, compare_sorted_items);
  for (size_t i = 0; i < count; i++)
    (void)json_array_set_new(array, i, items[i].item);
  free(items);
  return true;
}

bool inventory_sort(struct inventory *file, const char *path, struct text *error) {
  for (size_t i = 0; i < sizeof sorted_lists / sizeof sorted_lists[0]; i++)
    if (!sort_list(file, &sorted_lists[i])) {
      text_format(error, "%s: out of memory", path);
      return false;
    }
  return true;
}

/* --- opening --- */

struct inventory *inventory_parse(const char *path, const char *bytes, size_t size,
                                  struct text *error) {
  json_error_t wrong;
  if (!json_limits_admit_file(path, bytes, size, error))
    return NULL;
  json_error_reset();
  struct inventory *file = (struct inventory *)json_loadb(bytes, size, 0, &wrong);
  if (file == NULL && json_error_is_memory(wrong.text))
    text_format(error, "%s: out of memory", path);
  else if (file == NULL)
    text_format(error, "%s:%d: the inventory is %s (%s); copy it again, or run the collector again",
                path, wrong.line, (size_t)wrong.position >= size ? "incomplete" : "damaged",
                wrong.text);
  if (file == NULL || check(file, path, error))
    return file;
  inventory_close(file);
  return NULL;
}

void inventory_close(struct inventory *file) {
  json_decref(json_of(file));
}

/* --- reading --- */

size_t inventory_count(const struct inventory *object, const char *list) {
  return json_array_size(get(object, list));
}

const struct inventory *inventory_item(const struct inventory *object, const char *list,
                                       size_t index) {
  return (const struct inventory *)json_array_get(get(object, list), index);
}

const char *inventory_text_at(const struct inventory *object, const char *list, size_t index) {
  return json_string_value(json_array_get(get(object, list), index));
}

const struct inventory *inventory_object(const struct inventory *object, const char *member) {
  return (const struct inventory *)get(object, member);
}

const char *inventory_text(const struct inventory *object, const char *member) {
  const char *text = json_string_value(get(object, member));
  return text == NULL ? "" : text;
}

uint64_t inventory_number(const struct inventory *object, const char *member) {
  return (uint64_t)json_integer_value(get(object, member));
}

bool inventory_flag(const struct inventory *object, const char *member) {
  const json_t *value = get(object, member);
  return json_is_true(value);
}

const char *inventory_next_member(const struct inventory *object, const char *member) {
  json_t *json = json_of(object);
  return json_object_iter_key(member == NULL
                                  ? json_object_iter(json)
                                  : json_object_iter_next(json, json_object_iter_at(json, member)));
}

#else /* No file can be opened, so every object is NULL. */

struct inventory *inventory_parse(const char *path, const char *bytes, size_t size,
                                  struct text *error) {
  (void)bytes;
  (void)size;
  text_format(
      error,
      "%s: this wsfcsim was built without JSON support; install libjansson-dev and build again",
      path);
  return NULL;
}

void inventory_close(struct inventory *file) {
  (void)file;
}

bool inventory_sort(struct inventory *file, const char *path, struct text *error) {
  (void)file;
  (void)path;
  (void)error;
  return true;
}

#define EMPTY(type, function, value)                                                               \
  type function(const struct inventory *object, const char *member) {                              \
    (void)object;                                                                                  \
    (void)member;                                                                                  \
    return value;                                                                                  \
  }
EMPTY(size_t, inventory_count, 0)
EMPTY(const struct inventory *, inventory_object, NULL)
EMPTY(const char *, inventory_text, "")
EMPTY(uint64_t, inventory_number, 0)
EMPTY(bool, inventory_flag, false)
EMPTY(const char *, inventory_next_member, NULL)

const struct inventory *inventory_item(const struct inventory *object, const char *list,
                                       size_t index) {
  (void)index;
  return inventory_object(object, list);
}

const char *inventory_text_at(const struct inventory *object, const char *list, size_t index) {
  (void)index;
  return inventory_next_member(object, list);
}

#endif

bool inventory_has(const struct inventory *object, const char *member) {
  return inventory_object(object, member) != NULL;
}
