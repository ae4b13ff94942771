#include "sim/scenario/reading/object_access.h"
#include "model/properties/property_schema.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/unread.h"
#include "sim/text/text.h"
#include <stdlib.h>
#include <string.h>

#define SEND(function, ...)                                                                        \
  HANDLES_CALL(handles, function(__VA_ARGS__, called, code, (LPVOID)(uintptr_t)buffers->in,        \
                                 (DWORD)buffers->in_size, buffers->out, (DWORD)buffers->out_room,  \
                                 &returned))

uint32_t object_control(struct scenario *scenario, HCLUSTER cluster,
                        const struct object_name *object, HNODE called, uint32_t code,
                        struct object_buffers *buffers) {
  struct handles handles = handles_to_read(scenario, cluster);
  enum control_object kind = object->object;
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD returned = 0;
  void *handle = NULL;
  if (kind == CONTROL_OBJECT_RESOURCE_TYPE || kind == CONTROL_OBJECT_AFFINITYRULE)
    (void)scenario_wide(object->name, wide); /* these have no handles */
  else if (kind != CONTROL_OBJECT_CLUSTER)
    handle = handles_open(&handles, kind, object->name);
  switch (kind) {
  case CONTROL_OBJECT_RESOURCE:
    SEND(ClusterResourceControl, handle);
    break;
  case CONTROL_OBJECT_GROUP:
    SEND(ClusterGroupControl, handle);
    break;
  case CONTROL_OBJECT_NODE:
    SEND(ClusterNodeControl, handle);
    break;
  case CONTROL_OBJECT_GROUPSET:
    SEND(ClusterGroupSetControl, handle);
    break;
  case CONTROL_OBJECT_NETWORK:
    SEND(ClusterNetworkControl, handle);
    break;
  case CONTROL_OBJECT_NETINTERFACE:
    SEND(ClusterNetInterfaceControl, handle);
    break;
  case CONTROL_OBJECT_RESOURCE_TYPE:
    SEND(ClusterResourceTypeControl, cluster, wide);
    break;
  case CONTROL_OBJECT_AFFINITYRULE:
    SEND(ClusterAffinityRuleControl, cluster, wide);
    break;
  default:
    assert(kind == CONTROL_OBJECT_CLUSTER);
    SEND(ClusterControl, cluster);
  }
  buffers->returned = returned;
  (void)handles_close(&handles);
  return handles.status;
}

static bool grow(struct object_answer *answer, size_t room) {
  uint8_t *bytes = answer->room >= room ? answer->bytes : realloc(answer->bytes, room);
  if (bytes == NULL)
    return false;
  answer->room = answer->room >= room ? answer->room : room;
  answer->bytes = bytes;
  return true;
}

const char *object_kind_word(enum control_object object) {
  static const char *const names[] = {
      [CONTROL_OBJECT_RESOURCE] = "resource",
      [CONTROL_OBJECT_RESOURCE_TYPE] = "resource type",
      [CONTROL_OBJECT_GROUP] = "group",
      [CONTROL_OBJECT_NODE] = "node",
      [CONTROL_OBJECT_NETWORK] = "network",
      [CONTROL_OBJECT_NETINTERFACE] = "network interface",
      [CONTROL_OBJECT_CLUSTER] = "cluster",
      [CONTROL_OBJECT_GROUPSET] = "group set",
      [CONTROL_OBJECT_AFFINITYRULE] = "affinity rule",
  };
  return names[object];
}

/* ERROR_MORE_DATA comes with the size that is needed.  The list may grow before the next call, but
 * not for ever. */
uint32_t object_read(struct scenario *scenario, HCLUSTER cluster, const struct object_name *object,
                     uint32_t code, struct object_answer *answer) {
  uint32_t status = WIN32_MORE_DATA;
  size_t wanted = OBJECT_LIST_ROOM;
  for (int i = 0; i < 10 && status == WIN32_MORE_DATA; i++) {
    if (!grow(answer, wanted))
      return unread_status(scenario, WIN32_NOT_ENOUGH_MEMORY, object_kind_word(object->object),
                           object->name);
    struct object_buffers buffers = {.in = answer->option,
                                     .in_size = answer->option != NULL,
                                     .out = answer->bytes,
                                     .out_room = answer->room};
    status = object_control(scenario, cluster, object, NULL, code, &buffers);
    wanted = buffers.returned > answer->room ? buffers.returned : 2 * answer->room;
    answer->size = status == WIN32_SUCCESS ? buffers.returned : 0;
  }
  return unread_status(scenario, status, object_kind_word(object->object), object->name);
}

uint32_t object_properties(struct scenario *scenario, HCLUSTER cluster,
                           const struct object_name *object, bool is_private, object_take *take,
                           void *context) {
  const enum common_control controls[] = {
      is_private ? CONTROL_GET_PRIVATE_PROPERTIES : CONTROL_GET_COMMON_PROPERTIES,
      is_private ? CONTROL_GET_RO_PRIVATE_PROPERTIES : CONTROL_GET_RO_COMMON_PROPERTIES};
  static struct object_answer list;
  uint32_t status = WIN32_SUCCESS;
  for (size_t i = 0; i < sizeof controls / sizeof controls[0] && status == WIN32_SUCCESS; i++) {
    struct property_cursor cursor;
    struct property_item item;
    status =
        object_read(scenario, cluster, object, control_code_of(object->object, controls[i]), &list);
    if (status == WIN32_SUCCESS)
      status = property_cursor_begin(list.bytes, list.size, &cursor);
    while (status == WIN32_SUCCESS && cursor.left > 0) {
      status = property_cursor_next(&cursor, &item);
      if (status == WIN32_SUCCESS)
        take(&item, context);
    }
  }
  return status;
}

uint32_t object_writable_list(struct scenario *scenario, HCLUSTER cluster,
                              const struct object_name *object, bool is_private,
                              struct object_answer *answer) {
  return object_read(scenario, cluster, object,
                     control_code_of(object->object, is_private ? CONTROL_GET_PRIVATE_PROPERTIES
                                                                : CONTROL_GET_COMMON_PROPERTIES),
                     answer);
}

static bool has_name(const struct property_item *item, const char *name) {
  return object_name_equal(item->name, name) ||
         object_name_equal(item->name, property_recorded_name(name));
}

struct wanted_number {
  const char *name;
  uint64_t *number;
  bool found;
};

static void take_number(const struct property_item *item, void *context) {
  struct wanted_number *wanted = context;
  uint32_t dword = 0;
  if (!has_name(item, wanted->name))
    return;
  if (property_item_dword(item, &dword))
    *wanted->number = dword;
  wanted->found =
      item->syntax == PROPERTY_SYNTAX_DWORD || property_item_ularge_integer(item, wanted->number);
}

uint32_t object_number(struct scenario *scenario, HCLUSTER cluster,
                       const struct object_name *object, bool is_private, const char *property,
                       uint64_t *number) {
  struct wanted_number wanted = {.name = property, .number = number};
  if (object_name_check(property, RESOURCE_NAME_UNITS_MAX) != NULL)
    return WIN32_INVALID_PARAMETER;
  uint32_t status = object_properties(scenario, cluster, object, is_private, take_number, &wanted);
  return status == WIN32_SUCCESS && !wanted.found ? (uint32_t)WIN32_INVALID_PARAMETER : status;
}

uint32_t object_set(struct scenario *scenario, HCLUSTER cluster, const struct object_name *object,
                    bool is_private, struct property_writer *list) {
  if (!property_writer_end(list))
    return WIN32_INSUFFICIENT_BUFFER;
  struct object_buffers buffers = {.in = list->out, .in_size = list->needed};
  return object_control(scenario, cluster, object, NULL,
                        control_code_of(object->object, is_private ? CONTROL_SET_PRIVATE_PROPERTIES
                                                                   : CONTROL_SET_COMMON_PROPERTIES),
                        &buffers);
}

/* Room for a value of any length in UTF-8: three bytes for a unit of two. */
static char *value_room(const struct property_item *item, size_t *room) {
  *room = (size_t)item->size / 2 * 3 + 1;
  return malloc(*room);
}

/* They stand one after the other; the last one is empty. */
void object_each_text(const struct property_item *item, object_take_text *take, void *context) {
  size_t room = 0;
  char *value = value_room(item, &room);
  for (uint32_t at = 0; value != NULL && at + 1 < item->size;) {
    uint32_t end = at;
    while (end + 1 < item->size && (item->data[end] != 0 || item->data[end + 1] != 0))
      end += 2;
    if (end == at)
      break;
    if (object_name_from_utf16le(item->data + at, end + 2 - at, value, room))
      take(value, context);
    at = end + 2;
  }
  free(value);
}

uint32_t object_texts(struct scenario *scenario, HCLUSTER cluster, const struct object_name *object,
                      uint32_t code, struct object_answer *list, struct property_item *texts) {
  uint32_t status = object_read(scenario, cluster, object, code, list);
  *texts = (struct property_item){
      .syntax = PROPERTY_SYNTAX_MULTI_SZ, .data = list->bytes, .size = (uint32_t)list->size};
  return status;
}

static void add_to_list(const char *value, void *list) {
  string_list_add(list, value);
}

void object_list_texts(const struct property_item *item, struct string_list *list) {
  object_each_text(item, add_to_list, list);
}

struct joined {
  struct text *text;
  const char *separator;
  bool first;
};

static void join(const char *value, void *context) {
  struct joined *joined = context;
  text_format(joined->text, "%s%s", joined->first ? "" : joined->separator, value);
  joined->first = false;
}

void object_join_texts(const struct property_item *item, const char *separator, struct text *text) {
  struct joined joined = {text, separator, true};
  object_each_text(item, join, &joined);
}

static void put_texts(const struct property_item *item, struct text *text) {
  text_add(text, "{");
  object_join_texts(item, ", ", text);
  text_add(text, "}");
}

/* A FILETIME of 0, as PowerShell shows it (captured from Windows Server 2022). */
static bool is_no_time(const struct property_item *item) {
  bool none = item->syntax == PROPERTY_SYNTAX_FILETIME && item->size == 8;
  for (uint32_t i = 0; none && i < item->size; i++)
    none = item->data[i] == 0;
  return none;
}

static void put_text(const struct property_item *item, struct text *text) {
  size_t room = 0;
  char *value = value_room(item, &room);
  if (value == NULL)
    text->failed = true;
  else if (object_name_from_utf16le(item->data, item->size, value, room))
    text_add(text, value);
  free(value);
}

void object_value_text(const struct property_item *item, struct text *text) {
  uint32_t number = 0;
  uint64_t large = 0;
  if (property_item_dword(item, &number)) {
    text_format(text, "%u", number);
  } else if (property_item_ularge_integer(item, &large)) {
    text_format(text, "%llu", (unsigned long long)large);
  } else if (item->syntax == PROPERTY_SYNTAX_MULTI_SZ) {
    put_texts(item, text);
  } else if (is_no_time(item)) {
    text_add(text, "1/1/0001 12:00:00 AM");
  } else if (item->syntax == PROPERTY_SYNTAX_SZ) {
    put_text(item, text);
  } else { /* bytes: the first four, as PowerShell's $FormatEnumerationLimit says */
    text_add(text, "{");
    for (uint32_t i = 0; i < item->size && i < 4; i++)
      text_format(text, "%s%u", i > 0 ? ", " : "", item->data[i]);
    text_add(text, item->size > 4 ? "...}" : "}");
  }
}

struct wanted_text {
  const char *name;
  struct text *text;
  bool found;
};

static void take_text(const struct property_item *item, void *context) {
  struct wanted_text *wanted = context;
  if (!has_name(item, wanted->name))
    return;
  object_value_text(item, wanted->text);
  wanted->found = true;
}

uint32_t object_text(struct scenario *scenario, HCLUSTER cluster, const struct object_name *object,
                     const char *property, struct text *text) {
  struct wanted_text wanted = {.name = property, .text = text};
  if (object_name_check(property, RESOURCE_NAME_UNITS_MAX) != NULL)
    return WIN32_INVALID_PARAMETER;
  uint32_t status = object_properties(scenario, cluster, object, false, take_text, &wanted);
  return status == WIN32_SUCCESS && !wanted.found ? (uint32_t)WIN32_INVALID_PARAMETER : status;
}

const char *object_value_type(const struct property_item *item) {
  switch (item->syntax) {
  case PROPERTY_SYNTAX_DWORD:
    return "UInt32";
  case PROPERTY_SYNTAX_ULARGE_INTEGER:
    return "UInt64";
  case PROPERTY_SYNTAX_SZ:
    return "String";
  case PROPERTY_SYNTAX_MULTI_SZ:
    return "StringCollection";
  case PROPERTY_SYNTAX_FILETIME:
    return "DateTime";
  default:
    return "ByteArray";
  }
}
