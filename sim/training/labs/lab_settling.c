#include "sim/training/labs/lab_settling.h"
#include "model/storage/pool_repair.h"
#include "model/updating/updating_run.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/training/labs/submission.h"
#include <stdlib.h>

#define SETTLING_MINUTE UINT64_C(60000000)

/* A quiet cluster has settled unless it will react this soon.  That includes the default end of an
 * isolation (four minutes), but not a quarantine or the hourly retry of a failed resource. */
#define SOON (5 * SETTLING_MINUTE)

/* Some clusters never settle: faults recur, or a resource fails after each restart. */
#define LONGEST_WITH_RECURRING_FAULTS (10 * SETTLING_MINUTE)
#define LONGEST_QUIET                 (60 * SETTLING_MINUTE)
#define LONGEST_BUSY                  (SCENARIO_WAIT_MAX_HOURS * SETTLING_MINUTE * 60)

bool lab_is_quiet(const struct world *world) {
  uint32_t busy = 0;
  return world_is_quiet(world, &busy) && !pool_repair_is_running(world_cluster(world));
}

bool lab_has_settled(const struct world *world, const struct lab_attempt *attempt,
                     uint64_t changed_at) {
  uint64_t now = world_now(world), lasted = now - changed_at;
  uint64_t reaction = world_next_reaction(world);
  if (lab_attempt_next_due(attempt) != UINT64_MAX)
    return false;
  if (reaction == UINT64_MAX || lasted >= LONGEST_BUSY)
    return true;
  if (updating_run_active(world_cluster(world)) != CLUSTER_NONE)
    return false;
  if (lasted >= LONGEST_WITH_RECURRING_FAULTS && world_has_recurring_faults(world))
    return true;
  return (reaction > now + SOON || lasted >= LONGEST_QUIET) && lab_is_quiet(world);
}

/* Only a state between two different times can be repeated. */
static bool has_ended(const struct world *world, const struct lab_attempt *attempt,
                      uint64_t changed_at) {
  return world_next_time(world) > world_now(world) && lab_has_settled(world, attempt, changed_at);
}

/* The attempt must follow `copy`.  Returns false if a submission cannot reach the ending. */
static bool run_to_ending(struct world *copy, struct lab_attempt *attempt, uint64_t changed_at,
                          struct lab_ending *ending) {
  while (!has_ended(copy, attempt, changed_at)) {
    uint64_t next = world_next_time(copy), due = lab_attempt_next_due(attempt);
    if ((due < next ? due : next) > WORLD_TIME_MAX)
      return false;
    if (due < next) {
      world_set_clock(copy, due);
    } else {
      world_step(copy);
      ending->instants++;
    }
    if (lab_attempt_steps(attempt) > SUBMISSION_STEPS_MAX)
      return false;
  }
  ending->time = world_now(copy);
  return true;
}

struct lab_ending lab_ending_after(struct lab_attempt *attempt, uint64_t changed_at) {
  struct world *world = lab_attempt_world(attempt);
  const struct lab_ending present = {.time = world_now(world)};
  if (has_ended(world, attempt, changed_at))
    return present;
  struct lab_ending ending = present;
  struct world *copy = world_copy(world);
  struct lab_history *seen = lab_attempt_remember(attempt);
  bool is_reached = copy != NULL && seen != NULL;
  if (is_reached) {
    const struct world_watcher watcher = lab_attempt_watcher(attempt);
    world_look_from(copy, CLUSTER_NONE);
    world_watch(copy, &watcher);
    lab_attempt_follow(attempt, copy);
    is_reached = run_to_ending(copy, attempt, changed_at, &ending);
    lab_attempt_follow(attempt, world);
    lab_attempt_recall(attempt, seen);
  }
  free(seen);
  world_destroy(copy);
  return is_reached ? ending : present;
}

struct lab_ending lab_ending_of(struct lab_attempt *attempt) {
  uint64_t changed_at = 0;
  if (lab_attempt_has_changed(attempt, &changed_at) && !lab_attempt_grade(attempt).solved)
    return lab_ending_after(attempt, changed_at);
  return (struct lab_ending){.time = world_now(lab_attempt_world(attempt))};
}
