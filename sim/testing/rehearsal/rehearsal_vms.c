#include "sim/testing/rehearsal/rehearsal_vms.h"
#include "model/machines/virtual_machine.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/wording.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include <stdlib.h>
#include <string.h>

enum vm_fate {
  FATE_UNDISTURBED,
  FATE_TURNED_OFF,
  FATE_FAILED,
  FATE_FAILED_FOR_A_WHILE,
  FATE_SHUT_DOWN,
  FATE_SAVED,
  FATE_OFFLINE,
  FATE_PAUSED,
  FATE_REMOVED,
  FATE_RUNS_AGAIN,
  FATE_COUNT
};

static const struct {
  const char *of_one, *of_several;
  const char *advice; /* NULL: a script may mean this, so it is only a note */
} fate_table[FATE_COUNT] = {
    [FATE_TURNED_OFF] =
        {"was turned off, and stays off", "were turned off, and stay off",
         "A careful script moves the VMs away, or shuts them down and starts them again."},
    [FATE_FAILED] =
        {"failed to start again, and stays off", "failed to start again, and stay off",
         "A careful script stops a VM only if it can start again, and checks that it has."},
    [FATE_FAILED_FOR_A_WHILE] =
        {"failed to start, and was off for ", "failed to start, and were off for up to ",
         "A careful script checks that every VM runs again before it takes a host down."},
    [FATE_SHUT_DOWN] = {"was shut down, and stays off", "were shut down, and stay off", NULL},
    [FATE_SAVED] = {"was saved, and stays saved", "were saved, and stay saved", NULL},
    [FATE_OFFLINE] = {"was taken offline, and stays off", "were taken offline, and stay off", NULL},
    [FATE_PAUSED] = {"was paused, and stays paused", "were paused, and stay paused", NULL},
    [FATE_REMOVED] = {"was removed", "were removed", NULL},
    [FATE_RUNS_AGAIN] = {"was off for ", "were off for up to ", NULL}};

struct watched_vm {
  char name[NAME_BYTES_MAX]; /* a removed VM has none */
  bool ran, is_clustered;    /* at the start */
  uint32_t host;             /* the same */
  bool stopped;              /* at some time */
  bool is_off, by_policy;
  bool was_left_failed; /* when the command took a host down */
  enum vm_fate fate;
  uint64_t off_since, time_off;
  char place[REHEARSAL_PLACE_SIZE];
};

bool rehearsal_vms_begin(struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  judge->vms = calloc((size_t)judge->vm_count + 1, sizeof *judge->vms);
  for (uint32_t i = 0; judge->vms != NULL && i < judge->vm_count; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    memcpy(judge->vms[i].name, name, strlen(name) + 1);
    judge->vms[i].ran = vm->state == VM_ENABLED;
    judge->vms[i].host = vm->host;
    judge->vms[i].is_clustered = vm->group != CLUSTER_NONE;
    if (judge->vms[i].ran && judge->vms[i].is_clustered)
      judge->ran_vms |= node_set_of(vm->host);
  }
  return judge->vms != NULL;
}

/* --- during the run --- */

/* A drain saves a VM of low priority to move it. That is the administrator's policy, and a fault
 * may have put such a VM on a node that ran none in the healthy run. */
static bool is_saved_by_policy(const struct cluster *cluster, const struct vm *vm) {
  if (vm->group == CLUSTER_NONE || vm->state != VM_SUSPENDED)
    return false;
  const struct group *group = cluster_group(cluster, vm->group);
  return group->draining && !cluster_node(cluster, group->owner)->drain_offline;
}

static enum vm_fate fate_after(const struct heard_step *step, const struct change *change) {
  if (step->event->kind == EVENT_GUEST_TURN_OFF)
    return FATE_TURNED_OFF;
  if (change->after == VM_UNKNOWN || step->event->kind == EVENT_GUEST_CRASHED)
    return FATE_FAILED;
  if (change->after == VM_SUSPENDED)
    return FATE_SAVED;
  if (change->after == VM_PAUSED)
    return FATE_PAUSED;
  return change->before == VM_STOPPING ? FATE_SHUT_DOWN : FATE_OFFLINE;
}

/* A script that stops the VMs of a node also stops those that a fault has moved or added there. */
static bool is_stopped_as_planned(const struct rehearsal_judge *judge, uint32_t index) {
  const struct watched_vm *healthy = judge->healthy->vms;
  uint32_t host = judge->vms[index].host;
  bool is_added = index >= judge->healthy->vm_count;
  for (uint32_t i = 0; (is_added || host != healthy[index].host) && i < judge->healthy->vm_count;
       i++)
    if (healthy[i].host == host && healthy[i].is_clustered && healthy[i].stopped &&
        !healthy[i].by_policy)
      return true;
  return !is_added && healthy[index].stopped;
}

/* A mover may fall back on a quick migration, whose outage is only a note. */
static bool is_mover_under_fault(const struct rehearsal_judge *judge) {
  return judge->healthy != NULL && rehearsal_is_mover(judge);
}

static void compare_with_healthy_run(struct rehearsal_judge *judge, const struct cluster *cluster,
                                     uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  judge->vms[index].stopped = true;
  if (judge->healthy == NULL || is_stopped_as_planned(judge, index) ||
      judge->vms[index].by_policy || is_mover_under_fault(judge))
    return;
  struct text *finding = finding_begin(judge, vm->host, world_now(judge->world));
  if (finding == NULL)
    return;
  text_format(finding, "%s was %s on %s, although it keeps running on a healthy cluster",
              cluster_name(cluster, OBJECT_VM, index),
              vm->state == VM_SUSPENDED ? "saved" : "turned off",
              cluster_name(cluster, OBJECT_NODE, vm->host));
  finding_end_sentence(finding, judge->place);
  text_add(finding, "A careful script stops if a VM cannot be live-migrated, instead of forcing "
                    "it off the node.\n");
}

void rehearsal_vms_hear_state(struct rehearsal_judge *judge, const struct heard_step *step,
                              const struct change *change) {
  if (change->subject >= judge->vm_count || !judge->vms[change->subject].ran)
    return;
  const struct vm *vm = cluster_vm(step->cluster, change->subject);
  struct watched_vm *watched = &judge->vms[change->subject];
  /* The user's own fault may stop the VMs of a node that the command has left alone. */
  if (judge->has_late_fault && judge->healthy != NULL && !watched->is_off &&
      !step->follows_request && !node_set_has(judge->touched, vm->host))
    return;
  bool is_gone = vm->executing == 0 && !virtual_machine_has_partition(vm->state);
  if (change->before == VM_ENABLED) {
    watched->off_since = world_now(judge->world);
    memcpy(watched->place, judge->place, sizeof judge->place);
  }
  if (watched->is_off && vm->state == VM_ENABLED) {
    watched->is_off = false;
    watched->time_off += watched->by_policy && !watched->was_left_failed
                             ? 0
                             : world_now(judge->world) - watched->off_since;
    watched->fate = watched->was_left_failed ? FATE_FAILED_FOR_A_WHILE
                    : watched->time_off > 0  ? FATE_RUNS_AGAIN
                                             : FATE_UNDISTURBED;
  } else if ((is_gone || vm->state == VM_PAUSED) &&
             (!watched->is_off || watched->fate == FATE_PAUSED)) {
    watched->is_off = true;
    watched->by_policy = is_saved_by_policy(step->cluster, vm);
    watched->fate = fate_after(step, change);
    if (is_gone)
      compare_with_healthy_run(judge, step->cluster, change->subject);
  }
}

void rehearsal_vms_hear_failure(struct rehearsal_judge *judge, uint32_t vm) {
  if (vm < judge->vm_count && judge->vms[vm].is_off)
    judge->vms[vm].fate = FATE_FAILED;
}

void rehearsal_vms_hear_takedown(struct rehearsal_judge *judge) {
  for (struct watched_vm *vm = judge->vms; vm < judge->vms + judge->vm_count; vm++)
    vm->was_left_failed = vm->was_left_failed || (vm->is_off && vm->fate == FATE_FAILED);
}

/* --- at its end --- */

/* Returns the VM that stopped first, or NULL if none has this fate. */
static const struct watched_vm *describe_fate(const struct rehearsal_judge *judge,
                                              enum vm_fate fate, struct text *text) {
  const struct watched_vm *first = NULL;
  struct string_list names = {0};
  uint64_t longest = 0;
  for (const struct watched_vm *vm = judge->vms; vm < judge->vms + judge->vm_count; vm++) {
    if (!vm->is_clustered || vm->fate != fate)
      continue;
    string_list_add(&names, vm->name);
    first = first == NULL || vm->off_since < first->off_since ? vm : first;
    longest = vm->time_off > longest ? vm->time_off : longest;
  }
  wording_names(text, &names, FINDING_NAMES_MAX);
  text_format(text, " %s%s",
              wording_list_length(&names) > 1 ? fate_table[fate].of_several
                                              : fate_table[fate].of_one,
              fate == FATE_RUNS_AGAIN || fate == FATE_FAILED_FOR_A_WHILE
                  ? wording_round_duration(longest).text
                  : "");
  string_list_free(&names);
  return first;
}

static void report_fate(struct rehearsal_judge *judge, enum vm_fate fate) {
  struct text sentence = {0}, *finding = NULL;
  const struct watched_vm *first = describe_fate(judge, fate, &sentence);
  /* A command that the rehearsal has ended might still have started the VMs. */
  bool is_excused =
      (fate == FATE_TURNED_OFF && judge->end == COMMAND_CUT_SHORT) || is_mover_under_fault(judge);
  if (first != NULL) {
    finding_end_sentence(&sentence, first->place);
    if (fate_table[fate].advice != NULL && !is_excused)
      finding = finding_begin(judge, CLUSTER_NONE, first->off_since);
    if (finding != NULL)
      text_format(finding, "%s%s\n", text_get(&sentence), fate_table[fate].advice);
    else
      text_add(&judge->notes, text_get(&sentence));
  }
  text_free(&sentence);
}

void rehearsal_vms_conclude(struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  /* The VMs of a node that has lost its service go down whatever the command does. */
  if (judge->has_stopped_cluster || (is_mover_under_fault(judge) && judge->moves.has_lost_service))
    return;
  for (uint32_t i = 0; i < judge->vm_count; i++)
    if (judge->vms[i].is_off &&
        (cluster_vm(cluster, i)->deleted || cluster_vm(cluster, i)->group == CLUSTER_NONE))
      judge->vms[i].fate = FATE_REMOVED;
  for (enum vm_fate fate = FATE_TURNED_OFF; fate < FATE_COUNT; fate++)
    report_fate(judge, fate);
}
