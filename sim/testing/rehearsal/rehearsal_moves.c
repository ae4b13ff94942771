#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "model/groups/group.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/state/node_set.h"
#include "sim/requests/migration_outcome.h"
#include "sim/testing/rehearsal/rehearsal_act_list.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A command that has asked for a migration so recently is trying again, and not waiting. */
#define RECENT_MICROSECONDS (UINT64_C(3600) * 1000000)

/* What the command last asked for one VM. */
struct watched_move {
  bool is_asked;
  uint32_t source;
  uint32_t destination; /* CLUSTER_NONE: any node but the source */
  bool has_failed;      /* in this run */
  bool is_stuck;        /* it has not arrived anywhere since */
  bool was_canceled;    /* and it has not arrived anywhere since */
  uint32_t first_copy;  /* its number among the run's, from 1; 0 if there was none */
  uint32_t first_source;
  char place[REHEARSAL_PLACE_SIZE];
};

bool rehearsal_moves_begin(struct rehearsal_judge *judge) {
  judge->moves.last_copied = CLUSTER_NONE;
  judge->moves.vms = calloc((size_t)judge->vm_count + 1, sizeof *judge->moves.vms);
  return judge->moves.vms != NULL;
}

bool rehearsal_is_mover(const struct rehearsal_judge *judge) {
  const struct rehearsal_judge *healthy = rehearsal_judge_healthy(judge);
  return healthy->moves.has_request && healthy->touched == 0;
}

/* A command that takes a node down is judged by what that does to the VMs. */
static bool are_moves_judged(const struct rehearsal_judge *judge) {
  const struct rehearsal_judge *healthy = rehearsal_judge_healthy(judge);
  return healthy->last_takedown.node == CLUSTER_NONE && !healthy->has_stopped_cluster;
}

static bool is_under_way(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm_migration_active(vm->migration.phase) || vm_move_is_active(cluster, index))
    return true;
  if (vm->group == CLUSTER_NONE)
    return false;
  const struct group *group = cluster_group(cluster, vm->group);
  return group->move_order != 0 || group->state == GROUP_PENDING;
}

static bool is_on_destination(const struct watched_move *move, const struct vm *vm) {
  return move->destination != CLUSTER_NONE ? vm->host == move->destination
                                           : vm->host != move->source;
}

/* --- what the command asks for --- */

/* To move a VM that does not run is no migration. */
static bool hear_migration(struct rehearsal_judge *judge, const struct cluster *cluster,
                           uint32_t index, uint32_t destination) {
  if (index >= judge->vm_count)
    return false;
  const struct vm *vm = cluster_vm(cluster, index);
  struct watched_move *move = &judge->moves.vms[index];
  bool runs = virtual_machine_has_partition(vm->state) && vm->state != VM_PAUSED;
  if (!move->is_asked && (!runs || destination == vm->host))
    return false;
  if (destination >= cluster->count[OBJECT_NODE])
    destination = CLUSTER_NONE;
  /* To send a VM back to its source after it has missed its destination is no new goal. */
  bool has_missed = move->is_asked && !is_on_destination(move, vm) &&
                    (move->is_stuck || !is_under_way(cluster, index));
  if (!has_missed || destination != move->source) {
    /* After a failover, and in the step of an offline move, the VM has left its source already. */
    if (!move->is_asked || (runs && !move->is_stuck))
      move->source = vm->host;
    move->destination = destination;
    memcpy(move->place, judge->place, sizeof judge->place);
  }
  move->is_asked = judge->moves.has_request = true;
  judge->moves.last_request = world_now(judge->world);
  char act[NAME_BYTES_MAX + sizeof "move of  to it"];
  (void)snprintf(act, sizeof act, "move of %s%s", cluster_name(cluster, OBJECT_VM, index),
                 destination != CLUSTER_NONE ? " to it" : "");
  rehearsal_act_list_add(judge, destination, act);
  return move->is_stuck || move->was_canceled;
}

/* A command that cancels on a healthy cluster means the VM to stay. One that cancels only after a
 * fault has given up, and must say so. Returns whether it has canceled the last attempt too. */
static bool hear_cancellation(struct rehearsal_judge *judge, uint32_t vm) {
  judge->moves.has_canceled = true;
  if (vm >= judge->vm_count)
    return false;
  struct watched_move *move = &judge->moves.vms[vm];
  bool is_retry = move->was_canceled;
  move->was_canceled = true;
  if (rehearsal_judge_healthy(judge)->moves.has_canceled)
    move->is_asked = false;
  return is_retry;
}

/* Move-VM has no event of its own: it adds a move to the VM's hardware. */
static bool hear_moves_of_hyper_v(struct rehearsal_judge *judge, const struct cluster *cluster) {
  bool is_retry = false;
  for (struct vm_move move = {.device = CLUSTER_NONE}; vm_move_next(cluster, &move);)
    if (move.phase == VM_MOVE_REQUESTED && move.source != move.destination)
      is_retry = hear_migration(judge, cluster, move.vm, move.destination);
  return is_retry;
}

static uint32_t vm_of_role(const struct cluster *cluster, uint32_t group) {
  return cluster_is_deleted(cluster, OBJECT_GROUP, group) ? CLUSTER_NONE
                                                          : group_machine(cluster, group);
}

bool rehearsal_moves_hear_request(struct rehearsal_judge *judge, const struct heard_step *step) {
  const struct event *event = step->event;
  bool is_accepted = step->is_request;
  switch (event->kind) {
  case EVENT_START_MIGRATION:
    return hear_migration(judge, step->cluster, event->subject, event->argument);
  case EVENT_MOVE_GROUP:
  case EVENT_MOVE_GROUP_LIVE:
    return hear_migration(judge, step->cluster, vm_of_role(step->cluster, event->subject),
                          event->argument);
  case EVENT_CANCEL_MIGRATION:
    return is_accepted && hear_cancellation(judge, event->subject);
  case EVENT_CANCEL_GROUP_OPERATION:
    return is_accepted && hear_cancellation(judge, vm_of_role(step->cluster, event->subject));
  default:
    return is_accepted && hear_moves_of_hyper_v(judge, step->cluster);
  }
}

/* --- what follows from it --- */

static void hear_phase(struct rehearsal_judge *judge, const struct cluster *cluster,
                       const struct change *change) {
  struct watched_move *move = &judge->moves.vms[change->subject];
  bool was_active = vm_migration_active((enum vm_migration_phase)change->before);
  const struct vm *vm = cluster_vm(cluster, change->subject);
  bool is_drained = vm->group != CLUSTER_NONE && cluster_group(cluster, vm->group)->draining;
  if (change->after == MIGRATION_DATA_TRANSFER && move->first_copy == 0 &&
      (move->is_asked || is_drained)) {
    move->first_copy = ++judge->moves.copies;
    move->first_source = vm->migration.source;
    if (move->is_asked)
      judge->moves.last_copied = change->subject;
  }
  /* A new attempt after a failover may take the VM back to its first source. */
  if (change->after == MIGRATION_OWNED && move->is_stuck)
    move->source = vm->migration.source;
  enum migration_outcome outcome = world_migration_outcome(judge->world, change->subject);
  if (outcome == MIGRATION_OUTCOME_SUCCEEDED)
    move->is_stuck = move->was_canceled = false;
  /* To clear the phase of an earlier failure ends no migration. */
  else if (migration_has_failed(outcome) && (was_active || change->after != MIGRATION_NONE))
    move->has_failed = move->is_stuck = true;
}

static bool is_move_request(enum event_kind kind) {
  return kind == EVENT_MOVE_GROUP || kind == EVENT_MOVE_GROUP_LIVE;
}

/* Gives only the time of an arrival. After a quick migration, the guest is started again. */
static bool is_arrival(const struct change *change) {
  return (change->property == PROPERTY_MIGRATION_PHASE && change->after == MIGRATION_OWNED) ||
         (change->property == PROPERTY_VM_STATE && change->after == VM_ENABLED);
}

void rehearsal_moves_hear_change(struct rehearsal_judge *judge, const struct heard_step *step,
                                 const struct change *change) {
  if (change->subject >= judge->vm_count)
    return;
  struct watched_move *move = &judge->moves.vms[change->subject];
  if (move->is_asked && is_arrival(change))
    judge->moves.last_arrival = world_now(judge->world);
  if (change->property == PROPERTY_MIGRATION_PHASE)
    hear_phase(judge, step->cluster, change);
  /* Only a mover's VM must also stay on its destination. Any kind of move can take it there. */
  else if (change->property == PROPERTY_VM_HOST && !rehearsal_is_mover(judge))
    move->is_stuck =
        move->is_stuck && !is_on_destination(move, cluster_vm(step->cluster, change->subject));
  /* A command may stop a VM on purpose once it has arrived. */
  else if (move->is_asked && change->property == PROPERTY_VM_STATE &&
           change->before == VM_ENABLED && step->follows_request &&
           !is_move_request(step->event->kind) &&
           is_on_destination(move, cluster_vm(step->cluster, change->subject)))
    move->is_asked = false;
}

bool rehearsal_moves_are_under_way(const struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  for (uint32_t i = 0; i < judge->vm_count; i++)
    if (judge->moves.vms[i].is_asked && is_under_way(cluster, i))
      return true;
  return false;
}

uint32_t rehearsal_moves_last_target(const struct rehearsal_judge *healthy, uint32_t *source) {
  uint32_t target = are_moves_judged(healthy) ? healthy->moves.last_copied : CLUSTER_NONE;
  if (target != CLUSTER_NONE && source != NULL)
    *source = healthy->moves.vms[target].first_source;
  return target;
}

uint32_t rehearsal_moves_target(const struct rehearsal_judge *healthy, uint32_t *source) {
  const struct watched_move *moves = healthy->moves.vms;
  uint32_t target = CLUSTER_NONE;
  for (uint32_t i = 0; i < healthy->vm_count; i++)
    if (moves[i].first_copy != 0 &&
        (healthy->touched == 0 || node_set_has(healthy->touched, moves[i].first_source)) &&
        (target == CLUSTER_NONE || moves[i].first_copy < moves[target].first_copy))
      target = i;
  if (target == CLUSTER_NONE)
    return rehearsal_moves_last_target(healthy, source);
  if (source != NULL)
    *source = moves[target].first_source;
  return target;
}

bool rehearsal_moves_met_fault(const struct rehearsal_judge *judge) {
  uint32_t target = rehearsal_moves_target(judge->healthy, NULL);
  return target != CLUSTER_NONE && judge->moves.vms[target].has_failed;
}

/* --- the findings --- */

void rehearsal_moves_judge_wait(struct rehearsal_judge *judge) {
  if (!rehearsal_is_mover(judge) || rehearsal_moves_are_under_way(judge) ||
      world_now(judge->world) - judge->moves.last_request < RECENT_MICROSECONDS)
    return;
  struct text *finding = finding_begin(judge, CLUSTER_NONE, world_now(judge->world));
  if (finding == NULL)
    return;
  text_add(finding, "No migration is under way any more, but the command still waits");
  finding_end_sentence(finding, judge->place);
  text_add(finding, "A careful program stops waiting when the migration has ended in any way, and "
                    "has a time limit.\n");
}

static void report_false_success(struct rehearsal_judge *judge, const struct cluster *cluster,
                                 uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  const struct watched_move *move = &judge->moves.vms[index];
  struct text *finding = finding_begin(judge, CLUSTER_NONE, judge->ended);
  if (finding == NULL)
    return;
  text_format(finding, "The command reported success (exit code 0), but %s %s on %s",
              cluster_name(cluster, OBJECT_VM, index),
              is_on_destination(move, vm) ? "does not run" : "is",
              cluster_name(cluster, OBJECT_NODE, vm->host));
  if (move->destination != CLUSTER_NONE && move->destination != vm->host)
    text_format(finding, ", not on %s", cluster_name(cluster, OBJECT_NODE, move->destination));
  finding_end_sentence(finding, move->place);
  text_add(finding, "A careful program checks at the end that the VM is Online on its destination, "
                    "and fails otherwise.\n");
}

/* The VM counts, and not its resource, which is still OnlinePending just after the arrival. */
void rehearsal_moves_judge_success(struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  for (uint32_t i = 0; are_moves_judged(judge) && i < judge->vm_count; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    if (!judge->moves.vms[i].is_asked || vm->deleted)
      continue;
    /* A command that pauses nodes may leave it to a drain or a failback to move the VM on. */
    if (!rehearsal_is_mover(judge)) {
      if (judge->moves.vms[i].is_stuck && vm->host == judge->moves.vms[i].source)
        report_false_success(judge, cluster, i);
      continue;
    }
    bool has_arrived = vm->state == VM_ENABLED && is_on_destination(&judge->moves.vms[i], vm);
    if (has_arrived && judge->moves.vms[i].is_stuck &&
        migration_has_failed(world_migration_outcome(judge->world, i)))
      text_format(
          &judge->notes,
          "The live migration of %s failed. A failover or another kind of move took it there.\n",
          name);
    if (has_arrived)
      string_list_add(&judge->moves.arrived, name);
    else if (judge->healthy == NULL && is_under_way(cluster, i))
      string_list_add(&judge->moves.only_started, name);
    else
      report_false_success(judge, cluster, i);
  }
}
