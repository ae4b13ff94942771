#include "sim/testing/protocol/callee_side.h"
#include "model/state/cluster.h"
#include "model/state/status.h"
#include "sim/testing/protocol/caller_side.h"
#include <stdlib.h>
#include <string.h>

/* Outputs of a fixed size are filled with this byte, to see whether the function wrote them. */
enum { UNWRITTEN = 0xA5 };

struct callee_block {
  struct callee_block *next;
  union remote_value content[];
};

/* The memory is zeroed. */
static void *allocate_for_call(struct frame_reader *reader, struct callee_call *call, size_t size) {
  struct callee_block *block = reader->failed ? NULL : calloc(1, sizeof *block + size);
  if (block == NULL) {
    reader->failed = true;
    return NULL;
  }
  block->next = call->blocks;
  call->blocks = block;
  return block->content;
}

void callee_free(struct callee_call *call) {
  while (call->blocks != NULL) {
    struct callee_block *next = call->blocks->next;
    free(call->blocks);
    call->blocks = next;
  }
}

/* --- arguments --- */

static void *get_copy(struct frame_reader *reader, struct callee_call *call, size_t extra,
                      size_t *size) {
  const void *bytes = frame_get_bytes(reader, size);
  void *copy = allocate_for_call(reader, call, *size + extra);
  return copy == NULL ? NULL : memcpy(copy, bytes, *size);
}

WCHAR *callee_get_text(struct frame_reader *reader, struct callee_call *call) {
  size_t size = 0;
  if (frame_get_u32(reader) == 0)
    return NULL;
  WCHAR *text = get_copy(reader, call, sizeof *text, &size);
  if (size % sizeof *text != 0 || size / sizeof *text > REMOTE_TEXT_UNITS_MAX)
    reader->failed = true;
  return text;
}

static void *get_config(struct frame_reader *reader, struct callee_call *call) {
  struct {
    CREATE_CLUSTER_CONFIG config;
    PCWSTR nodes[NODES_MAX];
    CLUSTER_IP_ENTRY addresses[RESOURCES_PER_GROUP_MAX];
  } *all = allocate_for_call(reader, call, sizeof *all);
  if (all == NULL)
    return NULL;
  CREATE_CLUSTER_CONFIG *config = &all->config;
  config->dwVersion = frame_get_u32(reader);
  config->managementPointType = (CLUSTER_MGMT_POINT_TYPE)frame_get_u32(reader);
  config->fEmptyCluster = frame_get_u32(reader) != 0;
  config->lpszClusterName = callee_get_text(reader, call);
  config->ppszNodeNames = all->nodes;
  config->cNodes = frame_get_u32(reader);
  for (DWORD i = 0; config->cNodes <= NODES_MAX && i < config->cNodes; i++)
    all->nodes[i] = callee_get_text(reader, call);
  config->pIpEntries = all->addresses;
  config->cIpEntries = frame_get_u32(reader);
  for (DWORD i = 0; config->cIpEntries <= RESOURCES_PER_GROUP_MAX && i < config->cIpEntries; i++) {
    all->addresses[i].lpszIpAddress = callee_get_text(reader, call);
    all->addresses[i].dwPrefixLength = frame_get_u32(reader);
  }
  return config;
}

static void *get_nodes(struct frame_reader *reader, struct callee_call *call, uint32_t count) {
  void **nodes = allocate_for_call(reader, call, NODES_MAX * sizeof *nodes);
  for (uint32_t i = 0; nodes != NULL && count <= NODES_MAX && i < count; i++)
    nodes[i] = remote_handle_of(frame_get_u32(reader));
  return nodes;
}

static void prepare_fixed(const struct callee_call *call, size_t i, void *output) {
  char shape = call->function.shapes[i];
  memset(output, UNWRITTEN, remote_fixed_size(shape));
  memcpy(output, &call->inputs[i], remote_fixed_input(shape));
}

/* Buffers get their memory later, when their size is known. */
static void *get_pointed_to(struct frame_reader *reader, struct callee_call *call, size_t i,
                            size_t *size) {
  char shape = call->function.shapes[i];
  if (shape == SHAPE_INPUT || shape == SHAPE_FILTERS || shape == SHAPE_GROUP_INFO)
    return get_copy(reader, call, 0, size);
  if (shape == SHAPE_NODES)
    return get_nodes(reader, call, call->values[i - 1].number);
  if (shape == SHAPE_CONFIG)
    return get_config(reader, call);
  if (remote_fixed_size(shape) == 0)
    return NULL;
  if (remote_fixed_input(shape) > 0)
    call->inputs[i] = frame_get_u32(reader);
  if (shape == SHAPE_SIZE && call->inputs[i] > REMOTE_BUFFER_MAX)
    call->inputs[i] = REMOTE_BUFFER_MAX;
  void *output = allocate_for_call(reader, call, remote_fixed_size(shape));
  if (output != NULL)
    prepare_fixed(call, i, output);
  return output;
}

static void get_argument(struct frame_reader *reader, struct callee_call *call, size_t i,
                         size_t *size) {
  union remote_value *value = &call->values[i];
  char shape = call->function.shapes[i];
  switch (shape) {
  case SHAPE_VALUE:
    value->number = frame_get_u32(reader);
    break;
  case SHAPE_WIDE_VALUE:
    value->wide = frame_get_u64(reader);
    break;
  case SHAPE_FILTER:
    value->filter.dwObjectType = frame_get_u32(reader);
    value->filter.FilterFlags = (LONGLONG)frame_get_u64(reader);
    break;
  case SHAPE_HANDLE:
    value->pointer = remote_handle_of(frame_get_u32(reader));
    break;
  case SHAPE_TEXT:
    value->pointer = callee_get_text(reader, call);
    break;
  case SHAPE_IGNORED:
    break;
  default:
    call->given[i] = frame_get_u32(reader) != 0;
    /* The server needs the number of returned bytes even if the caller does not. */
    if (call->given[i] || shape == SHAPE_RETURNED)
      value->pointer = get_pointed_to(reader, call, i, size);
  }
}

/* Compares an input with the length that the function will be told, or makes a buffer. */
static bool complete(struct frame_reader *reader, struct callee_call *call, size_t i, size_t size) {
  union remote_value *value = &call->values[i];
  char shape = call->function.shapes[i];
  if (shape == SHAPE_INPUT)
    return size == value[1].number;
  if (shape == SHAPE_FILTERS)
    return size == (uint64_t)value[1].number * sizeof(NOTIFY_FILTER_AND_TYPE);
  if (shape == SHAPE_GROUP_INFO)
    return size == sizeof(CLUSTER_CREATE_GROUP_INFO);
  if (shape == SHAPE_OUTPUT) {
    value[1].number = value[1].number < REMOTE_BUFFER_MAX ? value[1].number : REMOTE_BUFFER_MAX;
    value->pointer = allocate_for_call(reader, call, value[1].number);
  } else if (shape == SHAPE_OUT_TEXT) {
    value->pointer = allocate_for_call(reader, call, call->inputs[i + 1] * sizeof(WCHAR));
  } else if (shape == SHAPE_OUT_BYTES || remote_item_layout(shape) != NULL) {
    value->pointer = allocate_for_call(reader, call, call->inputs[i + 1]);
  }
  return true;
}

bool callee_get_arguments(struct frame_reader *reader, enum remote_function_id id,
                          struct callee_call *call) {
  size_t sizes[REMOTE_ARGUMENTS_MAX] = {0};
  memset(call, 0, sizeof *call);
  call->function = remote_function(id);
  size_t count = strlen(call->function.shapes);
  for (size_t i = 0; i < count; i++)
    get_argument(reader, call, i, &sizes[i]);
  for (size_t i = 0; i < count && !reader->failed; i++)
    if (call->given[i] && !complete(reader, call, i, sizes[i]))
      reader->failed = true;
  return !reader->failed;
}

/* --- outputs --- */

static bool was_written(const struct callee_call *call, size_t i) {
  CLUSTERVERSIONINFO before; /* the largest output of a fixed size */
  if (call->values[i].pointer == NULL)
    return false;
  prepare_fixed(call, i, &before);
  return memcmp(&before, call->values[i].pointer, remote_fixed_size(call->function.shapes[i])) != 0;
}

static void put_command(struct text *frame, char shape, const void *output) {
  const CLUSTER_BATCH_COMMAND *batch = output;
  CLUSTER_READ_BATCH_COMMAND read =
      shape == SHAPE_READ_COMMAND
          ? *(const CLUSTER_READ_BATCH_COMMAND *)output
          : (CLUSTER_READ_BATCH_COMMAND){batch->Command, batch->dwOptions, NULL,
                                         batch->wzName,  batch->lpData,    batch->cbData};
  frame_put_u32(frame, (uint32_t)read.Command);
  frame_put_u32(frame, read.dwOptions);
  caller_put_text(frame, read.wzSubkeyName);
  caller_put_text(frame, read.wzValueName);
  frame_put_u32(frame, read.lpData != NULL);
  if (read.lpData != NULL)
    frame_put_bytes(frame, read.lpData, read.cbData);
}

static void put_fixed(struct text *frame, char shape, const void *output) {
  if (shape == SHAPE_OUT_HANDLE)
    frame_put_u32(frame, remote_handle_number(*(void *const *)output));
  else if (shape == SHAPE_BATCH_COMMAND || shape == SHAPE_READ_COMMAND)
    put_command(frame, shape, output);
  else
    frame_put_bytes(frame, output, remote_fixed_size(shape));
}

static void make_offsets(const struct remote_item_layout *layout, char *item) {
  for (size_t i = 0; i < layout->count; i++) {
    char *pointer = NULL;
    memcpy(&pointer, item + layout->pointers[i], sizeof pointer);
    uintptr_t offset = pointer == NULL ? 0 : (uintptr_t)(pointer - item);
    memcpy(item + layout->pointers[i], &offset, sizeof offset);
  }
}

/* The bytes that the function put into a buffer; 0 for other shapes. */
static size_t written_size(const struct callee_call *call, size_t i, uint32_t status) {
  const union remote_value *value = &call->values[i];
  char shape = call->function.shapes[i];
  if (shape == SHAPE_OUTPUT) {
    DWORD returned = was_written(call, i + 2) ? *(const DWORD *)value[2].pointer : 0;
    return status != WIN32_MORE_DATA && returned <= value[1].number ? returned : 0;
  }
  if (call->function.shapes[i + 1] != SHAPE_SIZE || value[1].pointer == NULL)
    return 0;
  size_t size = *(const DWORD *)value[1].pointer, capacity = call->inputs[i + 1];
  if (shape == SHAPE_OUT_TEXT)
    return size < capacity ? (size + 1) * sizeof(WCHAR) : 0;
  return status == WIN32_SUCCESS && size <= capacity ? size : 0;
}

void callee_put_outputs(struct text *frame, const struct callee_call *call,
                        union remote_value result) {
  for (size_t i = 0; call->function.shapes[i] != '\0'; i++) {
    char shape = call->function.shapes[i];
    bool fixed = remote_fixed_size(shape) > 0;
    size_t size = fixed || !call->given[i] ? 0 : written_size(call, i, result.number);
    if (size == 0 && !(fixed && call->given[i] && was_written(call, i)))
      continue;
    frame_put_u32(frame, (uint32_t)i);
    if (remote_item_layout(shape) != NULL)
      make_offsets(remote_item_layout(shape), call->values[i].pointer);
    if (fixed)
      put_fixed(frame, shape, call->values[i].pointer);
    else
      frame_put_bytes(frame, call->values[i].pointer, size);
  }
}
