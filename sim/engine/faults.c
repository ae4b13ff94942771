/* Faults of the world: at a time, when a machine enters a phase, again and again. */
#include "model/state/digest.h"
#include "sim/engine/engine.h"
#include "sim/engine/fault_chains.h"
#include "sim/engine/fault_overlap.h"
#include "sim/engine/random_stream.h"
#include "sim/engine/view_blocks.h"

/* A thousand years in microseconds. */
#define REPAIR_MAX (UINT64_C(1000) * 366 * 24 * 3600 * 1000000)

static void arm(struct engine *engine, uint32_t fault, uint64_t at, const struct event *event) {
  event_queue_arm(view_blocks_queue(engine, 0), engine_fault_timer(engine, fault), at,
                  engine->sequence++, event);
}

static bool is_free(const struct engine *engine, uint32_t fault) {
  return !engine->faults[fault].waiting &&
         !event_queue_armed(view_blocks_queue(engine, 0), engine_fault_timer(engine, fault));
}

static uint32_t free_fault(const struct engine *engine) {
  uint32_t i = 0;
  while (i < engine->fault_count && !is_free(engine, i))
    i++;
  return i < cluster_fault_limit(&engine->cluster->limits) ? i : CLUSTER_NONE;
}

uint32_t engine_room_for_faults(const struct engine *engine) {
  uint32_t room = cluster_fault_limit(&engine->cluster->limits);
  for (uint32_t i = 0; i < engine->fault_count; i++)
    room -= !is_free(engine, i);
  return room;
}

static void take(struct engine *engine, uint32_t fault, struct fault queued) {
  assert(fault <= engine->fault_count && !engine->faults[fault].waiting);
  if (fault < engine->fault_count)
    fault_chains_remove(engine, fault);
  else
    engine->fault_count++;
  queued.number = ++engine->unmet.numbered;
  engine->faults[fault] = queued;
  fault_chains_add(engine, fault);
}

bool engine_queue_fault_at(struct engine *engine, uint64_t at, const struct event *event) {
  uint32_t fault = free_fault(engine);
  assert(at >= engine->now && event->name == NULL);
  if (fault == CLUSTER_NONE)
    return false;
  take(engine, fault, (struct fault){.event = *event});
  arm(engine, fault, at, event);
  return true;
}

bool engine_queue_fault_in_phase(struct engine *engine, uint32_t vm, enum vm_migration_phase phase,
                                 uint64_t delay, const struct event *event) {
  uint32_t fault = free_fault(engine);
  assert(phase < MIGRATION_PHASE_COUNT && event->name == NULL);
  if (fault == CLUSTER_NONE)
    return false;
  take(engine, fault,
       (struct fault){.waiting = true, .vm = vm, .phase = phase, .delay = delay, .event = *event});
  return true;
}

void engine_wake_faults(struct engine *engine, const struct change *change) {
  for (uint32_t i = 0; i < engine->fault_count; i++) {
    struct fault *fault = &engine->faults[i];
    if (!fault->waiting || fault->vm != change->subject || fault->phase != change->after)
      continue;
    fault->waiting = false;
    arm(engine, i, engine->now + fault->delay, &fault->event);
  }
}

/* --- again and again --- */

bool engine_is_same_fault(const struct event *a, const struct event *b) {
  return a->kind == b->kind && a->argument == b->argument && a->value == b->value;
}

static const struct {
  enum event_kind event, repair;
  uint32_t argument; /* CLUSTER_NONE: a node */
} fault_rows[] = {
#define OR(kind, word, quantity, event, argument, repair) {EVENT_##event, EVENT_##repair, argument},
#include "model/state/fault.def"
#undef FAULT
#undef OR
};

enum { FAULT_ROWS = sizeof fault_rows / sizeof fault_rows[0] };

bool engine_repair_of(const struct event *fault, struct event *repair) {
  for (size_t i = 0; i < FAULT_ROWS; i++)
    if (fault_rows[i].event == fault->kind && fault_rows[i].repair != EVENT_KIND_COUNT) {
      *repair = (struct event){.kind = fault_rows[i].repair, .subject = fault->subject};
      if (fault_rows[i].argument == CLUSTER_NONE)
        repair->argument = fault->argument;                                  /* the node */
      if (fault->kind == EVENT_SIDES_CUT || fault->kind == EVENT_LINK_CUT) { /* the same links */
        repair->argument = fault->argument;
        repair->value = fault->value;
      }
      if (repair->kind == EVENT_DRIVE_RETURNED) /* the same drive */
        repair->value = fault->value;
      return !engine_is_same_fault(repair, fault);
    }
  return false;
}

static bool names_a_node(enum event_kind kind) {
  for (size_t i = 0; i < FAULT_ROWS; i++)
    if (fault_rows[i].event == kind)
      return fault_rows[i].argument == CLUSTER_NONE;
  return false;
}

static bool has_stream(const struct engine *engine, uint64_t stream) {
  for (uint32_t i = 0; i < engine->fault_count; i++)
    if (engine->faults[i].again.mean > 0 && engine->faults[i].stream == stream)
      return true;
  return false;
}

/* Random times follow from what happens and the names of whom it happens to, so that a fault more,
 * or another order, changes none of the others.  The same fault twice has two streams. */
static uint64_t stream_of(const struct engine *engine, const struct event *event) {
  const struct cluster *cluster = engine->cluster;
  uint64_t stream = digest_number(DIGEST_START, event->kind);
  stream = digest_text(stream, cluster_name(cluster, event_subject(event->kind), event->subject));
  stream = names_a_node(event->kind)
               ? digest_text(stream, cluster_name(cluster, OBJECT_NODE, event->argument))
               : digest_number(stream, event->argument);
  while (stream == 0 || has_stream(engine, stream))
    stream++;
  return stream;
}

uint64_t engine_fate(const struct engine *engine) {
  return engine->fate != 0 ? engine->fate : engine->cluster->seed;
}

static uint64_t random_time(struct engine *engine, uint32_t index) {
  struct fault *fault = &engine->faults[index];
  uint64_t seed = engine_fate(engine), stream = fault->stream != 0 ? fault->stream : index;
  uint64_t mean = fault->again.mean;
  assert(mean > 0);
  return fault->again.shape == 0
             ? random_stream_exponential(seed, RANDOM_FAULTS, stream, fault->drawn++, mean)
             : random_stream_weibull(seed, RANDOM_FAULTS, stream, fault->drawn++, mean,
                                     fault->again.shape);
}

/* How long the fault that has just come lasts. */
static uint64_t repair_time(const struct engine *engine, uint32_t index) {
  const struct fault *fault = &engine->faults[index];
  if (fault->again.spread == 0)
    return fault->again.lasts;
  uint64_t factor = random_stream_lognormal(engine_fate(engine), RANDOM_REPAIRS, fault->stream,
                                            fault->drawn, fault->again.spread);
  uint64_t lasts = fixed_point_multiply_divide(fault->again.lasts, factor, (uint64_t)FIXED_ONE) + 1;
  return lasts < REPAIR_MAX ? lasts : REPAIR_MAX;
}

void engine_fault_has_ended(struct engine *engine, uint32_t index, uint64_t at) {
  struct fault *fault = &engine->faults[index];
  const struct world_recurrence *again = &fault->again;
  if (again->every > 0)
    arm(engine, index, at + again->every - again->lasts, &fault->event);
  else if (again->mean > 0)
    arm(engine, index, at + random_time(engine, index), &fault->event);
}

/* A fault has come, or its repair: what is next of it. */
bool engine_fault_again(struct engine *engine, uint32_t index, const struct fault_onset *onset) {
  struct fault *fault = &engine->faults[index];
  struct event repair;
  assert(index < engine->fault_count);
  if (!engine_is_same_fault(&onset->event, &fault->event)) {
    engine_fault_has_ended(engine, index, engine->now);
    return false;
  }
  bool ends = fault->again.lasts > 0;
  uint64_t end = ends ? engine->now + repair_time(engine, index) : FAULT_ENDLESS;
  enum fault_overlap overlap =
      fault_overlap_settle(engine, onset, fault->again.mean > 0, end, &repair);
  if (ends && overlap != OVERLAP_COVERED)
    arm(engine, index, end, &repair);
  else
    engine_fault_has_ended(engine, index, ends ? end : engine->now);
  return overlap == OVERLAP_OUTLASTS;
}

bool engine_postpone_return(struct engine *engine, uint32_t fault, const struct event *event) {
  enum { SECOND = 1000000 };
  if (event->kind != EVENT_HOST_RETURNED && event->kind != EVENT_SERVICE_STARTED)
    return false;
  const struct cluster *side = engine->views[view_blocks_of_host(engine, event->subject)].cluster;
  const struct node *node = cluster_node(side, event->subject);
  const struct host *host = cluster_host(side, event->subject);
  bool is_away = event->kind == EVENT_HOST_RETURNED
                     ? !host->powered
                     : host->powered && host->service_stopped && !host->hung;
  if (!is_away || node->state == NODE_DOWN || node->state == NODE_NONE || node->awaits_arbitration)
    return false;
  arm(engine, fault, engine->now + SECOND, event);
  return true;
}

/* Returns CLUSTER_NONE if there is no room. */
static uint32_t take_recurring(struct engine *engine, const struct event *event,
                               const struct world_recurrence *again) {
  uint32_t fault = free_fault(engine);
  assert(event->name == NULL && (again->every == 0 || again->mean == 0));
  assert(again->every == 0 || again->lasts < again->every);
  assert(again->lasts == 0 || engine_repair_of(event, &(struct event){0}));
  assert(again->mean > 0 || (again->shape == 0 && again->spread == 0));
  assert(again->spread >= 0 && again->spread <= RANDOM_SPREAD_MAX);
  if (fault == CLUSTER_NONE)
    return fault;
  uint64_t stream = again->mean > 0 ? stream_of(engine, event) : 0;
  take(engine, fault,
       (struct fault){.event = *event,
                      .again = *again,
                      .stream = stream,
                      .awaits_first = again->delay > 0 || again->mean > 0});
  engine->faults[fault].again.delay = 0; /* to the first alone */
  return fault;
}

bool engine_queue_fault_again(struct engine *engine, const struct event *event,
                              const struct world_recurrence *again) {
  assert(again->delay > 0 || again->mean > 0);
  uint32_t fault = take_recurring(engine, event, again);
  if (fault == CLUSTER_NONE)
    return false;
  uint64_t delay = again->delay > 0 ? again->delay : random_time(engine, fault);
  arm(engine, fault, engine->now + delay, event);
  return true;
}

bool engine_queue_begun_fault(struct engine *engine, const struct fault_onset *onset,
                              const struct world_recurrence *again) {
  assert(again->delay == 0 && again->mean == 0);
  uint32_t fault = take_recurring(engine, &onset->event, again);
  if (fault != CLUSTER_NONE)
    (void)engine_fault_again(engine, fault, onset);
  return fault != CLUSTER_NONE;
}

void engine_end_recurrence(struct engine *engine) {
  for (uint32_t i = 0; i < engine->fault_count; i++) {
    uint32_t timer = engine_fault_timer(engine, i);
    struct fault *fault = &engine->faults[i];
    if (fault->again.every == 0 && fault->again.mean == 0)
      continue;
    fault->again.every = fault->again.mean = 0;
    if (event_queue_armed(view_blocks_queue(engine, 0), timer) &&
        engine_is_same_fault(&view_blocks_queue(engine, 0)->timers[timer].event, &fault->event))
      event_queue_cancel(view_blocks_queue(engine, 0), timer);
  }
}
