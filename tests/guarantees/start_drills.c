/* Days on which everything stops and starts again: the whole cluster, or the storage of a VM. */
#include "model/nodes/node.h"
#include "model/properties/property_number.h"
#include "model/state/node_set.h"
#include "model/storage/pool.h"
#include "tests/guarantees/conditions.h"
#include "tests/guarantees/drill.h"
#include "tests/guarantees/memory_sums.h"
#include "tests/guarantees/time_limits.h"
#include "tests/simulation/template.h"

/* Runs the template for every node, in a random order and at random times within `seconds`. */
static void on_all_nodes(struct drill *drill, const char *pattern, uint32_t seconds) {
  uint64_t left = nodes_in_cluster(drill->cluster);
  uint32_t gaps = node_set_count(left) - 1;
  assert(gaps > 0); /* drills need a healthy cluster, which has at least two nodes */
  uint32_t longest_gap = seconds * 1000 / gaps;
  while (left != 0) {
    uint32_t node = run_random(drill->run, drill->cluster->count[OBJECT_NODE]);
    if (!node_set_has(left, node))
      continue;
    left &= ~node_set_of(node);
    template_run_for(drill->run, pattern, OBJECT_NODE, node);
    if (left != 0)
      drill_advance(drill, run_random(drill->run, longest_gap + 1) * UINT64_C(1000));
  }
}

static uint64_t wait_delay(const struct drill *drill) {
  return property_in_force(drill->cluster, SCHEMA_CLUSTER_CLUSTER_GROUP_WAIT_DELAY) * ONE_SECOND;
}

/* Returns whether the nodes were all started within ClusterGroupWaitDelay. */
static bool start_nodes(struct drill *drill, const char *pattern) {
  static const uint32_t spreads[] = {0, 15, 60, 180, 1800};
  uint64_t first = world_now(drill->world);
  on_all_nodes(drill, pattern, spreads[run_random(drill->run, sizeof spreads / sizeof spreads[0])]);
  return world_now(drill->world) - first < wait_delay(drill);
}

/* Call this when the last node has been started.  If nodes were late, a VM may be in the middle of
 * a failed start, or be saved for one with a higher priority. */
static void expect_start(struct drill *drill, uint64_t stopped_at, bool in_time) {
  const struct world *world = drill->world;
  uint64_t limit =
      world_now(world) - stopped_at + world_timing(world, "join") + wait_delay(drill) +
      (in_time ? time_to_start(world) : time_to_give_up(world) + time_to_move_offline(world));
  (void)run_line(drill->run, "advance 2h");
  drill_expect_running(drill, GUARANTEE_CLUSTER_STARTS, "a VM does not run");
  drill_expect_outages_within(drill, GUARANTEE_CLUSTER_STARTS, limit);
  if (in_time)
    drill_expect_no_failed_vm(drill, GUARANTEE_CLUSTER_STARTS);
}

/* Before 2012, no role waits for its node, and one that finds no memory uses up its failovers. */
static bool has_memory_to_start(const struct cluster *cluster) {
  return cluster->level >= LEVEL_WS2012 ? capacity_allows_start(cluster)
                                        : all_vms_fit(cluster, ALL_MEMORY);
}

/* A host cannot return before its crash would have been noticed. */
static void stay_off(struct drill *drill) {
  drill_advance(drill, time_to_miss_a_node(drill->world));
  template_run(drill->run, "advance {1s|3min|30min}");
}

static bool may_move_first(struct drill *drill) {
  bool moved = run_random(drill->run, 4) != 0 && drill_move_role(drill);
  drill_forget_incidents(drill);
  return moved;
}

bool drill_cluster_restart(struct drill *drill) {
  enum { START_CLUSTER, START_EACH_NODE, POWER_EACH_HOST, WAYS };
  if (!has_memory_to_start(drill->cluster))
    return false;
  bool moved = may_move_first(drill), in_time = wait_delay(drill) != 0;
  uint64_t stopped_at = world_now(drill->world);
  uint32_t way = run_random(drill->run, WAYS);
  bool is_quiet = world_is_idle(drill->world);
  template_run(drill->run, "Stop-Cluster -Force\nadvance <duration>");
  if (is_quiet) /* the stop would cancel a move of the load balancer */
    drill_expect_clean_log(drill, true);
  if (way == START_CLUSTER) {
    (void)run_line(drill->run, "Start-Cluster");
  } else if (way == START_EACH_NODE) {
    in_time = start_nodes(drill, "Start-ClusterNode <each> -Wait 0");
  } else {
    on_all_nodes(drill, "fault host <each> crash", 0);
    stay_off(drill);
    in_time = start_nodes(drill, "fault host <each> return");
  }
  expect_start(drill, stopped_at, in_time);
  if (moved && in_time)
    drill_expect_host(drill, GUARANTEE_SAME_OWNERS, drill->vm, drill->other);
  return true;
}

/* The hosts lose power at once, or one by one as their batteries run out.  They may be shut down
 * first. */
bool drill_power_cut(struct drill *drill) {
  static const uint32_t spreads[] = {0, 0, 4, 90};
  if (!has_memory_to_start(drill->cluster))
    return false;
  uint32_t spread = spreads[run_random(drill->run, sizeof spreads / sizeof spreads[0])];
  if (drill->cluster->quarantine_threshold == 1) /* the first node to fail would be locked out */
    spread = 0;
  bool moved = may_move_first(drill);
  uint64_t stopped_at = world_now(drill->world);
  bool is_orderly = run_random(drill->run, 3) == 0;
  if (is_orderly) {
    on_all_nodes(drill, "shutdown <each>", spread * 10);
    (void)run_line(drill->run, "advance 3h");
  } else {
    on_all_nodes(drill, "fault host <each> crash", spread);
  }
  stay_off(drill);
  for (uint32_t i = 0; i < SESSION_VMS_MAX; i++) /* the last hosts could not run all VMs */
    drill->run->history.incidents.failed[i] = false;
  bool in_time = start_nodes(drill, "fault host <each> return");
  expect_start(drill, stopped_at, in_time);
  drill_expect_local_vms(drill, drill->node);
  /* VMs fail over when a pool loses its drives one by one, and that changes their DefaultOwner. */
  if (moved && in_time && ((spread == 0 && !is_orderly) || !pool_exists(drill->cluster)))
    drill_expect_host(drill, GUARANTEE_SAME_OWNERS, drill->vm, drill->other);
  return true;
}

/* The VM's role is started while its volume is offline, and again while the volume is starting. */
bool drill_start_without_volume(struct drill *drill) {
  const struct cluster *cluster = drill->cluster;
  const struct vm *vm = cluster_vm(cluster, drill->vm);
  struct run *run = drill->run;
  if (vm->volume == CLUSTER_NONE || !capacity_allows_start(cluster) ||
      cluster_group(cluster, vm->group)->resource_count != 2 ||
      !needs_configuration(cluster, drill->vm))
    return false;
  template_run_for(run, "Stop-ClusterGroup <each>", OBJECT_GROUP, vm->group);
  if (!run->accepted) /* the load balancer is moving it */
    return true;
  template_run_for(run, "Stop-ClusterResource <each>", OBJECT_RESOURCE, vm->volume);
  template_run_for(run, "Start-ClusterGroup <each> -Wait 0", OBJECT_GROUP, vm->group);
  drill_advance(drill, time_to_start(drill->world));
  guarantee_check(run, GUARANTEE_START_AWAITS_DISK,
                  cluster_resource(cluster, vm->configuration)->state == RESOURCE_FAILED,
                  "a configuration does not fail without its volume", OBJECT_VM, drill->vm);
  template_run_for(run, "Stop-ClusterGroup <each>", OBJECT_GROUP, vm->group);
  drill_forget_incidents(drill);
  template_run_for(run, "provider <each> online=45s\nStart-ClusterResource <each> -Wait 0",
                   OBJECT_RESOURCE, vm->volume);
  bool has_room = capacity_left_for(cluster, drill->vm, vm->host) >= vm->memory;
  template_run_for(run, "Start-ClusterGroup <each> -Wait 0", OBJECT_GROUP, vm->group);
  drill_advance(drill, 45 * ONE_SECOND + time_to_start(drill->world));
  if (has_room)
    guarantee_check(run, GUARANTEE_START_AWAITS_DISK,
                    vm->state == VM_ENABLED && !run->history.incidents.failed[drill->vm],
                    "a VM does not wait for its volume", OBJECT_VM, drill->vm);
  /* The limits of later drills assume these times, and the command sets both. */
  template_run_for(run, "provider <each> online=1s offline=1s", OBJECT_RESOURCE, vm->volume);
  return true;
}
