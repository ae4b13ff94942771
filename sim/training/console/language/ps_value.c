/* Makes values, and keeps the contents of arrays, hash tables and objects. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_heap.h"
#include <string.h>

struct ps_value ps_null(void) {
  return (struct ps_value){.type = PS_NULL};
}

struct ps_value ps_nothing(void) {
  return (struct ps_value){.type = PS_NULL, .integer = 1};
}

bool ps_is_nothing(struct ps_value value) {
  return value.type == PS_NULL && value.integer == 1;
}

struct ps_value ps_bool(bool value) {
  return (struct ps_value){.type = PS_BOOL, .integer = value};
}

struct ps_value ps_integer(int64_t value) {
  bool fits = value >= INT32_MIN && value <= INT32_MAX;
  return (struct ps_value){.type = fits ? PS_INT : PS_LONG, .integer = value};
}

struct ps_value ps_long(int64_t value) {
  return (struct ps_value){.type = PS_LONG, .integer = value};
}

struct ps_value ps_double(double value) {
  return (struct ps_value){.type = PS_DOUBLE, .real = value};
}

struct ps_value ps_enum(const struct ps_enumeration *enumeration, int64_t number) {
  return (struct ps_value){.type = PS_ENUM, .integer = number, .enumeration = enumeration};
}

/* --- strings --- */

struct ps_value ps_substring(struct ps_heap *heap, const char *start, const char *end) {
  size_t length = (size_t)(end - start);
  if (length > PS_STRING_MAX)
    return ps_raise(heap, PS_ENDS_TEXT, "A string in the console can have at most %d MB.",
                    PS_STRING_MAX >> 20);
  struct ps_bytes *string = ps_allocate(heap, PS_CELL_BYTES, sizeof *string + length + 1);
  if (string == NULL)
    return ps_null();
  string->length = length;
  memcpy(string->bytes, start, length);
  return (struct ps_value){.type = PS_STRING, .cell = &string->cell};
}

struct ps_value ps_string(struct ps_heap *heap, const char *text) {
  return text == NULL ? ps_null() : ps_substring(heap, text, text + strlen(text));
}

struct ps_value ps_take_text(struct ps_heap *heap, struct text *text) {
  const char *start = text_get(text);
  struct ps_value string =
      text->failed ? ps_out_of_memory(heap) : ps_substring(heap, start, start + text->used);
  text_free(text);
  return string;
}

struct ps_value ps_character(struct ps_heap *heap, uint32_t c) {
  struct text text = {0};
  utf8_add(&text, c);
  struct ps_value string = ps_take_text(heap, &text);
  string.integer = c;
  return string;
}

bool ps_is_character(struct ps_value value) {
  return value.type == PS_STRING && value.integer != 0;
}

const char *ps_chars(struct ps_value string) {
  return string.type == PS_STRING ? ((const struct ps_bytes *)string.cell)->bytes : "";
}

size_t ps_size(struct ps_value string) {
  return string.type == PS_STRING ? ((const struct ps_bytes *)string.cell)->length : 0;
}

static uint32_t hash_name(const char *name) {
  uint32_t hash = 2166136261U;
  while (*name != '\0')
    hash = (hash ^ character_fold(utf8_take(&name))) * 16777619U;
  return hash ^ hash >> 15;
}

/* Thousands of objects have the same names of properties, so they share the strings. */
static struct ps_value shared_name(struct ps_heap *heap, const char *name) {
  if (name == NULL)
    return ps_null();
  struct ps_value *known = &heap->names[hash_name(name) % PS_SHARED_NAMES];
  if (known->type != PS_STRING || strcmp(ps_chars(*known), name) != 0)
    *known = ps_string(heap, name);
  return *known;
}

/* --- arrays --- */

static struct ps_value cell_value(enum ps_type type, void *cell) {
  return cell == NULL ? ps_null() : (struct ps_value){.type = type, .cell = cell};
}

struct ps_value ps_block(struct ps_node *node) {
  return cell_value(PS_BLOCK, node);
}

struct ps_node *ps_node_of(struct ps_value value) {
  return value.type == PS_BLOCK ? (struct ps_node *)value.cell : NULL;
}

struct ps_list *ps_list_of(struct ps_value value) {
  return value.type == PS_ARRAY ? (struct ps_list *)value.cell : NULL;
}

struct ps_value ps_array(struct ps_heap *heap) {
  return cell_value(PS_ARRAY, ps_allocate(heap, PS_CELL_LIST, sizeof(struct ps_list)));
}

struct ps_value ps_string_collection(struct ps_heap *heap) {
  struct ps_value collection = ps_array(heap);
  if (collection.type == PS_ARRAY)
    ps_list_of(collection)->is_collection = true;
  return collection;
}

static bool may_add(struct ps_heap *heap, size_t count) {
  if (count >= PS_ITEMS_MAX)
    ps_raise(heap, PS_ENDS_TEXT,
             "An array or a hash table in the console can have at most %d items.", PS_ITEMS_MAX);
  return heap->fault == 0;
}

void ps_append(struct ps_heap *heap, struct ps_value array, struct ps_value item) {
  struct ps_list *list = ps_list_of(array);
  if (list == NULL || !may_add(heap, list->count))
    return;
  if (list->count == list->room) {
    size_t room = list->room == 0 ? 4 : 2 * list->room;
    void *items =
        ps_enlarge(heap, &list->cell, list->items, list->room * sizeof item, room * sizeof item);
    if (items == NULL)
      return;
    list->items = items;
    list->room = room;
  }
  list->items[list->count++] = item;
}

void ps_append_all(struct ps_heap *heap, struct ps_value array, struct ps_value items) {
  size_t count = items.type == PS_NULL ? !ps_is_nothing(items) : ps_count(items);
  for (size_t i = 0; i < count && heap->fault == 0; i++)
    ps_append(heap, array, ps_item(items, i));
}

size_t ps_count(struct ps_value value) {
  return value.type == PS_ARRAY ? ps_list_of(value)->count : value.type != PS_NULL;
}

struct ps_value ps_item(struct ps_value value, size_t index) {
  if (index >= ps_count(value))
    return ps_null();
  return value.type == PS_ARRAY ? ps_list_of(value)->items[index] : value;
}

struct ps_value ps_unwrap(struct ps_value array) {
  size_t count = ps_count(array);
  return count == 0 ? ps_nothing() : count == 1 ? ps_item(array, 0) : array;
}

/* --- hash tables and objects --- */

enum { UNINDEXED_MAX = 8 };

struct ps_map *ps_map_of(struct ps_value value) {
  return value.type == PS_TABLE || value.type == PS_OBJECT ? (struct ps_map *)value.cell : NULL;
}

struct ps_value ps_table(struct ps_heap *heap) {
  return cell_value(PS_TABLE, ps_allocate(heap, PS_CELL_MAP, sizeof(struct ps_map)));
}

struct ps_value ps_own_object(struct ps_heap *heap, const char *type_name, const char *view) {
  struct ps_map *map = ps_allocate(heap, PS_CELL_MAP, sizeof *map);
  if (map != NULL) {
    map->type_name = shared_name(heap, type_name);
    map->view = shared_name(heap, view);
  }
  return cell_value(PS_OBJECT, map);
}

struct ps_value ps_object(struct ps_heap *heap, const struct ps_description *description) {
  struct ps_value object = ps_own_object(heap, description->type_name, description->view);
  struct ps_map *map = ps_map_of(object);
  if (map != NULL) {
    map->identity = ps_string(heap, description->identity);
    map->text = ps_string(heap, description->text);
    map->view_is_list = description->view_is_list;
    map->view_is_text = description->view_is_text;
    map->is_hosted = true;
  }
  return heap->fault == 0 ? object : ps_null();
}

static struct ps_value part_of_error(struct ps_heap *heap, const char *type_name,
                                     struct ps_value text, const char *name,
                                     struct ps_value value) {
  struct ps_value object = ps_own_object(heap, type_name, NULL);
  struct ps_map *map = ps_map_of(object);
  ps_put(heap, object, name, value);
  if (map != NULL) {
    map->text = text;
    map->view_is_text = map->is_partial = true;
  }
  return object;
}

struct ps_value ps_error_record(struct ps_heap *heap, const char *message) {
  struct ps_value text = ps_string(heap, message);
  return part_of_error(heap, PS_ERROR_TYPE, text, "Exception",
                       part_of_error(heap, "System.Exception", text, "Message", text));
}

void ps_rename(struct ps_heap *heap, struct ps_value object, const char *name) {
  if (object.type == PS_OBJECT)
    ps_map_of(object)->identity = ps_map_of(object)->text = ps_string(heap, name);
}

static const char *chars_or_null(struct ps_value value) {
  return value.type == PS_STRING ? ps_chars(value) : NULL;
}

struct ps_description ps_describe(struct ps_value object) {
  const struct ps_map *map = ps_map_of(object);
  if (map == NULL || !map->is_hosted)
    return (struct ps_description){.type_name = NULL};
  return (struct ps_description){chars_or_null(map->type_name),
                                 chars_or_null(map->identity),
                                 chars_or_null(map->text),
                                 chars_or_null(map->view),
                                 map->view_is_list,
                                 map->view_is_text};
}

static bool has_identity(struct ps_value value) {
  return value.type == PS_OBJECT && ps_map_of(value)->identity.type == PS_STRING;
}

bool ps_same_key(struct ps_value a, struct ps_value b) {
  if (a.type != b.type)
    return false;
  if (a.type == PS_STRING)
    return utf8_same_name(ps_chars(a), ps_chars(b));
  if (has_identity(a) && has_identity(b))
    return ps_same_key(ps_map_of(a)->identity, ps_map_of(b)->identity) &&
           ps_same_key(ps_map_of(a)->type_name, ps_map_of(b)->type_name);
  return a.type > PS_STRING ? a.cell == b.cell : a.type == PS_NULL || a.integer == b.integer;
}

static uint32_t hash_key(struct ps_value key) {
  if (key.type == PS_STRING || has_identity(key))
    return hash_name(ps_chars(key.type == PS_STRING ? key : ps_map_of(key)->identity));
  uint64_t bits = key.type > PS_STRING ? (uintptr_t)key.cell : (uint64_t)key.integer;
  return (uint32_t)((bits ^ bits >> 32) * UINT64_C(0x9E3779B97F4A7C15) >> 32);
}

/* Looks for `name` if it is not NULL, and else for `key`. */
static struct ps_entry *find_entry(const struct ps_map *map, const char *name,
                                   struct ps_value key) {
  if (map == NULL)
    return NULL;
  bool is_indexed = map->slots != NULL;
  size_t at = !is_indexed ? 0 : name != NULL ? hash_name(name) : hash_key(key);
  for (;; at++) {
    size_t number = is_indexed ? map->slots[at & (2 * map->room - 1)] : at + 1;
    if (number == 0 || number > map->count)
      return NULL;
    struct ps_entry *entry = &map->entries[number - 1];
    if (name != NULL ? entry->key.type == PS_STRING && utf8_same_name(ps_chars(entry->key), name)
                     : ps_same_key(entry->key, key))
      return entry;
  }
}

struct ps_entry *ps_find(struct ps_value map, struct ps_value key) {
  return find_entry(ps_map_of(map), NULL, key);
}

bool ps_get(struct ps_value object, const char *name, struct ps_value *value) {
  const struct ps_entry *entry = find_entry(ps_map_of(object), name, ps_null());
  *value = entry == NULL ? ps_null() : entry->value;
  return entry != NULL;
}

static void index_entry(struct ps_map *map, size_t index) {
  size_t mask = 2 * map->room - 1, at = hash_key(map->entries[index].key);
  while (map->slots[at & mask] != 0)
    at++;
  map->slots[at & mask] = (uint32_t)index + 1;
}

static void index_entries(struct ps_heap *heap, struct ps_map *map) {
  if (map->slots == NULL)
    return;
  memset(map->slots, 0, 2 * map->room * sizeof *map->slots);
  for (size_t i = 0; i < map->count; i++) {
    heap->work += 8 + ps_size(map->entries[i].key);
    index_entry(map, i);
  }
}

static bool enlarge_map(struct ps_heap *heap, struct ps_map *map) {
  size_t room = map->room == 0 ? 4 : 2 * map->room;
  void *entries = ps_enlarge(heap, &map->cell, map->entries, map->room * sizeof *map->entries,
                             room * sizeof *map->entries);
  if (entries == NULL)
    return false;
  map->entries = entries;
  if (room > UNINDEXED_MAX) {
    size_t size = map->slots == NULL ? 0 : 2 * map->room * sizeof *map->slots;
    void *slots = ps_enlarge(heap, &map->cell, map->slots, size, 2 * room * sizeof *map->slots);
    if (slots == NULL)
      return false;
    map->slots = slots;
  }
  map->room = room;
  index_entries(heap, map);
  return true;
}

static void store_entry(struct ps_heap *heap, struct ps_map *map, struct ps_entry entry) {
  if (map == NULL || !ps_spend(heap, ps_size(entry.key)))
    return;
  struct ps_entry *known = find_entry(map, NULL, entry.key);
  if (known != NULL) {
    known->value = entry.value;
    known->is_column = known->is_column && entry.is_column;
  } else if (may_add(heap, map->count) && (map->count < map->room || enlarge_map(heap, map))) {
    map->entries[map->count++] = entry;
    if (map->slots != NULL)
      index_entry(map, map->count - 1);
  }
}

void ps_store(struct ps_heap *heap, struct ps_value map, struct ps_value key,
              struct ps_value value) {
  store_entry(heap, ps_map_of(map), (struct ps_entry){key, value, false});
}

void ps_put(struct ps_heap *heap, struct ps_value object, const char *name, struct ps_value value) {
  ps_store(heap, object, shared_name(heap, name), value);
}

void ps_put_column(struct ps_heap *heap, struct ps_value object, const char *label,
                   struct ps_value value) {
  store_entry(heap, ps_map_of(object), (struct ps_entry){shared_name(heap, label), value, true});
}

void ps_remove(struct ps_heap *heap, struct ps_value map, struct ps_value key) {
  struct ps_map *table = ps_map_of(map);
  struct ps_entry *entry = ps_find(map, key);
  if (entry == NULL)
    return;
  table->count--;
  memmove(entry, entry + 1, (size_t)(table->entries + table->count - entry) * sizeof *entry);
  index_entries(heap, table);
}

const struct ps_entry *ps_entry_at(struct ps_value object, size_t index) {
  const struct ps_map *map = ps_map_of(object);
  return map != NULL && index < map->count ? &map->entries[index] : NULL;
}
