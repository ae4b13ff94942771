#include "sim/testing/story/call_line.h"
#include "model/control/control_codes.h"
#include "model/properties/property_list.h"
#include "model/reports/describe.h"
#include "model/reports/notification.h"
#include "model/resources/resource.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/resource_hint.h"
#include "sim/testing/story/migration_refusal.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { TEXT_UNITS_SHOWN = 100, PROPERTIES_SHOWN = 8 };

/* --- texts and buffers --- */

static void add_escaped(struct text *out, const char *text) {
  for (; *text != '\0'; text++)
    if ((unsigned char)*text < ' ' || *text == 0x7F)
      text_format(out, "\\x%02X", (unsigned)*text);
    else
      text_add_n(out, text, 1);
}

/* Appends UTF-16 text, of which at most `size` bytes are read.  Returns the number of bytes before
 * its terminator, or the number that was shown if none of them is a terminator. */
static size_t add_utf16(struct text *out, const uint8_t *bytes, size_t size) {
  uint8_t copy[2 * TEXT_UNITS_SHOWN + 2] = {0};
  char text[4 * TEXT_UNITS_SHOWN + 8];
  size_t used = 0, ascii = 0;
  while (used + 2 <= size && used + 2 < sizeof copy && (bytes[used] != 0 || bytes[used + 1] != 0))
    used += 2;
  memcpy(copy, bytes, used);
  while (copy[ascii] >= ' ' && copy[ascii] <= '~')
    ascii++;
  bool is_utf16 = object_name_from_utf16le(copy, used + 2, text, sizeof text);
  text_add(out, "\"");
  add_escaped(out, is_utf16 ? text : "(malformed UTF-16)");
  text_add(out, used + 2 == sizeof copy ? "\"..." : "\"");
  if (ascii > 2 && copy[ascii] == 0) /* the program has probably forgotten the prefix u or L */
    text_format(out, " (not UTF-16? As 8-bit text it is \"%s\")", (const char *)copy);
  return used;
}

/* The input of VM_START_MIGRATION.  Its size is shown unless it is exactly one text. */
static void add_node_name(struct text *out, const uint8_t *bytes, size_t size) {
  size_t used = add_utf16(out, bytes, size);
  if (used + 2 != size)
    text_format(out, " (%zu bytes%s)", size, used + 2 > size ? ", no terminator" : "");
}

/* Only numbers are shown, because a text may be a password. */
static void add_property_list(struct text *out, const uint8_t *bytes, size_t size) {
  struct property_cursor cursor;
  struct property_item item;
  uint32_t status = property_cursor_begin(bytes, size, &cursor), number = 0;
  text_add(out, "{");
  for (size_t i = 0; status == WIN32_SUCCESS && cursor.left > 0; i++) {
    status = property_cursor_next(&cursor, &item);
    if (status != WIN32_SUCCESS || i >= PROPERTIES_SHOWN)
      continue;
    text_add(out, i > 0 ? ", " : "");
    add_escaped(out, item.name);
    if (property_item_dword(&item, &number))
      text_format(out, " = %" PRIu32, number);
    text_add(out, i + 1 == PROPERTIES_SHOWN && cursor.left > 0 ? ", ..." : "");
  }
  text_add(out, "}");
  if (status != WIN32_SUCCESS)
    text_format(out, " (%zu bytes, no valid property list)", size);
}

/* --- handles --- */

static const enum object_kind kind_of_object[] = {
    [HANDLE_CLUSTER] = OBJECT_CLUSTER, [HANDLE_NODE] = OBJECT_NODE,
    [HANDLE_GROUP] = OBJECT_GROUP,     [HANDLE_RESOURCE] = OBJECT_RESOURCE,
    [HANDLE_NETWORK] = OBJECT_NETWORK, [HANDLE_GROUP_SET] = OBJECT_GROUP_SET};

const char *call_line_object_name(enum handle_kind kind, uint32_t object,
                                  char buffer[NAME_BYTES_MAX]) {
  const struct cluster *cluster = clusapi_cluster();
  if (kind == HANDLE_CLUSTER)
    return object == CLUSTER_NONE || object < cluster->count[OBJECT_NODE]
               ? cluster_name(cluster, OBJECT_CLUSTER, 0)
               : NULL;
  if (kind == HANDLE_NETINTERFACE)
    return object % NODES_MAX < cluster->count[OBJECT_NODE] &&
                   object / NODES_MAX < cluster->count[OBJECT_NETWORK]
               ? clusapi_name_of((struct property_holder){CONTROL_OBJECT_NETINTERFACE, object},
                                 buffer)
               : NULL;
  bool exists = kind >= HANDLE_NODE && kind <= HANDLE_GROUP_SET &&
                object < cluster->count[kind_of_object[kind]];
  return exists ? cluster_name(cluster, kind_of_object[kind], object) : NULL;
}

static const char *word_of_kind(enum handle_kind kind) {
  static const char *const words[HANDLE_BATCH_NOTIFICATION + 1] = {
      [HANDLE_CLUSTER] = "cluster", [HANDLE_NODE] = "node",
      [HANDLE_GROUP] = "group",     [HANDLE_RESOURCE] = "resource",
      [HANDLE_NETWORK] = "network", [HANDLE_GROUP_SET] = "group set",
      [HANDLE_CHANGE] = "port",     [HANDLE_NETINTERFACE] = "network interface",
      [HANDLE_KEY] = "key",         [HANDLE_BATCH_PORT] = "batch port"};
  return words[kind] != NULL ? words[kind] : kind >= HANDLE_BATCH ? "batch" : "enumeration";
}

/* Sets `object` unless the handle is invalid. */
static const char *name_of_handle(const void *handle, uint32_t *object,
                                  char buffer[NAME_BYTES_MAX]) {
  enum handle_kind kind = cluster_handle_kind(handle);
  struct handle_target target;
  if (handle == NULL || handle == INVALID_HANDLE_VALUE)
    return handle == NULL ? "NULL" : "INVALID_HANDLE_VALUE";
  if (kind == HANDLE_FREE || !cluster_handle_resolve(handle, kind, &target))
    return "closed or invalid handle";
  const char *name = call_line_object_name(kind, target.object, buffer);
  bool can_be_deleted = kind == HANDLE_GROUP || kind == HANDLE_RESOURCE || kind == HANDLE_GROUP_SET;
  if (can_be_deleted &&
      (name == NULL ||
       target.uses != cluster_uses(clusapi_cluster(), kind_of_object[kind], target.object)))
    return "deleted object";
  *object = kind == HANDLE_CLUSTER || name == NULL ? 0 : target.object;
  return name != NULL ? name : word_of_kind(kind);
}

static void add_node_list(struct text *out, void *const *nodes, uint32_t count) {
  char buffer[NAME_BYTES_MAX];
  text_add(out, "{");
  for (uint32_t i = 0; i < count && count <= NODES_MAX; i++) {
    text_add(out, i > 0 ? ", " : "");
    add_escaped(out, name_of_handle(nodes[i], &(uint32_t){0}, buffer));
  }
  text_add(out, "}");
}

/* Returns CLUSTER_NONE for a handle of another kind.  A call can fail before it examines that. */
static uint32_t object_of(const void *handle, enum handle_kind kind) {
  char buffer[NAME_BYTES_MAX];
  uint32_t object = CLUSTER_NONE;
  if (cluster_handle_kind(handle) == kind)
    (void)name_of_handle(handle, &object, buffer);
  return object;
}

void call_line_begin(struct call_line *call, const struct remote_function *function,
                     const union remote_value *values) {
  char buffer[NAME_BYTES_MAX];
  resource_hint[0] = '\0';
  call->function = *function;
  memcpy(call->values, values, strlen(function->shapes) * sizeof *values);
  call->has_valid_handles = true;
  text_clear(&call->handle_names.items);
  for (size_t i = 0; function->shapes[i] != '\0'; i++) {
    uint32_t object = CLUSTER_NONE;
    if (function->shapes[i] != SHAPE_HANDLE)
      continue;
    string_list_add(&call->handle_names, name_of_handle(values[i].pointer, &object, buffer));
    call->has_valid_handles &= object != CLUSTER_NONE || (i > 0 && values[i].pointer == NULL);
  }
}

/* --- arguments --- */

/* The same number can mean another code for each type of resource. */
static void add_control_code(struct call_line *call, uint32_t value) {
  size_t count = 0;
  const struct control_code *first = control_code_find(value, &count), *code = first;
  uint32_t resource = object_of(call->values[0].pointer, HANDLE_RESOURCE);
  if (resource != CLUSTER_NONE &&
      resource_provider_of(cluster_resource(clusapi_cluster(), resource)->type) ==
          PROVIDER_CONFIGURATION)
    code = control_code_find_for(value, CONTROL_TYPE_VIRTUAL_MACHINE_CONFIGURATION);
  if (first != NULL)
    text_add(&call->text, code != NULL ? code->name : first->name);
  else
    text_format(&call->text, "0x%08" PRIX32, value);
  call->asks_for_change = control_code_decode(value).modify;
}

/* `code` is the control code, or NULL if the function has none. */
static void add_input_buffer(struct call_line *call, const union remote_value *input,
                             const uint32_t *code) {
  uint32_t size = input[1].number, operation = code != NULL ? *code & 0xFFFFFF : 0;
  bool is_read = call->has_valid_handles && size > 0;
  bool is_list = code != NULL ? operation == CONTROL_SET_COMMON_PROPERTIES ||
                                    operation == CONTROL_SET_PRIVATE_PROPERTIES
                              : strstr(call->function.parameters, "lpInBuffer") != NULL;
  if (is_read && is_list)
    add_property_list(&call->text, input->pointer, size);
  else if (is_read && code != NULL && *code == CLUSCTL_RESOURCE_VM_START_MIGRATION)
    add_node_name(&call->text, input->pointer, size);
  else
    text_format(&call->text, "%" PRIu32 " bytes", size);
}

/* A filter of version 1.  Its bits are named only if all have a name, so not CLUSTER_CHANGE_ALL. */
static void add_filter(struct text *out, uint32_t filter) {
  struct text names = {0};
  uint32_t unnamed = filter;
  for (enum notification_id id = 0; id < NOTIFICATION_COUNT; id++) {
    if ((unnamed & notification_v1(id)) != 0)
      text_format(&names, "%sCLUSTER_CHANGE_%s", names.used > 0 ? " | " : "",
                  notification_v1_name(id));
    unnamed &= ~notification_v1(id);
  }
  if (filter != 0 && unnamed == 0)
    text_add(out, text_get(&names));
  else
    text_format(out, "dwFilter=0x%" PRIX32, filter);
  text_free(&names);
}

/* Outputs and the sizes of buffers are left out.  So are time-outs, which a wait uses up. */
static bool is_shown(const struct remote_function *function, size_t index) {
  const char *shape = &function->shapes[index];
  if (*shape != SHAPE_VALUE)
    return strchr("htiL", *shape) != NULL;
  return strchr("ioAx", shape[-1]) == NULL && shape[1] != SHAPE_NODES &&
         function->result != RESULT_WAIT;
}

/* A text has no size, so it is safe to read only if the function has read it too. */
static bool has_read_texts(const struct call_line *call) {
  const struct remote_function *function = &call->function;
  if (!call->has_valid_handles || function->id == REMOTE_SetClusterQuorumResource ||
      function->id == REMOTE_SetClusterQuorumResourceEx)
    return false;
  if (call->status == WIN32_INVALID_PARAMETER)
    return strstr(function->parameters, "dwDesiredAccess") == NULL;
  return function->shapes[0] != SHAPE_HANDLE ||
         (call->status != WIN32_ACCESS_DENIED && call->status != WIN32_RPC_S_SERVER_UNAVAILABLE &&
          call->status != WIN32_EPT_S_NOT_REGISTERED);
}

static void add_arguments(struct call_line *call) {
  struct text *out = &call->text;
  const char *name = call->function.parameters, *handle = NULL;
  const uint32_t *code = NULL;
  for (size_t i = 0; call->function.shapes[i] != '\0'; i++, name += strcspn(name, ",)")) {
    const union remote_value *value = &call->values[i];
    char shape = call->function.shapes[i];
    name += strspn(name, "(, ");
    if (!is_shown(&call->function, i))
      continue;
    text_add(out, i > 0 ? ", " : "");
    if (shape == SHAPE_HANDLE) {
      enum handle_kind kind = cluster_handle_kind(value->pointer);
      handle = string_list_next(&call->handle_names, handle);
      if (call->status == WIN32_INVALID_HANDLE &&
          kind != HANDLE_FREE) /* it may be of a wrong kind */
        text_format(out, "(%s) ", word_of_kind(kind));
      add_escaped(out, handle != NULL ? handle : "");
    } else if (strncmp(name, "dwControlCode", strlen("dwControlCode")) == 0) {
      code = &value->number;
      add_control_code(call, *code);
    } else if (shape == SHAPE_VALUE && (call->function.id == REMOTE_CreateClusterNotifyPort ||
                                        call->function.id == REMOTE_RegisterClusterNotify)) {
      add_filter(out, value->number);
    } else if (shape == SHAPE_VALUE) {
      int length = (int)strcspn(name, ",)");
      bool is_mask = value->number > UINT16_MAX ||
                     (length >= 5 && strncmp(name + length - 5, "Flags", 5) == 0);
      text_format(out, is_mask ? "%.*s=0x%" PRIX32 : "%.*s=%" PRIu32, length, name, value->number);
    } else if (value->pointer == NULL) {
      text_add(out, "NULL");
    } else if (shape == SHAPE_INPUT) {
      add_input_buffer(call, value, code);
    } else if (!has_read_texts(call)) {
      text_add(out, "...");
    } else if (shape == SHAPE_NODES) {
      add_node_list(out, value->pointer, value[-1].number);
    } else {
      (void)add_utf16(out, value->pointer, SIZE_MAX);
    }
  }
}

/* --- results --- */

void call_line_add_status(struct text *out, uint32_t status) {
  const char *name = status == WAIT_TIMEOUT ? "WAIT_TIMEOUT" : win32_status_name(status);
  if (status == WIN32_SUCCESS)
    text_add(out, name);
  else
    text_format(out, "%s (%" PRIu32 ")", strchr(name, '<') == NULL ? name : "error", status);
}

/* CanResourceBeDependent() also returns FALSE as an answer, and then sets no error. */
static uint32_t status_of_result(const struct call_line *call, union remote_value result) {
  enum remote_result kind = call->function.result;
  if (kind <= RESULT_END)
    return result.number;
  if (kind == RESULT_COUNT || call->function.id == REMOTE_CanResourceBeDependent)
    return call->has_valid_handles ? WIN32_SUCCESS : WIN32_INVALID_HANDLE;
  bool has_failed = kind == RESULT_HANDLE
                        ? result.pointer == NULL
                        : result.number == (kind == RESULT_STATE ? UINT32_MAX : 0);
  return has_failed ? clusapi_last_error : WIN32_SUCCESS;
}

static const char *name_of_state(enum remote_function_id id, int32_t state) {
  return state == -1                            ? "Unknown"
         : id == REMOTE_GetClusterNodeState     ? describe_node_state(state)
         : id == REMOTE_GetClusterGroupState    ? describe_group_state(state)
         : id == REMOTE_GetClusterResourceState ? describe_resource_state(state)
         : id == REMOTE_GetClusterNetworkState  ? describe_network_state(state)
                                                : describe_interface_state(state);
}

static void add_result(struct call_line *call, union remote_value result) {
  struct text *out = &call->text;
  enum remote_result kind = call->function.result;
  if (kind == RESULT_HANDLE)
    text_add(out, result.pointer != NULL ? "handle" : "NULL");
  else if (kind == RESULT_STATE)
    text_add(out, name_of_state(call->function.id, (int32_t)result.number));
  else if (kind == RESULT_COUNT)
    text_format(out, "%" PRIu32, result.number);
  else if (kind > RESULT_END)
    text_add(out, result.number != 0 ? "TRUE" : "FALSE");
  if (kind > RESULT_END && call->status == WIN32_SUCCESS)
    return;
  text_add(out, kind > RESULT_END ? ", " : "");
  call_line_add_status(out, call->status);
}

/* The first two texts of GetClusterNotifyV2() are GUIDs, which tell a reader nothing. */
static void add_returned_names(struct call_line *call) {
  size_t skipped = call->function.id == REMOTE_GetClusterNotifyV2 ? 2 : 0, count = 0;
  for (size_t i = 0; call->function.shapes[i] != '\0'; i++) {
    const union remote_value *value = &call->values[i];
    if (call->function.shapes[i] != SHAPE_OUT_TEXT || count++ < skipped || value->pointer == NULL ||
        value[1].pointer == NULL || *(const DWORD *)value[1].pointer == 0)
      continue;
    text_add(&call->text, ", ");
    (void)add_utf16(&call->text, value->pointer, 2 * (size_t) * (const DWORD *)value[1].pointer);
  }
}

static void add_refusal(struct call_line *call) {
  const union remote_value *values = call->values;
  enum remote_function_id id = call->function.id;
  bool is_control = id == REMOTE_ClusterResourceControl;
  bool is_move = id == REMOTE_MoveClusterGroup || id == REMOTE_MoveClusterGroupEx;
  if (!is_control && !is_move && id != REMOTE_OnlineClusterGroup &&
      id != REMOTE_OnlineClusterGroupEx)
    return;
  uint32_t object = object_of(values[0].pointer, is_control ? HANDLE_RESOURCE : HANDLE_GROUP);
  uint32_t node = object_of(values[1].pointer, HANDLE_NODE);
  if (object == CLUSTER_NONE || (node == CLUSTER_NONE && values[1].pointer != NULL))
    return;
  if (is_control)
    migration_refusal_of_control(&call->reason, clusapi_session.world, object, values[2].number,
                                 values[3].pointer, values[4].number, call->status);
  else if (is_move)
    migration_refusal_of_move(&call->reason, clusapi_session.world, object, node, call->status);
  else
    migration_refusal_of_online(&call->reason, clusapi_session.world, object, node, call->status);
}

void call_line_end(struct call_line *call, union remote_value result) {
  call->status = status_of_result(call, result);
  call->has_valid_handles &= call->status != WIN32_INVALID_HANDLE;
  call->asks_for_change = call->function.changes;
  text_clear(&call->text);
  text_clear(&call->reason);
  text_format(&call->text, "%s(", call->function.name);
  add_arguments(call);
  text_add(&call->text, ") = ");
  add_result(call, result);
  if (call->status == WIN32_SUCCESS)
    add_returned_names(call);
  if (call->has_valid_handles)
    add_refusal(call);
  if (call->status == WIN32_RESOURCE_NOT_FOUND && resource_hint[0] != '\0')
    text_format(&call->reason, "No resource has this name%s", resource_hint);
}

void call_line_free(struct call_line *call) {
  string_list_free(&call->handle_names);
  text_free(&call->text);
  text_free(&call->reason);
}
