#include "sim/engine/fault_overlap.h"
#include "model/hardware/hardware.h"
#include "sim/engine/fault_chains.h"
#include "sim/engine/view_blocks.h"

static const struct cluster *view_of_subject(const struct engine *engine,
                                             const struct event *event) {
  uint32_t view = event_subject(event->kind) == OBJECT_VM
                      ? view_blocks_of_machine(engine, event->subject)
                      : view_blocks_of_host(engine, event->subject);
  return engine->views[view].cluster;
}

static uint64_t amount_in_place(const struct engine *engine, const struct event *event) {
  uint32_t at = event->subject;
  switch (event->kind) {
  case EVENT_TAKE_HOST_MEMORY:
    return cluster_host(view_of_subject(engine, event), at)->memory_taken;
  case EVENT_STORAGE_SLOW:
    return cluster_host(view_of_subject(engine, event), at)->storage_slow;
  case EVENT_SET_WITNESS_ACCESS:
    return cluster_host(view_of_subject(engine, event), at)->witness_access;
  case EVENT_FAIL_MIGRATIONS_OF:
    return hardware_number(view_of_subject(engine, event), hardware_of_vm(at),
                           HW_VM_STAGED_FAILURE);
  case EVENT_FAIL_MIGRATIONS_TO:
    return hardware_number(view_of_subject(engine, event), hardware_of_host(at),
                           HW_HOST_STAGED_FAILURE);
  default:
    return 0;
  }
}

struct fault_onset fault_overlap_onset(const struct engine *engine, const struct event *event) {
  return (struct fault_onset){.event = *event, .earlier_amount = amount_in_place(engine, event)};
}

static struct event with_amount(struct event fault, uint64_t amount) {
  if (fault.kind == EVENT_SET_WITNESS_ACCESS)
    fault.argument = (uint32_t)amount;
  else
    fault.value = amount;
  return fault;
}

static bool shares_repair(const struct fault *other, const struct event *repair) {
  struct event its;
  return other->event.subject == repair->subject && engine_repair_of(&other->event, &its) &&
         engine_is_same_fault(&its, repair);
}

/* Returns NULL unless the fault is in place, will end, and shares this repair.  The search for its
 * repair comes last, because it is slow. */
static const struct timer *pending_end(const struct engine *engine, uint32_t index,
                                       const struct event *repair) {
  const struct fault *other = &engine->faults[index];
  if (other->event.subject != repair->subject)
    return NULL;
  const struct event_queue *queue = view_blocks_queue(engine, 0);
  uint32_t timer = engine_fault_timer(engine, index);
  if (!event_queue_armed(queue, timer) ||
      engine_is_same_fault(&queue->timers[timer].event, &other->event))
    return NULL;
  return shares_repair(other, repair) ? &queue->timers[timer] : NULL;
}

/* After a repair by hand, the end of a short fault must not bring an earlier amount back. */
static void forget_amounts(struct engine *engine, const struct event *repair) {
  for (uint32_t i = fault_chains_first(engine, repair->subject); i != CLUSTER_NONE;
       i = fault_chains_next(engine, i)) {
    const struct timer *end = pending_end(engine, i, repair);
    if (end != NULL && !engine_is_same_fault(&end->event, repair))
      event_queue_arm(view_blocks_queue(engine, 0), engine_fault_timer(engine, i), end->at,
                      end->sequence, repair);
  }
}

/* It draws its first time when it is queued, and the next one when it happens. */
static bool has_struck_for_good(const struct fault *other) {
  return other->again.mean > 0 && other->again.lasts == 0 && other->drawn > 1;
}

/* Returns NULL if no fault with this repair will end. */
static const struct timer *last_end(const struct engine *engine, const struct event *repair) {
  const struct timer *last = NULL;
  for (uint32_t i = fault_chains_first(engine, repair->subject); i != CLUSTER_NONE;
       i = fault_chains_next(engine, i)) {
    const struct timer *end = pending_end(engine, i, repair);
    last = end != NULL && (last == NULL || end->at > last->at) ? end : last;
  }
  return last;
}

/* Whether the fault was already in place without an end, and either of the two is random. */
static bool was_in_place(const struct engine *engine, const struct fault_onset *onset,
                         bool is_random, const struct event *repair) {
  if (onset->is_new && onset->earlier_amount == 0)
    return false;
  for (uint32_t i = fault_chains_first(engine, repair->subject); i != CLUSTER_NONE && !is_random;
       i = fault_chains_next(engine, i))
    is_random =
        has_struck_for_good(&engine->faults[i]) && shares_repair(&engine->faults[i], repair);
  return is_random;
}

enum fault_overlap fault_overlap_settle(struct engine *engine, const struct fault_onset *onset,
                                        bool is_random, uint64_t end, struct event *ending) {
  const struct event *fault = &onset->event;
  struct event repair;
  if (!engine_repair_of(fault, &repair)) {
    forget_amounts(engine, fault);
    return OVERLAP_NONE;
  }
  *ending = repair;
  const struct timer *last = last_end(engine, &repair);
  if (last == NULL) {
    if (!was_in_place(engine, onset, is_random, &repair))
      return OVERLAP_NONE;
    *ending = onset->earlier_amount != 0 ? with_amount(*fault, onset->earlier_amount) : *fault;
    return engine_is_same_fault(ending, fault) ? OVERLAP_COVERED : OVERLAP_NONE;
  }
  *ending = last->event;
  bool has_canceled = false, is_covered = false;
  for (uint32_t i = fault_chains_first(engine, repair.subject); i != CLUSTER_NONE;
       i = fault_chains_next(engine, i)) {
    const struct fault *other = &engine->faults[i];
    const struct timer *its = pending_end(engine, i, &repair);
    if (its == NULL ||
        (!is_random && other->again.mean == 0 && other->stream == 0)) /* `fault none` keeps that */
      continue;
    uint64_t its_end = its->at;
    bool was_repaired_by_hand =
        onset->is_new && onset->earlier_amount == 0 && other->event.kind == fault->kind;
    if (its_end <= end || was_repaired_by_hand) {
      event_queue_cancel(view_blocks_queue(engine, 0), engine_fault_timer(engine, i));
      engine_fault_has_ended(engine, i, its_end);
      has_canceled = true;
    } else if (other->event.kind != repair.kind || engine_is_same_fault(&other->event, fault)) {
      is_covered = true;
    } else {
      *ending = other->event;
    }
  }
  if (is_covered || engine_is_same_fault(ending, fault))
    return OVERLAP_COVERED;
  return has_canceled ? OVERLAP_OUTLASTS : OVERLAP_NONE;
}
