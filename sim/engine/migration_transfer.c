#include "sim/engine/migration_transfer.h"
#include "model/hardware/hardware.h"
#include "model/machines/visible_move.h"
#include "model/machines/vm_migration.h"
#include "model/reports/event_log.h"
#include "model/reports/failure_log.h"
#include "model/resources/storage.h"
#include "sim/engine/disk_copies.h"
#include "sim/engine/migration_bandwidth.h"
#include "sim/engine/provider_calls.h"
#include "sim/engine/view_blocks.h"
#include <string.h>

static struct transfer *transfer_of(struct engine *engine, uint32_t vm) {
  assert(vm < engine->cluster->count[OBJECT_VM]);
  return &engine->transfers[vm];
}

/* Links are shared by all views, so the migration may belong to another one than the current. */
static void arm_arrival(struct engine *engine, uint32_t vm) {
  const struct transfer *transfer = &engine->transfers[vm];
  uint64_t at = transfer_arrives_at(transfer);
  touch_list_add(&engine->touched_transfers, vm);
  uint32_t timer = engine_migration_timer(vm);
  assert(transfer->stage != TRANSFER_IDLE);
  uint32_t view = engine->view;
  if (engine->view_count > 1)
    view_blocks_enter(engine, view_blocks_of_host(engine, transfer->source));
  if (at == TRANSFER_NEVER)
    event_queue_cancel(&engine->queue, timer);
  else if (transfer->stage == TRANSFER_COPIES)
    engine_arm(engine, timer, at, EVENT_CONVERGED, vm);
  else
    engine_arm(engine, timer, at, EVENT_STATE_SENT, vm); /* migration_transfer_memory_sent() */
  if (engine->view != view)
    view_blocks_enter(engine, view);
}

/* The flows that link_sharing_share() has listed go on at their new rates. */
static void follow_shares(struct engine *engine, uint32_t count) {
  for (uint32_t i = 0; i < count; i++) {
    uint32_t vm = engine->sharing.found_flows[i];
    if (vm >= engine->cluster->limits.vms) {
      disk_copies_follow_share(engine, vm - engine->cluster->limits.vms);
      continue;
    }
    struct transfer *transfer = &engine->transfers[vm];
    uint64_t rate = migration_bandwidth_of_memory(engine, vm);
    if (transfer->rate == rate)
      continue;
    uint64_t before = transfer_arrives_at(transfer);
    transfer->live_pass_required = engine->cluster->switches[SWITCH_LIVE_PASS] == LIVE_PASS_ALWAYS;
    transfer_set_rate(transfer, &engine->guests[vm], engine->now, rate);
    touch_list_add(&engine->touched_transfers, vm);
    if (transfer_arrives_at(transfer) != before) /* else what follows the arrival goes on */
      arm_arrival(engine, vm);
  }
}

void migration_transfer_share(struct engine *engine, uint32_t link_a, uint32_t link_b) {
  follow_shares(engine,
                link_sharing_share(&engine->sharing, link_a, link_b, LINK_REPORT_CONNECTED));
}

void migration_transfer_change_guest(struct engine *engine, uint32_t vm,
                                     const struct guest_memory *changed) {
  struct transfer *transfer = transfer_of(engine, vm);
  if ((transfer->ended || transfer->stopped_at != 0) && !transfer->has_earlier_load) {
    transfer->has_earlier_load = true;
    transfer->earlier_load = guest_memory_load(&engine->guests[vm]);
    touch_list_add(&engine->touched_transfers, vm);
  }
  engine->guests[vm] = *changed;
  /* A copy that stands still is planned again when it continues. */
  if (transfer->stage != TRANSFER_COPIES || !engine->sharing.flows[vm].running)
    return;
  transfer_set_rate(transfer, changed, engine->now, transfer->rate);
  arm_arrival(engine, vm);
}

/* After a change of one flow.  What compression gains depends on all that a host sends. */
static void share_around(struct engine *engine, const struct flow *flow) {
  enum link_report report = engine->compresses || hardware_is_used(engine->cluster)
                                ? LINK_REPORT_SENDERS
                                : LINK_REPORT_CHANGED;
  follow_shares(engine,
                link_sharing_share(&engine->sharing, flow->links[0], flow->links[1], report));
}

static void stop_flow(struct engine *engine, uint32_t vm) {
  const struct flow *flow = &engine->sharing.flows[vm];
  if (!flow->running)
    return;
  link_sharing_stop(&engine->sharing, vm);
  share_around(engine, flow);
}

/* The timer of the rest comes twice: when the memory has arrived, and when the state has. */
bool migration_transfer_memory_sent(struct engine *engine, const struct event *event) {
  uint32_t vm = event->subject;
  if (event->kind != EVENT_STATE_SENT || !engine->sharing.flows[vm].running ||
      transfer_arrives_at(&engine->transfers[vm]) != engine->now)
    return false;
  stop_flow(engine, vm);
  touch_list_add(&engine->touched_transfers, vm);
  engine_arm(engine, engine_migration_timer(vm), engine->now + engine->timings[TIMING_DEVICE_STATE],
             EVENT_STATE_SENT, vm);
  return true;
}

/* A migration copies the guest's demand, as far as memory is assigned to it. */
static void resize_guest(struct engine *engine, uint32_t vm) {
  struct guest_memory *guest = &engine->guests[vm];
  uint64_t assigned = cluster_vm(engine->cluster, vm)->memory;
  uint64_t used = hardware_number(engine->cluster, hardware_of_vm(vm), HW_VM_MEMORY_DEMAND);
  if (used == 0)
    used = guest->zero == 0 ? assigned : guest->used;
  guest->used = used < assigned ? used : assigned;
  guest->zero = assigned - guest->used;
}

static void set_up(struct engine *engine, uint32_t vm) {
  if (hardware_is_used(engine->cluster))
    resize_guest(engine, vm);
  const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
  struct transfer *transfer = transfer_of(engine, vm);
  memset(transfer, 0, offsetof(struct transfer, rounds) + sizeof transfer->rounds[0]);
  transfer->source = migration->source;
  transfer->destination = migration->destination;
  transfer->network = migration->network;
  transfer->most = engine->sender_limit;
  transfer->round_cap =
      engine->round_cap != 0 ? engine->round_cap : functional_level(engine->cluster->level)->rounds;
  transfer->blackout_goal = engine->timings[TIMING_BLACKOUT_GOAL];
  transfer->noise_key = engine->guests[vm].stream != 0 ? engine->guests[vm].stream : vm;
  transfer->noise_seed = engine_fate(engine);
  transfer->attempt = migration->attempt;
  transfer->requested_at = engine->now;
}

static void start_flow(struct engine *engine, uint32_t vm) {
  const struct transfer *transfer = transfer_of(engine, vm);
  link_sharing_start(&engine->sharing, vm, transfer->network, transfer->source,
                     transfer->destination, transfer->most);
  share_around(engine, &engine->sharing.flows[vm]);
}

static void start_copy(struct engine *engine, uint32_t vm) {
  struct transfer *transfer = transfer_of(engine, vm);
  transfer->network = cluster_vm(engine->cluster, vm)->migration.network;
  transfer_begin(transfer, &engine->guests[vm], engine->now);
  engine->lacked_multichannel += migration_bandwidth_lacks_multichannel(engine, vm);
  if (!cluster_vm(engine->cluster, vm)->worker_hung)
    start_flow(engine, vm);
}

/* The copy keeps its progress, and leaves its share of the network to others. */
static void hold_flow(struct engine *engine, uint32_t vm) {
  if (!engine->sharing.flows[vm].running)
    return;
  transfer_set_rate(transfer_of(engine, vm), &engine->guests[vm], engine->now, 0);
  touch_list_add(&engine->touched_transfers, vm);
  stop_flow(engine, vm);
}

/* The sender's own limit does not hold for the rest. */
static void send_rest(struct engine *engine, uint32_t vm) {
  struct transfer *transfer = transfer_of(engine, vm);
  struct flow *flow = &engine->sharing.flows[vm];
  transfer->stopped_at = engine->now;
  transfer_send_rest(transfer, engine->now);
  if (flow->most != 0) {
    flow->most = 0;
    share_around(engine, flow);
  }
  arm_arrival(engine, vm);
}

static void end(struct engine *engine, uint32_t vm) {
  const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
  struct transfer *transfer = transfer_of(engine, vm);
  if (transfer->attempt != migration->attempt) /* it ended before anything was set up */
    set_up(engine, vm);
  stop_flow(engine, vm);
  transfer->stage = TRANSFER_IDLE;
  transfer->ended = true;
  transfer->ended_at = engine->now;
  event_queue_cancel(&engine->queue, engine_migration_timer(vm));
}

static void wait_for(struct engine *engine, uint32_t vm, uint64_t time, enum event_kind kind) {
  engine_arm(engine, engine_migration_timer(vm), engine->now + time, kind, vm);
}

/* A role turns Pending once its caller has had the time to read Online.  It stays marked as queued
 * for another second, because clients read the state first and the mark second.  The set-up takes
 * no longer for that: a step that does not fit into it is left out. */
static void continue_set_up(struct engine *engine, uint32_t vm) {
  enum { PENDING_AFTER = 100000, QUEUED_UNTIL = PENDING_AFTER + 1000000 };
  uint64_t whole = engine->timings[TIMING_SETUP];
  uint64_t passed = engine->now - transfer_of(engine, vm)->requested_at;
  enum event_kind next = visible_move_next_event(engine->cluster, vm);
  uint64_t due = next == EVENT_MOVE_TURNS_PENDING ? PENDING_AFTER : QUEUED_UNTIL;
  if (next == EVENT_SETUP_FINISHED || due > whole) {
    next = EVENT_SETUP_FINISHED;
    due = whole;
  }
  wait_for(engine, vm, due > passed ? due - passed : 0, next);
}

/* OnlinePending is a part of the timing group-move, so it does not change a calibrated duration. */
static uint64_t online_time(const struct engine *engine, uint32_t vm) {
  uint64_t online = engine->timings[TIMING_MIGRATION_ONLINE];
  uint64_t whole = engine->timings[TIMING_GROUP_MOVE];
  if (cluster_vm(engine->cluster, vm)->group == CLUSTER_NONE)
    return 0;
  return online < whole ? online : whole;
}

/* Handles are closed on the one host and opened on the other: the slower one counts.  Then what the
 * machine depends on follows. */
static void hand_over_storage(struct engine *engine, uint32_t vm) {
  const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
  uint32_t here = storage_slowness(engine->cluster, migration->source);
  uint32_t there = storage_slowness(engine->cluster, migration->destination);
  struct provider_handover providers = provider_calls_hand_over(engine, vm);
  bool fails = providers.failed != CLUSTER_NONE;
  engine_arm(engine, engine_migration_timer(vm),
             engine->now +
                 engine->timings[TIMING_STORAGE_HANDOVER] * (here > there ? here : there) +
                 providers.takes,
             fails ? EVENT_PROVIDER_FAILED : EVENT_GUEST_RESUMED, fails ? providers.failed : vm);
}

/* The cause that the event log gives for the attempt that has just ended. */
static uint32_t cause_of_end(const struct engine *engine, uint32_t vm) {
  const struct transfer *transfer = &engine->transfers[vm];
  if (transfer->phase != MIGRATION_FAILURE)
    return transfer->phase == MIGRATION_NONE && !transfer->succeeded ? CAUSE_SOURCE_LOST
                                                                     : CAUSE_NONE;
  struct logged entry = event_log_migration_failure(engine->cluster, vm);
  return failure_log_cause(&entry);
}

void migration_transfer_carry_out(struct engine *engine, const struct order *order) {
  uint32_t vm = order->subject;
  touch_list_add(&engine->touched_transfers, vm);
  struct transfer *transfer = transfer_of(engine, vm);
  switch (order->kind) {
  case ORDER_SET_UP_MIGRATION:
    set_up(engine, vm);
    continue_set_up(engine, vm);
    break;
  case ORDER_CONTINUE_SET_UP:
    continue_set_up(engine, vm);
    break;
  case ORDER_TRANSFER_MEMORY:
    start_copy(engine, vm);
    break;
  case ORDER_HOLD_COPY:
    hold_flow(engine, vm);
    event_queue_cancel(&engine->queue, engine_migration_timer(vm));
    break;
  case ORDER_CONTINUE_COPY:
    start_flow(engine, vm);
    if (transfer->rate != 0) /* a copy that had nothing left to send arrives at no other time */
      arm_arrival(engine, vm);
    break;
  case ORDER_SEND_LAST_STATE:
    send_rest(engine, vm);
    break;
  case ORDER_HAND_OVER_STORAGE:
    stop_flow(engine, vm);
    transfer->stage = TRANSFER_IDLE;
    hand_over_storage(engine, vm);
    break;
  case ORDER_MOVE_GROUP:
    transfer->resumed_at = engine->now;
    wait_for(engine, vm, engine->timings[TIMING_GROUP_MOVE] - online_time(engine, vm),
             EVENT_GROUP_OWNED);
    break;
  case ORDER_BRING_ONLINE_THERE:
    wait_for(engine, vm, online_time(engine, vm), EVENT_COMPLETED);
    break;
  case ORDER_END_MIGRATION:
    end(engine, vm);
    break;
  default:
    assert(false && "an order about a migration");
  }
  const struct vm *machine = cluster_vm(engine->cluster, vm);
  /* Once the destination owns the role, a crash is an outage of its own (rows T5). */
  bool has_arrived = machine->executing != 0 || transfer->phase == MIGRATION_OWNED;
  transfer->phase = machine->migration.phase;
  transfer->failure_reason = machine->migration.failure_reason;
  transfer->succeeded = transfer->ended && transfer->resumed_at != 0 &&
                        machine->migration.phase == MIGRATION_NONE && has_arrived;
  if (order->kind == ORDER_END_MIGRATION)
    transfer->cause = cause_of_end(engine, vm);
}

void migration_transfer_freeze(struct engine *engine, uint32_t node) {
  for (uint32_t vm = 0; vm < engine->cluster->count[OBJECT_VM]; vm++) {
    const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
    if (!vm_migration_active(migration->phase) || migration->phase == MIGRATION_OWNED ||
        (migration->source != node && migration->destination != node))
      continue;
    if (cluster_vm(engine->cluster, vm)->group == CLUSTER_NONE)
      continue; /* vm_move.def ends it in this instant if the host is down */
    hold_flow(engine, vm);
    /* A set-up whose destination died goes on to its end, and fails there. */
    if (migration->phase != MIGRATION_SETUP || migration->source == node)
      event_queue_cancel(&engine->queue, engine_migration_timer(vm));
  }
}
