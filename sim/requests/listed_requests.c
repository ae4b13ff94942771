#include "sim/requests/listed_requests.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/properties/property_list.h"
#include "model/resources/resource.h"
#include "sim/requests/request_events.h"
#include "sim/requests/world_differences.h"

/* VM_RESDLL_CONTEXT.  The values below a live migration are those of OfflineAction. */
enum { CONTEXT_LIVE_MIGRATION = 4, CONTEXT_NONE };

struct instructions {
  bool is_given;
  bool is_malformed;          /* such as a raw DWORD (MIG-046) */
  uint32_t vm, configuration; /* the first known value for each of the two types */
};

static void take_item(const struct property_item *item, struct instructions *instructions) {
  enum resource_type type = resource_type_by_name(item->name);
  uint32_t *context = type == TYPE_VIRTUAL_MACHINE                 ? &instructions->vm
                      : type == TYPE_VIRTUAL_MACHINE_CONFIGURATION ? &instructions->configuration
                                                                   : NULL;
  uint32_t value = 0;
  if (context != NULL && *context == CONTEXT_NONE && property_item_dword(item, &value) &&
      value <= CONTEXT_LIVE_MIGRATION)
    *context = value;
}

static struct instructions read_instructions(const uint8_t *list, size_t size) {
  struct instructions instructions = {
      .is_given = list != NULL && size > 0, .vm = CONTEXT_NONE, .configuration = CONTEXT_NONE};
  struct property_cursor cursor;
  struct property_item item;
  if (!instructions.is_given)
    return instructions;
  uint32_t status = property_cursor_begin(list, size, &cursor);
  while (status == WIN32_SUCCESS && cursor.left > 0) {
    status = property_cursor_next(&cursor, &item);
    if (status == WIN32_SUCCESS)
      take_item(&item, &instructions);
  }
  instructions.is_malformed = status != WIN32_SUCCESS;
  return instructions;
}

uint32_t request_check_list(const uint8_t *list, size_t size) {
  return read_instructions(list, size).is_malformed ? (uint32_t)WIN32_INVALID_PARAMETER
                                                    : (uint32_t)WIN32_SUCCESS;
}

/* A misspelt name would otherwise stop the VM in another way than its caller meant, unnoticed. */
static void note_list_without_vm(const struct session *session, uint32_t group, uint32_t status) {
  if ((status == WIN32_SUCCESS || status == WIN32_IO_PENDING) &&
      group_machine(world_cluster(session->world), group) != CLUSTER_NONE)
    world_meet_difference(session->world, DIFFERENCE_LIST_WITHOUT_VM);
}

uint32_t request_offline_with_list(const struct session *session, enum object_kind kind,
                                   uint32_t index, uint32_t flags, const uint8_t *list,
                                   size_t size) {
  assert(kind == OBJECT_GROUP || kind == OBJECT_RESOURCE);
  struct instructions instructions = read_instructions(list, size);
  if (instructions.is_malformed)
    return WIN32_INVALID_PARAMETER;
  bool has_action = instructions.vm < CONTEXT_LIVE_MIGRATION;
  struct event event = {.kind = kind == OBJECT_GROUP ? EVENT_OFFLINE_GROUP : EVENT_OFFLINE_RESOURCE,
                        .subject = index,
                        .value = flags | (has_action ? GROUP_MOVE_ACTION(instructions.vm) : 0)};
  uint32_t group =
      kind == OBJECT_GROUP ? index : cluster_resource(world_cluster(session->world), index)->group;
  uint32_t status = request_change_with_flags(session, &event);
  if (instructions.is_given && !has_action)
    note_list_without_vm(session, group, status);
  return status;
}

/* The page of MoveClusterGroupEx allows either name, and os-win sends both. */
static uint32_t context_of_move(const struct instructions *instructions) {
  return instructions->vm != CONTEXT_NONE ? instructions->vm : instructions->configuration;
}

uint32_t request_move_group(const struct session *session, uint32_t group, uint32_t node,
                            uint32_t flags, const uint8_t *context, size_t context_size) {
  struct effects effects;
  uint32_t status = request_may_change(session);
  if (status != WIN32_SUCCESS)
    return status;
  const struct cluster *cluster = world_cluster(session->world);
  struct instructions instructions = read_instructions(context, context_size);
  bool has_vm = group_machine(cluster, group) != CLUSTER_NONE;
  if (instructions.is_malformed)
    return WIN32_INVALID_PARAMETER;
  uint32_t type = context_of_move(&instructions);
  bool is_live = type == CONTEXT_LIVE_MIGRATION && has_vm;
  struct event event = {.kind = is_live ? EVENT_MOVE_GROUP_LIVE : EVENT_MOVE_GROUP,
                        .subject = group,
                        .argument = node,
                        .value = flags};
  if (type < CONTEXT_LIVE_MIGRATION)
    event.value |= GROUP_MOVE_ACTION(type);
  status = request_apply(session, &event, &effects);
  if (instructions.is_given && type == CONTEXT_NONE)
    note_list_without_vm(session, group, status);
  return status;
}
