#include "sim/testing/rehearsal/rehearsal_judge.h"
#include "model/nodes/host_shutdown.h"
#include "model/quorum/quorum.h"
#include "model/resources/shared_volume.h"
#include "model/state/node_set.h"
#include "model/state/status.h"
#include "model/updating/updating_run.h"
#include "sim/planning/whatif/wording.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/testing/rehearsal/rehearsal_act_list.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include "sim/testing/rehearsal/rehearsal_hosts.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "sim/testing/rehearsal/rehearsal_others.h"
#include "sim/testing/rehearsal/rehearsal_restarts.h"
#include "sim/testing/rehearsal/rehearsal_roles.h"
#include "sim/testing/rehearsal/rehearsal_steps.h"
#include "sim/testing/rehearsal/rehearsal_vms.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Appends the names of the clustered VMs that a host runs, and returns whether there are any. */
static bool name_clustered_vms(const struct cluster *cluster, uint32_t node, struct text *text) {
  struct string_list names = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (!vm->deleted && vm->group != CLUSTER_NONE && node_set_has(vm->executing, node))
      string_list_add(&names, cluster_name(cluster, OBJECT_VM, i));
  }
  bool any = names.items.used > 0;
  wording_names(text, &names, FINDING_NAMES_MAX);
  string_list_free(&names);
  return any;
}

/* --- what the command asks for --- */

/* A call that has resumed no node may have been meant for any that is paused. */
static void give_up_on_resume(struct rehearsal_judge *judge) {
  for (uint64_t left = judge->paused; left != 0; left &= left - 1)
    if (!judge->nodes[node_set_first(left)].missed_resume.happened)
      judge->nodes[node_set_first(left)].missed_resume = judge->expected_resume;
  judge->expected_resume.happened = false;
}

static void touch(struct rehearsal_judge *judge, uint32_t node) {
  give_up_on_resume(judge);
  judge->touched |= node_set_of(node);
  judge->resume_tried &= ~node_set_of(node);
  judge->resumed_early &= ~node_set_of(node);
  if (judge->first_node == CLUSTER_NONE)
    judge->first_node = node;
  if (judge->first_with_vms == CLUSTER_NONE && node_set_has(judge->ran_vms, node))
    judge->first_with_vms = node;
  judge->nodes[node].resume.happened = false; /* it counts only as the last request */
  judge->nodes[node].missed_resume.happened = false;
}

void rehearsal_judge_expect_resume(struct rehearsal_judge *judge, const char *place) {
  give_up_on_resume(judge);
  judge->expected_resume.happened = true;
  (void)snprintf(judge->expected_resume.place, sizeof judge->expected_resume.place, "%s", place);
}

static void take_down(struct rehearsal_judge *judge, uint32_t node, const char *verb) {
  touch(judge, node);
  judge->may_find_loss = false;
  judge->is_emptied = judge->was_in_use && !rehearsal_roles_are_in_use(world_view(judge->world, 0));
  rehearsal_vms_hear_takedown(judge);
  judge->last_takedown = (struct takedown){node, world_now(judge->world), verb, ""};
  memcpy(judge->last_takedown.place, judge->place, sizeof judge->place);
}

static void judge_shutdown(struct rehearsal_judge *judge, const struct cluster *cluster,
                           const struct takedown *request) {
  struct text vms = {0}, *finding = NULL;
  if (name_clustered_vms(cluster, request->node, &vms) && !judge->cluster_stopped)
    finding = finding_begin(judge, request->node, world_now(judge->world));
  if (finding != NULL) {
    text_format(finding, "%s was %s while it ran %s",
                cluster_name(cluster, OBJECT_NODE, request->node), request->verb, text_get(&vms));
    finding_end_sentence(finding, request->place);
    text_add(finding, "A careful script waits for the drain, and goes on only if it has completed "
                      "and the node runs no VM.\n");
  }
  text_free(&vms);
  rehearsal_others_judge(judge, cluster, request);
}

/* The request is judged, because the shutdown drains the host and so hides the mistake. A delay
 * that is meant for a drain puts that off, and VMs can also come back during one. */
static void hear_shutdown(struct rehearsal_judge *judge, const struct heard_step *step) {
  enum { SHORT_DELAY_SECONDS = 300 };
  uint32_t node = step->event->subject;
  bool restarts = step->event->argument != 0;
  take_down(judge, node, restarts ? "restarted" : "shut down");
  judge->has_done[restarts ? ACT_RESTART : ACT_SHUT_DOWN] = true;
  judge->nodes[node].shutdown = judge->last_takedown;
  rehearsal_steps_hear_shutdown(judge);
  judge->delayed |= step->event->value > 0 ? node_set_of(node) : 0;
  judge->restarted |= restarts ? node_set_of(node) : 0;
  if (restarts && judge->first_restarted == CLUSTER_NONE)
    judge->first_restarted = node;
  if (step->event->value <= SHORT_DELAY_SECONDS)
    judge_shutdown(judge, step->cluster, &judge->last_takedown);
}

/* An updating run sends the same events as a client, so they count too. Returns whether the step is
 * progress of the command. To try a failed or canceled drain again is none, or such a loop would
 * never end. */
static bool hear_request(struct rehearsal_judge *judge, const struct heard_step *step) {
  uint32_t node = step->event->subject;
  switch (step->event->kind) {
  case EVENT_PAUSE_NODE:
  case EVENT_DRAIN_NODE:
    touch(judge, node);
    judge->paused |= node_set_of(node);
    judge->has_done[ACT_DRAIN] = true;
    return !node_set_has(judge->failed_drains, node);
  case EVENT_RESUME_NODE:
    judge->paused &= ~node_set_of(node);
    judge->resume_tried |= node_set_of(node);
    rehearsal_restarts_hear_resume(judge, node);
    judge->nodes[node].is_drain_past = true;
    judge->nodes[node].resume.happened = false;
    judge->expected_resume.happened = false;
    judge->has_done[ACT_RESUME] = true;
    return !node_set_has(judge->failed_drains, node);
  case EVENT_SHUT_DOWN_HOST:
    hear_shutdown(judge, step);
    return true;
  case EVENT_SHUTDOWN_PROCEEDS:
    if (node_set_has(judge->delayed, node))
      judge_shutdown(judge, step->cluster, &judge->nodes[node].shutdown);
    judge->delayed &= ~node_set_of(node);
    if (judge->nodes[node].shutdown.verb != NULL)
      rehearsal_hosts_judge_shutdown(judge, &judge->nodes[node].shutdown);
    return false;
  case EVENT_INSTALL_UPDATES: /* -AutoReboot follows, and other clients may have spoken meanwhile */
    memcpy(judge->place, judge->nodes[node].installation_place, sizeof judge->place);
    return step->is_request;
  case EVENT_STOP_NODE:
    judge->has_done[ACT_STOP] = judge->has_done[ACT_STOP] || step->is_request;
    if (!step->is_request)
      return false;
    take_down(judge, node, "stopped");
    rehearsal_others_judge(judge, step->cluster, &judge->last_takedown);
    return true;
  case EVENT_STOP_CLUSTER:
    judge->cluster_stopped = judge->has_stopped_cluster = judge->has_done[ACT_STOP] = true;
    return true;
  case EVENT_HOST_RETURNED:
    rehearsal_restarts_hear_return(judge, node);
    return step->is_request;
  case EVENT_SERVICE_STOPPED:
    judge->moves.has_lost_service = true;
    return step->is_request;
  case EVENT_START_UPDATING_RUN:
    judge->has_updating_run = true;
    return true;
  default:
    return step->is_request;
  }
}

/* The status for a node that is away says that it is not paused, which would mislead. */
static const char *reason_of_refusal(const struct heard_step *step) {
  enum node_state state = cluster_node(step->cluster, step->event->subject)->state;
  if (state == NODE_JOINING)
    return "the node is still joining";
  return win32_status_sentence(state == NODE_DOWN ? WIN32_CLUSTER_NODE_DOWN
                                                  : step->effects->status);
}

static void hear_refusal(struct rehearsal_judge *judge, const struct heard_step *step) {
  uint32_t subject = step->event->subject;
  struct setback *setback = NULL;
  if (step->event->kind == EVENT_GUEST_START)
    rehearsal_vms_hear_failure(judge, subject);
  if (subject >= step->cluster->count[OBJECT_NODE])
    return;
  if (step->event->kind == EVENT_RESUME_NODE) {
    judge->resume_tried |= node_set_of(subject);
    judge->has_done[ACT_RESUME] = true;
  }
  if (step->event->kind == EVENT_DRAIN_NODE)
    judge->has_done[ACT_DRAIN] = true;
  if (step->event->kind == EVENT_DRAIN_NODE && !node_set_has(judge->failed_drains, subject)) {
    setback = &judge->nodes[subject].drain;
    judge->nodes[subject].is_drain_past = false;
  } else if (step->event->kind == EVENT_RESUME_NODE && node_set_has(judge->paused, subject)) {
    setback = &judge->nodes[subject].resume;
  } else {
    return;
  }
  *setback = (struct setback){true, world_now(judge->world), reason_of_refusal(step), ""};
  memcpy(setback->place, judge->place, sizeof judge->place);
}

/* --- what follows from it --- */

/* Returns NULL unless the loss is a finding. The caller says what was lost. */
static struct text *begin_loss(struct rehearsal_judge *judge, const struct cluster *cluster) {
  const struct takedown *cause = &judge->last_takedown;
  if (cause->node == CLUSTER_NONE || judge->cluster_stopped || judge->is_emptied)
    return NULL;
  if (judge->may_find_loss) { /* the loss says more than that another node was missing */
    text_clear(&judge->finding);
    judge->finds_missing_node = judge->may_find_loss = false;
  }
  struct text *finding = finding_begin(judge, cause->node, cause->at);
  if (finding != NULL)
    text_format(finding, "%s was %s, and ", cluster_name(cluster, OBJECT_NODE, cause->node),
                cause->verb);
  return finding;
}

static void note_harmless_loss(struct rehearsal_judge *judge) {
  text_add(&judge->notes, "The cluster lost quorum after its VMs and roles had been stopped");
  finding_end_sentence(&judge->notes, judge->last_takedown.place);
  text_add(&judge->notes, "Stop-Cluster stops it in order.\n");
  judge->cluster_stopped = true;
}

/* VMs outlive a loss of quorum for longer than a restart takes, so quorum itself is judged. */
static void watch_quorum(struct rehearsal_judge *judge, const struct cluster *cluster) {
  struct text *finding = NULL;
  if (judge->had_quorum && cluster->quorum_lost && judge->is_emptied && !judge->cluster_stopped)
    note_harmless_loss(judge);
  if (judge->had_quorum && cluster->quorum_lost)
    finding = begin_loss(judge, cluster);
  if (!judge->had_quorum && !cluster->quorum_lost)
    judge->cluster_stopped = false;
  judge->had_quorum = !cluster->quorum_lost;
  if (finding == NULL)
    return;
  text_add(finding, "the cluster lost quorum");
  finding_end_sentence(finding, judge->last_takedown.place);
  text_add(finding, "A careful script first checks that all other nodes are Up, and that the "
                    "witness is Online.\n");
  if (judge->witness_failed)
    text_add(finding, "The loss of quorum while the witness has failed is inferred, not documented "
                      "(docs/fidelity/quorum.md).\n");
}

static void hear_failed_resource(struct rehearsal_judge *judge, const struct cluster *cluster,
                                 uint32_t resource) {
  char room[SHARED_VOLUME_NAME_MAX];
  rehearsal_vms_hear_failure(judge, cluster_resource(cluster, resource)->vm);
  struct text *finding =
      shared_volume_exists(cluster, resource) ? begin_loss(judge, cluster) : NULL;
  if (finding == NULL)
    return;
  text_format(finding, "the volume %s went offline",
              shared_volume_path(cluster, resource, 0, room));
  finding_end_sentence(finding, judge->last_takedown.place);
  text_add(finding, "A careful script first checks that all other nodes are Up, and waits until "
                    "every virtual disk is Healthy.\n");
}

static void hear_drain_status(struct rehearsal_judge *judge, const struct heard_step *step,
                              const struct change *change) {
  uint32_t node = change->subject;
  struct setback *setback = &judge->nodes[node].drain;
  if (change->after == DRAIN_FAILED) {
    judge->failed_drains |= node_set_of(node);
    judge->nodes[node].is_drain_past = false;
    *setback = (struct setback){.happened = true, .at = world_now(judge->world)};
  } else if (change->after == DRAIN_COMPLETED && node_set_has(judge->paused, node)) {
    judge->failed_drains &= ~node_set_of(node);
    judge->nodes[node].is_drain_past = true;
    /* Asking until the drain is accepted is a way to wait for the storage. */
    setback->happened = setback->happened && setback->refusal == NULL;
  } else if (change->before == DRAIN_IN_PROGRESS && step->event->kind == EVENT_RESUME_NODE) {
    judge->failed_drains |= node_set_of(node);
  }
}

static void hear_step(void *context, const struct record *record) {
  struct rehearsal_judge *judge = context;
  struct heard_step step;
  (void)record;
  if (world_history_replays(judge->world))
    return;
  if (world_heard_refusal(judge->world, &step)) {
    hear_refusal(judge, &step);
    rehearsal_act_list_hear(judge, &step, true);
    if (!step.is_follow_up)
      (void)rehearsal_moves_hear_request(judge, &step);
  }
  if (!world_heard_step(judge->world, &step))
    return;
  bool is_retry = step.is_request && rehearsal_moves_hear_request(judge, &step);
  if (is_retry) /* a loop may pause and resume a node around each attempt */
    judge->failed_drains |= judge->paused;
  bool is_progress = hear_request(judge, &step) && !is_retry;
  rehearsal_act_list_hear(judge, &step, false);
  judge->has_changed = judge->has_changed || step.is_request;
  if (is_progress)
    judge->last_change = world_now(judge->world);
  rehearsal_hosts_hear_step(judge, is_progress);
  watch_quorum(judge, world_view(judge->world, 0));
  for (uint32_t i = 0; i < step.effects->change_count; i++) {
    const struct change *change = &step.effects->changes[i];
    if (change->property == PROPERTY_MIGRATION_PHASE || change->property == PROPERTY_VM_STATE ||
        change->property == PROPERTY_VM_HOST)
      rehearsal_moves_hear_change(judge, &step, change);
    if (change->property == PROPERTY_NODE_DRAIN_STATUS)
      hear_drain_status(judge, &step, change);
    else if (change->property == PROPERTY_RESOURCE_STATE && change->after == RESOURCE_FAILED)
      hear_failed_resource(judge, step.cluster, change->subject);
    else if (change->property == PROPERTY_VM_STATE)
      rehearsal_vms_hear_state(judge, &step, change);
  }
}

/* --- the beginning and the end --- */

bool rehearsal_judge_begin(struct rehearsal_judge *judge, struct world *world,
                           const struct rehearsal_judge *healthy) {
  const struct cluster *cluster = world_view(world, 0);
  uint32_t count = cluster->count[OBJECT_VM];
  assert(healthy == NULL || healthy->vm_count <= count); /* --fault can add VMs */
  *judge = (struct rehearsal_judge){.world = world,
                                    .healthy = healthy,
                                    .began = world_now(world),
                                    .last_change = world_now(world),
                                    .first_node = CLUSTER_NONE,
                                    .first_restarted = CLUSTER_NONE,
                                    .last_returned = CLUSTER_NONE,
                                    .first_with_vms = CLUSTER_NONE,
                                    .last_takedown.node = CLUSTER_NONE,
                                    .script.node = CLUSTER_NONE,
                                    .block.node = CLUSTER_NONE,
                                    .survival.node = CLUSTER_NONE,
                                    .had_quorum = !cluster->quorum_lost,
                                    .witness_failed = cluster->witness != CLUSTER_NONE &&
                                                      !quorum_has_witness(cluster),
                                    .has_late_fault = world_has_queued_faults(world),
                                    .vm_count = count};
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    enum node_state state = cluster_node(cluster, node)->state;
    judge->up_at_start |= state == NODE_UP ? node_set_of(node) : 0;
    judge->paused_at_start |= state == NODE_PAUSED ? node_set_of(node) : 0;
  }
  if (!rehearsal_vms_begin(judge) || !rehearsal_roles_begin(judge) || !rehearsal_moves_begin(judge))
    return false;
  world_watch(world, &(struct world_watcher){.context = judge, .on_record = hear_step});
  return true;
}

static void advise_on_updating_run(const struct cluster *cluster, struct text *finding) {
  uint32_t run = updating_run_by_number(cluster, updating_run_count(cluster));
  if (run == CLUSTER_NONE || updating_run_active(cluster) != CLUSTER_NONE)
    return;
  if (hardware_number(cluster, run, HW_RUN_STATUS) >= UPDATE_FAILED)
    text_add(finding, "The updating run has failed, and the command ignored its error; "
                      "-ErrorAction Stop prevents that.\n");
  else
    text_add(finding, "By default an updating run goes on although a third of the nodes fail; "
                      "-MaxFailedNodes 0 prevents that.\n");
}

/* Those that are worse off than at the end of the healthy run. */
static uint64_t missing_nodes(const struct rehearsal_judge *judge) {
  const struct rehearsal_judge *healthy = judge->healthy;
  if (healthy == NULL)
    return 0;
  uint64_t came_back_paused = healthy->paused_at_end & healthy->returned;
  return (healthy->up_at_end | (came_back_paused & ~judge->paused_at_end)) & ~judge->up_at_end;
}

/* A node that a fault has stopped, or that the command is meant to leave paused, is no finding. */
static void check_success(struct rehearsal_judge *judge, const struct cluster *cluster,
                          uint32_t node) {
  struct text vms = {0}, *finding = NULL;
  const char *name = cluster_name(cluster, OBJECT_NODE, node);
  bool keeps_vms = node_set_has(judge->paused, node) && name_clustered_vms(cluster, node, &vms);
  bool is_missing = node_set_has(missing_nodes(judge), node);
  if (is_missing && !keeps_vms)
    rehearsal_restarts_judge_missing(judge, node);
  if (keeps_vms || is_missing)
    finding = finding_begin(judge, node, judge->ended);
  if (finding != NULL && keeps_vms)
    text_format(finding,
                "The command reported success (exit code 0), but %s is paused and still runs %s.\n"
                "A careful script checks that DrainStatus is Completed, and fails otherwise.\n",
                name, text_get(&vms));
  else if (finding != NULL)
    text_format(finding,
                "The command reported success (exit code 0), but %s is %s.\n"
                "A careful script checks that the node is Up again, and fails otherwise.\n",
                name, cluster_node(cluster, node)->state == NODE_PAUSED ? "Paused" : "Down");
  if (finding != NULL && judge->has_updating_run)
    advise_on_updating_run(cluster, finding);
  text_free(&vms);
}

static void list_unmet_faults(struct rehearsal_judge *judge) {
  struct unmet_fault fault;
  for (uint32_t position = 0; world_next_unmet_fault(judge->world, &position, &fault);) {
    text_add(&judge->unmet_faults, "At the end of the command, ");
    fault_check_describe(judge->world, &fault, &judge->unmet_faults);
    text_add(&judge->unmet_faults, ".\n");
  }
}

void rehearsal_judge_end(struct rehearsal_judge *judge, enum command_end end) {
  const struct cluster *cluster = world_view(judge->world, 0);
  judge->ended = world_now(judge->world);
  judge->end = end;
  judge->has_ended = true;
  rehearsal_act_list_end(judge);
  list_unmet_faults(judge);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (rehearsal_restarts_is_pending(judge, node))
      continue;
    enum node_state state = cluster_node(cluster, node)->state;
    judge->up_at_end |= state == NODE_UP ? node_set_of(node) : 0;
    judge->paused_at_end |= state == NODE_PAUSED ? node_set_of(node) : 0;
  }
  for (uint64_t left = end == COMMAND_SUCCEEDED ? judge->touched : 0; left != 0; left &= left - 1)
    check_success(judge, cluster, node_set_first(left));
  if (end == COMMAND_SUCCEEDED)
    rehearsal_moves_judge_success(judge);
}

static void check_refused_resume(struct rehearsal_judge *judge, const struct cluster *cluster,
                                 uint32_t node) {
  struct text *finding =
      judge->nodes[node].resume.happened ? finding_begin(judge, node, judge->ended) : NULL;
  if (finding != NULL)
    text_format(finding,
                "The command reported success (exit code 0), but %s stays paused.\n"
                "A careful script waits until the node has joined, and fails if it cannot be "
                "resumed.\n",
                cluster_name(cluster, OBJECT_NODE, node));
}

/* A script that only drains a node means to leave it paused. */
static void note_paused_nodes(struct rehearsal_judge *judge, const struct cluster *cluster,
                              uint64_t paused) {
  uint64_t missed = 0;
  give_up_on_resume(judge);
  for (uint64_t left = paused; left != 0; left &= left - 1)
    if (judge->nodes[node_set_first(left)].missed_resume.happened)
      missed |= node_set_of(node_set_first(left));
  uint64_t restarted = paused & judge->restarted & ~missed;
  if (missed != 0) {
    wording_hosts(&judge->notes, cluster, missed, FINDING_NAMES_MAX);
    text_format(&judge->notes, " %s paused, although the script called Resume-ClusterNode",
                node_set_count(missed) > 1 ? "stay" : "stays");
    finding_end_sentence(&judge->notes, judge->nodes[node_set_first(missed)].missed_resume.place);
  }
  if (restarted != 0) {
    wording_hosts(&judge->notes, cluster, restarted, FINDING_NAMES_MAX);
    text_format(&judge->notes, " %s restarted and left paused.\n",
                node_set_count(restarted) > 1 ? "were" : "was");
  }
}

static void conclude_success(struct rehearsal_judge *judge, const struct cluster *cluster) {
  uint64_t left_paused = 0;
  size_t without_setbacks = judge->notes.used;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    finding_add_setback(judge, "drain", node, &judge->nodes[node].drain, &judge->notes);
    rehearsal_restarts_judge_resume(judge, node);
    if (cluster_node(cluster, node)->state != NODE_PAUSED)
      continue;
    check_refused_resume(judge, cluster, node);
    left_paused |= node_set_of(node) & judge->paused;
  }
  if (judge->notes.used > without_setbacks)
    text_add(&judge->notes, "The command reported success all the same (exit code 0).\n");
  note_paused_nodes(judge, cluster, left_paused);
}

void rehearsal_judge_conclude(struct rehearsal_judge *judge) {
  assert(judge->has_ended);
  if (judge->end == COMMAND_SUCCEEDED)
    conclude_success(judge, world_view(judge->world, 0));
  rehearsal_vms_conclude(judge);
  rehearsal_roles_conclude(judge);
}

bool rehearsal_judge_sees_shutdown(const struct rehearsal_judge *judge) {
  for (uint64_t left = judge->touched; left != 0; left &= left - 1) {
    uint32_t node = node_set_first(left);
    if (host_shutdown_phase(world_view_of_host(judge->world, node), node) != HOST_SHUTDOWN_NONE)
      return true;
  }
  return false;
}

bool rehearsal_judge_sees_restart(const struct rehearsal_judge *judge) {
  return rehearsal_judge_sees_shutdown(judge) ||
         (judge->restarted & ~node_set_members(world_view(judge->world, 0))) != 0;
}

void rehearsal_judge_list_texts(struct rehearsal_judge *judge, struct text *texts[JUDGE_TEXTS]) {
  struct text *const all[] = {&judge->moves.arrived.items,
                              &judge->moves.only_started.items,
                              &judge->online_roles.items,
                              &judge->acts,
                              &judge->unmet_faults,
                              &judge->notes,
                              &judge->finding};
  static_assert(sizeof all / sizeof all[0] == JUDGE_TEXTS, "JUDGE_TEXTS counts these");
  for (size_t i = 0; i < JUDGE_TEXTS; i++)
    texts[i] = all[i];
}

void rehearsal_judge_free(struct rehearsal_judge *judge) {
  struct text *texts[JUDGE_TEXTS];
  rehearsal_judge_list_texts(judge, texts);
  for (size_t i = 0; i < JUDGE_TEXTS; i++)
    text_free(texts[i]);
  free(judge->vms);
  free(judge->moves.vms);
}
