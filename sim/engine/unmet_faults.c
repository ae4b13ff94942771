#include "sim/engine/unmet_faults.h"
#include "model/machines/staged_failure.h"
#include "sim/engine/engine.h"
#include "sim/engine/view_blocks.h"

static void list_unmet(struct unmet_faults *unmet, struct unmet_fault fault) {
  if (unmet->count < UNMET_LISTED_MAX)
    unmet->listed[unmet->count++] = fault;
  else
    unmet->unlisted++;
}

void unmet_faults_note_staging(struct engine *engine, const struct event *event, uint32_t number) {
  assert(event_stages_failure(event));
  list_unmet(
      &engine->unmet,
      (struct unmet_fault){.number = number, .reason = UNMET_AWAITS_MIGRATION, .event = *event});
}

static bool recurs(const struct fault *fault) {
  return fault->again.every > 0 || fault->again.mean > 0;
}

/* Whether the event of a fault's timer is its first occurrence, and not a repair or a repeat.
 * The steps of a host's shutdown use the same timers, and are no faults. */
static bool is_first_occurrence(const struct fault *fault, const struct event *event) {
  bool is_repair = fault->again.lasts > 0 && !engine_is_same_fault(event, &fault->event);
  return !is_repair && event->kind != EVENT_SHUTDOWN_PROCEEDS &&
         (fault->awaits_first || !recurs(fault));
}

void unmet_faults_note_timer(struct engine *engine, uint32_t index, const struct event *event,
                             bool legal) {
  struct fault *fault = &engine->faults[index];
  engine->unmet.random_met +=
      legal && fault->again.mean > 0 && engine_is_same_fault(event, &fault->event);
  if (!is_first_occurrence(fault, event))
    return;
  fault->awaits_first = !legal;
  if (legal && event_stages_failure(event))
    unmet_faults_note_staging(engine, event, fault->number);
  else if (!legal && !recurs(fault))
    list_unmet(&engine->unmet, (struct unmet_fault){.number = fault->number,
                                                    .reason = UNMET_REFUSED,
                                                    .event = *event,
                                                    .at = engine->now});
}

void unmet_faults_note_phase(struct engine *engine, uint32_t vm) {
  const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
  struct unmet_faults *unmet = &engine->unmet;
  if (migration->phase != MIGRATION_FAILURE || !migration_cause_is_staged(migration->cause))
    return;
  bool of_vm = migration->cause == LOG_ID_MIGRATION_STAGED_FOR_VM;
  enum event_kind kind = of_vm ? EVENT_FAIL_MIGRATIONS_OF : EVENT_FAIL_MIGRATIONS_TO;
  uint32_t subject = of_vm ? vm : migration->destination;
  uint32_t kept = 0;
  for (uint32_t i = 0; i < unmet->count; i++) {
    const struct unmet_fault *fault = &unmet->listed[i];
    bool is_met = fault->reason == UNMET_AWAITS_MIGRATION && fault->event.kind == kind &&
                  fault->event.subject == subject && fault->event.value == migration->staged_code;
    if (!is_met)
      unmet->listed[kept++] = *fault;
  }
  unmet->count = kept;
}

static bool is_still_queued(const struct engine *engine, uint32_t index,
                            struct unmet_fault *found) {
  const struct fault *fault = &engine->faults[index];
  const struct event_queue *queue = view_blocks_queue(engine, 0);
  uint32_t timer = engine_fault_timer(engine, index);
  *found = (struct unmet_fault){.number = fault->number,
                                .reason = UNMET_AWAITS_PHASE,
                                .event = fault->event,
                                .vm = fault->vm,
                                .phase = fault->phase,
                                .is_random = fault->again.mean > 0};
  if (fault->waiting || !event_queue_armed(queue, timer))
    return fault->waiting;
  found->reason = UNMET_AWAITS_TIME;
  found->event = queue->timers[timer].event;
  found->at = queue->timers[timer].at;
  return is_first_occurrence(fault, &found->event);
}

bool unmet_faults_next(const struct engine *engine, uint32_t *position, struct unmet_fault *found) {
  while (*position < engine->fault_count)
    if (is_still_queued(engine, (*position)++, found))
      return true;
  uint32_t place = *position - engine->fault_count;
  if (place == engine->unmet.count)
    return false;
  *found = engine->unmet.listed[place];
  ++*position;
  return true;
}
