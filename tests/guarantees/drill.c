#include "tests/guarantees/drill.h"
#include "model/groups/group_move.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/automatic_action.h"
#include "model/machines/compatibility.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/reports/event_log.h"
#include "model/state/node_set.h"
#include "tests/guarantees/conditions.h"
#include "tests/guarantees/memory_sums.h"
#include "tests/guarantees/time_limits.h"
#include "tests/simulation/template.h"

enum { DRILLS_PER_SESSION = 4, ATTEMPTS_AS_FOUND = 3, ATTEMPTS_MAX = 10 };

static bool (*const drills[])(struct drill *drill) = {
#define DRILL(function) function,
#include "tests/guarantees/drills.def"
#undef DRILL
};

static bool is_unrestricted(const struct drill *drill, uint32_t vm) {
  uint32_t group = cluster_vm(drill->cluster, vm)->group;
  return is_clustered(drill->cluster, vm) && may_run_anywhere(drill->cluster, group) &&
         starts_by_itself(drill->cluster, group) &&
         drill->run->history.intents[vm] != INTENT_OVERRIDDEN;
}

void drill_advance(struct drill *drill, uint64_t microseconds) {
  if (microseconds >= 1000)
    (void)guarantee_say(drill->run, "advance %llums", (unsigned long long)microseconds / 1000);
}

void drill_forget_incidents(struct drill *drill) {
  uint64_t oldest = 0;
  drill->run->history.incidents = (struct incidents){.left = 0};
  world_log_range(drill->world, &oldest, &drill->log_begin);
}

/* Returns false if no VM runs that a drill could use. */
static bool begin(struct drill *drill, struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  uint32_t candidates = 0;
  *drill = (struct drill){.run = run, .world = run->scenario->world, .cluster = cluster};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    drill->ran[i] = vm->state == VM_ENABLED;
    drill->hosts[i] = vm->host;
    drill->migrates_live[i] = drill->ran[i] && is_clustered(cluster, i) &&
                              group_move_type_of(cluster, vm->group).live &&
                              can_migrate_anywhere(cluster, i);
    if (drill->ran[i] && is_unrestricted(drill, i) && run_random(run, ++candidates) == 0)
      drill->vm = i;
  }
  if (candidates == 0)
    return false;
  drill->node = drill->hosts[drill->vm];
  do
    drill->other = run_random(run, cluster->count[OBJECT_NODE]);
  while (drill->other == drill->node || cluster_node(cluster, drill->other)->state != NODE_UP);
  drill->vm_name = cluster_name(cluster, OBJECT_VM, drill->vm);
  drill->role_name = cluster_name(cluster, OBJECT_GROUP, cluster_vm(cluster, drill->vm)->group);
  drill->node_name = cluster_name(cluster, OBJECT_NODE, drill->node);
  drill->other_name = cluster_name(cluster, OBJECT_NODE, drill->other);
  drill_forget_incidents(drill);
  return true;
}

static void for_each(struct run *run, enum object_kind kind, const char *pattern) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    if (!cluster_is_deleted(cluster, kind, i))
      template_run_for(run, pattern, kind, i);
}

static void lift_restrictions(struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  (void)run_line(run, "(Get-Cluster).ClusterEnforcedAntiAffinity = 0");
  for_each(run, OBJECT_AFFINITY_RULE, "Set-ClusterAffinityRule -Name <each> -Enabled 0");
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    const struct resource *resource = cluster_resource(cluster, i);
    if (!resource->deleted && resource->possible_owners != UINT64_MAX)
      template_run_for(run, "Set-ClusterOwnerNode -Resource <each> -Owners <hosts>",
                       OBJECT_RESOURCE, i);
    if (!resource->deleted && resource->maintenance != 0)
      template_run_for(run, "Resume-ClusterResource <each>", OBJECT_RESOURCE, i);
  }
}

/* Stops the largest VMs until the cluster can lose any node, so that more drills can run.  A few
 * drills need all VMs to fit on one node. */
static void make_room(struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  bool tried[SESSION_VMS_MAX] = {false}, on_one_node = run_random(run, 2) == 0;
  for (uint32_t left = cluster->count[OBJECT_VM];
       left > 0 &&
       !(on_one_node ? all_vms_fit(cluster, ALL_MEMORY) : capacity_allows_any_loss(cluster));
       left--) {
    uint32_t largest = CLUSTER_NONE;
    for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
      if (!tried[i] && (largest == CLUSTER_NONE ||
                        cluster_vm(cluster, i)->memory > cluster_vm(cluster, largest)->memory))
        largest = i;
    tried[largest] = true;
    template_run_for(run, "{Stop-ClusterGroup <each>|Stop-VM <each> -TurnOff}", OBJECT_VM, largest);
  }
}

static void stop_failed_roles(struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (!cluster_group(cluster, i)->deleted && cluster_group(cluster, i)->state == GROUP_FAILED)
      template_run_for(run, "Stop-ClusterGroup <each>", OBJECT_GROUP, i);
}

void drills_run(struct run *run) {
  const struct world *world = run->scenario->world;
  unsigned done = 0;
  if (!run->guaranteed)
    return;
  if (run_random(run, 4) != 0)
    lift_restrictions(run);
  stop_failed_roles(run);
  for (unsigned attempt = 0; attempt < ATTEMPTS_MAX && done < DRILLS_PER_SESSION; attempt++) {
    struct drill drill;
    if (attempt == ATTEMPTS_AS_FOUND || (attempt == 0 && !is_healthy(world)))
      make_room(run);
    /* Two hours end the periods in which earlier failures count towards a quarantine. */
    template_run(run, "{||<stop_vm>\nadvance 10min\n{|<start_vm>|<start_vm>}\n}advance 2h");
    if (!is_healthy(world) || !infrastructure_is_unrestricted(world_cluster(world)))
      return;
    if (begin(&drill, run))
      done += drills[run_random(run, sizeof drills / sizeof drills[0])](&drill);
  }
}

void drill_expect_running(struct drill *drill, enum guarantee guarantee, const char *problem) {
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i] && is_unrestricted(drill, i))
      guarantee_check(drill->run, guarantee, cluster_vm(drill->cluster, i)->state == VM_ENABLED,
                      problem, OBJECT_VM, i);
}

/* A failback window may open during any drill, and then stops a VM that does not move live. */
static uint64_t time_to_fail_back(const struct drill *drill, uint32_t vm) {
  const struct group *role = cluster_group(drill->cluster, cluster_vm(drill->cluster, vm)->group);
  bool has_window = role->failback_start != UINT32_MAX && role->failback_end != UINT32_MAX;
  return role->auto_failback && has_window && !drill->migrates_live[vm]
             ? time_to_move_offline(drill->world)
             : 0;
}

void drill_expect_outages_within(struct drill *drill, enum guarantee guarantee, uint64_t limit) {
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i] && is_unrestricted(drill, i))
      guarantee_check(drill->run, guarantee,
                      drill->run->history.incidents.longest_outage[i] <=
                          limit + time_to_fail_back(drill, i),
                      "a VM was down for too long", OBJECT_VM, i);
}

void drill_expect_no_failed_vm(struct drill *drill, enum guarantee guarantee) {
  /* A VM that only some nodes can run may need the very memory that another one was given. */
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i] && is_clustered(drill->cluster, i) &&
        !may_run_anywhere(drill->cluster, cluster_vm(drill->cluster, i)->group) &&
        !all_vms_fit(drill->cluster, ALL_MEMORY))
      return;
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i] && is_unrestricted(drill, i))
      guarantee_check(drill->run, guarantee, !drill->run->history.incidents.failed[i],
                      "a VM was Failed on the way", OBJECT_VM, i);
}

void drill_expect_clean_log(struct drill *drill, bool no_error) {
  uint64_t oldest = 0, end = 0;
  world_log_range(drill->world, &oldest, &end);
  for (uint64_t i = oldest > drill->log_begin ? oldest : drill->log_begin; i < end; i++) {
    struct logged entry = world_log_line(drill->world, i).logged;
    bool has_failed = entry.id == LOG_ID_DRAIN_MOVE_FAILED || entry.id == LOG_ID_DRAIN_FAILED ||
                      entry.id == LOG_ID_RESOURCE_FAILED;
    bool is_error = no_error && entry.writers != 0 && event_log_level(entry.id) <= LOG_ERROR;
    guarantee_check(drill->run, GUARANTEE_PLANNED_IS_CLEAN, !has_failed && !is_error,
                    has_failed ? "a drain or a resource fails" : "an error is logged",
                    event_log_subject(entry.id), entry.subject);
  }
}

void drill_expect_uninterrupted(struct drill *drill, enum guarantee guarantee, uint32_t vm) {
  const struct incidents *incidents = &drill->run->history.incidents;
  uint64_t failback = time_to_fail_back(drill, vm);
  bool may_have_failed_back = failback > 0 && incidents->longest_outage[vm] <= failback &&
                              cluster_vm(drill->cluster, vm)->state == VM_ENABLED;
  guarantee_check(drill->run, guarantee, !incidents->interrupted[vm] || may_have_failed_back,
                  "a VM was interrupted", OBJECT_VM, vm);
}

/* A cluster disk is not there yet when the host starts its own VMs. */
void drill_expect_local_vms(struct drill *drill, uint32_t host) {
  const struct cluster *cluster = drill->cluster;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (drill->ran[i] && vm->group == CLUSTER_NONE && vm->host == host &&
        automatic_start_action(cluster, i) != AUTOMATIC_NOTHING &&
        !uses_shared_volume(cluster, i) && vm_disks_next(cluster, i, 0) == CLUSTER_NONE &&
        compatibility_of_host(cluster, i, host) == 0)
      guarantee_check(drill->run, GUARANTEE_LOCAL_VM_RETURNS, vm->state == VM_ENABLED,
                      "a VM has not started with its host", OBJECT_VM, i);
  }
}

void drill_expect_host(struct drill *drill, enum guarantee guarantee, uint32_t index,
                       uint32_t node) {
  const struct cluster *cluster = drill->cluster;
  const struct vm *vm = cluster_vm(cluster, index);
  /* Only a role that was created for a VM has a DefaultOwner, and anti-affinity outranks it. */
  if (guarantee == GUARANTEE_SAME_OWNERS &&
      (cluster_group(cluster, vm->group)->type != GROUP_TYPE_VIRTUAL_MACHINE ||
       node_set_has(anti_affinity_nodes(cluster, vm->group), node)))
    return;
  if (is_below_balancing(cluster) && is_unrestricted(drill, index) && !vm->adapter_lost &&
      placement_preferred(cluster_group(cluster, vm->group), 0) == CLUSTER_NONE)
    guarantee_check(drill->run, guarantee, vm->host == node, "a VM is on another node", OBJECT_VM,
                    index);
}

bool drill_move_role(struct drill *drill) {
  static const char *const types[] = {"Quick", "Shutdown", "ShutdownForce", "TurnOff", "Live"};
  if (capacity_left_for(drill->cluster, drill->vm, drill->other) <
      capacity_peak_of(drill->cluster, drill->vm))
    return false;
  uint32_t way = run_random(drill->run, sizeof types / sizeof types[0] + 1);
  if (way < sizeof types / sizeof types[0])
    (void)guarantee_say(drill->run,
                        "Move-ClusterVirtualMachineRole \"%s\" -Node %s -MigrationType %s",
                        drill->role_name, drill->other_name, types[way]);
  else
    (void)guarantee_say(drill->run, "Move-ClusterGroup \"%s\" -Node %s", drill->role_name,
                        drill->other_name);
  (void)run_line(drill->run, "advance 1h");
  return cluster_vm(drill->cluster, drill->vm)->host == drill->other;
}
