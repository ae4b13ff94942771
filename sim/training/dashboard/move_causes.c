/* Causes of moves that the cluster starts by itself, and of moves that it cannot make. */
#include "model/control/object_property.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node_drain.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/reports/describe.h"
#include "model/resources/locked_mode.h"
#include "model/state/node_set.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/training/dashboard/event_cause.h"

enum { NODES_EXPLAINED = 3 };

static const char *name_of_node(const struct cluster *cluster, uint32_t node) {
  return cluster_name(cluster, OBJECT_NODE, node);
}

static bool step_logs(const struct cause_step *step, enum log_id id, uint32_t subject) {
  for (uint32_t i = 0; i < step->effects->log_count; i++)
    if (step->effects->logs[i].id == id && step->effects->logs[i].subject == subject)
      return true;
  return false;
}

/* For a move of group_move_away(). */
static void explain_type(const struct cluster *cluster, uint32_t index, struct cause *cause) {
  const struct group *group = cluster_group(cluster, index);
  struct group_move_type type = group_move_type_of(cluster, index);
  const char *how = type.live                        ? "live-migrated"
                    : type.asked == 1 + OFFLINE_SAVE ? "saved for a quick migration"
                                                     : "stopped for the move";
  bool moved_at_once = group->move_order == 0 && group->moving_to == CLUSTER_NONE;
  if (type.decided_by == SCHEMA_COUNT || moved_at_once)
    return;
  if (type.decided_by == SCHEMA_VIRTUAL_MACHINE_DEFAULT_MOVE_TYPE)
    cause_add(cause, "MIG-082", "DefaultMoveType is %llu, so the VM is %s.",
              (unsigned long long)type.value, how);
  else
    cause_add(cause, "MIG-082", "Priority %u is %s MoveTypeThreshold %llu, so the VM is %s.",
              (unsigned)group->priority, type.live ? "at least" : "below",
              (unsigned long long)type.value, how);
}

static void explain_drain(const struct cluster *cluster, uint32_t index, struct cause *cause) {
  const struct node *node = cluster_node(cluster, index);
  if (node->quarantine_drain)
    cause_add(cause, "RSL-015", "%s is quarantined, and is being drained.",
              name_of_node(cluster, index));
  else if (node->stops)
    cause_add(cause, NULL, "The Cluster service on %s is stopping.", name_of_node(cluster, index));
  else
    cause_add(cause, NULL, "%s is being drained.", name_of_node(cluster, index));
}

/* Returns true if the step sends the group away as a drain does, with a choice of live or quick. */
static bool explain_purpose(const struct cause_step *step, uint32_t group, struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  uint32_t subject = step->event->subject;
  switch (step->event->kind) {
  case EVENT_SWEEP_DRAIN:
  case EVENT_DRAIN_SETTLED_GROUP:
    explain_drain(cluster, subject, cause);
    return !cluster_node(cluster, subject)->drain_offline;
  case EVENT_SWEEP_RETURN:
    cause_add(cause, "DRN-012",
              "%s was resumed with failback, and a drain had moved the role away.",
              name_of_node(cluster, subject));
    return true;
  case EVENT_SWEEP_AFFINITY:
    cause_add(cause, "PLC-010", "An affinity rule of type SameNode keeps it with %s.",
              cluster_name(cluster, OBJECT_GROUP, subject));
    return true;
  case EVENT_SWEEP_LOADED_NODE:
    cause_add(cause, "PLC-020", "The load balancer relieves %s.", name_of_node(cluster, subject));
    return false;
  case EVENT_BALANCE_VOLUMES:
    cause_add(cause, NULL, "CsvBalancer is %llu, so volumes are spread evenly over the nodes.",
              (unsigned long long)property_number_of_cluster(cluster, SCHEMA_CLUSTER_CSV_BALANCER));
    return false;
  case EVENT_SWEEP_PREEMPTED:
    cause_add(cause, NULL, "It was waiting for memory, and that node now has enough.");
    return false;
  case EVENT_SWEEP_KEPT_APART:
    cause_add(cause, NULL, "Anti-affinity kept it offline, and %s can now run it.",
              name_of_node(cluster, subject));
    return false;
  case EVENT_LOOK_AT_ADAPTER:
  case EVENT_SWEEP_ADAPTERS:
    cause_add(cause, "EVT-005", "A protected network of the VM is disconnected on %s.",
              name_of_node(cluster, cluster_group(cluster, group)->owner));
    return false;
  case EVENT_FAIL_OVER_GROUP:
    cause_add(cause, "MIG-036", "It failed after a move, and returns to the node it came from.");
    return false;
  default:
    return false;
  }
}

void cause_of_move(const struct cause_step *step, uint32_t group, struct cause *cause) {
  bool fails_back = step_logs(step, LOG_ID_FAILBACK, group);
  if (fails_back)
    cause_add(cause, "FOV-027", "It fails back to a preferred owner.");
  else if (step->event->kind == EVENT_SWEEP_JOINED)
    cause_add(cause, "PLC-008", "An affinity conflict kept it offline until %s joined.",
              name_of_node(step->cluster, step->event->subject));
  if (fails_back || explain_purpose(step, group, cause))
    explain_type(step->cluster, group, cause);
}

/* --- moves that are not possible --- */

void cause_of_affinity(const struct cluster *cluster, uint32_t group, uint32_t node,
                       struct cause *cause) {
  if (!node_set_has(anti_affinity_forbidden(cluster, group), node))
    return;
  if (!node_set_has(affinity_rule_forbidden(cluster, group), node))
    cause_add(cause, "PLC-008",
              "%s runs a role with the same AntiAffinityClassNames, and "
              "ClusterEnforcedAntiAffinity is 1.",
              name_of_node(cluster, node));
  else if (node_set_count(cluster_group(cluster, group)->rules) == 1)
    cause_add(cause, "PLC-010", "The affinity rule %s forbids %s.",
              cluster_name(cluster, OBJECT_AFFINITY_RULE,
                           node_set_first(cluster_group(cluster, group)->rules)),
              name_of_node(cluster, node));
  else
    cause_add(cause, "PLC-010", "An affinity rule forbids %s.", name_of_node(cluster, node));
}

static void explain_node(const struct cluster *cluster, uint32_t group, uint32_t node,
                         struct cause *cause) {
  enum node_state state = cluster_node(cluster, node)->state;
  if (state != NODE_UP)
    cause_add(cause, NULL, "%s is %s.", name_of_node(cluster, node), describe_node_state(state));
  else if (!placement_possible(cluster, group, node))
    cause_add(cause, "PLC-004", "%s is not a possible owner of all its resources.",
              name_of_node(cluster, node));
  else
    cause_of_affinity(cluster, group, node, cause);
}

static void explain_no_node(const struct cluster *cluster, uint32_t group, struct cause *cause) {
  uint32_t explained = 0;
  cause_add(cause, NULL, "No other node can take it.");
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE] && explained < NODES_EXPLAINED; node++)
    if (node != cluster_group(cluster, group)->owner &&
        cluster_node(cluster, node)->state != NODE_NONE) {
      explain_node(cluster, group, node, cause);
      explained++;
    }
}

static void explain_unfit_vm(const struct cluster *cluster, uint32_t group, struct cause *cause) {
  uint32_t vm = group_machine(cluster, group);
  if (vm != CLUSTER_NONE && cluster_vm(cluster, vm)->state != VM_ENABLED)
    cause_add(cause, NULL, "The VM is %s, and only a running VM can be live-migrated.",
              vm_object_state(cluster, vm));
}

void cause_of_refused_move(const struct cause_step *step, uint32_t group, uint32_t node,
                           struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  if (locked_mode_holds(cluster, group) && node_drain_sends_in(step->event->kind))
    cause_add(cause, "MIG-033", "One of its resources is locked.");
  else if (node != CLUSTER_NONE)
    explain_node(cluster, group, node, cause);
  else if (placement_choose(cluster, group, PLACEMENT_MOVE) == CLUSTER_NONE)
    explain_no_node(cluster, group, cause);
  if (step->event->kind == EVENT_SWEEP_MOVE_QUEUE)
    explain_unfit_vm(cluster, group, cause);
}

void cause_of_missing_slot(const struct cluster *cluster, const struct logged *entry,
                           struct cause *cause) {
  uint32_t node = vm_migration_slot_free(cluster, entry->from) ? entry->to : entry->from;
  bool of_cluster = cluster->parallel_migrations != 0;
  if (node != CLUSTER_NONE && !vm_migration_slot_free(cluster, node))
    cause_add(cause, of_cluster ? "MIG-061" : "MIG-060",
              "%s is %u, and %s already takes part in that many live migrations.",
              of_cluster ? "MaximumParallelMigrations" : "MaximumVirtualMachineMigrations",
              (unsigned)vm_migration_slots(cluster, node), name_of_node(cluster, node));
}
