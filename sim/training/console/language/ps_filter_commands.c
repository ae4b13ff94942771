/* Where-Object, ForEach-Object and Select-Object. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_commands.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include <string.h>

static struct ps_value first_of(struct ps_value row) {
  return ps_entry_at(row, 0) == NULL ? ps_nothing() : ps_entry_at(row, 0)->value;
}

/* --- Where-Object --- */

static void prepare_where(struct ps_stage *stage) {
  struct ps_value key =
      ps_given(stage, ps_has(stage, "FilterScript") ? "FilterScript" : "Property");
  const struct ps_entry *entry = NULL;
  int operators = 0;
  for (size_t i = 0; (entry = ps_entry_at(stage->bound, i)) != NULL; i++)
    if (ps_find_operator(ps_chars(entry->key)) != PS_NO_OPERATOR) {
      stage->operation = ps_find_operator(ps_chars(entry->key));
      operators++;
    }
  bool compares = operators > 0 && stage->operation != PS_NOT;
  if (key.type == PS_BLOCK
          ? operators > 0 || ps_has(stage, "Value")
          : key.type != PS_STRING || operators > 1 || compares != ps_has(stage, "Value"))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "Expected either a block or one comparison. For example: Where-Object { $_.State -eq "
             "'Up' }, or Where-Object State -eq Up.");
  stage->keys_share_scope = true;
  ps_add_keys(stage, key, "");
}

static void process_where(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  struct ps_value result = first_of(row), matches = ps_null();
  if (stage->operation == PS_NOT)
    result = ps_bool(!ps_is_true(result));
  else if (stage->operation != PS_NO_OPERATOR)
    result = ps_operate(stage->heap, stage->operation, result, ps_given(stage, "Value"), &matches);
  ps_set_matches(stage->heap, stage->context.scope, matches);
  if (stage->heap->fault == 0 && ps_is_true(result))
    ps_give(stage, PS_REPLY_OBJECT, object);
  ps_tolerate_fault(stage);
}

const struct ps_command ps_where_object = {
    {"Where-Object", "where ?",
     "FilterScript= Property= Value= EQ NE GT GE LT LE Like NotLike Match NotMatch In NotIn "
     "Contains NotContains Not InputObject=",
     "Passes on the objects for which a condition is true.",
     "Get-ClusterGroup | Where-Object { $_.State -ne 'Online' }"},
    "Property Value",
    .takes_null = true,
    .prepare = prepare_where,
    .process = process_where};

/* --- ForEach-Object --- */

/* Two blocks are -Begin and -Process, and a third one is -End. */
static void take_blocks(struct ps_stage *stage, struct ps_value blocks) {
  size_t count = ps_count(blocks), used = 0;
  stage->begin_block =
      count > 1 && !ps_has(stage, "Begin") ? ps_item(blocks, used++) : ps_given(stage, "Begin");
  stage->process_block = ps_item(blocks, used++);
  stage->end_block =
      used < count && !ps_has(stage, "End") ? ps_item(blocks, used++) : ps_given(stage, "End");
  if (used != count || stage->process_block.type != PS_BLOCK ||
      (stage->begin_block.type != PS_BLOCK && stage->begin_block.type != PS_NULL) ||
      (stage->end_block.type != PS_BLOCK && stage->end_block.type != PS_NULL))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "Expected a block or the name of a property. For example: ForEach-Object { $_.Name }, "
             "or ForEach-Object Name.");
}

/* For a member, `memory` is its name and `items` has the arguments of a method. */
static void prepare_foreach(struct ps_stage *stage) {
  struct ps_value given = ps_given(stage, "Process");
  bool is_named = ps_has(stage, "MemberName");
  stage->memory = is_named ? ps_given(stage, "MemberName") : ps_item(given, 0);
  if (stage->memory.type != PS_STRING) {
    take_blocks(stage, given);
    return;
  }
  for (size_t i = !is_named; i < ps_count(given); i++)
    ps_append(stage->heap, stage->items, ps_item(given, i));
  if (ps_has(stage, "ArgumentList"))
    ps_append_all(stage->heap, stage->items, ps_given(stage, "ArgumentList"));
  ps_add_keys(stage, stage->memory, "");
}

static void process_member(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  const char *name = ps_chars(stage->memory);
  struct ps_value value = first_of(row);
  bool is_open = object.type == PS_TABLE ||
                 (object.type == PS_OBJECT && ps_map_of(object)->type_name.type == PS_NULL);
  if (ps_entry_at(row, 1) != NULL)
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "'%s' matches several properties.", name);
  else if (ps_is_nothing(value) && strchr(name, ':') == NULL && ps_is_method(name))
    value = ps_call_method(stage->heap, object, name, ps_list_of(stage->items)->items,
                           ps_count(stage->items));

  else if (ps_is_nothing(value) ? !is_open : ps_count(stage->items) > 0)
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "In the console, a value of the type %s has no %s '%s'.", ps_short_type_name(object),
             ps_count(stage->items) > 0 ? "method" : "property or method", name);
  else if (value.type == PS_NULL)
    value = ps_null();
  if (!ps_is_nothing(value))
    ps_give_all(stage, value);
  ps_tolerate_fault(stage);
}

const struct ps_command ps_foreach_object = {
    {"ForEach-Object", "foreach %", "Process= Begin= End= MemberName= ArgumentList= InputObject=",
     "Runs a block for each object, or passes on one of its properties.",
     "Get-ClusterNode | ForEach-Object { $_.Name }"},
    "Process",
    .takes_rest = true,
    .prepare = prepare_foreach,
    .process = process_member};

/* --- Select-Object --- */

static int64_t number_of(const struct ps_stage *stage, const char *parameter) {
  return ps_need_int(stage->heap, ps_given(stage, parameter));
}

static void prepare_select(struct ps_stage *stage) {
  struct ps_value properties = ps_given(stage, "Property");
  bool counts = ps_has(stage, "First") || ps_has(stage, "Last") || ps_has(stage, "Skip");
  if (number_of(stage, "First") < 0 || number_of(stage, "Last") < 0 || number_of(stage, "Skip") < 0)
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "-First, -Last and -Skip cannot be negative.");
  if (ps_has(stage, "Index") && (counts || properties.type != PS_NULL))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "-Index cannot be combined with -Property, -First, -Last or -Skip.");
  struct ps_value expanded = ps_to_string(stage->heap, ps_given(stage, "ExpandProperty"));
  if (ps_has(stage, "ExpandProperty") &&
      (ps_has(stage, "ExcludeProperty") ||
       (properties.type != PS_NULL && strpbrk(ps_chars(expanded), "*?") != NULL)))
    ps_raise(stage->heap, PS_ENDS_TEXT,
             "The console does not support -ExpandProperty with -ExcludeProperty, or with "
             "wildcards and other properties.");
  if (ps_has(stage, "ExpandProperty"))
    ps_add_keys(stage, expanded, ""); /* it comes first in each row */
  else if (properties.type == PS_NULL && ps_has(stage, "ExcludeProperty"))
    properties = ps_string(stage->heap, "*");
  ps_add_keys(stage, properties, "Name Label");
  stage->memory = ps_table(stage->heap);
}

/* -Unique respects case, and keys of a hash table do not; so capitals get a mark. */
static struct ps_value fingerprint(struct ps_heap *heap, struct ps_value value) {
  struct text text = {0};
  if (value.type == PS_ARRAY || value.type == PS_TABLE ||
      (value.type == PS_OBJECT && ps_map_of(value)->identity.type != PS_NULL))
    return value;
  for (const char *p = ps_chars(ps_to_string(heap, value)); *p != '\0';) {
    uint32_t c = utf8_take(&p);
    text_add(&text, c == character_lower(c) ? "" : "\1");
    utf8_add(&text, c);
  }
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(value, i)) != NULL; i++)
    ps_print(entry->value, &text);
  return ps_take_text(heap, &text);
}

static void give_selected(struct ps_stage *stage, struct ps_value value) {
  if (ps_is_on(stage, "Unique")) {
    struct ps_value key = fingerprint(stage->heap, value);
    if (ps_find(stage->memory, key) != NULL)
      return;
    ps_store(stage->heap, stage->memory, key, ps_null());
  }
  ps_give(stage, PS_REPLY_OBJECT, value);
}

/* Returns a copy of an expanded object that also has the other properties of the row. */
static struct ps_value extend(struct ps_stage *stage, struct ps_value item, struct ps_value row) {
  struct ps_heap *heap = stage->heap;
  struct ps_value copy = ps_own_object(heap, NULL, NULL), all = ps_string(heap, "*");
  const struct ps_entry *entry = NULL;
  if (item.type != PS_OBJECT)
    return ps_raise(
        heap, PS_ENDS_TEXT,
        "The console adds properties only to an expanded object, not to a value of the type %s.",
        ps_short_type_name(item));
  ps_read_key(stage, item, (struct ps_entry){all, all, false}, copy);
  for (size_t i = 1; (entry = ps_entry_at(row, i)) != NULL; i++)
    if (ps_find(copy, entry->key) == NULL)
      ps_store(heap, copy, entry->key, entry->value.type == PS_NULL ? ps_null() : entry->value);
    else
      ps_give(stage, PS_ENDS_NOTHING,
              ps_string(heap, "The expanded object already has a property of that name."));
  return copy;
}

static void select_one(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  struct ps_value excluded = ps_given(stage, "ExcludeProperty"), expanded = first_of(row);
  if (ps_has(stage, "ExpandProperty")) {
    bool extends = ps_given(stage, "Property").type != PS_NULL;
    if (ps_is_nothing(expanded) || (!extends && ps_entry_at(row, 1) != NULL))
      ps_raise(stage->heap, PS_ENDS_STATEMENT,
               ps_is_nothing(expanded) ? "The property '%s' cannot be found."
                                       : "'%s' matches several properties.",
               ps_chars(ps_entry_at(stage->keys, 0)->key));
    for (size_t i = 0; i < ps_count(expanded); i++)
      if (ps_item(expanded, i).type != PS_NULL)
        give_selected(stage,
                      extends ? extend(stage, ps_item(expanded, i), row) : ps_item(expanded, i));
    ps_tolerate_fault(stage);
    return;
  }
  for (size_t i = 0; ps_entry_at(row, i) != NULL && stage->heap->fault == 0;) {
    struct ps_entry *entry = &ps_map_of(row)->entries[i];
    entry->value = entry->value.type == PS_NULL ? ps_null() : entry->value;
    if (ps_is_like_any(stage->heap, entry->key, excluded))
      ps_remove(stage->heap, row, entry->key);
    else
      i++;
  }
  give_selected(stage, row.type == PS_NULL ? object : row);
}

static void process_index(struct ps_stage *stage, struct ps_value object, int64_t position) {
  struct ps_value indexes = ps_given(stage, "Index");
  bool is_wanted = false;
  stage->is_satisfied = true;
  for (size_t i = 0; i < ps_count(indexes); i++) {
    int32_t index = ps_need_int(stage->heap, ps_item(indexes, i));
    is_wanted = is_wanted || index == position;
    stage->is_satisfied = stage->is_satisfied && index <= position;
  }
  if (is_wanted)
    give_selected(stage, object);
}

/* With -Last and without -First, -Skip counts from the end. */
static bool skips_at_end(const struct ps_stage *stage) {
  return ps_has(stage, "Last") && !ps_has(stage, "First");
}

static void process_select(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  int64_t position = stage->count++ - (skips_at_end(stage) ? 0 : number_of(stage, "Skip"));
  bool has_first = ps_has(stage, "First"), has_last = ps_has(stage, "Last");
  if (ps_has(stage, "Index")) {
    process_index(stage, object, position);
  } else if (position >= 0 && (has_first ? position < number_of(stage, "First") : !has_last)) {
    select_one(stage, object, row);
    stage->is_satisfied = has_first && !has_last && position + 1 == number_of(stage, "First");
  } else if (position >= 0 && has_last) {
    ps_append(stage->heap, stage->items, object);
    ps_append(stage->heap, stage->items, row);
  }
}

static void end_select(struct ps_stage *stage) {
  int64_t end =
      (int64_t)ps_count(stage->items) / 2 - (skips_at_end(stage) ? number_of(stage, "Skip") : 0);
  int64_t start = end - number_of(stage, "Last");
  for (int64_t i = start < 0 ? 0 : start; i < end && stage->heap->fault == 0; i++)
    select_one(stage, ps_item(stage->items, 2 * (size_t)i),
               ps_item(stage->items, 2 * (size_t)i + 1));
}

const struct ps_command ps_select_object = {
    {"Select-Object", "select",
     "Property= ExpandProperty= ExcludeProperty= First= Last= Skip= Index= Unique InputObject=",
     "Selects some of the objects, or some of their properties.",
     "Get-VM | Select-Object Name, @{ n = 'GB'; e = { $_.MemoryAssigned / 1GB } }"},
    "Property",
    .prepare = prepare_select,
    .process = process_select,
    .end = end_select};
