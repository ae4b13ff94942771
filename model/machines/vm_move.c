#include "model/machines/vm_move.h"
#include "model/groups/move_queue.h"
#include "model/hardware/hardware.h"
#include "model/machines/migration_cause.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/visible_move.h"
#include "model/machines/vm_migration_table.h"
#include "model/machines/vm_move_checks.h"
#include "model/machines/vm_move_files.h"
#include "model/state/failure_cause.h"
#include "model/state/node_set.h"

/* --- reading --- */

static struct vm_move read_move(const struct cluster *cluster, uint32_t device) {
  if (device == CLUSTER_NONE)
    return (struct vm_move){.device = device, .phase = VM_MOVE_ENDED};
  return (struct vm_move){
      .device = device,
      .vm = hardware_index(hardware_owner(cluster, device)),
      .phase = (enum vm_move_phase)hardware_number(cluster, device, HW_MOVE_PHASE),
      .source = (uint32_t)hardware_number(cluster, device, HW_MOVE_SOURCE),
      .destination = (uint32_t)hardware_number(cluster, device, HW_MOVE_DESTINATION),
      .bytes = hardware_number(cluster, device, HW_MOVE_BYTES)};
}

struct vm_move vm_move_of(const struct cluster *cluster, uint32_t vm) {
  return read_move(cluster, hardware_next(cluster, hardware_of_vm(vm), HW_MOVE, CLUSTER_NONE));
}

bool vm_move_next(const struct cluster *cluster, struct vm_move *move) {
  *move = read_move(cluster, hardware_next_of_kind(cluster, HW_MOVE, move->device));
  return move->device != CLUSTER_NONE;
}

bool vm_move_has_files(const struct cluster *cluster, uint32_t vm) {
  return vm_move_is_active(cluster, vm) &&
         hardware_is_set(cluster, vm_move_of(cluster, vm).device, HW_MOVE_WITH_STORAGE);
}

void vm_move_count(const struct cluster *cluster, enum vm_move_phase first, enum vm_move_phase last,
                   uint32_t counts[NODES_MAX]) {
  for (uint32_t i = 0; i < NODES_MAX; i++)
    counts[i] = 0;
  for (struct vm_move move = {.device = CLUSTER_NONE}; vm_move_next(cluster, &move);)
    if (move.bytes > 0 && move.phase >= first && move.phase <= last) {
      counts[move.source]++;
      counts[move.destination] += move.destination != move.source;
    }
}

bool vm_moves_are_valid(const struct cluster *cluster) {
  uint32_t hosts = cluster->count[OBJECT_NODE];
  for (struct vm_move move = {.device = CLUSTER_NONE}; vm_move_next(cluster, &move);)
    if (hardware_kind(cluster, hardware_owner(cluster, move.device)) != HW_VM ||
        vm_move_of(cluster, move.vm).device != move.device || move.source >= hosts ||
        move.destination >= hosts ||
        (hardware_is_set(cluster, move.device, HW_MOVE_NETWORK) &&
         hardware_number(cluster, move.device, HW_MOVE_NETWORK) >= cluster->count[OBJECT_NETWORK]))
      return false;
  return true;
}

/* --- guards --- */

enum move_trigger { ON_ANY, ON_REVIEW, ON_STEP_DONE, ON_GUEST_ARRIVED, ON_INTERRUPT };

struct situation {
  const struct cluster *cluster;
  struct vm_move move;
  enum move_trigger trigger;
  uint32_t storage_migrations[NODES_MAX];
};

static const struct vm *vm_of(const struct situation *now) {
  return cluster_vm(now->cluster, now->move.vm);
}

static enum vm_move_failure obstacle(const struct situation *now) {
  return now->trigger == ON_INTERRUPT ? MOVE_FAILURE_INTERRUPTED
                                      : vm_move_obstacle(now->cluster, &now->move);
}

static bool guard_ALWAYS(const struct situation *now) {
  (void)now;
  return true;
}

static bool guard_OBSTRUCTED(const struct situation *now) {
  return obstacle(now) != MOVE_FAILURE_NONE;
}

static bool guard_INCOMPATIBLE(const struct situation *now) {
  return vm_move_incompatibility(now->cluster, &now->move) != MIGRATION_CAUSE_NONE;
}

static bool guard_HAS_DISKS(const struct situation *now) {
  return now->move.bytes > 0;
}

static bool guard_LIVE(const struct situation *now) {
  return vm_move_is_live(now->cluster, &now->move);
}

static bool has_storage_slot(const struct situation *now, uint32_t host) {
  return now->storage_migrations[host] <
         hardware_number(now->cluster, hardware_of_host(host), HW_HOST_STORAGE_MIGRATIONS);
}

static bool guard_STORAGE_SLOTS_FREE(const struct situation *now) {
  return has_storage_slot(now, now->move.source) && has_storage_slot(now, now->move.destination);
}

static bool guard_LIVE_SLOTS_FREE(const struct situation *now) {
  return vm_migration_slot_free(now->cluster, now->move.source) &&
         vm_migration_slot_free(now->cluster, now->move.destination);
}

static bool guard_MIGRATION_FAILED(const struct situation *now) {
  return vm_of(now)->migration.phase == MIGRATION_FAILURE;
}

static bool guard_MIGRATION_ENDED(const struct situation *now) {
  return !vm_migration_active(vm_of(now)->migration.phase);
}

static bool guard_HOST_LOST(const struct situation *now) {
  return now->trigger == ON_INTERRUPT ||
         vm_move_lost_host(now->cluster, &now->move) != MOVE_FAILURE_NONE;
}

/* --- actions --- */

typedef void action(struct cluster *cluster, const struct situation *now, struct effects *effects);

/* The request has created the row of the result, so this needs no space. */
static void record(struct cluster *cluster, const struct vm_move *move,
                   enum vm_move_failure failure, uint32_t cause, struct effects *effects) {
  hardware_set(cluster, hardware_of_vm(move->vm), HW_VM_MOVE_FAILURE, failure, effects);
  hardware_set(cluster, hardware_of_vm(move->vm), HW_VM_MOVE_CAUSE, cause, effects);
}

/* The cluster ends the migration of a role itself, when it misses a node. */
static void end_migration(struct cluster *cluster, const struct situation *now,
                          enum vm_move_failure failure, struct effects *effects) {
  const struct vm_move *move = &now->move;
  if (guard_MIGRATION_ENDED(now) || (vm_of(now)->group != CLUSTER_NONE && guard_HOST_LOST(now)))
    return;
  enum migration_trigger trigger = TRIGGER_STORAGE_LOST;
  if (failure == MOVE_FAILURE_DESTINATION_HOST)
    trigger = TRIGGER_DESTINATION_LOST;
  else if (failure == MOVE_FAILURE_SOURCE_HOST || move->phase == VM_MOVE_CLEANUP)
    trigger = TRIGGER_SOURCE_LOST;
  if (trigger == TRIGGER_SOURCE_LOST ||
      vm_migration_host_answers(cluster, vm_of(now), move->source))
    (void)vm_migration_fire(cluster, move->vm, trigger, effects);
}

static void action_NOTHING(struct cluster *cluster, const struct situation *now,
                           struct effects *effects) {
  (void)cluster;
  (void)now;
  (void)effects;
}

static void action_STOP_COPY(struct cluster *cluster, const struct situation *now,
                             struct effects *effects) {
  (void)cluster;
  effects_order(effects, ORDER_STOP_MOVE_STEP, now->move.vm);
}

/* The destination logs it if the source is off. */
static void log_failure(const struct cluster *cluster, const struct vm_move *move, uint32_t cause,
                        struct effects *effects) {
  uint32_t writer = cluster_host(cluster, move->source)->powered ? move->source : move->destination;
  effects_log_failure(effects, LOG_ID_VM_MOVE_FAILED, move->vm, writer, move->destination, cause);
}

static void action_FAIL(struct cluster *cluster, const struct situation *now,
                        struct effects *effects) {
  const struct vm_move *move = &now->move;
  enum vm_move_failure failure = obstacle(now);
  record(cluster, move, failure, MIGRATION_CAUSE_NONE, effects);
  log_failure(cluster, move, CAUSES_OF_MOVE + failure, effects);
  if (move->phase == VM_MOVE_MEMORY) {
    end_migration(cluster, now, failure, effects);
    return;
  }
  action_STOP_COPY(cluster, now, effects);
  if (guard_LIVE(now) && failure != MOVE_FAILURE_SOURCE_HOST)
    effects_log(effects, LOG_ID_MIGRATION_FAILED_HERE, move->vm, move->source, move->destination);
}

static void action_REJECT(struct cluster *cluster, const struct situation *now,
                          struct effects *effects) {
  const struct vm_move *move = &now->move;
  uint8_t cause = vm_move_incompatibility(cluster, move);
  record(cluster, move, MOVE_FAILURE_MIGRATION, cause, effects);
  if (!guard_LIVE(now)) {
    log_failure(cluster, move, cause, effects);
    return;
  }
  effects_log(effects, (enum log_id)cause, move->vm, move->source, move->destination);
  effects_log(effects, LOG_ID_MIGRATION_FAILED_HERE, move->vm, move->source, move->destination);
}

static void action_REPORT_MIGRATION(struct cluster *cluster, const struct situation *now,
                                    struct effects *effects) {
  const struct vm_migration *migration = &vm_of(now)->migration;
  bool busy = migration->failure_reason == MIGRATION_REASON_BUSY;
  record(cluster, &now->move, MOVE_FAILURE_MIGRATION,
         busy ? (uint32_t)LOG_ID_MIGRATION_LIMIT : migration->cause, effects);
}

static void action_SET_UP(struct cluster *cluster, const struct situation *now,
                          struct effects *effects) {
  hardware_set(cluster, now->move.device, HW_MOVE_NETWORK,
               vm_move_route(cluster, &now->move).network, effects);
  effects_order(effects, ORDER_SET_UP_MOVE, now->move.vm);
}

static void action_SWITCH_DISKS(struct cluster *cluster, const struct situation *now,
                                struct effects *effects) {
  action_STOP_COPY(cluster, now, effects);
  effects_order(effects, ORDER_SWITCH_DISKS, now->move.vm);
}

static void action_MIGRATE(struct cluster *cluster, const struct situation *now,
                           struct effects *effects) {
  struct migration_request request = {.source = now->move.source,
                                      .destination = now->move.destination};
  vm_migration_fire_start(cluster, now->move.vm, &request, effects);
  if (cluster_vm(cluster, now->move.vm)->migration.phase == MIGRATION_SETUP)
    visible_move_begin(cluster, now->move.vm, effects);
}

static void action_USE_COPIES(struct cluster *cluster, const struct situation *now,
                              struct effects *effects) {
  vm_move_files_commit(cluster, &now->move, effects);
  record(cluster, &now->move, MOVE_FAILURE_NONE, MIGRATION_CAUSE_NONE, effects);
}

static void action_COMPLETE(struct cluster *cluster, const struct situation *now,
                            struct effects *effects) {
  if (now->move.destination != now->move.source)
    virtual_machine_register_on(cluster, now->move.vm, now->move.destination, effects);
  action_USE_COPIES(cluster, now, effects);
}

/* The guest runs on the destination, so the move succeeds without the source. */
static void action_CUT_SHORT(struct cluster *cluster, const struct situation *now,
                             struct effects *effects) {
  enum vm_move_failure failure = vm_move_lost_host(cluster, &now->move);
  if (failure == MOVE_FAILURE_DESTINATION_HOST)
    record(cluster, &now->move, failure, MIGRATION_CAUSE_NONE, effects);
  end_migration(cluster, now, failure, effects);
}

/* --- the table --- */

static const struct row {
  enum vm_move_phase from, to;
  enum move_trigger trigger;
  bool (*guard)(const struct situation *now);
  action *action;
} rows[] = {
#define MOVE(from, trigger, guard, to, action)                                                     \
  {VM_MOVE_##from, VM_MOVE_##to, ON_##trigger, guard_##guard, action_##action},
#include "model/machines/vm_move.def"
#undef MOVE
};

static const struct row *find_row(const struct situation *now) {
  for (const struct row *row = rows; row < rows + sizeof rows / sizeof rows[0]; row++)
    if (row->from == now->move.phase && (row->trigger == ON_ANY || row->trigger == now->trigger) &&
        row->guard(now))
      return row;
  return NULL;
}

static void finish(struct cluster *cluster, const struct vm_move *move, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, move->vm);
  vm_move_files_discard(cluster, move, effects);
  hardware_remove(cluster, move->device, effects);
  move_queue_wake(cluster, effects); /* a live migration of the role may have waited */
  /* MigrationState belongs to a role, and must not appear when the VM gets one. */
  if (vm->group == CLUSTER_NONE && vm->migration.phase != MIGRATION_NONE)
    effects_follow_up(effects, EVENT_RESET_MIGRATION, move->vm, 0);
}

static bool fire(struct cluster *cluster, uint32_t vm, enum move_trigger trigger,
                 struct effects *effects) {
  struct situation now = {.cluster = cluster, .move = vm_move_of(cluster, vm), .trigger = trigger};
  vm_move_count(cluster, VM_MOVE_SETUP, VM_MOVE_MEMORY, now.storage_migrations);
  const struct row *row = find_row(&now);
  if (row == NULL)
    return false;
  row->action(cluster, &now, effects);
  if (row->to == VM_MOVE_ENDED)
    finish(cluster, &now.move, effects);
  else
    hardware_set(cluster, now.move.device, HW_MOVE_PHASE, row->to, effects);
  return true;
}

uint32_t vm_move_next_review(const struct cluster *cluster) {
  struct situation now = {.cluster = cluster, .move.device = CLUSTER_NONE, .trigger = ON_REVIEW};
  uint32_t vm = CLUSTER_NONE;
  uint64_t first = UINT64_MAX;
  vm_move_count(cluster, VM_MOVE_SETUP, VM_MOVE_MEMORY, now.storage_migrations);
  while (vm_move_next(cluster, &now.move)) {
    uint64_t order = hardware_number(cluster, now.move.device, HW_MOVE_ORDER);
    if (order < first && !node_set_has(cluster->elsewhere, now.move.source) &&
        find_row(&now) != NULL) {
      first = order;
      vm = now.move.vm;
    }
  }
  return vm;
}

void vm_move_guest_arrived(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  (void)fire(cluster, vm, ON_GUEST_ARRIVED, effects);
}

bool vm_move_advance(struct cluster *cluster, const struct event *event, struct effects *effects) {
  enum move_trigger trigger = event->kind == EVENT_REVIEW_MOVE      ? ON_REVIEW
                              : event->kind == EVENT_MOVE_STEP_DONE ? ON_STEP_DONE
                                                                    : ON_INTERRUPT;
  return fire(cluster, event->subject, trigger, effects) ||
         effects_refuse(effects, WIN32_INVALID_STATE);
}
