/* Move-VMStorage and Move-VM. */
#include "model/machines/migration_cause.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move_checks.h"
#include "model/reports/describe.h"
#include "sim/requests/default_folder.h"
#include "sim/requests/world_moves.h"
#include "sim/scenario/cmdlets/hyperv/move_destinations.h"
#include "sim/scenario/reading/scenario_wait.h"

enum { WAIT_DAYS = 30 };

static bool refuse_move(struct cmdlet *cmdlet, uint32_t status, const char *state) {
  cmdlet_error(cmdlet, status, "The operation on '%s' failed: it is %s.",
               cmdlet_value(cmdlet, "Name"), state);
  return false;
}

static uint64_t next_in_queue(const struct cluster *cluster) {
  uint64_t next = 0;
  for (struct vm_move move = {.device = CLUSTER_NONE}; vm_move_next(cluster, &move);)
    if (hardware_number(cluster, move.device, HW_MOVE_ORDER) >= next)
      next = hardware_number(cluster, move.device, HW_MOVE_ORDER) + 1;
  return next;
}

static bool request(struct cmdlet *cmdlet, struct vm_move move, bool with_storage) {
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, move.vm);
  bool runs = virtual_machine_has_partition(cluster_vm(cluster, move.vm)->state);
  uint32_t owner = hardware_of_vm(move.vm);
  struct hardware_edit edit;
  if (vm_move_is_active(cluster, move.vm) ||
      vm_migration_active(cluster_vm(cluster, move.vm)->migration.phase))
    return refuse_move(cmdlet, WIN32_INVALID_STATE, "migrating");
  hardware_edit_begin(&edit, move.vm);
  hardware_edit_set(&edit, owner, HW_VM_MOVE_FAILURE, MOVE_FAILURE_INTERRUPTED); /* until it ends */
  hardware_edit_set(&edit, owner, HW_VM_MOVE_CHANGES_HOST, move.destination != move.source);
  move.device = hardware_edit_add(&edit, owner, HW_MOVE);
  hardware_edit_set(&edit, move.device, HW_MOVE_SOURCE, move.source);
  hardware_edit_set(&edit, move.device, HW_MOVE_DESTINATION, move.destination);
  hardware_edit_set(&edit, move.device, HW_MOVE_ORDER, next_in_queue(cluster));
  hardware_edit_set(&edit, move.device, HW_MOVE_RUNNING, runs);
  hardware_edit_set(&edit, move.device, HW_MOVE_REMOTE,
                    runs && cmdlet_argument(cmdlet, "ComputerName") != NULL);
  if (with_storage && !move_destinations_add(cmdlet, &edit, &move))
    return false;
  if (with_storage)
    default_folder_expect_move(cmdlet->scenario->world, move.vm, move.destination);
  return cmdlet_apply_edit(cmdlet, &edit, NULL);
}

static bool has_ended(const struct world *world, void *vm) {
  return !vm_move_is_active(world_cluster(world), *(const uint32_t *)vm);
}

static void wait_for_result(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const char *name = cmdlet_value(cmdlet, "Name");
  uint32_t vm = cluster_find(world_cluster(scenario->world), OBJECT_VM, name);
  uint64_t deadline = scenario->started_at + UINT64_C(86400000000) * WAIT_DAYS;
  bool ended = true;
  if (vm == CLUSTER_NONE || (cmdlet_argument(cmdlet, "AsJob") == NULL &&
                             !scenario_wait(scenario, deadline, has_ended, &vm, &ended)))
    return;
  struct move_report report = world_report_move(scenario->world, vm);
  if (!ended)
    scenario_warn(scenario, "'%s' is still moving after %d days.", name, WAIT_DAYS);
  else if (report.error[0] != '\0')
    cmdlet_error(cmdlet, report.status, "%s", report.error);
}

/* Begins a move of the named VM that stays on its host. */
static bool find_vm(struct cmdlet *cmdlet, struct vm_move *move) {
  *move = (struct vm_move){.device = CLUSTER_NONE, .vm = cmdlet_vm(cmdlet)};
  if (move->vm == CLUSTER_NONE)
    return false;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, move->vm);
  move->source = move->destination = cluster_vm(cluster, move->vm)->host;
  if (cmdlet_names(cmdlet_computers(cmdlet), cluster_name(cluster, OBJECT_NODE, move->source)))
    return true;
  cmdlet_no_vm(cmdlet, cmdlet_value(cmdlet, "Name"));
  return false;
}

void cmdlet_move_vm_storage(struct cmdlet *cmdlet) {
  struct vm_move move;
  if (!move_destinations_given(cmdlet))
    (void)cmdlet_required(cmdlet, "DestinationStoragePath");
  else if (cmdlet->scenario->issued || (find_vm(cmdlet, &move) && request(cmdlet, move, true)))
    wait_for_result(cmdlet);
}

/* Returns whether there is a move to wait for. */
static bool move_to_host(struct cmdlet *cmdlet, struct vm_move move) {
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, move.vm);
  const struct vm *vm = cluster_vm(cluster, move.vm);
  bool with_storage =
      cmdlet_argument(cmdlet, "IncludeStorage") != NULL || move_destinations_given(cmdlet);
  bool runs = virtual_machine_has_partition(vm->state);
  uint32_t status = vm->group == CLUSTER_NONE
                        ? (uint32_t)WIN32_SUCCESS
                        : vm_migration_start_refusal(cluster, move.vm, move.destination);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The role of '%s' cannot be live migrated to '%s'.",
                 cmdlet_value(cmdlet, "Name"), cmdlet_value(cmdlet, "DestinationHost"));
    return false;
  }
  if (runs && vm->state != VM_ENABLED)
    return refuse_move(cmdlet, WIN32_INVALID_STATE, describe_vm_state(vm->state));
  /* Only a move through the state table replaces the result of the previous one. */
  bool failed_before =
      hardware_number(cluster, hardware_of_vm(move.vm), HW_VM_MOVE_FAILURE) != MOVE_FAILURE_NONE;
  if (runs || with_storage || failed_before ||
      vm_move_incompatibility(cluster, &move) != MIGRATION_CAUSE_NONE)
    return request(cmdlet, move, with_storage);
  /* Nothing has to be copied or reported. */
  status = world_happens(
      cmdlet->scenario->world,
      &(struct event){.kind = EVENT_MOVE_VM, .subject = move.vm, .argument = move.destination});
  return status != WIN32_SUCCESS && refuse_move(cmdlet, status, "migrating");
}

static bool find_destination_host(struct cmdlet *cmdlet, struct vm_move *move) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *name = cmdlet_value(cmdlet, "DestinationHost");
  move->destination = cluster_find(cluster, OBJECT_NODE, name);
  if (move->destination != CLUSTER_NONE && cluster_host(cluster, move->destination)->powered)
    return true;
  cmdlet_no_host(cmdlet, name);
  return false;
}

void cmdlet_move_vm(struct cmdlet *cmdlet) {
  struct vm_move move;
  if (cmdlet->scenario->issued || (find_vm(cmdlet, &move) && find_destination_host(cmdlet, &move) &&
                                   move_to_host(cmdlet, move)))
    wait_for_result(cmdlet);
}
