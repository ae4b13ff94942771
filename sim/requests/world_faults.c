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
  struct fault_onset onset;
  struct world_recurrence again;
};

static bool settle_overlap(struct world *world, const void *onset) {
  store_mark(world->store, OBJECT_CLUSTER, 0);
  (void)fault_overlap_settle(world->engine, onset, false, FAULT_ENDLESS, &(struct event){0});
  return true;
}

static bool queue_begun(struct world *world, const void *arguments) {
  const struct begun_fault *fault = arguments;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return engine_queue_begun_fault(world->engine, &fault->onset, &fault->again);
}

static uint32_t begin_fault(struct world *world, const struct event *event,
                            struct fault_onset *onset) {
  struct effects effects;
  assert(event->name == NULL);
  *onset = fault_overlap_onset(world->engine, event);
  (void)world_do_event(world, event, &effects);
  world->limit = effects.limit;
  onset->is_new = effects.change_count > 0;
  return effects.status;
}

uint32_t world_happens_for_good(struct world *world, const struct event *event) {
  struct fault_onset onset;
  uint32_t status = begin_fault(world, event, &onset);
  if (status == WIN32_SUCCESS && world->engine->fault_count > 0)
    (void)world_do(world, settle_overlap, &onset, sizeof onset);
  return status;
}

uint32_t world_happens_after(struct world *world, uint64_t delay, const struct event *event) {
  return queue(world, queue_at_time, (struct fault){.delay = delay, .event = *event});
}

uint32_t world_room_for_faults(const struct world *world) {
  return engine_room_for_faults(world->engine);
}

uint32_t world_happens_again(struct world *world, const struct event *event,
                             const struct world_recurrence *again) {
  if (again->delay > 0 || again->mean > 0)
    return queue(world, queue_recurring, (struct fault){.event = *event, .again = *again});
  if (world_room_for_faults(world) == 0)
    return world_refuse_beyond(world, LIMIT_FAULTS);
  struct begun_fault fault = {.again = *again};
  uint32_t status = begin_fault(world, event, &fault.onset);
  return status != WIN32_SUCCESS || world_do(world, queue_begun, &fault, sizeof fault)
             ? status
             : world_refuse_beyond(world, LIMIT_FAULTS);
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

uint32_t world_random_faults(const struct world *world) {
  return world->engine->unmet.random_met;
}
