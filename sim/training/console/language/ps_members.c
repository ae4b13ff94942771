#include "sim/training/console/language/ps_members.h"
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_time.h"
#include <string.h>

static struct ps_value list_entries(struct ps_heap *heap, struct ps_value table, bool wants_keys) {
  struct ps_value list = ps_array(heap);
  const struct ps_entry *entry = NULL;
  for (size_t i = 0; (entry = ps_entry_at(table, i)) != NULL; i++)
    ps_append(heap, list, wants_keys ? entry->key : entry->value);
  return list;
}

/* The properties that .NET gives strings, arrays and hash tables. */
static bool read_built_in(struct ps_heap *heap, struct ps_value value, const char *name,
                          struct ps_value *property) {
  if (value.type == PS_STRING && utf8_same_name(name, "Length") && ps_spend(heap, ps_size(value)))
    *property = ps_integer((int64_t)utf8_length(ps_chars(value)));
  else if (value.type == PS_ARRAY &&
           utf8_is_listed(name, ps_list_of(value)->is_collection ? "Count" : "Count Length"))
    *property = ps_integer((int64_t)ps_count(value));
  else if (value.type == PS_TABLE && utf8_same_name(name, "Count"))
    *property = ps_integer((int64_t)ps_map_of(value)->count);
  else if (value.type == PS_TABLE && utf8_is_listed(name, "Keys Values"))
    *property = list_entries(heap, value, utf8_same_name(name, "Keys"));
  else if (value.type == PS_ENUM && utf8_same_name(name, "value__"))
    *property = ps_integer(value.integer);
  else
    return false;
  return true;
}

/* .NET has these, so $null would be a wrong answer. */
static bool is_left_out(struct ps_value value, const char *name) {
  const char *names = value.type == PS_ARRAY || value.type == PS_TABLE
                          ? "Rank LongLength SyncRoot IsFixedSize IsReadOnly IsSynchronized"
                      : value.type == PS_DATE ? "DateTime DayOfYear Kind Microsecond Nanosecond"
                      : value.type == PS_SPAN
                          ? "Microseconds Nanoseconds TotalMicroseconds TotalNanoseconds"
                      : value.type == PS_BLOCK  ? "Ast File"
                      : value.type == PS_STRING ? "Chars"
                                                : "";
  return utf8_is_listed(name, names) ||
         utf8_is_listed(name, "PSObject PSBase PSTypeNames PSAdapted PSExtended");
}

bool ps_read_property(struct ps_heap *heap, struct ps_value value, const char *name,
                      enum ps_reading reading, struct ps_value *property) {
  const struct ps_host *host = heap->host;
  *property = ps_null();
  if (!ps_spend(heap, 32 + strlen(name)))
    return false;
  if (ps_describe(value).type_name != NULL && host->read_member != NULL &&
      host->read_member(host->context, value, name, reading, property))
    return true;
  bool is_time = value.type == PS_SPAN || value.type == PS_DATE;
  if (ps_get(is_time ? ps_time_properties(heap, value) : value, name, property) ||
      read_built_in(heap, value, name, property))
    return true;
  if (is_left_out(value, name) ||
      (value.type == PS_OBJECT && ps_map_of(value)->is_partial && !utf8_same_name(name, "Count")))
    ps_raise(heap, PS_ENDS_TEXT, "The console does not support the property %s of the type %s.",
             name, ps_short_type_name(value));
  return false;
}

struct ps_value ps_list_properties(struct ps_heap *heap, struct ps_value value) {
  if (ps_describe(value).type_name != NULL && heap->host->complete_object != NULL)
    heap->host->complete_object(heap->host->context, value);
  if (value.type == PS_OBJECT || value.type == PS_TABLE)
    return value;
  if (value.type == PS_SPAN || value.type == PS_DATE)
    return ps_time_properties(heap, value);
  if (value.type != PS_STRING && value.type != PS_ARRAY)
    return ps_null();
  struct ps_value object = ps_own_object(heap, NULL, NULL);
  ps_put(heap, object, value.type == PS_STRING ? "Length" : "Count", ps_integer(0));
  return object;
}

void ps_flatten(struct ps_heap *heap, struct ps_value array, struct ps_value leaves, int depth) {
  if (depth == PS_ARRAY_DEPTH_MAX)
    ps_raise(heap, PS_ENDS_TEXT, "The console follows at most %d arrays inside each other.", depth);
  for (size_t i = 0; i < ps_count(array) && ps_spend(heap, 8); i++) {
    struct ps_value item = ps_item(array, i);
    if (item.type == PS_ARRAY)
      ps_flatten(heap, item, leaves, depth + 1);
    else
      ps_append(heap, leaves, item);
  }
}

/* Items without the property are skipped, but a [pscustomobject] gives $null. */
static struct ps_value read_of_items(struct ps_heap *heap, struct ps_value array,
                                     const char *name) {
  struct ps_value items = ps_array(heap), results = ps_array(heap), property;
  ps_flatten(heap, array, items, 0);
  for (size_t i = 0; i < ps_count(items) && heap->fault == 0; i++) {
    struct ps_value item = ps_item(items, i);
    if (ps_read_property(heap, item, name, PS_READ_FOR_VALUE, &property) ||
        (item.type == PS_OBJECT && ps_map_of(item)->type_name.type == PS_NULL))
      ps_append_all(heap, results, property);
  }
  return ps_count(results) == 0 ? ps_null() : ps_unwrap(results);
}

struct ps_value ps_read_member(struct ps_heap *heap, struct ps_value value, struct ps_value name) {
  struct ps_value property;
  const struct ps_entry *entry = value.type == PS_TABLE ? ps_find(value, name) : NULL;
  if (entry != NULL)
    return entry->value;
  const char *text = ps_chars(ps_to_string(heap, name));
  if (ps_read_property(heap, value, text, PS_READ_FOR_VALUE, &property))
    return property;
  if (value.type != PS_NULL && value.type <= PS_STRING && ps_is_method(text))
    return ps_raise(heap, PS_ENDS_TEXT, "%s is a method. Call it with parentheses: %s().", text,
                    text);
  if (value.type == PS_ARRAY)
    return read_of_items(heap, value, text);
  return utf8_is_listed(text, "Count Length") ? ps_integer(value.type != PS_NULL) : ps_null();
}

void ps_set_member(struct ps_heap *heap, struct ps_value object, struct ps_value name,
                   struct ps_value value) {
  struct ps_value text = ps_to_string(heap, name);
  if (object.type == PS_TABLE)
    ps_set_index(heap, object, name, value);
  else if (ps_find(object, text) != NULL)
    ps_store(heap, object, text, value);
  else if (object.type == PS_ARRAY)
    ps_raise(heap, PS_ENDS_STATEMENT,
             "The property '%s' cannot be set on several objects at once. Pipe them to "
             "ForEach-Object { $_.%s = ... }.",
             ps_chars(text), ps_chars(text));
  else
    ps_raise(heap, PS_ENDS_STATEMENT, "The property '%s' cannot be found on %s, or cannot be set.",
             ps_chars(text), object.type == PS_NULL ? "$null" : "this object");
}

/* Negative indexes count from the end.  Returns `count` for one that is out of range. */
static size_t find_position(struct ps_heap *heap, struct ps_value index, size_t count) {
  int64_t at = ps_need_int(heap, index);
  at += at < 0 ? (int64_t)count : 0;
  return at < 0 || at >= (int64_t)count ? count : (size_t)at;
}

static bool read_one(struct ps_heap *heap, struct ps_value value, struct ps_value index,
                     struct ps_value *item) {
  const struct ps_map *map = value.type == PS_TABLE ? ps_map_of(value) : NULL;
  if (map != NULL) {
    const struct ps_entry *entry = map->is_ordered && index.type == PS_INT
                                       ? ps_entry_at(value, find_position(heap, index, map->count))
                                       : ps_find(value, index);
    *item = entry == NULL ? ps_null() : entry->value;
    return true;
  }
  bool is_string = value.type == PS_STRING && ps_spend(heap, ps_size(value));
  size_t count = is_string ? utf8_length(ps_chars(value)) : ps_count(value);
  size_t at = find_position(heap, index, count);
  const char *character = utf8_skip(ps_chars(value), at);
  *item = is_string && at < count ? ps_character(heap, utf8_take(&character))
                                  : ps_item(value, is_string ? 1 : at);
  return at < count;
}

static bool can_index(struct ps_heap *heap, struct ps_value value, struct ps_value index) {
  if (value.type == PS_NULL || index.type == PS_NULL)
    ps_raise(heap, PS_ENDS_STATEMENT,
             value.type == PS_NULL ? "Cannot index into $null." : "The index is $null.");
  return ps_spend(heap, ps_size(index));
}

struct ps_value ps_read_index(struct ps_heap *heap, struct ps_value value, struct ps_value index) {
  struct ps_value item = ps_null();
  if (!can_index(heap, value, index))
    return item;
  if (index.type != PS_ARRAY) {
    read_one(heap, value, index, &item);
    return item;
  }
  struct ps_value slice = ps_array(heap);
  for (size_t i = 0; i < ps_count(index) && ps_spend(heap, 8 + ps_size(ps_item(index, i))); i++)
    if (read_one(heap, value, ps_item(index, i), &item))
      ps_append(heap, slice, item);
  return slice;
}

void ps_set_index(struct ps_heap *heap, struct ps_value object, struct ps_value index,
                  struct ps_value value) {
  struct ps_list *list = ps_list_of(object);
  if (!can_index(heap, object, index))
    return;
  if (object.type == PS_TABLE && index.type != PS_ARRAY &&
      !(ps_map_of(object)->is_ordered && index.type == PS_INT)) {
    ps_store(heap, object, index, value);
    return;
  }
  if (list == NULL) {
    ps_raise(heap, PS_ENDS_STATEMENT, "Cannot assign to this index of a value of the type %s.",
             ps_short_type_name(object));
    return;
  }
  size_t at = find_position(heap, index, list->count);
  if (at == list->count)
    ps_raise(heap, PS_ENDS_STATEMENT, "The index is outside the bounds of the array.");
  if (heap->fault == 0)
    list->items[at] = list->is_collection ? ps_to_string(heap, value) : value;
}
