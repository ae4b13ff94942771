#include "sim/testing/story/migration_refusal.h"
#include "model/control/control_codes.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "sim/requests/world_questions.h"
#include "sim/text/quoted.h"
#include <string.h>

enum call { CODE = 1, MOVE = 2, ONLINE = 4 };
enum { BYTES_SHOWN = 12 };

/* For the calls on a group, the model answers only with a status, so a row lists every cause of its
 * status.  The reasons of the two control codes are in model/machines/vm_migration_checks.def. */
static const struct {
  unsigned calls;
  uint32_t status;
  const char *causes;
} refusals[] = {
    {CODE | MOVE, WIN32_EPT_S_NOT_REGISTERED,
     "The cluster has no quorum, or the connected node is no active member."},
    {MOVE, WIN32_ACCESS_DENIED, "The handle is read-only."},
    {MOVE, WIN32_CLUSTER_NODE_NOT_FOUND, "The cluster has no such node."},
    {MOVE, WIN32_CLUSTER_RESOURCE_NOT_MONITORED, "The source is isolated."},
    {MOVE, WIN32_CLUSTER_NODE_PAUSED, "The destination is paused."},
    {MOVE, WIN32_NODE_NOT_AVAILABLE, "The destination is still joining the cluster."},
    {MOVE, WIN32_HOST_NODE_NOT_GROUP_OWNER, "The destination is not a possible owner."},
    {MOVE, WIN32_CLUSTER_AFFINITY_CONFLICT, "An affinity rule forbids the move."},
    {MOVE, WIN32_CLUSTER_RESOURCE_LOCKED_STATUS, "A resource or its role is locked."},
    {MOVE, WIN32_NODE_CANT_HOST_RESOURCE, "Enforced anti-affinity forbids the move."},
    {MOVE, WIN32_INVALID_PARAMETER, "The input is no valid property list, or a flag is unknown."},
    {MOVE, WIN32_CALL_NOT_IMPLEMENTED, "Before Windows Server 2012, a move has no flags or input."},
    {MOVE, WIN32_CLUSTER_GROUP_BUSY,
     "The role is still moving, or waits for a move. The owner changes before a move ends, so "
     "also wait until the role is no longer Pending."},
    {MOVE, WIN32_INVALID_STATE,
     "The role is Pending, or its VM's state does not allow this kind of move. A live migration "
     "needs a VM that is running and Online."},
    {MOVE, WIN32_HOST_NODE_NOT_AVAILABLE,
     "The destination is down or joining, no node can take the role, or the source's Cluster "
     "service has just crashed."},
    {MOVE, WIN32_CLUSTER_NODE_DOWN, "The destination is down."},
    {MOVE, WIN32_SHARING_PAUSED, "The destination is paused."},
    {MOVE, WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_SOURCE,
     "The source has no free migration slot. CLUSAPI_GROUP_MOVE_QUEUE_ENABLED waits for one."},
    {MOVE, WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_DESTINATION,
     "The destination has no free migration slot. CLUSAPI_GROUP_MOVE_QUEUE_ENABLED waits for one."},
    {ONLINE, WIN32_NODE_CANT_HOST_RESOURCE,
     "Enforced anti-affinity forbids the start, because another role on that node has one of this "
     "role's AntiAffinityClassNames."},
    {ONLINE, WIN32_CLUSTER_AFFINITY_CONFLICT, "An affinity rule forbids the start on that node."},
};

/* Returns false if the status is no refusal of this call. */
static bool add_causes(struct text *reason, enum call call, uint32_t status) {
  for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
    if ((refusals[i].calls & call) != 0 && refusals[i].status == status) {
      text_add(reason, refusals[i].causes);
      return true;
    }
  }
  return false;
}

/* The same for a control code.  Without quorum, it fails before the model gives a verdict. */
static bool add_verdict(struct text *reason, const struct world *world, uint32_t status) {
  struct migration_verdict verdict = world_migration_verdict(world);
  if (verdict.reason == NULL || verdict.status != status)
    return add_causes(reason, CODE, status);
  text_add(reason, verdict.reason);
  return true;
}

/* Says how bytes that name no node are read, and which mistake is likely. */
static void add_reading(struct text *reason, const uint8_t *input, size_t size) {
  uint8_t terminated[2 * RESOURCE_NAME_UNITS_MAX + 2] = {0};
  char name[NAME_BYTES_MAX];
  if (size >= 2 && input[0] != 0 && input[1] > ' ' && input[1] <= '~') {
    text_add(reason, "which look like 8-bit text.");
    return;
  }
  bool has_terminator = object_name_from_utf16le(input, size, name, sizeof name);
  memcpy(terminated, input, size < sizeof terminated ? size - size % 2 : sizeof terminated);
  if (!has_terminator &&
      !object_name_from_utf16le(terminated, sizeof terminated, name, sizeof name)) {
    text_add(reason, "which are no valid UTF-16, or too long for a name.");
    return;
  }
  text_add(reason, "which read as ");
  quoted_json(reason, name);
  if (!has_terminator)
    text_add(reason, " without a terminator. The size counts bytes, with the terminator's two.");
  else if (size >= 8 && input[2] == 0 && input[3] == 0 && input[4] != 0)
    text_add(reason, ". They look like a wchar_t of 4 bytes; in C, write u\"\" instead of L\"\".");
  else
    text_add(reason, size % 2 != 0 ? ". The size must be even." : ".");
}

/* Returns the node that the input of the start code names.  If there is none, describes the input
 * and returns CLUSTER_NONE. */
static uint32_t read_destination(struct text *reason, const struct cluster *cluster,
                                 const uint8_t *input, size_t size) {
  char name[NAME_BYTES_MAX];
  if (input == NULL || size == 0) {
    text_add(reason, input == NULL ? " The input is NULL." : " The size of the input is 0.");
    return CLUSTER_NONE;
  }
  bool is_name = size % 2 == 0 && object_name_from_utf16le(input, size, name, sizeof name);
  uint32_t node = is_name ? cluster_find(cluster, OBJECT_NODE, name) : CLUSTER_NONE;
  if (node != CLUSTER_NONE && cluster_node(cluster, node)->state != NODE_NONE)
    return node;
  text_format(reason, " The input has %zu byte%s,", size, size == 1 ? "" : "s");
  for (size_t i = 0; i < size && i < BYTES_SHOWN; i++)
    text_format(reason, " %02X", input[i]);
  text_add(reason, size > BYTES_SHOWN ? " ..., " : ", ");
  add_reading(reason, input, size);
  return CLUSTER_NONE;
}

static void add_states(struct text *reason, const struct cluster *cluster, uint32_t group,
                       uint32_t destination) {
  uint32_t owner = cluster_group(cluster, group)->owner;
  uint32_t index = group_machine(cluster, group);
  if (destination != CLUSTER_NONE)
    text_format(reason, " The destination %s is %s.",
                cluster_name(cluster, OBJECT_NODE, destination),
                describe_node_state(cluster_node(cluster, destination)->state));
  text_format(reason, " %s owns %s, which is %s.",
              owner != CLUSTER_NONE ? cluster_name(cluster, OBJECT_NODE, owner) : "No node",
              cluster_name(cluster, OBJECT_GROUP, group),
              describe_group_state(cluster_group(cluster, group)->state));
  if (index == CLUSTER_NONE)
    return;
  const struct vm *vm = cluster_vm(cluster, index);
  text_format(reason, " VmState is %s, and MigrationState is %s.", describe_vm_state(vm->state),
              describe_migration_state(vm_migration_state(vm->migration.phase)));
}

void migration_refusal_of_control(struct text *reason, const struct world *world, uint32_t resource,
                                  uint32_t code, const void *input, size_t size, uint32_t status) {
  const struct cluster *cluster = world_cluster(world);
  bool starts = code == CLUSCTL_RESOURCE_VM_START_MIGRATION;
  if ((!starts && code != CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION) ||
      cluster_is_deleted(cluster, OBJECT_RESOURCE, resource))
    return;
  const struct resource *called = cluster_resource(cluster, resource);
  if (starts && resource_provider_of(called->type) == PROVIDER_CONFIGURATION) {
    /* VM_CONFIG_UPDATE takes no input, so a caller that gives one has meant the other code. */
    if (size > 0)
      text_add(reason, "On a Virtual Machine Configuration resource, the number of "
                       "VM_START_MIGRATION means VM_CONFIG_UPDATE, which starts no migration. "
                       "Send it to the Virtual Machine resource.");
  } else if (add_verdict(reason, world, status)) {
    uint32_t destination = starts ? read_destination(reason, cluster, input, size) : CLUSTER_NONE;
    add_states(reason, cluster, called->group, destination);
  }
}

void migration_refusal_of_move(struct text *reason, const struct world *world, uint32_t group,
                               uint32_t destination, uint32_t status) {
  const struct cluster *cluster = world_cluster(world);
  if (!cluster_is_deleted(cluster, OBJECT_GROUP, group) && add_causes(reason, MOVE, status))
    add_states(reason, cluster, group, destination);
}

void migration_refusal_of_online(struct text *reason, const struct world *world, uint32_t group,
                                 uint32_t destination, uint32_t status) {
  if (add_causes(reason, ONLINE, status))
    add_states(reason, world_cluster(world), group, destination);
}
