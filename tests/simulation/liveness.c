#include "tests/simulation/liveness.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/machines/vm_move.h"
#include "model/nodes/quorum_loss.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/storage/pool_drive.h"
#include "model/storage/pool_volume.h"
#include "model/updating/updating_run.h"
#include "sim/requests/world_state.h"
#include "tests/guarantees/accounts.h"
#include "tests/guarantees/drill.h"
#include "tests/guarantees/recovery.h"
#include "tests/simulation/template.h"

static const uint64_t hour = UINT64_C(3600) * 1000000;

struct finding {
  const char *problem; /* NULL: none */
  enum object_kind kind;
  uint32_t index;
};

static const struct cluster *cluster_of(const struct run *run) {
  return world_cluster(run->scenario->world);
}

static bool always(const struct run *run, uint32_t index) {
  (void)run;
  (void)index;
  return true;
}

/* By design, only an administrator ends these: a hang that HangRecoveryAction does not recover, a
 * start with -PreventQuorum, and a second side before 2012 R2 (QRM-021). */
static bool needs_a_restart(const struct run *run, uint32_t node) {
  const struct cluster *side = world_view_of_host(run->scenario->world, node);
  return cluster_host(side, node)->hung ||
         (cluster_node(side, node)->start_options & START_PREVENTS_QUORUM) != 0 ||
         (side != cluster_of(run) && side->level < LEVEL_WS2012R2);
}

static bool is_stopping(const struct run *run, uint32_t node) {
  return cluster_node(world_view_of_host(run->scenario->world, node), node)->stops;
}

static bool has_updating_run(const struct run *run, uint32_t index) {
  (void)index;
  return updating_run_active(cluster_of(run)) != CLUSTER_NONE;
}

static bool has_pool_drives(const struct run *run, uint32_t node) {
  return pool_drive_next(cluster_of(run), &(struct pool_drive){.node = node});
}

static bool is_locked(const struct run *run, uint32_t resource) {
  return cluster_resource(cluster_of(run), resource)->locked;
}

static bool hangs(const struct run *run, uint32_t vm) {
  return cluster_vm(cluster_of(run), vm)->worker_hung;
}

static void heal(struct run *run, bool with_operator) {
  static const struct {
    bool needs_operator;
    enum object_kind kind;
    bool (*applies)(const struct run *run, uint32_t index);
    const char *pattern;
  } rows[] = {
#define FIX(kind, applies, pattern)     {false, OBJECT_##kind, applies, pattern},
#define OPERATE(kind, applies, pattern) {true, OBJECT_##kind, applies, pattern},
#include "tests/simulation/healing.def"
#undef FIX
#undef OPERATE
  };
  for (size_t row = 0; row < sizeof rows / sizeof rows[0]; row++)
    for (uint32_t i = 0; i < cluster_of(run)->count[rows[row].kind]; i++)
      if ((with_operator || !rows[row].needs_operator) &&
          !cluster_is_deleted(cluster_of(run), rows[row].kind, i) && rows[row].applies(run, i))
        template_run_for(run, rows[row].pattern, rows[row].kind, i);
}

static const char *problem_of_node(struct run *run, uint32_t index) {
  enum node_state state = cluster_node(cluster_of(run), index)->state;
  if (has_updating_run(run, index))
    return "an updating run does not end";
  return state == NODE_UP || state == NODE_NONE ? NULL : "a node is not up";
}

static bool is_settled(const struct world *world, uint32_t index) {
  const struct cluster *cluster = world_cluster(world);
  const struct group *group = cluster_group(cluster, index);
  bool retries_without_end = false; /* then dependents wait for as long as their provider fails */
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (!resource_is_online(resource->state) && !resource_is_down(resource->state))
      return false;
    if (resource->wait == WAIT_RETRY &&
        cluster->switches[SWITCH_RETRY_ON_FAILURE] == RETRY_SERIES &&
        !member_set_is_empty(dependency_dependents(cluster, group->resources[i])))
      retries_without_end = true;
    /* If each restart waits for a group set until RestartPeriod is over, they are never used up
     * (FOV-013). */
    if (resource->state == RESOURCE_FAILED && group->waits_for_set)
      retries_without_end = true;
  }
  return (retries_without_end || !group_work_goes_on(cluster, index)) &&
         !group_migrates(cluster, index) && group->move_order == 0 &&
         group->moving_to == CLUSTER_NONE && !group->unmonitored && !group->draining &&
         !group->destroyed;
}

/* A volume whose data is gone for good is tried without end. */
static bool holds_lost_volume(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->resource_count == 1 && pool_has_resource(cluster, group->resources[0]) &&
         !pool_allows(cluster, group->resources[0]);
}

/* The balancer or a periodic retry may be working on the group right now, so it gets some time. */
static const char *problem_of_group(struct run *run, uint32_t index) {
  const struct world *world = run->scenario->world;
  uint64_t deadline = world_now(world) + 2 * hour;
  while (!is_settled(world, index) && world_now(world) < deadline)
    (void)run_line(run, "advance 7min");
  return is_settled(world, index) || holds_lost_volume(world_cluster(world), index)
             ? NULL
             : "a group stays pending or queued";
}

static const char *problem_of_start(struct run *run, uint32_t index) {
  const struct group *group = cluster_group(cluster_of(run), index);
  if (group->state == GROUP_ONLINE || group->resource_count == 0 ||
      holds_lost_volume(cluster_of(run), index))
    return NULL;
  template_run_for(run, "Start-ClusterGroup -Name <each>", OBJECT_GROUP, index);
  bool refused = run->scenario->refused;
  /* An affinity rule may have begun a live migration, during which other resources are offline. */
  if (group_migrates(cluster_of(run), index))
    (void)problem_of_group(run, index);
  group = cluster_group(cluster_of(run), index);
  if (!refused && group->state != GROUP_ONLINE && group->state != GROUP_FAILED &&
      !group->kept_apart && !group->preempted)
    return "a role neither starts nor reports why";
  return problem_of_group(run, index);
}

static const char *problem_of_vm(struct run *run, uint32_t index) {
  return vm_move_is_active(cluster_of(run), index) ? "a move does not end" : NULL;
}

static struct finding find_problem(struct run *run) {
  static const struct {
    enum object_kind kind;
    const char *(*problem_of)(struct run *run, uint32_t index);
  } checks[] = {{OBJECT_NODE, problem_of_node},
                {OBJECT_VM, problem_of_vm},
                {OBJECT_GROUP, problem_of_group},
                {OBJECT_GROUP, problem_of_start}};
  for (size_t check = 0; check < sizeof checks / sizeof checks[0]; check++) {
    enum object_kind kind = checks[check].kind;
    for (uint32_t i = 0; i < cluster_of(run)->count[kind]; i++) {
      if (cluster_is_deleted(cluster_of(run), kind, i))
        continue;
      const char *problem = checks[check].problem_of(run, i);
      if (problem != NULL)
        return (struct finding){problem, kind, i};
    }
  }
  return (struct finding){.problem = NULL};
}

static uint32_t faults_waiting_for_a_migration(const struct run *run) {
  const struct engine *engine = run->scenario->world->engine;
  uint32_t count = 0;
  for (uint32_t i = 0; i < engine->fault_count; i++)
    count += engine->faults[i].waiting;
  return count;
}

/* No command cancels a fault that waits for a migration. If one happens, heal again. */
static void check_with_operator(struct run *run) {
  for (;;) {
    uint32_t waiting = faults_waiting_for_a_migration(run);
    heal(run, true);
    struct finding finding = find_problem(run);
    if (finding.problem == NULL)
      return;
    if (waiting == faults_waiting_for_a_migration(run))
      run_fail("liveness: %s\n%s", finding.problem,
               cluster_name(cluster_of(run), finding.kind, finding.index));
  }
}

void liveness_check(struct run *run) {
  if (run->scenario->world == NULL || !cluster_of(run)->created)
    return; /* the shrinker has removed New-Cluster */
  (void)run_line(run, LIVENESS_MARKER);
  /* A script that is repeated or shortened must make the same choices from here on. */
  run->draws = UINT32_MAX;
  run->focus = 0;
  bool faults_can_end = faults_waiting_for_a_migration(run) == 0;
  if (faults_can_end && run->guaranteed) {
    heal(run, false);
    recovery_check(run);
  }
  check_with_operator(run);
  if (faults_can_end) {
    drills_run(run);
    accounts_undo_everything(run);
  }
}
