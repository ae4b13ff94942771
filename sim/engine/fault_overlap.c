#include "sim/engine/fault_overlap.h"
#include "model/state/corrected_rule.h"
#include "sim/engine/view_blocks.h"

static bool shares_repair(const struct fault *other, const struct event *repair) {
  struct event its;
  return other->event.subject == repair->subject && engine_repair_of(&other->event, &its) &&
         engine_is_same_fault(&its, repair);
}

/* It draws its first time when it is queued, and the next one when it happens. */
static bool has_struck_for_good(const struct fault *other) {
  return other->again.mean > 0 && other->again.lasts == 0 && other->drawn > 1;
}

enum fault_overlap fault_overlap_settle(struct engine *engine, const struct event *fault,
                                        bool is_random, uint64_t end, bool is_new,
                                        struct event *ending) {
  struct event_queue *queue = view_blocks_queue(engine, 0);
  struct event repair;
  enum fault_overlap overlap = OVERLAP_NONE;
  bool has_repair = false, involves_random = is_random;
  if (!rule_is_corrected(engine->cluster, RULE_OVERLAPPING_FAULTS) ||
      !engine_repair_of(fault, &repair))
    return overlap;
  for (uint32_t i = 0; i < engine->fault_count; i++) {
    const struct fault *other = &engine->faults[i];
    uint32_t timer = engine_fault_timer(engine, i);
    if (!shares_repair(other, &repair))
      continue;
    involves_random = involves_random || has_struck_for_good(other);
    if (!event_queue_armed(queue, timer) ||
        !engine_is_same_fault(&queue->timers[timer].event, &repair))
      continue;
    has_repair = true;
    if (!is_random && other->again.mean == 0 && other->stream == 0) /* `fault none` keeps that */
      continue;
    uint64_t its_end = queue->timers[timer].at;
    bool is_same = engine_is_same_fault(&other->event, fault);
    bool was_repaired_by_hand = is_new && is_same;
    if (its_end > end && !was_repaired_by_hand) {
      if (is_same || other->event.kind != repair.kind)
        overlap = OVERLAP_COVERED;
      else
        *ending = other->event;
      continue;
    }
    event_queue_cancel(queue, timer);
    engine_fault_has_ended(engine, i, its_end);
    overlap = overlap == OVERLAP_NONE ? OVERLAP_OUTLASTS : overlap;
  }
  bool is_off_for_good = !is_new && !has_repair;
  return is_off_for_good && involves_random ? OVERLAP_COVERED : overlap;
}
