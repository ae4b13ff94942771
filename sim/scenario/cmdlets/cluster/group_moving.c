#include "sim/scenario/cmdlets/cluster/group_moving.h"
#include "model/machines/vm_migration.h"
#include "model/properties/property_list.h"
#include "sim/requests/world_differences.h"

static size_t write_context(uint8_t *buffer, size_t room, uint32_t context) {
  struct property_writer writer = property_writer_begin(buffer, room);
  property_writer_dword(&writer, "Virtual Machine", context);
  property_writer_dword(&writer, "Virtual Machine Configuration", context);
  bool ready = property_writer_end(&writer);
  assert(ready);
  (void)ready;
  return writer.needed;
}

static uint32_t move(const struct clusapi_table *api, HGROUP group, HNODE node, uint32_t flags,
                     uint32_t context) {
  uint8_t buffer[256];
  if (context == MOVE_CONTEXT_NONE)
    return flags == 0 ? api->MoveClusterGroup(group, node)
                      : api->MoveClusterGroupEx(group, node, flags, NULL, 0);
  size_t size = write_context(buffer, sizeof buffer, context);
  return api->MoveClusterGroupEx(group, node, flags, buffer, (DWORD)size);
}

uint32_t group_moving_ask(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          const char *node_name, uint32_t flags, uint32_t context) {
  struct handles handles = handles_of(scenario, cluster);
  HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, name);
  HNODE node = node_name == NULL ? NULL : handles_open(&handles, CONTROL_OBJECT_NODE, node_name);
  if (handles.status == WIN32_SUCCESS)
    handles.status = move(handles.api, group, node, flags, context);
  (void)handles_close(&handles);
  return handles.status;
}

uint32_t group_moving_ask_live(struct scenario *scenario, HCLUSTER cluster, const char *group,
                               const char *node, uint32_t flags) {
  flags |= MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR | MOVE_HIGH_PRIORITY_START;
  /* Windows refuses to queue a move that ignores locks (MS-CMRP 3.1.4.2.131). */
  if (scenario->world != NULL || (flags & MOVE_IGNORE_RESOURCE_STATUS) == 0)
    flags |= MOVE_QUEUE_ENABLED;
  uint32_t status = group_moving_ask(scenario, cluster, group, node, flags, MOVE_CONTEXT_LIVE);
  world_excuse_difference(scenario->world, DIFFERENCE_QUEUED_LOCKED_MOVE);
  return status;
}
