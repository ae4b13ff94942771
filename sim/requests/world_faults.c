/* Injects events into a world: at once, later, repeatedly, or in a phase of a migration. */
#include "sim/requests/world_faults.h"
#include "sim/engine/fault_overlap.h"
#include "sim/requests/world_state.h"

static bool queue_at_time(struct world *world, const void *arguments) {
  const struct fault *fault = arguments;
  return engine_queue_fault_at(world->engine, world->engine->now + fault->delay, &fault->event);
}

static bool queue_recurring(struct world *world, const void *arguments) {
  const struct fault *fault = arguments;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return engine_queue_fault_again(world->engine, &fault->event, &fault->again);
}

static bool queue_in_phase(struct world *world, const void *arguments) {
  const struct fault *fault = arguments;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return engine_queue_fault_in_phase(world->engine, fault->vm, fault->phase, fault->delay,
                                     &fault->event);
}

static uint32_t queue(struct world *world, world_action *how, struct fault fault) {
  return world_do(world, how, &fault, sizeof fault) ? (uint32_t)WIN32_SUCCESS
                                                    : world_refuse_beyond(world, LIMIT_FAULTS);
}

static bool end_recurrence(struct world *world, const void *unused) {
  (void)unused;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  engine_end_recurrence(world->engine);
  return true;
}

uint32_t world_happens(struct world *world, const struct event *event) {
  uint32_t created = 0;
  assert(event->name == NULL);
  return world_apply(world, event, &created);
}

struct begun_fault {
  struct event event;
  uint64_t end;
  bool is_new;
};

static bool settle_overlap(struct world *world, const void *arguments) {
  const struct begun_fault *fault = arguments;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  (void)fault_overlap_settle(world->engine, &fault->event, false, fault->end, fault->is_new,
                             &(struct event){0});
  return true;
}

/* Cancels the repairs of random faults that would come before `end`, or are obsolete. */
static uint32_t begin_fault(struct world *world, const struct event *event, uint64_t end) {
  struct effects effects;
  assert(event->name == NULL);
  (void)world_do_event(world, event, &effects);
  world->limit = effects.limit;
  struct begun_fault fault = {*event, end, effects.change_count > 0};
  if (effects.status == WIN32_SUCCESS && world->engine->fault_count > 0)
    (void)world_do(world, settle_overlap, &fault, sizeof fault);
  return effects.status;
}

uint32_t world_happens_for_good(struct world *world, const struct event *event) {
  return begin_fault(world, event, FAULT_ENDLESS);
}

uint32_t world_happens_after(struct world *world, uint64_t delay, const struct event *event) {
  return queue(world, queue_at_time, (struct fault){.delay = delay, .event = *event});
}

uint32_t world_room_for_faults(const struct world *world) {
  return engine_room_for_faults(world->engine);
}

uint32_t world_happens_again(struct world *world, const struct event *event,
                             const struct world_recurrence *again) {
  if (world_room_for_faults(world) == 0)
    return world_refuse_beyond(world, LIMIT_FAULTS);
  if (again->delay == 0 && again->mean == 0) {
    uint32_t status = begin_fault(world, event, world_now(world));
    if (status != WIN32_SUCCESS)
      return status;
  }
  return queue(world, queue_recurring, (struct fault){.event = *event, .again = *again});
}

bool world_repair_of(const struct event *fault, struct event *repair) {
  return engine_repair_of(fault, repair);
}

void world_end_recurrence(struct world *world) {
  (void)world_do(world, end_recurrence, "", 1);
}

uint32_t world_happens_in_phase(struct world *world, uint32_t vm, enum vm_migration_phase phase,
                                uint64_t delay, const struct event *event) {
  return queue(world, queue_in_phase,
               (struct fault){.vm = vm, .phase = phase, .delay = delay, .event = *event});
}

uint32_t world_faults_numbered(const struct world *world) {
  return world->engine->unmet.numbered;
}

bool world_next_unmet_fault(const struct world *world, uint32_t *position,
                            struct unmet_fault *found) {
  return unmet_faults_next(world->engine, position, found);
}

uint32_t world_unlisted_faults(const struct world *world) {
  return world->engine->unmet.unlisted;
}
