#include "sim/testing/protocol/caller_side.h"
#include "model/state/cluster.h"
#include <string.h>

/* --- arguments --- */

void caller_put_text(struct text *frame, LPCWSTR text) {
  size_t units = 0;
  frame_put_u32(frame, text != NULL);
  if (text == NULL)
    return;
  while (units < REMOTE_TEXT_UNITS_MAX && text[units] != 0)
    units++;
  frame_put_bytes(frame, text, units * sizeof *text);
}

/* An array that is too long travels as its length alone, for which the function fails. */
static void put_config(struct text *frame, const CREATE_CLUSTER_CONFIG *config) {
  bool has_type = config->dwVersion >= CLUSAPI_VERSION_WINDOWSBLUE;
  frame_put_u32(frame, config->dwVersion);
  frame_put_u32(frame, has_type ? (uint32_t)config->managementPointType : 0);
  frame_put_u32(frame, config->fEmptyCluster);
  caller_put_text(frame, config->lpszClusterName);
  frame_put_u32(frame, config->cNodes);
  for (DWORD i = 0; config->cNodes <= NODES_MAX && i < config->cNodes; i++)
    caller_put_text(frame, config->ppszNodeNames[i]);
  frame_put_u32(frame, config->cIpEntries);
  for (DWORD i = 0; config->cIpEntries <= RESOURCES_PER_GROUP_MAX && i < config->cIpEntries; i++) {
    caller_put_text(frame, config->pIpEntries[i].lpszIpAddress);
    frame_put_u32(frame, config->pIpEntries[i].dwPrefixLength);
  }
}

static bool put_array(struct text *frame, const void *array, uint64_t size) {
  if (size <= REMOTE_BUFFER_MAX)
    frame_put_bytes(frame, array, (size_t)size);
  return size <= REMOTE_BUFFER_MAX;
}

_Static_assert(sizeof(NOTIFY_FILTER_AND_TYPE) == 2 * sizeof(uint64_t), "put_filters() sends that");

/* The padding between the members is sent as zeros, because Valgrind would report the caller's. */
static bool put_filters(struct text *frame, const NOTIFY_FILTER_AND_TYPE *filters, uint32_t count) {
  uint64_t size = (uint64_t)count * sizeof *filters;
  if (size > REMOTE_BUFFER_MAX)
    return false;
  frame_put_u32(frame, (uint32_t)size);
  for (uint32_t i = 0; i < count; i++) {
    frame_put_u64(frame, filters[i].dwObjectType);
    frame_put_u64(frame, (uint64_t)filters[i].FilterFlags);
  }
  return true;
}

static bool put_pointed_to(struct text *frame, char shape, const union remote_value *value,
                           const struct caller_handles *handles) {
  switch (shape) {
  case SHAPE_INPUT:
    return put_array(frame, value->pointer, value[1].number);
  case SHAPE_FILTERS:
    return put_filters(frame, value->pointer, value[1].number);
  case SHAPE_GROUP_INFO:
    return put_array(frame, value->pointer, sizeof(CLUSTER_CREATE_GROUP_INFO));
  case SHAPE_NODES:
    for (uint32_t i = 0; value[-1].number <= NODES_MAX && i < value[-1].number; i++)
      frame_put_u32(frame, handles->to_server(handles->context, ((HNODE *)value->pointer)[i]));
    return true;
  case SHAPE_CONFIG:
    put_config(frame, value->pointer);
    return true;
  default:
    if (remote_fixed_input(shape) > 0)
      frame_put_u32(frame, *(const DWORD *)value->pointer);
    return true;
  }
}

bool caller_put_arguments(struct text *frame, const struct remote_function *function,
                          const union remote_value *values, const struct caller_handles *handles) {
  for (size_t i = 0; function->shapes[i] != '\0'; i++) {
    const union remote_value *value = &values[i];
    switch (function->shapes[i]) {
    case SHAPE_VALUE:
      frame_put_u32(frame, value->number);
      break;
    case SHAPE_WIDE_VALUE:
      frame_put_u64(frame, value->wide);
      break;
    case SHAPE_FILTER:
      frame_put_u32(frame, value->filter.dwObjectType);
      frame_put_u64(frame, (uint64_t)value->filter.FilterFlags);
      break;
    case SHAPE_HANDLE:
      frame_put_u32(frame, handles->to_server(handles->context, value->pointer));
      break;
    case SHAPE_TEXT:
      caller_put_text(frame, value->pointer);
      break;
    case SHAPE_IGNORED:
      break;
    default:
      frame_put_u32(frame, value->pointer != NULL);
      if (value->pointer != NULL && !put_pointed_to(frame, function->shapes[i], value, handles))
        return false;
    }
  }
  return true;
}

/* --- outputs --- */

/* The copy ends with a NUL unit.  NULL stands for an absent value. */
static void *get_kept(struct frame_reader *reader, const struct caller_handles *handles,
                      size_t *size) {
  *size = 0;
  if (frame_get_u32(reader) == 0)
    return NULL;
  const void *bytes = frame_get_bytes(reader, size);
  char *copy = handles->allocate(handles->context, *size + sizeof(WCHAR));
  if (copy == NULL) {
    reader->failed = true;
    return NULL;
  }
  memset(copy + *size, 0, sizeof(WCHAR));
  return memcpy(copy, bytes, *size);
}

static void get_command(struct frame_reader *reader, char shape, void *out,
                        const struct caller_handles *handles) {
  size_t size = 0;
  CLUSTER_READ_BATCH_COMMAND read = {.Command = (CLUSTER_REG_COMMAND)frame_get_u32(reader)};
  read.dwOptions = frame_get_u32(reader);
  read.wzSubkeyName = get_kept(reader, handles, &size);
  read.wzValueName = get_kept(reader, handles, &size);
  read.lpData = get_kept(reader, handles, &size);
  read.cbData = (DWORD)size;
  if (shape == SHAPE_READ_COMMAND)
    *(CLUSTER_READ_BATCH_COMMAND *)out = read;
  else
    *(CLUSTER_BATCH_COMMAND *)out = (CLUSTER_BATCH_COMMAND){
        read.Command, read.dwOptions, read.wzValueName, read.lpData, read.cbData};
}

/* The server has replaced the pointers with offsets. */
static bool relocate(const struct remote_item_layout *layout, char *item, size_t size) {
  if (size < layout->size)
    return false;
  for (size_t i = 0; i < layout->count; i++) {
    uintptr_t offset = 0;
    DWORD length = 0;
    memcpy(&offset, item + layout->pointers[i], sizeof offset);
    memcpy(&length, item + layout->sizes[i], sizeof length);
    if (offset > size || length > size - offset)
      return false;
    char *pointer = offset == 0 ? NULL : item + offset;
    memcpy(item + layout->pointers[i], &pointer, sizeof pointer);
  }
  return true;
}

/* A buffer precedes its size, which therefore still has the caller's value. */
static uint64_t capacity(char shape, const union remote_value *value) {
  if (shape == SHAPE_OUTPUT)
    return value[1].number;
  if (shape != SHAPE_OUT_TEXT && shape != SHAPE_OUT_BYTES && remote_item_layout(shape) == NULL)
    return remote_fixed_size(shape);
  uint64_t count = value[1].pointer == NULL ? 0 : *(const DWORD *)value[1].pointer;
  return shape == SHAPE_OUT_TEXT ? count * sizeof(WCHAR) : count;
}

static void get_output(struct frame_reader *reader, char shape, const union remote_value *value,
                       const struct caller_handles *handles) {
  const struct remote_item_layout *layout = remote_item_layout(shape);
  size_t size = 0;
  if (shape == SHAPE_OUT_HANDLE) {
    *(void **)value->pointer = handles->from_server(handles->context, frame_get_u32(reader));
  } else if (shape == SHAPE_BATCH_COMMAND || shape == SHAPE_READ_COMMAND) {
    get_command(reader, shape, value->pointer, handles);
  } else {
    const void *bytes = frame_get_bytes(reader, &size);
    reader->failed = reader->failed || size > capacity(shape, value);
    if (reader->failed)
      return;
    memcpy(value->pointer, bytes, size);
    reader->failed = layout != NULL && !relocate(layout, value->pointer, size);
  }
}

static bool is_output(char shape) {
  return remote_fixed_size(shape) > 0 || remote_item_layout(shape) != NULL ||
         shape == SHAPE_OUTPUT || shape == SHAPE_OUT_TEXT || shape == SHAPE_OUT_BYTES;
}

/* Each output that the call wrote is its index and its content, in ascending order. */
void caller_get_outputs(struct frame_reader *reader, const struct remote_function *function,
                        const union remote_value *values, const struct caller_handles *handles) {
  size_t count = strlen(function->shapes), least = 0;
  while (!reader->failed && reader->left > 0) {
    size_t i = frame_get_u32(reader);
    if (i < least || i >= count || !is_output(function->shapes[i]) || values[i].pointer == NULL) {
      reader->failed = true;
      return;
    }
    get_output(reader, function->shapes[i], &values[i], handles);
    least = i + 1;
  }
}
