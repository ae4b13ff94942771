#include "model/updating/updating_steps.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/quorum_loss.h"
#include "model/storage/pool_drive.h"
#include "model/storage/pool_maintenance.h"
#include "model/storage/pool_repair.h"
#include "model/updating/updating_log.h"
#include "model/updating/updating_run.h"

#define MINUTE UINT64_C(60000000)

/* Microsoft publishes none of these (docs/fidelity/updating.md). */
enum { RETRY_MINUTES = 1, FAILBACK_MINUTES = 60, SUSPEND_MINUTES = 60 };

struct situation {
  const struct cluster *cluster;
  uint32_t run;
  enum updating_phase phase;
  uint32_t entry; /* the device of the node whose turn it is; CLUSTER_NONE after the last one */
  uint32_t node;
  uint32_t status; /* of the phase's request */
  uint64_t time;
};

static struct situation situation_of(const struct cluster *cluster, uint64_t time,
                                     uint32_t status) {
  uint32_t run = updating_run_active(cluster);
  assert(run != CLUSTER_NONE);
  uint32_t turn = (uint32_t)hardware_number(cluster, run, HW_RUN_TURN);
  uint32_t entry = updating_run_node(cluster, run, turn);
  return (struct situation){.cluster = cluster,
                            .run = run,
                            .phase =
                                (enum updating_phase)hardware_number(cluster, run, HW_RUN_PHASE),
                            .entry = entry,
                            .node = (uint32_t)hardware_number(cluster, entry, HW_RUN_NODE_HOST),
                            .status = status,
                            .time = time};
}

static uint64_t of_run(const struct situation *now, enum hardware_item setting) {
  return hardware_number(now->cluster, now->run, setting);
}

static uint64_t of_entry(const struct situation *now, enum hardware_item setting) {
  return hardware_number(now->cluster, now->entry, setting);
}

static uint64_t of_host(const struct situation *now, enum hardware_item setting) {
  return hardware_number(now->cluster, hardware_of_host(now->node), setting);
}

static const struct node *node_of(const struct situation *now) {
  return cluster_node(now->cluster, now->node);
}

/* --- times --- */

static uint64_t after(uint64_t time, uint64_t duration) {
  return duration < UPDATING_NEVER - time ? time + duration : UPDATING_NEVER;
}

static uint64_t stop_time(const struct situation *now) {
  return after(of_run(now, HW_RUN_STARTED), of_run(now, HW_RUN_STOP_AFTER));
}

/* The deadline of a phase that begins now. */
static uint64_t deadline_of(const struct situation *now, enum updating_phase phase) {
  switch (phase) {
  case UPDATING_INSTALLING:
    return after(now->time, of_run(now, HW_RUN_INSTALL_TIME));
  case UPDATING_SHUTTING_DOWN:
    return after(now->time, of_run(now, HW_RUN_REBOOT_MINUTES) * MINUTE);
  case UPDATING_BOOTING: /* the limit is for the whole restart */
    return of_run(now, HW_RUN_PHASE_DEADLINE);
  case UPDATING_WAITING_FOR_REPAIR:
    return hardware_is_set(now->cluster, now->run, HW_RUN_REPAIR_MINUTES)
               ? after(now->time, of_run(now, HW_RUN_REPAIR_MINUTES) * MINUTE)
               : UPDATING_NEVER;
  case UPDATING_WAITING_FOR_STORAGE:
  case UPDATING_WAITING_TO_RETRY:
    return after(now->time, RETRY_MINUTES * MINUTE);
  case UPDATING_FAILING_BACK:
    return after(now->time, FAILBACK_MINUTES * MINUTE);
  default:
    return UPDATING_NEVER;
  }
}

uint64_t updating_steps_deadline(const struct cluster *cluster, uint64_t now) {
  struct situation situation = situation_of(cluster, now, WIN32_SUCCESS);
  uint64_t deadline = of_run(&situation, HW_RUN_PHASE_DEADLINE), stop = stop_time(&situation);
  deadline = deadline > now ? deadline : UPDATING_NEVER;
  return stop > now && stop < deadline ? stop : deadline;
}

/* --- requests --- */

bool updating_steps_request(const struct cluster *cluster, struct event *request) {
  struct situation now = situation_of(cluster, 0, WIN32_SUCCESS);
  uint64_t mode = of_run(&now, HW_RUN_PAUSE_MODE);
  *request = (struct event){.kind = EVENT_KIND_COUNT, .subject = now.node};
  if (now.phase == UPDATING_SUSPENDING && mode == UPDATING_SKIPS_DRAIN) {
    request->kind = EVENT_PAUSE_NODE;
  } else if (now.phase == UPDATING_SUSPENDING) { /* CAU-010 */
    request->kind = EVENT_DRAIN_NODE;
    request->argument = CLUSTER_NONE;
    request->value = mode == UPDATING_DRAINS ? PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR : 0;
  } else if (now.phase == UPDATING_ENTERING_MAINTENANCE ||
             now.phase == UPDATING_LEAVING_MAINTENANCE) {
    request->kind = EVENT_SET_STORAGE_MAINTENANCE;
    request->argument = now.phase == UPDATING_ENTERING_MAINTENANCE ? STORAGE_MAINTENANCE_ENABLE : 0;
    request->value = POOL_ALL_DRIVES;
  } else if (now.phase == UPDATING_RESTARTING) {
    request->kind = EVENT_SHUT_DOWN_HOST;
    request->argument = 1;
  } else if (now.phase == UPDATING_RESUMING) {
    request->kind = EVENT_RESUME_NODE;
    request->value = of_run(&now, HW_RUN_FAILBACK);
  }
  return request->kind != EVENT_KIND_COUNT;
}

/* --- guards --- */

static bool guard_ALWAYS(const struct situation *now) {
  (void)now;
  return true;
}

static bool guard_TIME_UP(const struct situation *now) {
  return now->time >= of_run(now, HW_RUN_PHASE_DEADLINE);
}

static bool guard_REFUSED(const struct situation *now) {
  return now->status != WIN32_SUCCESS && now->status != WIN32_IO_PENDING;
}

static bool guard_STOP_FORCED(const struct situation *now) {
  return of_run(now, HW_RUN_STOP) == UPDATING_STOP_FORCED;
}

static bool guard_STOP_WANTED(const struct situation *now) {
  return of_run(now, HW_RUN_STOP) != UPDATING_CONTINUES || now->time >= stop_time(now);
}

static bool guard_CLUSTER_REMOVED(const struct situation *now) {
  return !now->cluster->created;
}

static bool too_many_failed(const struct situation *now) {
  return updating_run_failed_nodes(now->cluster, now->run) > of_run(now, HW_RUN_MAX_FAILED_NODES);
}

static bool guard_RUN_IS_OVER(const struct situation *now) {
  return now->entry == CLUSTER_NONE || too_many_failed(now) || guard_STOP_WANTED(now);
}

static bool guard_NODE_BACK(const struct situation *now) {
  return node_takes_part(now->cluster, now->node);
}

static bool guard_NODE_DOWN(const struct situation *now) {
  return !node_takes_part(now->cluster, now->node);
}

static bool guard_HOST_OFF(const struct situation *now) {
  return !cluster_host(now->cluster, now->node)->powered;
}

static bool guard_NODE_RESUMED(const struct situation *now) {
  return node_of(now)->state == NODE_UP;
}

static bool guard_NO_UPDATES(const struct situation *now) {
  return of_host(now, HW_HOST_UPDATES) == 0;
}

static bool guard_MORE_UPDATES(const struct situation *now) {
  return !guard_NO_UPDATES(now) && of_entry(now, HW_RUN_NODE_FAILURE) == UPDATE_FAILURE_NONE &&
         !guard_STOP_WANTED(now);
}

static bool guard_INSTALL_FAILS(const struct situation *now) {
  return of_host(now, HW_HOST_UPDATES_FAIL) != 0;
}

static bool guard_NEEDS_NO_RESTART(const struct situation *now) {
  return of_host(now, HW_HOST_UPDATES_RESTART) == 0 &&
         of_run(now, HW_RUN_PAUSE_MODE) != UPDATING_FORCES_RESTART;
}

static bool guard_RESTART_COSTS_QUORUM(const struct situation *now) {
  return !guard_NEEDS_NO_RESTART(now) && !quorum_loss_permits(now->cluster, now->node, false);
}

static bool guard_DRAIN_ENDED(const struct situation *now) {
  return node_of(now)->drain != DRAIN_IN_PROGRESS;
}

/* A node forgets its drain status when it restarts, so the roles are counted. */
static bool is_paused_and_empty(const struct situation *now) {
  return node_of(now)->state == NODE_PAUSED && guard_DRAIN_ENDED(now) &&
         !node_drain_left_groups(now->cluster, now->node);
}

static bool guard_DRAINED(const struct situation *now) {
  uint64_t mode = of_run(now, HW_RUN_PAUSE_MODE);
  return is_paused_and_empty(now) || mode == UPDATING_SKIPS_DRAIN ||
         (mode == UPDATING_FORCES_RESTART && guard_DRAIN_ENDED(now));
}

static bool guard_NOT_DRAINED(const struct situation *now) {
  return !guard_DRAINED(now);
}

static bool guard_MAY_RETRY(const struct situation *now) {
  bool has_own_limit = of_entry(now, HW_RUN_NODE_FAILURE) == UPDATE_FAILURE_DRAIN &&
                       hardware_is_set(now->cluster, now->run, HW_RUN_SUSPEND_RETRIES);
  return of_entry(now, HW_RUN_NODE_RETRIES) <
             of_run(now, has_own_limit ? HW_RUN_SUSPEND_RETRIES : HW_RUN_MAX_RETRIES) &&
         !guard_STOP_WANTED(now);
}

static bool guard_PAUSED_BY_RUN(const struct situation *now) {
  return node_of(now)->state == NODE_PAUSED && guard_NODE_BACK(now) &&
         of_entry(now, HW_RUN_NODE_SUSPENDED) != UPDATING_NEVER &&
         of_entry(now, HW_RUN_NODE_WAS_PAUSED) == 0;
}

static bool guard_ROLES_RETURNED(const struct situation *now) {
  if (node_of(now)->arriving > 0)
    return false;
  for (uint32_t i = 0; i < now->cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(now->cluster, i);
    if (group->moving_to == now->node ||
        (group->owner == now->node && group->state == GROUP_PENDING) ||
        (group->move_order != 0 && group->move_destination == now->node))
      return false;
  }
  return true;
}

/* --- guards of Storage Spaces Direct --- */

static bool guard_DEGRADED(const struct situation *now) {
  return now->status == WIN32_CLUSTER_SPACE_DEGRADED;
}

static bool guard_DEGRADED_TOO_LONG(const struct situation *now) {
  uint64_t minutes = hardware_is_set(now->cluster, now->run, HW_RUN_SUSPEND_MINUTES)
                         ? of_run(now, HW_RUN_SUSPEND_MINUTES)
                         : SUSPEND_MINUTES;
  return guard_DEGRADED(now) && of_run(now, HW_RUN_STORAGE_WAIT) >= minutes;
}

/* From 2022 on, the drain has enabled the mode. */
static bool guard_NEEDS_MAINTENANCE(const struct situation *now) {
  return now->cluster->level < LEVEL_WS2022 &&
         pool_drives_in(now->cluster, now->node, POOL_DRIVE_WORKING) != 0;
}

static bool guard_ALREADY_IN_MAINTENANCE(const struct situation *now) {
  return is_paused_and_empty(now) &&
         pool_drives_in(now->cluster, now->node, POOL_DRIVE_MAINTENANCE) != 0 &&
         pool_drives_in(now->cluster, now->node, POOL_DRIVE_WORKING) == 0;
}

static bool guard_MAINTENANCE_BY_RUN(const struct situation *now) {
  return of_entry(now, HW_RUN_NODE_IN_MAINTENANCE) != 0 && guard_NODE_BACK(now);
}

static bool guard_NO_REPAIR_RUNS(const struct situation *now) {
  return !pool_repair_is_running(now->cluster);
}

/* --- actions --- */

/* The run has reserved its rows.  One in a database of 0.3.0 lacks those of its summary, which a
 * full table leaves incomplete. */
struct change_of_run {
  struct cluster *cluster;
  const struct situation *now;
  struct effects *effects;
};

static void put_run(const struct change_of_run *change, enum hardware_item setting,
                    uint64_t value) {
  hardware_set(change->cluster, change->now->run, setting, value, change->effects);
}

static void put_entry(const struct change_of_run *change, enum hardware_item setting,
                      uint64_t value) {
  hardware_set(change->cluster, change->now->entry, setting, value, change->effects);
}

static void action_NOTHING(const struct change_of_run *change) {
  (void)change;
}

static void action_BEGIN_NODE(const struct change_of_run *change) {
  assert(of_entry(change->now, HW_RUN_NODE_STATUS) == UPDATE_WAITING);
  put_entry(change, HW_RUN_NODE_STATUS, UPDATE_IN_PROGRESS);
  put_entry(change, HW_RUN_NODE_BEGAN, change->now->time);
  put_entry(change, HW_RUN_NODE_WAS_PAUSED, node_of(change->now)->stays_paused);
  put_run(change, HW_RUN_STORAGE_WAIT, 0);
}

static void action_NOTE_SUSPENDED(const struct change_of_run *change) {
  if (of_entry(change->now, HW_RUN_NODE_SUSPENDED) == UPDATING_NEVER)
    put_entry(change, HW_RUN_NODE_SUSPENDED, change->now->time);
}

static void action_NOTE_RESUMED(const struct change_of_run *change) {
  put_entry(change, HW_RUN_NODE_RESUMED, change->now->time);
}

static void action_NOTE_MAINTENANCE(const struct change_of_run *change) {
  put_entry(change, HW_RUN_NODE_IN_MAINTENANCE, true);
}

static void action_FORGET_MAINTENANCE(const struct change_of_run *change) {
  put_entry(change, HW_RUN_NODE_IN_MAINTENANCE, false);
}

static void action_COUNT_UPDATES(const struct change_of_run *change) {
  const struct situation *now = change->now;
  put_entry(change, HW_RUN_NODE_INSTALLED,
            (uint32_t)(of_entry(now, HW_RUN_NODE_INSTALLED) + of_host(now, HW_HOST_UPDATES)));
  hardware_set(change->cluster, hardware_of_host(now->node), HW_HOST_UPDATES, 0, change->effects);
}

static void action_COUNT_RETRY(const struct change_of_run *change) {
  put_entry(change, HW_RUN_NODE_RETRIES, of_entry(change->now, HW_RUN_NODE_RETRIES) + 1);
}

static void action_COUNT_WAIT(const struct change_of_run *change) {
  put_run(change, HW_RUN_STORAGE_WAIT, of_run(change->now, HW_RUN_STORAGE_WAIT) + RETRY_MINUTES);
}

static void action_FORGET_FAILURE(const struct change_of_run *change) {
  if (of_entry(change->now, HW_RUN_NODE_FAILURE) == UPDATE_FAILURE_INSTALL)
    put_run(change, HW_RUN_RETRIED_INSTALL, true);
  put_entry(change, HW_RUN_NODE_FAILURE, UPDATE_FAILURE_NONE);
  put_entry(change, HW_RUN_NODE_ERROR_CODE, WIN32_SUCCESS);
}

static enum updating_status status_of_node(const struct situation *now) {
  bool installed = of_entry(now, HW_RUN_NODE_INSTALLED) > 0;
  if (of_entry(now, HW_RUN_NODE_FAILURE) != UPDATE_FAILURE_NONE)
    return installed ? UPDATE_PARTIALLY_FAILED : UPDATE_FAILED;
  return now->phase == UPDATING_RESCANNING && (installed || guard_NO_UPDATES(now))
             ? UPDATE_SUCCEEDED
             : UPDATE_CANCELED;
}

static void action_END_NODE(const struct change_of_run *change) {
  const struct situation *now = change->now;
  assert(of_entry(now, HW_RUN_NODE_STATUS) == UPDATE_IN_PROGRESS);
  put_entry(change, HW_RUN_NODE_STATUS, status_of_node(now));
  put_entry(change, HW_RUN_NODE_ENDED, now->time);
  if (of_entry(now, HW_RUN_NODE_FAILURE) == UPDATE_FAILURE_INSTALL)
    put_entry(change, HW_RUN_NODE_NOT_INSTALLED, of_host(now, HW_HOST_UPDATES));
  put_run(change, HW_RUN_TURN, of_run(now, HW_RUN_TURN) + 1);
}

static enum updating_status status_of_run(const struct situation *now) {
  if (guard_STOP_FORCED(now))
    return UPDATE_CANCELED;
  if (too_many_failed(now) || guard_CLUSTER_REMOVED(now))
    return UPDATE_FAILED;
  if (updating_run_nodes_with(now->cluster, now->run, UPDATE_CANCELED) > 0)
    return UPDATE_CANCELED;
  return updating_run_failed_nodes(now->cluster, now->run) > 0 ? UPDATE_PARTIALLY_FAILED
                                                               : UPDATE_SUCCEEDED;
}

static uint64_t canceled_updates(const struct situation *now) {
  uint64_t count = 0;
  for (struct situation each = {.cluster = now->cluster, .entry = CLUSTER_NONE};
       (each.entry = hardware_next(now->cluster, now->run, HW_RUN_NODE, each.entry)) !=
       CLUSTER_NONE;) {
    each.node = (uint32_t)of_entry(&each, HW_RUN_NODE_HOST);
    if (of_entry(&each, HW_RUN_NODE_STATUS) == UPDATE_CANCELED)
      count += of_host(&each, HW_HOST_UPDATES);
  }
  return count;
}

static void action_END_RUN(const struct change_of_run *change) {
  const struct situation *now = change->now;
  struct cluster *cluster = change->cluster;
  if (of_entry(now, HW_RUN_NODE_STATUS) == UPDATE_IN_PROGRESS)
    action_END_NODE(change);
  for (uint32_t entry = CLUSTER_NONE;
       (entry = hardware_next(cluster, now->run, HW_RUN_NODE, entry)) != CLUSTER_NONE;)
    if (hardware_number(cluster, entry, HW_RUN_NODE_STATUS) == UPDATE_WAITING)
      hardware_set(cluster, entry, HW_RUN_NODE_STATUS, UPDATE_CANCELED, change->effects);
  put_run(change, HW_RUN_CANCELED_UPDATES, canceled_updates(now));
  put_run(change, HW_RUN_STATUS, status_of_run(now));
  assert(of_run(now, HW_RUN_STATUS) != UPDATE_SUCCEEDED ||
         updating_run_nodes_with(cluster, now->run, UPDATE_SUCCEEDED) == of_run(now, HW_RUN_TURN));
}

/* --- the table --- */

enum { UPDATING_ANY = UPDATING_ENDED + 1 };

static const struct updating_step {
  bool (*guard)(const struct situation *now);
  void (*action)(const struct change_of_run *change);
  unsigned from;
  enum updating_phase to;
  enum updating_failure failure;
} steps[] = {
#define STEP(from, guard, to, action, failure)                                                     \
  {guard_##guard, action_##action, UPDATING_##from, UPDATING_##to, UPDATE_FAILURE_##failure},
#include "model/updating/updating_steps.def"
#undef STEP
};

static const struct updating_step *step_for(const struct situation *now) {
  for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++)
    if ((steps[i].from == now->phase || steps[i].from == UPDATING_ANY) && steps[i].guard(now))
      return &steps[i];
  return NULL;
}

bool updating_steps_are_due(const struct cluster *cluster, uint64_t now) {
  struct situation situation = situation_of(cluster, now, WIN32_SUCCESS);
  return step_for(&situation) != NULL;
}

/* A drain that was accepted reports its failure later, in the node. */
static uint32_t error_code(const struct situation *now, enum updating_failure failure) {
  return failure == UPDATE_FAILURE_DRAIN && !guard_REFUSED(now)
             ? node_drain_error_code(now->cluster, now->node)
             : now->status;
}

bool updating_steps_advance(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  if (updating_run_active(cluster) == CLUSTER_NONE || event->value >= UPDATING_NEVER)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  struct situation now = situation_of(cluster, event->value, event->argument);
  struct change_of_run change = {cluster, &now, effects};
  const struct updating_step *step = step_for(&now);
  if (step == NULL) /* -StopAfter is over, in a phase that is not interrupted */
    return true;
  /* What goes wrong while a failed node is released would hide why it failed. */
  if (step->failure != UPDATE_FAILURE_NONE &&
      of_entry(&now, HW_RUN_NODE_STATUS) == UPDATE_IN_PROGRESS &&
      of_entry(&now, HW_RUN_NODE_FAILURE) == UPDATE_FAILURE_NONE) {
    put_entry(&change, HW_RUN_NODE_FAILURE, step->failure);
    put_entry(&change, HW_RUN_NODE_ERROR_CODE, error_code(&now, step->failure));
  }
  step->action(&change);
  put_run(&change, HW_RUN_PHASE_DEADLINE, deadline_of(&now, step->to));
  put_run(&change, HW_RUN_PHASE_BEGAN, now.time);
  put_run(&change, HW_RUN_PHASE, step->to);
  assert(updating_run_is_in_order(cluster, now.run));
  updating_log_step(cluster, now.run, now.entry, now.phase, step->failure, effects);
  if (step->to == UPDATING_ENDED)
    hardware_set(cluster, HARDWARE_CLUSTER, HW_ACTIVE_RUN, CLUSTER_NONE, effects);
  return true;
}
