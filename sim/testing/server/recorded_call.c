#include "sim/testing/server/recorded_call.h"
#include "model/control/control_codes.h"
#include "sim/clusapi/registry_batches.h"
#include "sim/testing/protocol/caller_side.h"
#include "sim/testing/server/hex.h"
#include "sim/testing/story/call_line.h"
#include "sim/text/json_writer.h"
#include <stdio.h>
#include <string.h>

struct recorded_handle {
  enum handle_kind kind; /* HANDLE_FREE: NULL, or no handle that a changing function takes */
  struct handle_target target;
  bool read_only;
  char name[NAME_BYTES_MAX]; /* of the object; the path of a key, or of a batch's key */
  uint32_t command_count;    /* these follow in the record */
};

/* The handles among the arguments at `index`. */
static void **handles_at(const struct callee_call *call, size_t index, size_t *count) {
  const union remote_value *value = &call->values[index];
  char shape = call->function.shapes[index];
  bool is_list = shape == SHAPE_NODES && value->pointer != NULL && value[-1].number <= NODES_MAX;
  *count = is_list ? value[-1].number : shape == SHAPE_HANDLE;
  return is_list ? value->pointer : (void **)&value->pointer;
}

static bool is_node_or_none(const struct cluster *cluster, uint32_t node) {
  return node == CLUSTER_NONE || node < cluster->count[OBJECT_NODE];
}

/* Looks from the side that the handle is connected to. */
static bool enter_side(const struct handle_target *target) {
  struct world *world = clusapi_session.world;
  world_look_from(world, CLUSTER_NONE);
  if (!is_node_or_none(world_cluster(world), target->node))
    return false;
  world_look_from(world, request_server_of(world, target->node));
  return true;
}

/* --- writing --- */

static void put_commands(struct text *record, const struct registry_commands *commands) {
  frame_put_u32(record, commands->count);
  for (uint32_t i = 0; i < commands->count; i++) {
    const struct registry_command *command = &commands->items[i];
    frame_put_u32(record, (uint32_t)command->kind);
    frame_put_u32(record, command->type);
    caller_put_text(record, command->name);
    frame_put_u32(record, command->size);
    frame_put_bytes(record, command->data, command->data != NULL ? command->size : 0);
  }
}

static void put_handle(struct text *record, void *handle) {
  enum handle_kind kind = cluster_handle_kind(handle);
  struct handle_target target = {0};
  struct registry_key key = {.path = ""};
  const struct registry_batch *batch = NULL;
  const char *name = NULL;
  if (kind != HANDLE_FREE && cluster_handle_resolve(handle, kind, &target) && enter_side(&target))
    name = call_line_object_name(kind, target.object, key.path);
  if (kind == HANDLE_KEY && clusapi_key(handle, &key) == WIN32_SUCCESS)
    name = key.path;
  if (kind == HANDLE_BATCH && (batch = clusapi_batch(handle, kind)) != NULL)
    name = batch->key.path;
  frame_put_u32(record, name != NULL ? kind : HANDLE_FREE);
  if (name == NULL)
    return;
  frame_put_u32(record, target.object);
  frame_put_u32(record, target.uses);
  frame_put_u32(record, target.node);
  frame_put_u32(record, cluster_handle_read_only(handle, kind));
  frame_put_string(record, name);
  if (batch != NULL)
    put_commands(record, &batch->commands);
}

void recorded_call_write(const struct callee_call *call, const void *arguments, size_t size,
                         struct text *record) {
  text_add_n(record, arguments, size);
  for (size_t i = 0, count = 0; call->function.shapes[i] != '\0'; i++) {
    void **handles = handles_at(call, i, &count);
    for (size_t k = 0; k < count; k++)
      put_handle(record, handles[k]);
  }
}

/* --- reading --- */

static void get_handle(struct frame_reader *reader, struct recorded_handle *handle) {
  size_t size = 0;
  uint32_t kind = frame_get_u32(reader);
  *handle =
      (struct recorded_handle){.kind = kind <= HANDLE_BATCH ? (enum handle_kind)kind : HANDLE_FREE};
  if (handle->kind == HANDLE_FREE)
    return;
  handle->target.object = frame_get_u32(reader);
  handle->target.uses = frame_get_u32(reader);
  handle->target.node = frame_get_u32(reader);
  handle->read_only = frame_get_u32(reader) != 0;
  const char *name = frame_get_bytes(reader, &size);
  snprintf(handle->name, sizeof handle->name, "%.*s", (int)size, name);
  reader->failed = reader->failed || !object_text_is_utf8(handle->name);
  if (handle->kind == HANDLE_BATCH)
    handle->command_count = frame_get_u32(reader);
}

static bool get_command(struct frame_reader *reader, struct callee_call *call,
                        struct registry_command *command) {
  size_t size = 0;
  *command = (struct registry_command){.kind = (CLUSTER_REG_COMMAND)frame_get_u32(reader)};
  command->type = frame_get_u32(reader);
  command->name = callee_get_text(reader, call);
  command->size = frame_get_u32(reader);
  const void *data = frame_get_bytes(reader, &size);
  command->data = size > 0 ? (BYTE *)data : NULL;
  reader->failed = reader->failed || (size > 0 && size != command->size);
  return !reader->failed;
}

/* Returns NULL if the handle's object is not there. */
static void *reopen(const struct recorded_handle *recorded) {
  const struct registry_key root = {.path = ""};
  struct registry_key key;
  struct registry_batch *batch = NULL;
  HKEY opened = NULL;
  if (recorded->kind == HANDLE_FREE || !enter_side(&recorded->target))
    return NULL;
  if (call_line_object_name(recorded->kind, recorded->target.object, key.path) != NULL)
    return cluster_handle_open(recorded->kind, recorded->target, recorded->read_only);
  clusapi_session.node = recorded->target.node;
  clusapi_session.all_access = !recorded->read_only;
  if (recorded->kind < HANDLE_KEY || !clusapi_cluster()->created ||
      registry_open(&root, recorded->name, &key) != WIN32_SUCCESS)
    return NULL;
  if (recorded->kind == HANDLE_KEY)
    return clusapi_open_key(&key, GENERIC_ALL, &opened) == WIN32_SUCCESS ? opened : NULL;
  void *handle = clusapi_open_batch(HANDLE_BATCH, &batch);
  if (handle != NULL)
    batch->key = key;
  return handle;
}

bool recorded_call_open(enum remote_function_id id, const void *record, size_t size,
                        struct callee_call *call) {
  struct frame_reader reader = frame_reader_of(record, size);
  struct recorded_handle recorded;
  struct registry_command command;
  (void)callee_get_arguments(&reader, id, call);
  for (size_t i = 0, count = 0; !reader.failed && call->function.shapes[i] != '\0'; i++) {
    void **handles = handles_at(call, i, &count);
    for (size_t k = 0; k < count; k++) {
      get_handle(&reader, &recorded);
      void *opened = reader.failed ? NULL : reopen(&recorded);
      handles[k] = opened != NULL || handles[k] == NULL ? opened : INVALID_HANDLE_VALUE;
      for (uint32_t n = 0; n < recorded.command_count && get_command(&reader, call, &command); n++)
        (void)simulated_ClusterRegBatchAddCommand(opened, command.kind, command.name, command.type,
                                                  command.data, command.size);
    }
  }
  return frame_is_consumed(&reader);
}

/* --- JSON --- */

static void json_put_hex(struct text *json, const char *key, const void *bytes, size_t size) {
  struct text hex = {0};
  hex_write(bytes, size, &hex);
  json_put_string(json, key, bytes != NULL ? text_get(&hex) : NULL);
  json->failed = json->failed || hex.failed;
  text_free(&hex);
}

/* A text that is malformed or very long is written as null. */
static void json_put_wide(struct text *json, const char *key, LPCWSTR wide) {
  char text[4096];
  bool readable = wide != NULL && clusapi_utf8_text(wide, sizeof text / 4, text, sizeof text);
  json_put_string(json, key, readable ? text : NULL);
}

static void json_put_handle(struct text *json, const char *key, struct frame_reader *reader,
                            struct callee_call *call) {
  struct recorded_handle recorded;
  struct registry_command command;
  get_handle(reader, &recorded);
  if (recorded.kind != HANDLE_BATCH) {
    json_put_string(json, key, recorded.kind != HANDLE_FREE ? recorded.name : NULL);
    return;
  }
  json_begin_object(json, key);
  json_put_string(json, "key", recorded.name);
  json_begin_array(json, "commands");
  for (uint32_t n = 0; n < recorded.command_count && get_command(reader, call, &command); n++) {
    json_begin_object(json, NULL);
    json_put_number(json, "command", command.kind);
    json_put_wide(json, "name", command.name);
    json_put_number(json, "type", command.type);
    json_put_hex(json, "data", command.data, command.data != NULL ? command.size : 0);
    json_end_object(json);
  }
  json_end_array(json);
  json_end_object(json);
}

static void json_put_argument(struct text *json, const char *key, struct frame_reader *reader,
                              struct callee_call *call, size_t index) {
  const union remote_value *value = &call->values[index];
  char shape = call->function.shapes[index];
  size_t count = 0;
  const struct control_code *code =
      strcmp(key, "dwControlCode") == 0 ? control_code_find(value->number, &count) : NULL;
  if (code != NULL) {
    json_put_string(json, key, code->name);
  } else if (shape == SHAPE_VALUE || shape == SHAPE_WIDE_VALUE) {
    json_put_number(json, key, value->wide & INT64_MAX); /* JSON readers stop at 63 bits */
  } else if (shape == SHAPE_TEXT) {
    json_put_wide(json, key, value->pointer);
  } else if (shape == SHAPE_INPUT) {
    json_put_hex(json, key, value->pointer, value->pointer != NULL ? value[1].number : 0);
  } else if (shape == SHAPE_HANDLE) {
    json_put_handle(json, key, reader, call);
  } else if (shape == SHAPE_NODES) {
    json_begin_array(json, key);
    for ((void)handles_at(call, index, &count); count > 0; count--)
      json_put_handle(json, NULL, reader, call);
    json_end_array(json);
  }
}

void recorded_call_json(enum remote_function_id id, const void *record, size_t size,
                        struct text *json) {
  struct frame_reader reader = frame_reader_of(record, size);
  struct callee_call call;
  bool readable = callee_get_arguments(&reader, id, &call);
  const char *names = call.function.parameters;
  json_begin_object(json, "arguments");
  for (size_t i = 0; readable && call.function.shapes[i] != '\0'; i++) {
    char name[64];
    names += strspn(names, "(, ");
    snprintf(name, sizeof name, "%.*s", (int)strcspn(names, ",)"), names);
    names += strlen(name);
    json_put_argument(json, name, &reader, &call, i);
  }
  json_end_object(json);
  json_put_hex(json, "record", record, size);
  callee_free(&call);
}
