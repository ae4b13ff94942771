/* What an administrator does on purpose: patching, moving roles, and stopping the cluster. */
#include "model/groups/group_move.h"
#include "model/nodes/node.h"
#include "model/properties/property_number.h"
#include "model/state/node_set.h"
#include "model/storage/pool_health.h"
#include "model/updating/updating_run.h"
#include "tests/guarantees/conditions.h"
#include "tests/guarantees/drill.h"
#include "tests/guarantees/memory_sums.h"
#include "tests/guarantees/time_limits.h"
#include "tests/simulation/template.h"

/* A VM with dynamic memory may have less than it needs to start beside the others of its node. */
static bool can_fail_back_offline(const struct cluster *cluster, uint32_t vm) {
  uint64_t home = node_set_of(cluster_vm(cluster, vm)->host);
  return capacity_peak_of(cluster, vm) == cluster_vm(cluster, vm)->memory ||
         capacity_fits_in_every_order(cluster, home, home);
}

/* Every role can leave every node, and any one node can be stopped. */
static bool can_be_patched(const struct drill *drill) {
  const struct cluster *cluster = drill->cluster;
  if (cluster->level < LEVEL_WS2012)
    return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (!cluster_group(cluster, i)->deleted && !may_run_anywhere(cluster, i))
      return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i] && is_clustered(cluster, i) && !drill->migrates_live[i] &&
        (group_move_type_of(cluster, cluster_vm(cluster, i)->group).live ||
         !can_fail_back_offline(cluster, i)))
      return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state != NODE_NONE && !majority_survives_stop(cluster, i))
      return false;
  return true;
}

static void expect_no_outage(struct drill *drill, enum guarantee guarantee) {
  drill_expect_running(drill, guarantee, "a VM does not run afterwards");
  drill_expect_outages_within(drill, guarantee, time_to_move_offline(drill->world));
  drill_expect_clean_log(drill, false);
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->migrates_live[i])
      drill_expect_uninterrupted(drill, guarantee, i);
  guarantee_check(drill->run, guarantee, !drill->run->history.incidents.quorum_was_lost,
                  "quorum was lost", OBJECT_CLUSTER, 0);
}

static void expect_roles_back(struct drill *drill) {
  for (uint32_t i = 0; i < drill->cluster->count[OBJECT_VM]; i++)
    if (drill->ran[i])
      drill_expect_host(drill, GUARANTEE_ROLES_RETURN, i, drill->hosts[i]);
}

static void patch_step(struct drill *drill, const char *command, uint32_t node) {
  template_run_for(drill->run, command, OBJECT_NODE, node);
  guarantee_check(drill->run, GUARANTEE_PATCH_PROCEDURE, drill->run->accepted, command, OBJECT_NODE,
                  node);
}

static void patch_node(struct drill *drill, uint32_t node, bool fails_back) {
  const struct cluster *cluster = drill->cluster;
  bool by_hand =
      pool_drive_next(cluster, &(struct pool_drive){.node = node}) && cluster->level < LEVEL_WS2022;
  patch_step(drill, "Suspend-ClusterNode <each> -Drain -Wait", node);
  guarantee_check(drill->run, GUARANTEE_PATCH_PROCEDURE,
                  cluster_node(cluster, node)->drain == DRAIN_COMPLETED, "a drain fails",
                  OBJECT_NODE, node);
  if (by_hand)
    patch_step(drill, "Get-StorageScaleUnit <each> | Enable-StorageMaintenanceMode", node);
  patch_step(drill, "Restart-Computer <each> -Force -Wait", node);
  if (by_hand)
    patch_step(drill, "Get-StorageScaleUnit <each> | Disable-StorageMaintenanceMode", node);
  patch_step(drill,
             fails_back ? "Resume-ClusterNode <each> -Failback Immediate\nawait quiet within 1d"
                        : "Resume-ClusterNode <each>",
             node);
  if (pool_exists(cluster))
    patch_step(drill, "await repaired within 7d", node);
}

/* If the VMs do not fit in every order, the drain is left to the guarantee `memory-is-found`. */
bool drill_drain(struct drill *drill) {
  bool fits = capacity_allows_loss_of(drill->cluster, drill->node);
  if (!can_be_patched(drill))
    return false;
  template_run_for(drill->run,
                   "Suspend-ClusterNode <each> -Drain -Wait\n"
                   "Resume-ClusterNode <each>{| -Failback Immediate}\nadvance 1h",
                   OBJECT_NODE, drill->node);
  if (fits)
    expect_no_outage(drill, GUARANTEE_PLANNED_IS_CLEAN);
  return true;
}

bool drill_patch_procedure(struct drill *drill) {
  bool fails_back = run_random(drill->run, 2) == 0;
  if (!can_be_patched(drill) || !capacity_allows_any_loss(drill->cluster))
    return false;
  for (uint64_t left = nodes_in_cluster(drill->cluster); left != 0; left &= left - 1)
    patch_node(drill, node_set_first(left), fails_back);
  (void)run_line(drill->run, "advance 1h");
  expect_no_outage(drill, GUARANTEE_PATCH_PROCEDURE);
  if (fails_back)
    expect_roles_back(drill);
  return true;
}

bool drill_updating_run(struct drill *drill) {
  const struct cluster *cluster = drill->cluster;
  if (!can_be_patched(drill) || !capacity_allows_any_loss(drill->cluster))
    return false;
  /* A host that takes longer to restart than RebootTimeoutMinutes fails by design. */
  template_run(drill->run, "updates * 1\nInvoke-CauRun -Force -RebootTimeoutMinutes 180");
  uint32_t last = updating_run_by_number(cluster, updating_run_count(cluster));
  guarantee_check(drill->run, GUARANTEE_UPDATING_RUN,
                  last != CLUSTER_NONE &&
                      updating_run_nodes_with(cluster, last, UPDATE_SUCCEEDED) ==
                          node_set_count(nodes_in_cluster(cluster)),
                  "a node was not updated", OBJECT_CLUSTER, 0);
  (void)run_line(drill->run, "advance 1h");
  expect_no_outage(drill, GUARANTEE_UPDATING_RUN);
  expect_roles_back(drill);
  return true;
}

bool drill_restart_without_drain(struct drill *drill) {
  if (!can_be_patched(drill) || !capacity_allows_loss_of(drill->cluster, drill->node) ||
      property_in_force(drill->cluster, SCHEMA_CLUSTER_DRAIN_ON_SHUTDOWN) == 0)
    return false;
  template_run_for(drill->run,
                   "{Restart-Computer <each> -Force -Wait|shutdown <each> restart wait"
                   "|Stop-ClusterNode <each>\nadvance 10min\nStart-ClusterNode <each>"
                   "|Restart-Service ClusSvc -ComputerName <each>}\nadvance 1h",
                   OBJECT_NODE, drill->node);
  expect_no_outage(drill, GUARANTEE_SHUTDOWN_DRAINS);
  drill_expect_local_vms(drill, drill->node);
  return true;
}

bool drill_move(struct drill *drill) {
  (void)drill_move_role(drill);
  drill_expect_running(drill, GUARANTEE_VM_RUNS_AGAIN, "a VM does not run after a move");
  drill_expect_outages_within(drill, GUARANTEE_VM_RUNS_AGAIN, time_to_move_offline(drill->world));
  return true;
}

/* With dynamic quorum, nodes can be shut down one after the other, down to the last one. */
bool drill_stop_one_by_one(struct drill *drill) {
  const struct cluster *cluster = drill->cluster;
  struct property_holder last = {CONTROL_OBJECT_NODE, drill->other};
  if (pool_exists(cluster) || property_in_force(cluster, SCHEMA_CLUSTER_DYNAMIC_QUORUM) == 0 ||
      property_configured(cluster, last, SCHEMA_NODE_NODE_WEIGHT) == 0)
    return false;
  bool fits = all_vms_fit(cluster, ALL_MEMORY);
  uint64_t stopped = nodes_in_cluster(cluster) & ~node_set_of(drill->other);
  for (uint64_t left = stopped; left != 0; left &= left - 1)
    template_run_for(drill->run, "Stop-ClusterNode <each>\nadvance 20min", OBJECT_NODE,
                     node_set_first(left));
  guarantee_check(drill->run, GUARANTEE_QUORUM_SURVIVES,
                  !drill->run->history.incidents.quorum_was_lost &&
                      nodes_taking_part(cluster) == node_set_of(drill->other),
                  "the last node does not run alone", OBJECT_NODE, drill->other);
  if (fits) {
    drill_expect_running(drill, GUARANTEE_VM_RUNS_AGAIN, "a VM does not run on the last node");
    drill_expect_outages_within(drill, GUARANTEE_VM_RUNS_AGAIN, time_to_move_offline(drill->world));
  }
  template_run(drill->run, "Start-Cluster\nadvance 1h");
  if (capacity_allows_start(cluster) && cluster->level >= LEVEL_WS2012)
    drill_expect_running(drill, GUARANTEE_VM_RUNS_AGAIN,
                         "a VM does not run when the nodes are back");
  return true;
}
