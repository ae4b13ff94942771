#include "sim/scenario/cmdlets/pipeline/object_cmdlets.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/text/text.h"
#include <stdlib.h>
#include <string.h>

/* PowerShell prints up to four selected properties as a table, and more as a list. */
enum { SELECTED_COLUMNS_MAX = 4 };

const char *object_cmdlet_name(const char *typed) {
  static const char *const names[][2] = {{"Where-Object", "where"}, {"Where-Object", "?"},
                                         {"Sort-Object", "sort"},   {"Select-Object", "select"},
                                         {"Format-List", "fl"},     {"Format-Table", "ft"},
                                         {"Select-String", "sls"}};
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
    if (object_name_is(typed, names[i][0]) || object_name_is(typed, names[i][1]))
      return names[i][0];
  return NULL;
}

/* NULL if there is nothing to do, or after an error. */
static struct object_list *input_of(struct cmdlet *cmdlet) {
  struct object_list *list = cmdlet->scenario->pipeline.objects;
  if (!cmdlet->scenario->pipeline.fed)
    (void)scenario_bad(cmdlet->scenario, cmdlet->column,
                       "expected objects from a pipeline: Get-ClusterGroup | %s", cmdlet->name);
  return cmdlet->scenario->pipeline.fed && list->count > 0 ? list : NULL;
}

/* --- properties --- */

static bool contains(const struct string_list *names, const char *name) {
  for (const char *each = NULL; (each = string_list_next(names, each)) != NULL;)
    if (strcmp(each, name) == 0)
      return true;
  return false;
}

static size_t length_of(const struct string_list *names) {
  size_t count = 0;
  for (const char *each = NULL; (each = string_list_next(names, each)) != NULL;)
    count++;
  return count;
}

/* Adds the properties of the first object that match.  PowerShell shows an unknown property as
 * empty, which here would hide that it is not modelled. */
static bool add_matching(struct cmdlet *cmdlet, const struct cmdlet_parameter *parameter,
                         const char *pattern, struct string_list *names) {
  const struct object_list *list = cmdlet->scenario->pipeline.objects;
  const struct listed_object *first = &list->objects[0];
  bool found = false;
  for (size_t i = 0; i < first->count; i++) {
    const struct object_property *property = &first->properties[i];
    if (!name_pattern_matches(pattern, property->name) ||
        (list->selected ? !contains(&list->shown, property->name) : property->is_column))
      continue;
    found = true;
    if (!contains(names, property->name))
      string_list_add(names, property->name);
  }
  if (!found)
    scenario_note_gap(cmdlet->scenario, "property", "%s", pattern);
  return found || scenario_bad(cmdlet->scenario, parameter->column,
                               "these objects have no property '%s' in the simulator; "
                               "| Format-List * lists those that they have",
                               pattern);
}

/* Makes the properties that a parameter names the ones that are shown. */
static bool show_only(struct cmdlet *cmdlet, const struct cmdlet_parameter *parameter) {
  struct object_list *list = cmdlet->scenario->pipeline.objects;
  struct string_list names = {0};
  bool ok = true;
  for (size_t i = 0; ok && i < parameter->value_count; i++)
    ok = add_matching(cmdlet, parameter, parameter->values[i], &names);
  string_list_free(&list->shown);
  list->shown = names;
  list->selected = true;
  return ok;
}

static bool has_property(struct cmdlet *cmdlet, const struct cmdlet_parameter *parameter,
                         const char *name) {
  struct string_list names = {0};
  bool ok = name_pattern_is(name) ? scenario_bad(cmdlet->scenario, parameter->column,
                                                 "'%s': expected a name without wildcards", name)
                                  : add_matching(cmdlet, parameter, name, &names);
  string_list_free(&names);
  return ok;
}

/* Objects of one list can differ, for example if a property could not be read. */
static const struct object_property *property_of(const struct listed_object *object,
                                                 const char *name) {
  static char nothing[] = "";
  static const struct object_property missing = {.name = nothing, .text = nothing};
  const struct object_property *property = listed_object_find(object, name);
  return property != NULL ? property : &missing;
}

static int compare_texts(const char *a, const char *b) {
  while (*a != '\0' && text_lower(*a) == text_lower(*b))
    a++, b++;
  return (unsigned char)text_lower(*a) - (unsigned char)text_lower(*b);
}

static int compare_numbers(uint64_t a, uint64_t b) {
  return (a > b) - (a < b);
}

/* --- Where-Object --- */

static const struct comparison {
  const char *name;
  bool less, equal, greater; /* the outcomes for which it holds */
  bool is_pattern;
} comparisons[] = {{"EQ", false, true, false, false},  {"NE", true, false, true, false},
                   {"GT", false, false, true, false},  {"GE", false, true, true, false},
                   {"LT", true, false, false, false},  {"LE", true, true, false, false},
                   {"Like", false, true, false, true}, {"NotLike", true, false, true, true}};

/* Negative, zero or positive. */
static int compare_with(const struct object_property *property, const char *value) {
  uint64_t number = 0;
  bool is_truth = object_name_is(value, "$true") || object_name_is(value, "$false");
  if (property->is_number && !object_name_is(value, property->text) &&
      setting_parse_size(value, &number))
    return compare_numbers(property->number, number);
  return object_name_is(value + is_truth, property->text)
             ? 0
             : compare_texts(property->text, value + is_truth);
}

static bool holds(const struct comparison *comparison, const struct object_property *property,
                  const char *value) {
  int order = comparison->is_pattern ? !name_pattern_matches(value, property->text)
                                     : compare_with(property, value);
  return order < 0 ? comparison->less : order == 0 ? comparison->equal : comparison->greater;
}

void cmdlet_where_object(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *property = cmdlet_argument(cmdlet, "Property");
  const struct comparison *comparison = NULL;
  const char *value = cmdlet_value(cmdlet, "Value");
  size_t given = 0, kept = 0;
  for (size_t i = 0; i < sizeof comparisons / sizeof comparisons[0]; i++)
    if (cmdlet_argument(cmdlet, comparisons[i].name) != NULL) {
      comparison = &comparisons[i];
      given++;
    }
  if (given != 1 || property == NULL || value == NULL) {
    (void)scenario_bad(cmdlet->scenario, cmdlet->column,
                       "expected one comparison, as in Where-Object State -eq Online");
    return;
  }
  struct object_list *list = input_of(cmdlet);
  if (list == NULL || !has_property(cmdlet, property, property->values[0]))
    return;
  for (size_t i = 0; i < list->count; i++)
    if (holds(comparison, property_of(&list->objects[i], property->values[0]), value))
      list->objects[kept++] = list->objects[i];
    else
      listed_object_free(&list->objects[i]);
  list->count = kept;
}

/* --- Sort-Object --- */

struct sorted {
  struct listed_object object;
  const struct cmdlet_parameter *keys;
  bool descending;
  size_t position; /* decides ties, so that every qsort() gives the same order */
};

static int compare_objects(const void *first, const void *second) {
  const struct sorted *a = first, *b = second;
  for (size_t i = 0; i < a->keys->value_count; i++) {
    const struct object_property *x = property_of(&a->object, a->keys->values[i]);
    const struct object_property *y = property_of(&b->object, a->keys->values[i]);
    int order = x->is_number != y->is_number ? (int)y->is_number - (int)x->is_number
                : x->is_number               ? compare_numbers(x->number, y->number)
                                             : compare_texts(x->text, y->text);
    if (order != 0)
      return a->descending ? -order : order;
  }
  return compare_numbers(a->position, b->position);
}

void cmdlet_sort_object(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *keys = cmdlet_argument(cmdlet, "Property");
  bool descending = cmdlet_argument(cmdlet, "Descending") != NULL;
  struct object_list *list = input_of(cmdlet);
  if (list == NULL)
    return;
  for (size_t i = 0; i < keys->value_count; i++)
    if (!has_property(cmdlet, keys, keys->values[i]))
      return;
  struct sorted *items = malloc(list->count * sizeof *items);
  if (items == NULL) {
    list->failed = true;
    return;
  }
  for (size_t i = 0; i < list->count; i++)
    items[i] = (struct sorted){list->objects[i], keys, descending, i};
  qsort(items, list->count, sizeof *items, compare_objects);
  for (size_t i = 0; i < list->count; i++)
    list->objects[i] = items[i].object;
  free(items);
}

/* --- printing --- */

static void print_as_table(struct scenario *scenario, const struct object_list *list) {
  struct table table = {.uncut = list->uncut};
  for (const char *name = NULL; (name = string_list_next(&list->shown, name)) != NULL &&
                                table.column_count < TABLE_COLUMNS_MAX;)
    table.columns[table.column_count++] = (struct table_column){
        name, list->selected && property_of(&list->objects[0], name)->is_number};
  for (size_t row = 0; row < list->count; row++) {
    const char *cells[TABLE_COLUMNS_MAX] = {NULL};
    for (size_t i = 0; i < table.column_count; i++)
      cells[i] = property_of(&list->objects[row], table.columns[i].label)->text;
    table_add_row(&table, cells);
  }
  table_tell_missing_columns(&table, length_of(&list->shown), &scenario->note);
  scenario_print_table(scenario, &table);
}

static void print_as_list(struct scenario *scenario, struct object_list *list) {
  struct member *members = calloc(length_of(&list->shown) + 1, sizeof *members);
  list->failed = list->failed || members == NULL;
  for (size_t row = 0; members != NULL && row < list->count; row++) {
    size_t count = 0;
    for (const char *name = NULL; (name = string_list_next(&list->shown, name)) != NULL;)
      members[count++] = member_text(name, property_of(&list->objects[row], name)->text);
    scenario_print_list(scenario, members);
  }
  free(members);
}

static void print_as_lines(struct scenario *scenario, const struct object_list *list) {
  const char *name = string_list_next(&list->shown, NULL);
  for (size_t row = 0; name != NULL && row < list->count; row++)
    scenario_print_line(scenario,
                        MEMBERS(member_text(name, property_of(&list->objects[row], name)->text)));
}

void object_cmdlets_print(struct scenario *scenario) {
  struct object_list *list = scenario->pipeline.objects;
  if (list->count > 0 && list->as_list)
    print_as_list(scenario, list);
  else if (list->as_lines && !list->selected)
    print_as_lines(scenario, list);
  else if (list->count > 0)
    print_as_table(scenario, list);
}

bool object_cmdlets_print_property(struct scenario *scenario, const char *name, size_t column) {
  struct object_list *list = scenario->pipeline.objects;
  if (object_name_is(name, "Count")) {
    scenario_print_line(scenario, MEMBERS(member_number("Count", list->count)));
    return true;
  }
  if (list->count == 0)
    return true;
  if (!has_property(&(struct cmdlet){.scenario = scenario},
                    &(struct cmdlet_parameter){.column = column}, name))
    return false;
  for (size_t row = 0; row < list->count; row++)
    scenario_print_line(scenario,
                        MEMBERS(member_text(name, property_of(&list->objects[row], name)->text)));
  return true;
}

/* --- Select-Object, Format-List and Format-Table --- */

static void keep_range(struct object_list *list, size_t from, size_t count) {
  for (size_t i = 0; i < list->count; i++)
    if (i < from || i >= from + count)
      listed_object_free(&list->objects[i]);
  memmove(list->objects, list->objects + from, count * sizeof *list->objects);
  list->count = count;
}

void cmdlet_select_object(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *properties = cmdlet_argument(cmdlet, "Property");
  const struct cmdlet_parameter *first = cmdlet_argument(cmdlet, "First");
  const struct cmdlet_parameter *last = cmdlet_argument(cmdlet, "Last");
  if (first != NULL && last != NULL) {
    scenario_note_gap(cmdlet->scenario, "parameter", "Select-Object -First -Last");
    (void)scenario_bad(cmdlet->scenario, last->column, "-First with -Last is not modelled yet");
    return;
  }
  struct object_list *list = input_of(cmdlet);
  if (list == NULL || (properties != NULL && !show_only(cmdlet, properties)))
    return;
  if (properties != NULL)
    list->as_list = length_of(&list->shown) > SELECTED_COLUMNS_MAX;
  if (first != NULL && first->number < list->count)
    keep_range(list, 0, (size_t)first->number);
  if (last != NULL && last->number < list->count)
    keep_range(list, list->count - (size_t)last->number, (size_t)last->number);
}

/* NULL if there is nothing to print, or after an error. */
static struct object_list *input_to_format(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *properties = cmdlet_argument(cmdlet, "Property");
  if (cmdlet->scenario->pipeline.continues) {
    (void)scenario_bad(cmdlet->scenario, cmdlet->column, "%s must be the last command of a line",
                       cmdlet->name);
    return NULL;
  }
  struct object_list *list = input_of(cmdlet);
  return list == NULL || (properties != NULL && !show_only(cmdlet, properties)) ? NULL : list;
}

void cmdlet_format_list(struct cmdlet *cmdlet) {
  struct object_list *list = input_to_format(cmdlet);
  if (list != NULL)
    list->as_list = true;
}

void cmdlet_format_table(struct cmdlet *cmdlet) {
  struct object_list *list = input_to_format(cmdlet);
  if (list == NULL)
    return;
  list->as_list = false;
  list->uncut = cmdlet_argument(cmdlet, "Wrap") != NULL;
}
