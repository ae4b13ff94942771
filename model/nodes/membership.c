#include "model/nodes/membership.h"
#include "model/groups/failback.h"
#include "model/groups/group.h"
#include "model/groups/group_failover.h"
#include "model/groups/move_queue.h"
#include "model/hardware/automatic_action.h"
#include "model/hardware/disk_file.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/eviction.h"
#include "model/nodes/host_service.h"
#include "model/nodes/host_shutdown.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/partition.h"
#include "model/nodes/protected_network.h"
#include "model/nodes/quarantine.h"
#include "model/nodes/quorum_loss.h"
#include "model/nodes/service_hang.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/balancer.h"
#include "model/placement/placement.h"
#include "model/placement/volume_balancer.h"
#include "model/properties/property_number.h"
#include "model/resources/storage.h"
#include "model/resources/witness_access.h"
#include "model/state/group_index.h"
#include "model/state/node_set.h"
#include "model/state/sweep.h"

uint32_t membership_status_information(const struct cluster *cluster, uint32_t index) {
  static const uint32_t drains[] = {[DRAIN_NOT_INITIATED] = 0,
                                    [DRAIN_IN_PROGRESS] = 4,
                                    [DRAIN_COMPLETED] = 8,
                                    [DRAIN_FAILED] = 16};
  const struct node *node = cluster_node(cluster, index);
  assert((unsigned)node->drain <= DRAIN_FAILED);
  return node->quarantined ? 2 : (node->isolated ? 1 : 0) | drains[node->drain];
}

static void set_isolated(struct cluster *cluster, uint32_t index, bool isolated,
                         struct effects *effects) {
  struct node *node = cluster_node(cluster, index);
  effects_change(effects, PROPERTY_NODE_ISOLATED, index, node->isolated, isolated);
  node->isolated = isolated;
}

static void set_power(struct cluster *cluster, uint32_t index, bool powered,
                      struct effects *effects) {
  struct host *host = cluster_host(cluster, index);
  effects_change(effects, PROPERTY_NODE_POWER, index, host->powered, powered);
  host->powered = powered;
  if (powered && hardware_is_set(cluster, hardware_of_host(index), HW_HOST_RESTART_PENDING))
    hardware_set(cluster, hardware_of_host(index), HW_HOST_RESTART_PENDING, false, effects);
}

void membership_set_service(struct cluster *cluster, uint32_t index, bool runs,
                            struct effects *effects) {
  struct host *host = cluster_host(cluster, index);
  effects_change(effects, PROPERTY_NODE_SERVICE, index, !host->service_stopped, runs);
  host->service_stopped = !runs;
}

void membership_set_volumes_lost(struct cluster *cluster, uint32_t index, bool lost,
                                 struct effects *effects) {
  struct node *node = cluster_node(cluster, index);
  effects_change(effects, PROPERTY_NODE_VOLUMES_LOST, index, node->volumes_lost, lost);
  node->volumes_lost = lost;
}

/* --- a node goes --- */

/* Nothing is left of the cluster: no node remembers an isolation, and no VM runs unmonitored. */
static bool is_without_power(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_host(cluster, i)->powered && cluster_node(cluster, i)->state != NODE_NONE)
      return false;
  return true;
}

/* Ends one isolation.  The sweep of that node's groups calls this again. */
static void end_isolation_without_power(const struct cluster *cluster, struct effects *effects) {
  if (!is_without_power(cluster))
    return;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->isolated) {
      effects_order(effects, ORDER_FORGET_JOIN, i); /* the same timer ends an isolation */
      effects_follow_up(effects, EVENT_ISOLATION_ENDED, i, 0);
      return;
    }
}

bool membership_crash(struct cluster *cluster, const struct event *event, struct effects *effects) {
  const struct host *host = cluster_host(cluster, event->subject);
  enum node_state state = cluster_node(cluster, event->subject)->state;
  if (!host->powered)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  service_hang_forget(cluster, event->subject, effects);
  set_power(cluster, event->subject, false, effects);
  if (hardware_is_used(cluster)) {
    host_shutdown_forget(cluster, event->subject, effects);
    disk_file_dismount_all(cluster, event->subject, effects);
  }
  quorum_loss_forget_node(cluster, event->subject, effects);
  /* Nobody misses a host that is no member or down; one without its service is missed already. */
  if (state != NODE_NONE && state != NODE_DOWN && !host->service_stopped)
    effects_order(effects, ORDER_WATCH_NODE, event->subject);
  witness_access_look(cluster, effects); /* the share may have been there */
  effects_follow_up(effects, EVENT_SWEEP_GUESTS, event->subject, 0);
  return true;
}

/* The cluster service ends; what the host runs goes on, and nobody looks after it any more. */
bool membership_stop_service(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  const struct node *node = cluster_node(cluster, event->subject);
  service_hang_forget(cluster, event->subject, effects);
  if (!node_answers(cluster, event->subject) || node->state == NODE_NONE)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  membership_set_service(cluster, event->subject, false, effects);
  quorum_loss_forget_node(cluster, event->subject, effects);
  if (node->state == NODE_DOWN) /* it was quarantined */
    return true;
  effects_order(effects, ORDER_WATCH_NODE, event->subject);
  effects_follow_up(effects, EVENT_SWEEP_SERVICE, event->subject, 0);
  return true;
}

bool membership_lose(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct votes votes = quorum_loss_votes(cluster);
  if (node_answers(cluster, event->subject) || cluster_host(cluster, event->subject)->hung)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (partition_delay_removal(cluster, event->subject, effects))
    return true;
  if (!node_move(cluster, event, effects))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  /* Nobody asked a quarantined node to stop, so a pending restart of its service is not canceled.
   */
  if (cluster_node(cluster, event->subject)->quarantine_drain)
    cluster_node(cluster, event->subject)->stops = false;
  node_drain_forget(cluster, event->subject, effects);
  quorum_loss_look(cluster, &votes, effects);
  quorum_loss_release_votes(cluster, effects);
  bool ends_vms = cluster->quorum_lost && cluster->switches[SWITCH_VMS_WITHOUT_QUORUM] != 0;
  /* A quarantined node that fails during its drain is not waited for again. */
  bool quarantined = cluster_node(cluster, event->subject)->quarantined;
  bool isolated = functional_level(cluster->level)->resilient && event->value == 0 && /* RSL-004 */
                  !quarantined && !ends_vms && !cluster_node(cluster, event->subject)->evicted &&
                  !is_without_power(cluster);
  effects_follow_up_with(effects, EVENT_SWEEP_MIGRATIONS, event->subject, 0, isolated);
  if (cluster->quorum_lost) /* model/reports/missed_nodes.h logs 1135 then */
    return true;
  effects_log(effects, LOG_ID_NODE_DOWN, event->subject, CLUSTER_NONE, CLUSTER_NONE);
  if (!quarantined)
    (void)quarantine_count_exit(cluster, event->subject, effects);
  partition_let_join(cluster, effects);
  return true;
}

/* The node goes in order: everybody knows at once, and nothing is isolated. */
bool membership_leave(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct votes votes = quorum_loss_votes(cluster);
  if (!cluster_node(cluster, event->subject)->stops || !node_takes_part(cluster, event->subject) ||
      !node_move(cluster, event, effects))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  membership_set_service(cluster, event->subject, false, effects);
  quorum_loss_look(cluster, &votes, effects);
  const struct node *node = cluster_node(cluster, event->subject);
  bool restarts = node->quarantine_drain && !node->evicted; /* nobody asked it to stop */
  node_drain_forget(cluster, event->subject, effects);
  if (restarts)
    effects_order(effects, ORDER_AWAIT_SERVICE_RESTART, event->subject);
  effects_follow_up(effects, EVENT_SWEEP_MIGRATIONS, event->subject, 0);
  return true;
}

/* DRN-016: the host does not wait any longer for what it still has. */
bool membership_end_shutdown(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  struct event leave = {.kind = EVENT_NODE_LEFT, .subject = event->subject};
  const struct node *node = cluster_node(cluster, event->subject);
  if (!node->stops || !node_answers(cluster, event->subject) ||
      !node_takes_part(cluster, event->subject))
    return true;
  return membership_leave(cluster, &leave, effects);
}

/* ResiliencyDefaultPeriod is over: what the node still owns fails over (RSL-007). */
bool membership_end_isolation(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  if (!cluster_node(cluster, event->subject)->isolated)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_isolated(cluster, event->subject, false, effects);
  effects_follow_up(effects, EVENT_SWEEP_GROUPS, event->subject, 0);
  return true;
}

/* --- a node comes back --- */

static void log_end_of_isolation(const struct cluster *cluster, uint32_t node,
                                 struct effects *effects) {
  if (cluster_node(cluster, node)->isolated)
    effects_log(effects, LOG_ID_NODE_ISOLATED_NO_MORE, node, CLUSTER_NONE, CLUSTER_NONE);
}

/* It was missed, and reaches no cluster that it could join: that one sees nothing of its return. */
static bool is_cut_off(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state == NODE_DOWN && !partition_reaches(cluster, node);
}

/* A node that returns while the others arbitrate for the witness has to be removed first. */
static bool defer_return(const struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (event->value != 0 || cluster_node(cluster, event->subject)->stops)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  effects_order(effects, ORDER_DEFER_RETURN, event->subject);
  return true;
}

/* The Cluster service of a quarantined node starts, and the node cannot be drained: the VMs that it
 * still owns fail over now. */
static bool turn_away(struct cluster *cluster, const struct event *event, struct effects *effects) {
  const struct node *node = cluster_node(cluster, event->subject);
  if (node->state != NODE_DOWN) /* it is not missed yet */
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind == EVENT_HOST_RETURNED)
    effects_follow_up(effects, EVENT_SWEEP_RETURNED, event->subject, 0);
  set_power(cluster, event->subject, true, effects);
  membership_set_service(cluster, event->subject, true, effects);
  quarantine_refuse_join(event->subject, effects);
  if (!node->isolated)
    return true;
  effects_order(effects, ORDER_FORGET_JOIN, event->subject); /* the same timer ends an isolation */
  return membership_end_isolation(cluster, event, effects);
}

static bool return_without_service(struct cluster *cluster, uint32_t node,
                                   struct effects *effects) {
  if (cluster_node(cluster, node)->state != NODE_DOWN) /* it is not missed yet */
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_power(cluster, node, true, effects);
  membership_set_service(cluster, node, false, effects);
  effects_follow_up(effects, EVENT_SWEEP_RETURNED, node, 0);
  return true;
}

/* A crashed host that is back.  Before it has been missed it cannot join: its cluster believes that
 * it never went (docs/fidelity.md "host-return"). */
bool membership_return(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  struct node *node = cluster_node(cluster, event->subject);
  bool joins = node->state != NODE_NONE;
  if (cluster_host(cluster, event->subject)->powered)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (node->awaits_arbitration)
    return defer_return(cluster, event, effects);
  if (joins && host_service_start_type(cluster, event->subject) != SERVICE_START_AUTOMATIC)
    return return_without_service(cluster, event->subject, effects);
  if (node->quarantined)
    return turn_away(cluster, event, effects);
  if (joins && is_cut_off(cluster, event->subject)) {
    effects_log(effects, LOG_ID_NOBODY_TO_JOIN, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    set_power(cluster, event->subject, true, effects);
    membership_set_service(cluster, event->subject, false, effects);
    quorum_loss_wait(cluster, event->subject, effects);
    effects_follow_up(effects, EVENT_SWEEP_RETURNED, event->subject, 0);
    return true;
  }
  if (joins && !node_move(cluster, event, effects))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_power(cluster, event->subject, true, effects);
  membership_set_service(cluster, event->subject, true, effects);
  log_end_of_isolation(cluster, event->subject, effects);
  set_isolated(cluster, event->subject, false, effects);
  if (joins)
    effects_order(effects, ORDER_JOIN_NODE, event->subject);
  effects_follow_up(effects, EVENT_SWEEP_RETURNED, event->subject, 0);
  return true;
}

bool membership_start_service(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  const struct host *host = cluster_host(cluster, event->subject);
  struct node *node = cluster_node(cluster, event->subject);
  if (event->value > START_OPTIONS)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (!host->powered || !host->service_stopped)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (node->awaits_arbitration)
    return defer_return(cluster, event, effects);
  if (node->quarantined && (!node->isolated || cluster->quorum_lost))
    return turn_away(cluster, event, effects);
  if (is_cut_off(cluster, event->subject)) {
    effects_log(effects, LOG_ID_NOBODY_TO_JOIN, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    node->start_options = (uint32_t)event->value & START_PREVENTS_QUORUM;
    quorum_loss_wait(cluster, event->subject, effects);
    return true;
  }
  if (quorum_loss_keep_isolated(cluster, event->subject, (uint32_t)event->value, effects))
    return true;
  if (!node_move(cluster, event, effects))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  membership_set_service(cluster, event->subject, true, effects);
  quorum_loss_forget_node(cluster, event->subject, effects); /* it looks again */
  node->start_options = (uint32_t)event->value;
  log_end_of_isolation(cluster, event->subject, effects);
  set_isolated(cluster, event->subject, false, effects);
  effects_order(effects, ORDER_JOIN_NODE, event->subject);
  return true;
}

bool membership_join(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct node *node = cluster_node(cluster, event->subject);
  if (!node_answers(cluster, event->subject) || node->state != NODE_JOINING)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (cluster->stops) { /* nobody sponsors it; it tries again */
    effects_order(effects, ORDER_JOIN_NODE, event->subject);
    return true;
  }
  if (!partition_reaches(cluster, event->subject)) { /* what it owns must not wait for it */
    effects_log(effects, LOG_ID_NOBODY_TO_JOIN, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    membership_set_service(cluster, event->subject, false, effects);
    effects_order(effects, ORDER_MISS_NODE, event->subject);
    node->start_options &= START_PREVENTS_QUORUM;
    quorum_loss_wait(cluster, event->subject, effects);
    return true;
  }
  if (node->quarantined && cluster->quorum_lost) { /* no node is left to take its VMs */
    membership_set_service(cluster, event->subject, false, effects);
    effects_order(effects, ORDER_MISS_NODE, event->subject);
    effects_order(effects, ORDER_AWAIT_SERVICE_RESTART, event->subject);
    return true;
  }
  if (!quorum_loss_form(cluster, event->subject, effects))
    return true; /* it waits */
  quorum_loss_set_known(cluster, event->subject, &(struct votes){0});
  node_keep_copy(cluster, event->subject, 0, effects);
  cold_start_begin(cluster, (node->start_options & START_IGNORES_STATE) != 0, effects);
  node->start_options = 0;
  if (!node_move(cluster, event, effects))
    assert(false && "a node that is Joining can join");
  struct event pause = {.kind = EVENT_PAUSE_NODE, .subject = event->subject};
  if (node->stays_paused && !node_move(cluster, &pause, effects))
    assert(false && "a node that is Up can be paused");
  if (node->quarantined)
    node_drain_for_quarantine(cluster, event->subject, effects);
  quorum_loss_keep_absent(cluster, cluster->absent_voters, effects);
  effects_follow_up(effects, node->volumes_lost ? EVENT_SWEEP_RESUMED : EVENT_SWEEP_JOINED,
                    event->subject, 0);
  membership_set_volumes_lost(cluster, event->subject, false, effects);
  return true;
}

/* --- what follows, one object a step --- */

static bool vanish(struct cluster *cluster, const struct event *event, uint32_t vm,
                   struct effects *effects) {
  const struct vm *machine = cluster_vm(cluster, vm);
  if (machine->host != event->subject)
    return false;
  bool marked = automatic_action_host_stopped(cluster, vm, effects);
  if (!virtual_machine_has_partition(machine->state))
    return marked;
  virtual_machine_vanish(cluster, vm, EVENT_HOST_CRASHED, effects);
  return true;
}

/* Guests die with their host. */
bool membership_sweep_guests(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  if (cluster_host(cluster, event->subject)->powered)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (sweep_vms(cluster, event, vanish, effects))
    end_isolation_without_power(cluster, effects);
  return true;
}

static bool lose_service(struct cluster *cluster, const struct event *event, uint32_t vm,
                         struct effects *effects) {
  return vm_migration_lose_service(cluster, vm, event->subject, effects);
}

/* The migrations its resources were in end with the cluster service of the source. */
bool membership_sweep_service(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  if (node_answers(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  (void)sweep_vms(cluster, event, lose_service, effects);
  return true;
}

static bool lose_node(struct cluster *cluster, const struct event *event, uint32_t vm,
                      struct effects *effects) {
  return vm_migration_lose_node(cluster, vm, event->subject, effects);
}

/* Migrations hear of the lost node before its groups do: a machine that runs on the destination
 * already is handed over instead of being started again. */
bool membership_sweep_migrations(struct cluster *cluster, const struct event *event,
                                 struct effects *effects) {
  if (cluster_node(cluster, event->subject)->state != NODE_DOWN)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (sweep_vms(cluster, event, lose_node, effects))
    effects_follow_up_with(effects, EVENT_SWEEP_GROUPS, event->subject, 0, event->value);
  return true;
}

static bool leaves_orphans(const struct node *node) {
  return node->state == NODE_DOWN && !node->isolated;
}

static bool is_orphan(const struct cluster *cluster, uint32_t group) {
  return leaves_orphans(cluster_node(cluster, cluster_group(cluster, group)->owner));
}

/* The event's node, and the owners of orphans. */
static uint64_t owners_concerned(const struct cluster *cluster, const struct event *event) {
  uint64_t nodes = node_set_of(event->subject);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (leaves_orphans(cluster_node(cluster, i)))
      nodes |= node_set_of(i);
  return nodes;
}

/* RSL-004 for one role.  Its other values of ResiliencyPeriod are a known difference. */
bool membership_is_resilient(const struct cluster *cluster, uint32_t group) {
  return property_configured(cluster, (struct property_holder){CONTROL_OBJECT_GROUP, group},
                             SCHEMA_GROUP_RESILIENCY_PERIOD) != 0;
}

/* A VM that no other node could take stays unmonitored, whatever its ResiliencyPeriod is. */
static bool stays_when_isolated(const struct cluster *cluster, uint32_t group) {
  return group_machine(cluster, group) != CLUSTER_NONE &&
         (membership_is_resilient(cluster, group) ||
          placement_choose(cluster, group, PLACEMENT_NODE_FAILURE) == CLUSTER_NONE);
}

static bool lose_owner(struct cluster *cluster, const struct event *event, uint32_t group,
                       struct effects *effects) {
  const struct group *owned = cluster_group(cluster, group);
  if (group_tier(cluster, group) != event->value / 2)
    return false;
  if (owned->owner != event->subject) /* no node could take it before, either */
    return is_orphan(cluster, group) && cold_start_lose_group(cluster, group, effects);
  if (event->value % 2 == 0 || !stays_when_isolated(cluster, group)) {
    group_fail_over(cluster, group, effects);
    return true;
  }
  group_lose_monitor(cluster, group, effects);
  if (!cluster_node(cluster, event->subject)->isolated) {
    effects_log(effects, LOG_ID_NODE_ISOLATED, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    effects_order(effects, ORDER_AWAIT_RESILIENCY, event->subject);
  }
  set_isolated(cluster, event->subject, true, effects);
  return true;
}

/* A lost node's groups fail over, the highest priority first; with an odd value its machines stay,
 * and the node is isolated. */
bool membership_sweep_groups(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  if (cluster_node(cluster, event->subject)->state != NODE_DOWN ||
      event->value >= 2 * PRIORITY_TIERS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  struct group_selection owned = {.owners = owners_concerned(cluster, event)};
  if (!group_index_sweep(cluster, event, owned, lose_owner, effects))
    return true;
  if (event->value / 2 + 1 < PRIORITY_TIERS) {
    effects_follow_up_with(effects, event->kind, event->subject, 0, event->value + 2);
    return true;
  }
  if (cluster_node(cluster, event->subject)->isolated && cluster->shared_volumes > 0) {
    membership_set_volumes_lost(cluster, event->subject, true, effects);
    effects_follow_up(effects, EVENT_SWEEP_STORAGE, event->subject, 0);
  }
  move_queue_wake(cluster, effects); /* who waited to move to it */
  eviction_go_on(cluster, event->subject, effects);
  end_isolation_without_power(cluster, effects);
  return true;
}

static bool find_off(struct cluster *cluster, const struct event *event, uint32_t vm,
                     struct effects *effects) {
  const struct vm *machine = cluster_vm(cluster, vm);
  if (machine->host != event->subject || machine->reserved)
    return false;
  bool lost = machine->state == VM_UNKNOWN;
  if (lost)
    virtual_machine_vanish(cluster, vm, EVENT_HOST_RETURNED, effects);
  return automatic_action_host_started(cluster, vm, effects) || lost;
}

/* What the host ran when it lost power, and nobody took over. */
bool membership_sweep_returned(struct cluster *cluster, const struct event *event,
                               struct effects *effects) {
  if (!cluster_host(cluster, event->subject)->powered)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  (void)sweep_vms(cluster, event, find_off, effects);
  return true;
}

static bool resume(struct cluster *cluster, const struct event *event, uint32_t vm,
                   struct effects *effects) {
  const struct vm *machine = cluster_vm(cluster, vm);
  return machine->host == event->subject && storage_reached_by(cluster, machine, machine->host) &&
         virtual_machine_regain_storage(cluster, vm, effects);
}

/* The VMs of a node that has its volumes back resume before the cluster looks at their groups: a
 * paused VM could not be live-migrated. */
bool membership_sweep_resumed(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  if (!node_takes_part(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (sweep_vms(cluster, event, resume, effects))
    effects_follow_up(effects, EVENT_SWEEP_JOINED, event->subject, 0);
  return true;
}

/* It starts where it is, or where it may. */
static void start_somewhere(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (is_orphan(cluster, group))
    group_fail_over(cluster, group, effects);
  else
    group_regain_monitor(cluster, group, effects);
}

/* The start of the cluster concerns it: it was left without a node, and its own is not joining. */
static bool starts_cold(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->cold && (is_orphan(cluster, index) || node_takes_part(cluster, group->owner));
}

static bool may_be_welcomed(const struct group *group, uint64_t owners) {
  return group->cold || group->kept_apart || group->auto_failback ||
         sweep_is_owned_by(group, owners);
}

static bool welcome(struct cluster *cluster, const struct event *event, uint32_t group,
                    struct effects *effects) {
  if (group_tier(cluster, group) != event->value)
    return false;
  if (cold_start_waits(cluster, group, effects))
    return true;
  if (!starts_cold(cluster, group) && !is_orphan(cluster, group) &&
      cluster_group(cluster, group)->owner != event->subject)
    return anti_affinity_try_again(cluster, group, event->subject, effects) ||
           failback_begin(cluster, group, event->subject, effects);
  start_somewhere(cluster, group, effects);
  return true;
}

/* Groups nobody could take when their node was lost, and the groups of the node itself. */
bool membership_sweep_joined(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  if (!node_takes_part(cluster, event->subject) || event->value >= PRIORITY_TIERS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (!sweep_groups(cluster, event, may_be_welcomed, owners_concerned(cluster, event), welcome,
                    effects))
    return true;
  if (event->value + 1 < PRIORITY_TIERS)
    effects_follow_up_with(effects, event->kind, event->subject, 0, event->value + 1);
  else if (cluster_node(cluster, event->subject)->quarantine_drain)
    effects_follow_up(effects, EVENT_SWEEP_DRAIN, event->subject, 0);
  else {
    move_queue_wake(cluster, effects);
    balancer_node_joined(cluster, effects);
    volume_balancer_node_joined(cluster, effects);
    protected_network_look_at_all(cluster, effects);
  }
  return true;
}

static bool waited(struct cluster *cluster, const struct event *event, uint32_t group,
                   struct effects *effects) {
  if (group_tier(cluster, group) != event->value || !starts_cold(cluster, group))
    return false;
  start_somewhere(cluster, group, effects);
  return true;
}

/* Groups whose preferred node did not come while they waited for it. */
bool membership_sweep_waited(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  if (!node_takes_part(cluster, event->subject) || event->value >= PRIORITY_TIERS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (sweep(cluster, OBJECT_GROUP, event, waited, effects) && event->value + 1 < PRIORITY_TIERS)
    effects_follow_up_with(effects, event->kind, event->subject, 0, event->value + 1);
  return true;
}
