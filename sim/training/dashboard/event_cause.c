#include "sim/training/dashboard/event_cause.h"
#include "model/control/object_property.h"
#include "model/groups/group.h"
#include "model/groups/group_set.h"
#include "model/hardware/hardware.h"
#include "model/machines/migration_cause.h"
#include "model/nodes/membership.h"
#include "model/nodes/node_drain.h"
#include "model/placement/balancer.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/reports/describe.h"
#include "model/resources/failure_policy.h"
#include "model/resources/resource.h"
#include "sim/requests/world_questions.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/text/amount_text.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void cause_clear(struct cause *cause) {
  cause->text[0] = '\0';
  cause->rule = NULL;
}

void cause_add(struct cause *cause, const char *rule, const char *format, ...) {
  size_t used = strlen(cause->text);
  va_list arguments;
  if (used > 0 && used + 1 < sizeof cause->text)
    cause->text[used++] = ' ';
  va_start(arguments, format);
  (void)vsnprintf(cause->text + used, sizeof cause->text - used, format, arguments);
  va_end(arguments);
  if (cause->rule == NULL)
    cause->rule = rule;
}

static const char *node_name(const struct cluster *cluster, uint32_t node) {
  return cluster_name(cluster, OBJECT_NODE, node);
}

static unsigned number_of_resource(const struct cluster *cluster, uint32_t resource,
                                   enum property_row row) {
  return (unsigned)property_number(
      cluster, (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, row);
}

static const struct change *find_change(const struct cause_step *step, enum property property,
                                        uint32_t subject) {
  for (uint32_t i = 0; i < step->effects->change_count; i++)
    if (step->effects->changes[i].property == property &&
        step->effects->changes[i].subject == subject)
      return &step->effects->changes[i];
  return NULL;
}

static void explain_memory(const struct cluster *cluster, uint32_t vm, uint32_t node,
                           struct cause *cause) {
  uint64_t needed = cluster_vm(cluster, vm)->memory, free = host_usage_free_memory(cluster, node);
  if (free < needed)
    cause_add(cause, NULL, "The VM needs %s, and %s has %s free.", amount_of_bytes(needed).text,
              node_name(cluster, node), amount_of_bytes(free).text);
}

/* --- a resource fails --- */

static void explain_missing_volume(const struct cluster *cluster, uint32_t disk,
                                   struct cause *cause) {
  if (disk != CLUSTER_NONE && resource_is_down(cluster_resource(cluster, disk)->state))
    cause_add(cause, NULL, "The VM's files are on %s, which is %s.",
              cluster_name(cluster, OBJECT_RESOURCE, disk),
              describe_resource_state(cluster_resource(cluster, disk)->state));
}

static void explain_failure(const struct cause_step *step, uint32_t index, struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const struct resource *resource = cluster_resource(cluster, index);
  if (step->event->kind == EVENT_RESOURCE_SILENT)
    cause_add(cause, "FOV-007", "It reported nothing within PendingTimeout, %u ms.",
              (unsigned)resource->pending_timeout);
  else if (step->event->kind == EVENT_RESOURCE_DEADLOCKED)
    cause_add(cause, "FOV-008", "A call did not return within DeadlockTimeout, %u ms.",
              number_of_resource(cluster, index, SCHEMA_RESOURCE_DEADLOCK_TIMEOUT));
  else if (step->event->kind == EVENT_GUEST_GIVEN_UP)
    cause_add(cause, NULL,
              "The VM was without storage for AutomaticCriticalErrorActionTimeout, %u min.",
              (unsigned)vm_object_critical_minutes(step->world, step->event->subject));
  else if (step->event->kind == EVENT_RESOURCE_FAILED && resource->type == TYPE_VIRTUAL_MACHINE &&
           find_change(step, PROPERTY_VM_HEARTBEAT, resource->vm) != NULL &&
           number_of_resource(cluster, index, SCHEMA_VIRTUAL_MACHINE_CHECK_HEARTBEAT) != 0)
    cause_add(cause, NULL, "The guest sent no heartbeat, and CheckHeartbeat is 1.");
  else if (resource->short_of_memory)
    explain_memory(cluster, resource->vm, cluster_vm(cluster, resource->vm)->host, cause);
  else if (resource->vm != CLUSTER_NONE)
    explain_missing_volume(cluster, cluster_vm(cluster, resource->vm)->volume, cause);
}

static void explain_restart(const struct cause_step *step, uint32_t index, struct cause *cause) {
  const struct resource *resource = cluster_resource(step->cluster, index);
  if (resource->state != RESOURCE_FAILED)
    return;
  if (resource->wait == WAIT_RESTART)
    cause_add(cause, "FOV-012",
              "This is failure %u within RestartPeriod, %s. RestartThreshold is %u, so it is "
              "restarted on the same node after RestartDelay, %u ms.",
              (unsigned)resource->failures,
              amount_of_time(resource->restart_period * UINT64_C(1000)).text,
              (unsigned)resource->restart_threshold, (unsigned)resource->restart_delay);
  else if (resource->restart_action == RESTART_ACTION_DONT_RESTART)
    cause_add(cause, "FOV-010", "RestartAction is 0, so it is not restarted.");
  else if (resource->retried)
    cause_add(cause, "FOV-016",
              "The one attempt after RetryPeriodOnFailure has been made, so it stays failed.");
}

static void explain_retry(const struct resource *resource, struct cause *cause) {
  if (resource->wait == WAIT_RETRY)
    cause_add(cause, "FOV-016", "It is tried again after RetryPeriodOnFailure, %s.",
              amount_of_time(resource->retry_period * UINT64_C(1000)).text);
}

static void explain_restarts_used_up(const struct resource *resource, struct cause *cause) {
  bool fails_over = resource->restart_action == RESTART_ACTION_RESTART_NOTIFY;
  cause_add(cause, fails_over ? "FOV-012" : "FOV-011",
            "RestartThreshold is %u, and it failed more often within RestartPeriod, %s. "
            "RestartAction is %u, so the role %s.",
            (unsigned)resource->restart_threshold,
            amount_of_time(resource->restart_period * UINT64_C(1000)).text,
            (unsigned)resource->restart_action,
            fails_over ? "may fail over" : "does not fail over");
  explain_retry(resource, cause);
}

static void explain_transition(const struct cause_step *step, const struct logged *entry,
                               struct cause *cause) {
  if (step->event->kind != EVENT_RESTART_RESOURCE || step->event->subject != entry->subject ||
      entry->from != RESOURCE_FAILED)
    return;
  const struct change *wait = find_change(step, PROPERTY_RESOURCE_WAIT, entry->subject);
  if (wait != NULL && wait->before == WAIT_RETRY)
    cause_add(cause, "FOV-016", "The wait before another attempt is over.");
}

/* --- a role fails over --- */

static void explain_failover_count(const struct cluster *cluster, const struct group *group,
                                   const char *lead, struct cause *cause) {
  cause_add(cause, "FOV-020", "%s %u within FailoverPeriod, %u h. FailoverThreshold allows %u%s.",
            lead, (unsigned)group->failovers, (unsigned)group->failover_period,
            (unsigned)failure_policy_failover_limit(cluster, group),
            group->failover_threshold == UINT32_MAX
                ? " (the default: one less than there are nodes)"
                : "");
}

static void explain_failure_of_role(const struct cause_step *step, const struct logged *entry,
                                    struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const struct group *group = cluster_group(cluster, entry->subject);
  uint32_t resource = step->event->argument;
  if (entry->id == LOG_ID_FAILOVER) {
    cause_add(cause, NULL, "%s has no restarts left.",
              cluster_name(cluster, OBJECT_RESOURCE, resource));
    explain_failover_count(cluster, group, "This is failover", cause);
  } else if (entry->id == LOG_ID_GROUP_GIVEN_UP) {
    explain_failover_count(cluster, group, "Its failovers so far:", cause);
    explain_retry(cluster_resource(cluster, resource), cause);
  } else if (failure_policy_failovers_left(cluster, entry->subject) > 0) {
    cause_of_refused_move(step, entry->subject, CLUSTER_NONE, cause);
    explain_retry(cluster_resource(cluster, resource), cause);
  }
}

static void explain_destination(const struct cluster *cluster, uint32_t index, uint32_t node,
                                struct cause *cause) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t rank = placement_rank(group, node);
  if (!placement_possible(cluster, index, node))
    cause_add(cause, "PLC-004", "No possible owner is available, so it stays offline.");
  else if (cluster_node(cluster, node)->state == NODE_PAUSED)
    cause_add(cause, "PLC-012", "No node that is Up can take it, and %s is Paused.",
              node_name(cluster, node));
  else if (rank < NODES_MAX)
    cause_add(cause, "PLC-003", "%s is number %u of its preferred owners.",
              node_name(cluster, node), (unsigned)rank + 1);
  if (group->priority == PRIORITY_NO_AUTO_START && !cluster_is_core(cluster, OBJECT_GROUP, index))
    cause_add(cause, NULL, "Its Priority is 0 (No Auto Start), so it is not started.");
}

static void explain_node_failover(const struct cause_step *step, const struct logged *entry,
                                  struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const char *from = node_name(cluster, entry->from);
  uint64_t period = world_resiliency_period(step->world) / 1000000;
  bool has_vm = group_machine(cluster, entry->subject) != CLUSTER_NONE;
  bool resilient = functional_level(cluster->level)->resilient;
  if (step->trigger == EVENT_ISOLATION_ENDED)
    cause_add(cause, "RSL-007", "%s did not return within ResiliencyDefaultPeriod, %llu s.", from,
              (unsigned long long)period);
  else if (cluster_node(cluster, entry->from)->quarantined)
    cause_add(cause, "RSL-008", "Its owner %s is quarantined.", from);
  else if (step->trigger == EVENT_NODE_LOST && has_vm && resilient && period == 0)
    cause_add(cause, "RSL-004", "Its owner %s is Down, and ResiliencyDefaultPeriod is 0.", from);
  else if (step->trigger == EVENT_NODE_LOST && has_vm && resilient &&
           !membership_is_resilient(cluster, entry->subject))
    cause_add(cause, "RSL-004", "Its owner %s is Down, and its ResiliencyPeriod is 0.", from);
  else
    cause_add(cause, NULL, "Its owner %s is Down.", from);
  explain_destination(cluster, entry->subject, entry->to, cause);
}

/* --- other decisions about a role --- */

static void explain_failback(const struct cluster *cluster, const struct logged *entry,
                             struct cause *cause) {
  const struct group *group = cluster_group(cluster, entry->subject);
  cause_add(cause, "FOV-027", "AutoFailbackType is 1, and %s is number %u of its preferred owners.",
            node_name(cluster, entry->to), (unsigned)placement_rank(group, entry->to) + 1);
  if (group->failback_start != UINT32_MAX && group->failback_end != UINT32_MAX)
    cause_add(cause, NULL, "FailbackWindowStart is %u, and FailbackWindowEnd is %u.",
              (unsigned)group->failback_start, (unsigned)group->failback_end);
}

static void explain_preemption(const struct cause_step *step, uint32_t index, struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const struct change *change = find_change(step, PROPERTY_GROUP_PREEMPTOR, index);
  if (change == NULL || change->after == CLUSTER_NONE)
    return;
  uint32_t other = (uint32_t)change->after;
  cause_add(
      cause, "PLC-016",
      "No node has enough memory for %s, whose Priority is %u. This role's Priority is %u, "
      "and MinimumPreemptorPriority is %u.",
      cluster_name(cluster, OBJECT_GROUP, other), (unsigned)cluster_group(cluster, other)->priority,
      (unsigned)cluster_group(cluster, index)->priority,
      (unsigned)property_number_of_cluster(cluster, SCHEMA_CLUSTER_MINIMUM_PREEMPTOR_PRIORITY));
}

static void explain_balancing(const struct cluster *cluster, uint32_t node, struct cause *cause) {
  const struct host *host = cluster_host(cluster, node);
  cause_add(cause, "PLC-021",
            "%s uses %s of %s. AutoBalancerLevel is %u, which allows %u %%, and AutoBalancerMode "
            "is %u.",
            node_name(cluster, node), amount_of_bytes(host->memory_used + host->memory_taken).text,
            amount_of_bytes(host->memory).text,
            (unsigned)property_number_of_cluster(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_LEVEL),
            (unsigned)balancer_threshold_percent(cluster),
            (unsigned)property_number_of_cluster(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_MODE));
}

static void explain_stuck_in_drain(const struct cause_step *step, uint32_t group,
                                   struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  uint32_t vm = group_machine(cluster, group);
  const struct change *phase = find_change(step, PROPERTY_MIGRATION_PHASE, vm);
  const struct vm_migration *migration = phase == NULL ? NULL : &cluster_vm(cluster, vm)->migration;
  bool stops_in_place = step->event->kind == EVENT_FINISH_MOVE &&
                        find_change(step, PROPERTY_GROUP_MOVING_TO, group) == NULL;
  if (migration == NULL && (node_drain_sends_in(step->event->kind) || stops_in_place))
    cause_of_refused_move(step, group, CLUSTER_NONE, cause);
  else if (migration != NULL && migration->phase == MIGRATION_CANCELED)
    cause_add(cause, NULL, "Its live migration was canceled.");
  else if (migration != NULL && migration->phase == MIGRATION_FAILURE &&
           migration_cause_code(migration->cause) != 0)
    cause_add(cause, "DRN-010", "Its live migration failed because %s.",
              migration_cause_text(migration->cause));
}

static void explain_group_entry(const struct cause_step *step, const struct logged *entry,
                                struct cause *cause) {
  switch (entry->id) {
  case LOG_ID_FAILOVER:
  case LOG_ID_GROUP_GIVEN_UP:
  case LOG_ID_GROUP_PARTLY:
    explain_failure_of_role(step, entry, cause);
    return;
  case LOG_ID_NODE_FAILOVER:
    explain_node_failover(step, entry, cause);
    return;
  case LOG_ID_FAILBACK:
    explain_failback(step->cluster, entry, cause);
    return;
  case LOG_ID_PREEMPTED:
    explain_preemption(step, entry->subject, cause);
    return;
  case LOG_ID_LOAD_BALANCED:
    explain_balancing(step->cluster, entry->from, cause);
    return;
  case LOG_ID_GROUP_MOVES:
  case LOG_ID_GROUP_DRAINS:
    cause_of_move(step, entry->subject, cause);
    return;
  case LOG_ID_DRAIN_MOVE_FAILED:
    explain_stuck_in_drain(step, entry->subject, cause);
    return;
  case LOG_ID_MOVE_REJECTED:
  case LOG_ID_BEST_NODE_VETOED:
    cause_of_missing_slot(step->cluster, entry, cause);
    return;
  default:
    return;
  }
}

static void explain_resource_entry(const struct cause_step *step, const struct logged *entry,
                                   struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const struct resource *resource = cluster_resource(cluster, entry->subject);
  switch (entry->id) {
  case LOG_ID_RESOURCE_FAILED:
    explain_failure(step, entry->subject, cause);
    explain_restart(step, entry->subject, cause);
    return;
  case LOG_ID_RESTARTS_USED_UP:
    explain_restarts_used_up(resource, cause);
    return;
  case LOG_ID_RESOURCE_TRANSITION:
    explain_transition(step, entry, cause);
    return;
  case LOG_ID_KEPT_APART:
    cause_of_affinity(cluster, resource->group, cluster_group(cluster, resource->group)->owner,
                      cause);
    return;
  case LOG_ID_APPLICATION_FAILED:
    cause_add(cause, NULL, "EmbeddedFailureAction is %u, so the VM %s.",
              number_of_resource(cluster, entry->subject, SCHEMA_RESOURCE_EMBEDDED_FAILURE_ACTION),
              cluster_vm(cluster, resource->vm)->state == VM_ENABLED
                  ? "keeps running"
                  : "is shut down and recovered");
    return;
  default:
    return;
  }
}

void cause_of_entry(const struct cause_step *step, const struct logged *entry,
                    struct cause *cause) {
  enum object_kind kind = event_log_subject(entry->id);
  if (kind == OBJECT_NODE)
    cause_of_node_entry(step, entry, cause);
  else if (kind == OBJECT_GROUP)
    explain_group_entry(step, entry, cause);
  else if (kind == OBJECT_RESOURCE)
    explain_resource_entry(step, entry, cause);
  else if (entry->id == LOG_ID_MIGRATION_LIMIT)
    cause_of_missing_slot(step->cluster, entry, cause);
  else if (entry->id == LOG_ID_MIGRATION_NO_MEMORY)
    explain_memory(step->cluster, entry->subject, entry->to, cause);
}

/* --- actions without an event --- */

static void begin_action(struct unlogged_action *action, enum log_level level, uint32_t node,
                         const char *name, const char *predicate) {
  action->level = level;
  action->node = node;
  (void)snprintf(action->text, sizeof action->text, "%s %s", name, predicate);
  cause_clear(&action->cause);
}

static void describe_critical_pause(const struct cause_step *step, uint32_t index,
                                    struct unlogged_action *action) {
  const struct cluster *cluster = step->cluster;
  uint32_t host = cluster_vm(cluster, index)->host;
  begin_action(action, LOG_WARNING, host, cluster_name(cluster, OBJECT_VM, index),
               "was paused because it cannot reach its storage.");
  if (cluster_node(cluster, host)->volumes_lost)
    cause_add(&action->cause, "RSL-014", "%s is isolated, and has no Cluster Shared Volumes.",
              node_name(cluster, host));
  else if (cluster->quorum_lost)
    cause_add(&action->cause, NULL, "%s has lost quorum, and has no Cluster Shared Volumes.",
              node_name(cluster, host));
  if (cluster_node(cluster, host)->volumes_lost || cluster->quorum_lost)
    cause_add(&action->cause, "RSL-014", "The VM is turned off unless its node rejoins in time.");
  else
    cause_add(
        &action->cause, "RSL-013",
        "The VM waits for AutomaticCriticalErrorActionTimeout, %u min, and is then turned off.",
        (unsigned)vm_object_critical_minutes(step->world, index));
}

static void describe_forced_move(const struct cause_step *step, uint32_t group,
                                 struct unlogged_action *action) {
  const struct cluster *cluster = step->cluster;
  const struct node *node = cluster_node(cluster, step->event->subject);
  begin_action(action, LOG_INFORMATION, step->event->subject,
               cluster_name(cluster, OBJECT_GROUP, group), "is being taken offline to move it.");
  cause_of_move(step, group, &action->cause);
  if (node->stops && !node->quarantine_drain &&
      property_in_force(cluster, SCHEMA_CLUSTER_DRAIN_ON_SHUTDOWN) == 0)
    cause_add(&action->cause, "DRN-015", "DrainOnShutdown is not 1, so nothing is live-migrated.");
  else
    cause_add(&action->cause, "DRN-013", "The role did not move in the first pass of the drain.");
}

static void describe_wait_for_set(const struct cluster *cluster, uint32_t index,
                                  struct unlogged_action *action) {
  begin_action(action, LOG_INFORMATION, cluster_group(cluster, index)->owner,
               cluster_name(cluster, OBJECT_GROUP, index),
               "waits for other roles before it starts.");
  cause_add(&action->cause, NULL,
            "A group set that has to start first is not ready. GroupDependencyTimeout is %u s.",
            (unsigned)property_number_of_cluster(cluster, SCHEMA_CLUSTER_GROUP_DEPENDENCY_TIMEOUT));
}

static void describe_end_without_quorum(const struct cause_step *step, uint32_t vm, bool ran,
                                        struct unlogged_action *action) {
  const struct cluster *cluster = step->cluster;
  begin_action(action, LOG_WARNING, cluster_vm(cluster, vm)->host,
               cluster_name(cluster, OBJECT_VM, vm), "was turned off.");
  cause_add(&action->cause, NULL, "The cluster has no quorum.");
  if (step->trigger == EVENT_ISOLATION_ENDED)
    cause_add(&action->cause, NULL, "The VM %s for ResiliencyDefaultPeriod, %llu s.",
              ran ? "ran on without it" : "stayed paused",
              (unsigned long long)(world_resiliency_period(step->world) / 1000000));
}

bool cause_of_unlogged_action(const struct cause_step *step, const struct change *change,
                              struct unlogged_action *action) {
  const struct cluster *cluster = step->cluster;
  if (change->property == PROPERTY_VM_CRITICAL && change->after != 0) {
    describe_critical_pause(step, change->subject, action);
    return true;
  }
  if (change->property == PROPERTY_VM_STATE && change->before != VM_UNKNOWN &&
      change->after == VM_DISABLED && step->event->kind == EVENT_SWEEP_GROUPS &&
      cluster->quorum_lost) {
    describe_end_without_quorum(step, change->subject, change->before == VM_ENABLED, action);
    return true;
  }
  if (change->property == PROPERTY_GROUP_MOVING_TO && change->after != CLUSTER_NONE &&
      node_drain_sends_in(step->event->kind) &&
      cluster_node(cluster, step->event->subject)->drain_offline) {
    describe_forced_move(step, change->subject, action);
    return true;
  }
  if (change->property == PROPERTY_GROUP_STATUS_INFORMATION &&
      (change->after & ~change->before & GROUP_WAITING_FOR_DEPENDENCIES) != 0) {
    describe_wait_for_set(cluster, change->subject, action);
    return true;
  }
  return false;
}
