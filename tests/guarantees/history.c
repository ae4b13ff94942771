#include "tests/guarantees/history.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_hang.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/state/node_set.h"
#include "sim/engine/engine.h"
#include "tests/guarantees/conditions.h"
#include "tests/guarantees/memory_watch.h"
#include "tests/guarantees/storage_watch.h"
#include "tests/simulation/run.h"
#include <string.h>

static const struct cluster *seen(const struct run *run) {
  return world_cluster(run->scenario->world);
}

/* A forced start gives up the changes that its node has missed, so requests may be lost. */
static bool has_one_configuration(const struct run *run) {
  return world_view_count(run->scenario->world) == 1 && !seen(run)->forced;
}

/* --- what was asked for --- */

static void intend(struct run *run, uint32_t vm, enum intent intent) {
  if (vm != CLUSTER_NONE)
    run->history.intents[vm] = intent;
}

/* A Cluster service that is not running cannot learn of the request. */
static void ask_hyper_v(struct run *run, uint32_t index, enum intent intent) {
  const struct vm *vm = cluster_vm(seen(run), index);
  bool heard = is_clustered(seen(run), index) && node_takes_part(seen(run), vm->host);
  intend(run, index, heard ? intent : INTENT_UNKNOWN);
}

static bool depends_on_vm(const struct cluster *cluster, uint32_t resource, uint32_t vm) {
  return is_clustered(cluster, vm) &&
         member_set_has(dependency_all_dependents(cluster, cluster_vm(cluster, vm)->resource),
                        dependency_place(cluster, resource));
}

/* Another resource of the role may be a provider or a dependent of the VM. */
static void ask_for_resource(struct run *run, uint32_t index, bool online) {
  const struct resource *resource = cluster_resource(seen(run), index);
  uint32_t vm = group_machine(seen(run), resource->group);
  enum intent asked = online ? INTENT_RUN : INTENT_STAY_OFF;
  if (resource->type == TYPE_VIRTUAL_MACHINE && resource->vm == vm)
    intend(run, vm, asked);
  else if (vm != CLUSTER_NONE && resource->vm == CLUSTER_NONE && run->history.intents[vm] != asked)
    intend(run, vm, online ? INTENT_UNKNOWN : INTENT_OVERRIDDEN);
  else if (vm != CLUSTER_NONE && resource->vm == vm && !online)
    intend(run, vm, needs_configuration(seen(run), vm) ? asked : INTENT_OVERRIDDEN);
  else if (vm != CLUSTER_NONE && resource->vm == vm && run->history.intents[vm] != asked &&
           depends_on_vm(seen(run), index, vm))
    intend(run, vm, INTENT_UNKNOWN); /* starting a resource also starts its providers */
}

/* Only an operator starts a Cluster service that an operator has stopped. */
static void note_services(struct run *run, const struct record *record) {
  struct history *history = &run->history;
  const struct event *event = record->event;
  if (event->kind == EVENT_STOP_NODE || event->kind == EVENT_EVICT_NODE)
    history->stopped |= node_set_of(event->subject);
  if (event->kind == EVENT_STOP_CLUSTER)
    history->stopped |= nodes_in_cluster(seen(run));
  if (event->kind == EVENT_SERVICE_STOPPED)
    history->crashed |= node_set_of(event->subject);
  for (uint32_t i = 0; i < record->effects->change_count; i++) {
    const struct change *change = &record->effects->changes[i];
    if (change->property == PROPERTY_NODE_SERVICE && node_answers(seen(run), change->subject) &&
        cluster_node(seen(run), change->subject)->state != NODE_NONE) {
      history->stopped &= ~node_set_of(change->subject);
      history->crashed &= ~node_set_of(change->subject);
    }
  }
}

static bool stop_is_a_failure(const struct vm *vm) {
  return vm->fails_when_shut_down || vm->application_failed;
}

static void note_request(struct run *run, const struct event *event) {
  switch (event->kind) {
  case EVENT_GUEST_START:
    ask_hyper_v(run, event->subject, INTENT_RUN);
    break;
  case EVENT_GUEST_SAVE:
    ask_hyper_v(run, event->subject, INTENT_STAY_OFF);
    break;
  case EVENT_GUEST_SHUT_DOWN:
  case EVENT_GUEST_TURN_OFF:
    ask_hyper_v(run, event->subject,
                stop_is_a_failure(cluster_vm(seen(run), event->subject)) ? INTENT_UNKNOWN
                                                                         : INTENT_STAY_OFF);
    break;
  case EVENT_ONLINE_GROUP:
  case EVENT_ONLINE_GROUP_ON:
    intend(run, group_machine(seen(run), event->subject), INTENT_RUN);
    break;
  case EVENT_OFFLINE_GROUP:
    intend(run, group_machine(seen(run), event->subject), INTENT_STAY_OFF);
    break;
  case EVENT_ONLINE_RESOURCE:
  case EVENT_OFFLINE_RESOURCE:
    ask_for_resource(run, event->subject, event->kind == EVENT_ONLINE_RESOURCE);
    break;
  default:
    break;
  }
}

/* --- what happened --- */

static void note_outage(struct incidents *incidents, const struct change *change, uint64_t now) {
  uint32_t vm = change->subject;
  if (change->before == VM_ENABLED) {
    incidents->interrupted[vm] = true;
    incidents->down_since[vm] = now;
  } else if (change->after == VM_ENABLED && incidents->interrupted[vm] &&
             now - incidents->down_since[vm] > incidents->longest_outage[vm]) {
    incidents->longest_outage[vm] = now - incidents->down_since[vm];
  }
}

static void vm_changed(struct run *run, const struct record *record, const struct change *change) {
  note_outage(&run->history.incidents, change, record->at);
  if (change->after == VM_STARTING && run->history.intents[change->subject] == INTENT_STAY_OFF)
    guarantee_check(run, GUARANTEE_VM_STAYS_OFF, false, "a VM starts that nobody asked to",
                    OBJECT_VM, change->subject);
  /* ShutdownAction 1 makes a failure of a shutdown, and so does a monitored service. */
  const struct vm *vm = cluster_vm(seen(run), change->subject);
  if (change->after == VM_DISABLED && record->event->kind != EVENT_GUEST_CRASHED &&
      vm->resource != CLUSTER_NONE &&
      cluster_resource(seen(run), vm->resource)->state == RESOURCE_FAILED)
    intend(run, change->subject, INTENT_UNKNOWN);
}

static bool has_node_that_is_up(const struct cluster *cluster, const struct group *group) {
  uint64_t possible = nodes_in_cluster(cluster);
  for (uint32_t i = 0; i < group->resource_count; i++)
    possible &= cluster_resource(cluster, group->resources[i])->possible_owners;
  for (; possible != 0; possible &= possible - 1)
    if (cluster_node(cluster, node_set_first(possible))->state == NODE_UP)
      return true;
  return false;
}

static bool has_paused_node(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state == NODE_PAUSED)
      return true;
  return false;
}

static bool was_draining(const struct effects *effects, uint32_t group) {
  for (uint32_t i = 0; i < effects->change_count; i++)
    if (effects->changes[i].property == PROPERTY_GROUP_DRAINING &&
        effects->changes[i].subject == group)
      return true;
  return false;
}

static void owner_changed(struct run *run, const struct record *record,
                          const struct change *change) {
  const struct cluster *cluster = seen(run);
  const struct group *group = cluster_group(cluster, change->subject);
  uint32_t vm = group_machine(cluster, change->subject), source = (uint32_t)change->before;
  if (vm != CLUSTER_NONE && run->history.intents[vm] == INTENT_STAY_OFF)
    run->conditions_met[GUARANTEE_VM_STAYS_OFF] = true;
  if (was_draining(record->effects, change->subject))
    run->history.drained[change->subject] = node_set_of(source);
  /* A live migration was checked when it began. */
  bool migrated =
      vm != CLUSTER_NONE && virtual_machine_has_partition(cluster_vm(cluster, vm)->state);
  /* An eviction only writes another owner into the database. */
  if (nodes_taking_part(cluster) == 0 && !group_migrates(cluster, change->subject) &&
      !cluster_node(cluster, source)->evicted)
    guarantee_check(run, GUARANTEE_NO_NODE_NO_MOVE, false, "a role moves while no node runs",
                    OBJECT_GROUP, change->subject);
  bool last_resort = cluster_node(cluster, source)->state == NODE_DOWN &&
                     (!has_node_that_is_up(cluster, group) || nodes_taking_part(cluster) == 0);
  if (has_paused_node(cluster) && !migrated && !last_resort)
    guarantee_check(run, GUARANTEE_PAUSED_GETS_NONE,
                    cluster_node(cluster, group->owner)->state != NODE_PAUSED,
                    "a role moves to a paused node", OBJECT_GROUP, change->subject);
}

static void migration_began(struct run *run, uint32_t vm) {
  const struct cluster *cluster = seen(run);
  uint32_t destination = cluster_vm(cluster, vm)->migration.destination;
  if (has_paused_node(cluster) && is_clustered(cluster, vm))
    guarantee_check(run, GUARANTEE_PAUSED_GETS_NONE,
                    cluster_node(cluster, destination)->state != NODE_PAUSED,
                    "a live migration to a paused node begins", OBJECT_VM, vm);
}

static void drain_completed(struct run *run, uint32_t node) {
  const struct cluster *cluster = seen(run);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    if (group->deleted)
      continue;
    guarantee_check(run, GUARANTEE_DRAIN_IS_COMPLETE, group->owner != node,
                    "the node still owns a group", OBJECT_GROUP, i);
    bool waited_for =
        node_set_has(run->history.drained[i], node) && node_takes_part(cluster, group->owner);
    guarantee_check(run, GUARANTEE_DRAIN_IS_COMPLETE, !waited_for || group->state != GROUP_PENDING,
                    "a role that it moved is still Pending", OBJECT_GROUP, i);
  }
}

static void resource_starts(struct run *run, uint32_t index) {
  const struct cluster *cluster = seen(run);
  const struct resource *resource = cluster_resource(cluster, index);
  uint64_t nodes = nodes_in_cluster(cluster);
  /* A VM that is found running was not started by the cluster. */
  bool found =
      resource->vm != CLUSTER_NONE && (resource->type != TYPE_VIRTUAL_MACHINE ||
                                       cluster_vm(cluster, resource->vm)->state != VM_STARTING);
  if ((resource->possible_owners & nodes) != nodes && !found &&
      !run->history.owners_changed_late[resource->group] &&
      !group_migrates(cluster, resource->group))
    guarantee_check(
        run, GUARANTEE_POSSIBLE_OWNERS,
        node_set_has(resource->possible_owners, cluster_group(cluster, resource->group)->owner),
        "a resource starts on a node that may not own it", OBJECT_RESOURCE, index);
}

static void group_is_preempted(struct run *run, uint32_t index, uint32_t preemptor) {
  enum group_priority priority = cluster_group(seen(run), index)->priority;
  guarantee_check(run, GUARANTEE_PRIORITY_PROTECTS,
                  priority < PRIORITY_HIGH &&
                      priority < cluster_group(seen(run), preemptor)->priority,
                  "a role is stopped for one that is not more important", OBJECT_GROUP, index);
}

static bool writes_properties(enum event_kind kind) {
  return kind == EVENT_SET_GROUP_PROPERTIES || kind == EVENT_SET_RESOURCE_PROPERTIES;
}

static bool is_starting_or_moving(const struct cluster *cluster, uint32_t group) {
  return group_work_goes_on(cluster, group) || group_migrates(cluster, group) ||
         cluster_group(cluster, group)->moving_to != CLUSTER_NONE;
}

/* A forced start may keep these settings, so they are noted on every side. */
static void note_setting(struct run *run, const struct record *record,
                         const struct change *change) {
  const struct cluster *cluster = seen(run);
  if (property_owner(change->property) != OBJECT_RESOURCE)
    return;
  uint32_t group = cluster_resource(cluster, change->subject)->group;
  if (change->property == PROPERTY_RESOURCE_POSSIBLE_OWNERS)
    run->history.owners_changed_late[group] |= is_starting_or_moving(cluster, group);
  /* The value takes effect at the next move or start of the cluster. */
  if (change->property == PROPERTY_RESOURCE_PERSISTENT_STATE &&
      writes_properties(record->event->kind)) {
    intend(run, group_machine(cluster, group), INTENT_OVERRIDDEN);
    run->history.held[group] = true;
  }
}

static void note_change(struct run *run, const struct record *record, const struct change *change) {
  struct history *history = &run->history;
  storage_watch_change(run, change);
  switch (change->property) {
  case PROPERTY_VM_STATE:
    vm_changed(run, record, change);
    break;
  case PROPERTY_GROUP_OWNER:
    owner_changed(run, record, change);
    break;
  case PROPERTY_MIGRATION_PHASE:
    if (change->after == MIGRATION_SETUP)
      migration_began(run, change->subject);
    break;
  case PROPERTY_RESOURCE_STATE:
    if (change->after == RESOURCE_ONLINE_PENDING && record->event->kind != EVENT_GUEST_START)
      resource_starts(run, change->subject);
    if (change->after == RESOURCE_FAILED &&
        cluster_resource(seen(run), change->subject)->vm != CLUSTER_NONE)
      history->incidents.failed[cluster_resource(seen(run), change->subject)->vm] = true;
    break;
  case PROPERTY_RESOURCE_DEPENDENCIES: /* docs/fidelity/groups.md, "changed-dependencies" */
    if ((resource_is_down(cluster_resource(seen(run), change->subject)->state) ||
         cluster_resource(seen(run), change->subject)->released) &&
        cluster_resource(seen(run), change->subject)->persistent_online)
      history->held[cluster_resource(seen(run), change->subject)->group] = true;
    break;
  case PROPERTY_RESOURCE_GROUP: /* what a restricted group kept offline arrives offline */
    if (history->held[change->before] &&
        cluster_resource(seen(run), change->subject)->state == RESOURCE_OFFLINE)
      history->held[change->after] = true;
    break;
  case PROPERTY_GROUP_PREEMPTOR:
    if (change->before == CLUSTER_NONE)
      group_is_preempted(run, change->subject, (uint32_t)change->after);
    break;
  case PROPERTY_NODE_DRAIN_STATUS: /* a later drain does not wait for what this one has moved */
    for (uint32_t i = 0; change->after == DRAIN_IN_PROGRESS && i < SESSION_GROUPS_MAX; i++)
      history->drained[i] &= ~node_set_of(change->subject);
    break;
  case PROPERTY_NODE_STATE:
    history->incidents.left |= change->after == NODE_DOWN ? node_set_of(change->subject) : 0;
    run->conditions_met[GUARANTEE_NO_NODE_NO_MOVE] |=
        change->after == NODE_DOWN && nodes_taking_part(seen(run)) == 0;
    break;
  default:
    break;
  }
}

/* A start that ignores the persistent state starts nothing. */
static void review_groups(struct run *run) {
  const struct cluster *cluster = seen(run);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    if (group->state != GROUP_PENDING && !group->draining)
      run->history.drained[i] = 0;
    if (run->history.owners_changed_late[i] && !is_starting_or_moving(cluster, i))
      run->history.owners_changed_late[i] = false;
    if (group->state != GROUP_ONLINE && group->moving_to == CLUSTER_NONE &&
        !group_migrates(cluster, i) && cluster->starts_idle)
      run->history.held[i] = true;
  }
}

static void review_hangs(struct run *run) {
  const struct cluster *cluster = seen(run);
  uint64_t now = world_now(run->scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    uint64_t *until = &run->history.stuck_until[i];
    if (*until != 0)
      guarantee_check(run, GUARANTEE_HANG_TIMES_OUT, now <= *until,
                      "a VM hangs for longer than PendingTimeout", OBJECT_VM, i);
    if (!vm_hang_is_stuck(vm) || vm->resource == CLUSTER_NONE ||
        group_unattended(cluster, vm->group) != WIN32_SUCCESS)
      *until = 0;
    else if (*until == 0)
      *until = now + cluster_resource(cluster, vm->resource)->pending_timeout * UINT64_C(1000);
  }
}

/* Clients hear of the state and of the bit separately.  They must not hear that the bit is gone if
 * it comes back, or if the role turns Pending only in the same step. */
static bool has_lost_queued_bit_early(const struct effects *effects, uint32_t group,
                                      bool is_queued) {
  bool has_lost = false;
  bool was_online = false;
  for (uint32_t i = 0; i < effects->change_count; i++) {
    const struct change *change = &effects->changes[i];
    if (change->subject != group)
      continue;
    was_online |= change->property == PROPERTY_GROUP_STATE && change->before == GROUP_ONLINE;
    has_lost |= change->property == PROPERTY_GROUP_STATUS_INFORMATION &&
                (change->before & ~change->after & GROUP_WAITING_IN_QUEUE_FOR_MOVE) != 0;
  }
  return has_lost && (is_queued || was_online);
}

/* A client takes a role that is Online and not queued for one whose move is over (MIG-038). */
static void review_moves(struct run *run, const struct record *record) {
  const struct cluster *cluster = seen(run);
  for (uint32_t i = 0; i < record->effects->change_count; i++) {
    const struct change *change = &record->effects->changes[i];
    if (change->property == PROPERTY_MIGRATION_PHASE && change->after == MIGRATION_SETUP)
      run->history.sent_control_code[change->subject] =
          record->event->kind == EVENT_START_MIGRATION;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (vm_migration_active(vm->migration.phase) && vm->group != CLUSTER_NONE &&
        !run->history.sent_control_code[i]) {
      bool is_queued =
          (group_status_information(cluster, vm->group) & GROUP_WAITING_IN_QUEUE_FOR_MOVE) != 0;
      guarantee_check(run, GUARANTEE_MOVE_IS_VISIBLE,
                      is_queued || cluster_group(cluster, vm->group)->state != GROUP_ONLINE,
                      "a role that moves is Online and not queued", OBJECT_GROUP, vm->group);
      guarantee_check(run, GUARANTEE_MOVE_IS_VISIBLE,
                      !has_lost_queued_bit_early(record->effects, vm->group, is_queued),
                      "a role that moves loses its bit too early", OBJECT_GROUP, vm->group);
    }
  }
}

static void forget_requests(struct history *history) {
  for (uint32_t i = 0; i < SESSION_VMS_MAX; i++)
    if (history->intents[i] != INTENT_OVERRIDDEN)
      history->intents[i] = INTENT_UNKNOWN;
  memset(history->held, true, sizeof history->held);
  memset(history->stuck_until, 0, sizeof history->stuck_until);
}

static void on_step(void *context, const struct record *record) {
  struct run *run = context;
  const struct effects *effects = record->effects;
  if (!record->legal || !run->guaranteed)
    return;
  note_services(run, record);
  review_moves(run, record);
  for (uint32_t i = 0; i < effects->change_count; i++)
    note_setting(run, record, &effects->changes[i]);
  if (!has_one_configuration(run) || seen(run)->epoch != run->history.epoch) {
    run->history.epoch = seen(run)->epoch;
    forget_requests(&run->history);
    return;
  }
  if (!record->follow_up && (effects->status == 0 || effects->status == WIN32_IO_PENDING))
    note_request(run, record->event);
  for (uint32_t i = 0; i < effects->change_count; i++)
    note_change(run, record, &effects->changes[i]);
  for (uint32_t i = 0; i < effects->change_count; i++) {
    const struct change *change = &effects->changes[i];
    if (change->property == PROPERTY_NODE_DRAIN_STATUS && change->after == DRAIN_COMPLETED)
      drain_completed(run, change->subject);
  }
  memory_watch_step(run, record);
  if (effects->change_count > 0)
    review_groups(run);
  review_hangs(run);
  run->history.incidents.quorum_was_lost |= seen(run)->quorum_lost;
}

void history_begin(struct run *run) {
  world_watch(run->scenario->world, &(struct world_watcher){.context = run, .on_record = on_step});
}

/* --- lines --- */

/* Every command of the line has the verb Get, or only filters and formats. */
static bool only_reads(const char *line) {
  static const char *const harmless[] = {"Get-", "Where-", "Sort-", "Select-", "Format-", "Debug-"};
  if (strstr(line, " -Install") != NULL || strstr(line, " -AutoReboot") != NULL)
    return false; /* PSWindowsUpdate's Get- cmdlets act with these */
  for (const char *command = line; command != NULL; command = strchr(command, '|')) {
    size_t i = 0;
    command += strspn(command, "| ");
    while (i < sizeof harmless / sizeof harmless[0] &&
           strncmp(command, harmless[i], strlen(harmless[i])) != 0)
      i++;
    if (i == sizeof harmless / sizeof harmless[0])
      return false;
  }
  return true;
}

void history_before_line(struct run *run, const char *line) {
  if (run->guaranteed && only_reads(line))
    run->history.digest = world_digest(run->scenario->world);
}

static void review_vm(struct run *run, uint32_t index) {
  const struct cluster *cluster = seen(run);
  const struct vm *vm = cluster_vm(cluster, index);
  if (!is_clustered(cluster, index) || cluster_group(cluster, vm->group)->destroyed) {
    intend(run, index, INTENT_UNKNOWN);
    return;
  }
  const struct resource *resource = cluster_resource(cluster, vm->resource);
  if (run->history.intents[index] == INTENT_UNKNOWN && vm->state == VM_ENABLED &&
      resource->state == RESOURCE_ONLINE && resource->goal == GOAL_NONE &&
      node_takes_part(cluster, vm->host))
    intend(run, index, INTENT_RUN);
}

static bool has_volume_in_maintenance(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if (cluster_resource(cluster, i)->shared_volume != 0 &&
        cluster_resource(cluster, i)->maintenance != 0)
      return true;
  return false;
}

void history_after_line(struct run *run, const char *line) {
  const struct cluster *cluster = seen(run);
  bool was_guaranteed = run->guaranteed;
  run->guaranteed = !run->without_guarantees && (was_guaranteed || !cluster->created) &&
                    guarantees_apply(cluster);
  if (!was_guaranteed || !run->guaranteed)
    return;
  if (only_reads(line))
    guarantee_check(run, GUARANTEE_READS_ARE_SAFE,
                    run->history.digest == world_digest(run->scenario->world),
                    "a command that only reads has changed something", OBJECT_CLUSTER, 0);
  if (!has_one_configuration(run))
    return;
  review_hangs(run);
  /* The VMs of a volume in maintenance are taken offline, and have to be started by hand. */
  bool maintenance = has_volume_in_maintenance(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (maintenance && run->history.intents[i] != INTENT_STAY_OFF && uses_shared_volume(cluster, i))
      intend(run, i, INTENT_OVERRIDDEN);
    else
      review_vm(run, i);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    if (group->deleted || !may_run_anywhere(cluster, i) || !starts_by_itself(cluster, i))
      run->history.held[i] = true;
    else if (group->state == GROUP_ONLINE && node_takes_part(cluster, group->owner))
      run->history.held[i] = false;
  }
  memory_watch_line(run);
}
