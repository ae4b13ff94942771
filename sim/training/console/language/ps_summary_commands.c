/* The commands that look at all objects: Sort-Object, Group-Object, Measure-Object, Get-Member. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_commands.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include <stdlib.h>
#include <string.h>

/* An object, and the row by which it is sorted. */
struct pair {
  struct ps_value object, row;
};

static void keep_pair(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  ps_append(stage->heap, stage->items, object);
  ps_append(stage->heap, stage->items, row);
}

/* --- Sort-Object --- */

/* `operation` has the options of a comparison. */
enum { DESCENDING = 1, WITH_CASE = 2 };

static int compare_pairs(struct ps_stage *stage, const struct pair *a, const struct pair *b) {
  bool with_case = (stage->operation & WITH_CASE) != 0,
       descends = (stage->operation & DESCENDING) != 0;
  int order =
      a->row.type == PS_NULL ? ps_sort_order(stage->heap, a->object, b->object, with_case) : 0;
  for (size_t i = 0; order == 0 && ps_entry_at(a->row, i) != NULL && ps_entry_at(b->row, i) != NULL;
       i++) {
    const struct ps_entry *key = ps_entry_at(a->row, i);
    struct ps_value other = ps_entry_at(b->row, i)->value;
    if (stage->command == &ps_sort_object && ps_is_nothing(key->value) != ps_is_nothing(other))
      return ps_is_nothing(other) ? -1 : 1; /* objects without the property come last */
    order = ps_sort_order(stage->heap, key->value, other, with_case);
    const struct ps_entry *own = order == 0 ? NULL : ps_find(stage->formats, key->key);
    descends = own != NULL ? ps_is_true(own->value) : descends;
  }
  return descends ? -order : order;
}

/* A merge sort: it is stable, and safe with an order that contradicts itself. */
static void sort_pairs(struct ps_stage *stage, struct pair *pairs, size_t count,
                       struct pair *spare) {
  size_t half = count / 2;
  if (count < 2 || stage->heap->fault != 0)
    return;
  sort_pairs(stage, pairs, half, spare);
  sort_pairs(stage, pairs + half, count - half, spare);
  memcpy(spare, pairs, half * sizeof *pairs);
  for (size_t left = 0, right = half, to = 0; left < half; to++)
    pairs[to] = right < count && compare_pairs(stage, &pairs[right], &spare[left]) < 0
                    ? pairs[right++]
                    : spare[left++];
}

/* Sorts the objects, and calls `use` for each run of equal ones. */
static void for_each_run(struct ps_stage *stage,
                         void (*use)(struct ps_stage *, const struct pair *, size_t)) {
  size_t count = ps_count(stage->items) / 2;
  struct pair *pairs = calloc(count + count / 2 + 1, sizeof *pairs);
  if (pairs == NULL) {
    ps_out_of_memory(stage->heap);
    return;
  }
  for (size_t i = 0; i < count; i++)
    pairs[i] = (struct pair){ps_item(stage->items, 2 * i), ps_item(stage->items, 2 * i + 1)};
  sort_pairs(stage, pairs, count, pairs + count);
  for (size_t start = 0, end = 1; start < count && stage->heap->fault == 0; start = end++) {
    while (end < count && compare_pairs(stage, &pairs[start], &pairs[end]) == 0)
      end++;
    use(stage, pairs + start, end - start);
  }
  free(pairs);
}

static void prepare_sort(struct ps_stage *stage) {
  stage->operation = (ps_is_on(stage, "Descending") ? DESCENDING : 0) |
                     (ps_is_on(stage, "CaseSensitive") ? WITH_CASE : 0);
  ps_add_keys(stage, ps_given(stage, "Property"),
              stage->command == &ps_sort_object ? "Ascending Descending" : "");
}

static void give_sorted(struct ps_stage *stage, const struct pair *run, size_t count) {
  for (size_t i = 0; i < (count > 1 && ps_is_on(stage, "Unique") ? 1 : count); i++)
    ps_give(stage, PS_REPLY_OBJECT, run[i].object);
}

static void end_sort(struct ps_stage *stage) {
  for_each_run(stage, give_sorted);
}

const struct ps_command ps_sort_object = {
    {"Sort-Object", "sort", "Property= Descending Unique CaseSensitive InputObject=",
     "Sorts objects by their properties.", "Get-VM | Sort-Object MemoryAssigned -Descending"},
    "Property",
    .prepare = prepare_sort,
    .process = keep_pair,
    .end = end_sort};

/* --- Group-Object --- */

static void give_group(struct ps_stage *stage, const struct pair *run, size_t count) {
  struct ps_heap *heap = stage->heap;
  bool has_elements = !ps_is_on(stage, "NoElement");
  struct ps_value values = ps_array(heap), members = ps_array(heap);
  struct ps_value group = ps_own_object(heap, "Microsoft.PowerShell.Commands.GroupInfo",
                                        has_elements ? ">Count,Name:25,Group" : ">Count,Name");
  struct text name = {0};
  if (run->row.type == PS_NULL)
    ps_append(heap, values, run->object);
  for (size_t i = 0; ps_entry_at(run->row, i) != NULL; i++)
    ps_append(heap, values, ps_entry_at(run->row, i)->value);
  for (size_t i = 0; i < ps_count(values); i++) {
    struct ps_value value = ps_item(values, i);
    text_add(&name, name.used > 0 && value.type != PS_NULL ? ", " : "");
    text_add(&name, value.type == PS_ARRAY ? "{" : "");
    ps_print_local(value.type == PS_ARRAY
                       ? ps_operate(heap, PS_JOIN, value, ps_string(heap, ", "), NULL)
                       : value,
                   &name);
    text_add(&name, value.type == PS_ARRAY ? "}" : "");
  }
  for (size_t i = 0; i < count && has_elements; i++)
    ps_append(heap, members, run[i].object);
  ps_put(heap, group, "Values", values);
  ps_put(heap, group, "Count", ps_integer((int64_t)count));
  ps_put(heap, group, "Group", members);
  ps_put(heap, group, "Name", ps_take_text(heap, &name));
  ps_give(stage, PS_REPLY_OBJECT, group);
}

static void end_group(struct ps_stage *stage) {
  for_each_run(stage, give_group);
}

const struct ps_command ps_group_object = {
    {"Group-Object", "group", "Property= NoElement CaseSensitive InputObject=",
     "Groups the objects that have the same value of a property.",
     "Get-ClusterGroup | Group-Object OwnerNode"},
    "Property",
    .prepare = prepare_sort,
    .process = keep_pair,
    .end = end_group};

/* --- Measure-Object --- */

/* `memory` has the result so far for each property. */
static struct ps_value result_for(struct ps_stage *stage, struct ps_value property) {
  struct ps_heap *heap = stage->heap;
  const struct ps_entry *known = ps_find(stage->memory, property);
  if (known != NULL)
    return known->value;
  struct ps_value result =
      ps_own_object(heap, "Microsoft.PowerShell.Commands.GenericMeasureInfo", NULL);
  ps_put(heap, result, "Count", ps_integer(0));
  ps_put(heap, result, "Average", ps_null());
  ps_put(heap, result, "Sum", ps_double(0));
  ps_put(heap, result, "Maximum", ps_null());
  ps_put(heap, result, "Minimum", ps_null());
  ps_put(heap, result, "StandardDeviation", ps_null());
  ps_put(heap, result, "Property", property);
  ps_store(heap, stage->memory, property, result);
  return result;
}

static void prepare_measure(struct ps_stage *stage) {
  ps_add_keys(stage, ps_given(stage, "Property"), "");
  stage->memory = ps_table(stage->heap);
  if (ps_entry_at(stage->keys, 0) == NULL)
    result_for(stage, ps_null());
}

static void keep_extreme(struct ps_stage *stage, struct ps_value result, const char *name,
                         int wanted, struct ps_value value) {
  struct ps_value known, number;
  if (!ps_is_on(stage, name) || value.type == PS_NULL)
    return;
  if (ps_try_number(value, &number))
    value = ps_double(ps_real(number));
  ps_get(result, name, &known);
  if (known.type == PS_NULL || ps_sort_order(stage->heap, value, known, false) == wanted)
    ps_put(stage->heap, result, name, value);
}

static void measure(struct ps_stage *stage, struct ps_value property, struct ps_value value) {
  struct ps_value result = result_for(stage, property), count, sum;
  ps_get(result, "Count", &count);
  ps_get(result, "Sum", &sum);
  ps_put(stage->heap, result, "Count", ps_integer(count.integer + 1));
  if (ps_is_on(stage, "Sum") || ps_is_on(stage, "Average"))
    ps_put(stage->heap, result, "Sum",
           ps_double(sum.real + ps_real(ps_need_number(stage->heap, value))));
  keep_extreme(stage, result, "Maximum", 1, value);
  keep_extreme(stage, result, "Minimum", -1, value);
  stage->operation = stage->operation || stage->heap->fault != 0; /* there is no sum then */
  ps_tolerate_fault(stage);
}

static void process_measure(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  const struct ps_entry *entry = NULL;
  if (row.type == PS_NULL)
    measure(stage, ps_null(), object);
  for (size_t i = 0; (entry = ps_entry_at(row, i)) != NULL; i++)
    if (!ps_is_nothing(entry->value))
      measure(stage, entry->key, entry->value);
}

static void end_measure(struct ps_stage *stage) {
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(stage->memory, i)) != NULL; i++) {
    struct ps_value count, sum;
    ps_get(entry->value, "Count", &count);
    ps_get(entry->value, "Sum", &sum);
    if (ps_is_on(stage, "Average") && count.integer > 0 && !stage->operation)
      ps_put(stage->heap, entry->value, "Average", ps_double(sum.real / (double)count.integer));
    if (!ps_is_on(stage, "Sum") || stage->operation)
      ps_put(stage->heap, entry->value, "Sum", ps_null());
    ps_give(stage, PS_REPLY_OBJECT, entry->value);
  }
}

const struct ps_command ps_measure_object = {
    {"Measure-Object", "measure", "Property= Sum Average Maximum Minimum InputObject=",
     "Counts objects, and finds the sum, average, maximum or minimum of a property.",
     "Get-VM | Measure-Object MemoryAssigned -Sum"},
    "Property",
    .prepare = prepare_measure,
    .process = process_measure,
    .end = end_measure};

/* --- Get-Member --- */

static void prepare_members(struct ps_stage *stage) {
  stage->memory = ps_table(stage->heap);
  struct ps_value kinds = ps_given(stage, "MemberType");
  for (size_t i = 0; i < ps_count(kinds); i++)
    if (!utf8_is_listed(ps_chars(ps_item(kinds, i)),
                        "Method Methods Property Properties NoteProperty All"))
      ps_raise(stage->heap, PS_ENDS_TEXT,
               "In the console, -MemberType is Method, Property, NoteProperty, Properties or All.");
}

static const char *definition_type(struct ps_value value) {
  static const char *const names[] = {"object",    "bool",     "int",        "long",   "double",
                                      NULL,        "timespan", "datetime",   "string", NULL,
                                      "hashtable", NULL,       "scriptblock"};
  return names[value.type] != NULL ? names[value.type] : ps_short_type_name(value);
}

static void keep_member(struct ps_stage *stage, struct ps_value object, struct ps_value name,
                        const char *kind, struct text *definition) {
  struct ps_heap *heap = stage->heap;
  struct ps_value kinds = ps_given(stage, "MemberType"), text = ps_take_text(heap, definition),
                  row = ps_own_object(heap, NULL, NULL);
  bool is_wanted = kinds.type == PS_NULL, is_method = strcmp(kind, "Method") == 0;
  for (size_t i = 0; i < ps_count(kinds); i++)
    is_wanted =
        is_wanted || utf8_same_name(ps_chars(ps_item(kinds, i)), kind) ||
        utf8_is_listed(ps_chars(ps_item(kinds, i)), is_method ? "All Methods" : "All Properties");
  if (!is_wanted || (ps_has(stage, "Name") && !ps_is_like_any(heap, name, ps_given(stage, "Name"))))
    return;
  struct ps_value member = ps_own_object(heap, "Microsoft.PowerShell.Commands.MemberDefinition",
                                         "^" PS_HEADING ",Name,MemberType,Definition");
  ps_put(heap, member, PS_HEADING, ps_string(heap, ps_type_name(object)));
  ps_put(heap, member, "Name", name);
  ps_put(heap, member, "MemberType", ps_string(heap, kind));
  ps_put(heap, member, "Definition", text);
  ps_put(heap, row, "MemberType", ps_string(heap, kind));
  ps_put(heap, row, "Name", name);
  keep_pair(stage, member, row);
}

static void process_members(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  struct ps_heap *heap = stage->heap;
  struct ps_value value;
  struct text definition = {0};
  const struct ps_entry *entry = NULL;
  if (ps_get(stage->memory, ps_type_name(object), &value))
    return;
  ps_put(heap, stage->memory, ps_type_name(object), row);
  struct ps_value methods = ps_list_methods(heap, object),
                  properties = ps_list_properties(heap, object);
  bool is_custom = object.type == PS_OBJECT && ps_map_of(object)->type_name.type == PS_NULL;
  stage->items = ps_array(heap);
  for (size_t i = 0; i < ps_count(methods); i++) {
    text_format(&definition, "%s(...)", ps_chars(ps_item(methods, i)));
    keep_member(stage, object, ps_item(methods, i), "Method", &definition);
  }
  for (size_t i = 0; object.type != PS_TABLE && (entry = ps_entry_at(properties, i)) != NULL; i++) {
    text_format(&definition, "%s %s%s", definition_type(entry->value), ps_chars(entry->key),
                is_custom ? "=" : "");
    ps_print_local(!is_custom                     ? ps_null()
                   : entry->value.type == PS_NULL ? ps_string(heap, "null")
                                                  : entry->value,
                   &definition);
    if (!entry->is_column)
      keep_member(stage, object, entry->key, is_custom ? "NoteProperty" : "Property", &definition);
    text_free(&definition);
  }
  for_each_run(stage, give_sorted);
}

static void end_members(struct ps_stage *stage) {
  if (ps_entry_at(stage->memory, 0) == NULL)
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "There is no object whose members could be listed.");
  ps_tolerate_fault(stage);
}

const struct ps_command ps_get_member = {{"Get-Member", "gm", "Name= MemberType= InputObject=",
                                          "Lists the properties and methods of objects.",
                                          "Get-ClusterNode | Get-Member"},
                                         "Name",
                                         .prepare = prepare_members,
                                         .process = process_members,
                                         .end = end_members};
