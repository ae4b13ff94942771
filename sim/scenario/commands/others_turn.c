#include "sim/scenario/commands/others_turn.h"
#include "sim/requests/pending_work.h"
#include "sim/requests/world_steps.h"

enum { TURN_MICROSECONDS = 5000000 };

/* Nobody is served while the copy runs, and recurring faults can fill any limit with events. */
enum { FORECAST_EVENTS_MAX = 1000000 };

void others_turn_offer(struct others_turn *turn, struct scenario *scenario, uint64_t limit,
                       world_condition *has_value, void *context) {
  if (turn == NULL)
    return;
  if (world_record_count(scenario->world) != turn->shared->records)
    turn->shared->wasted = 0;
  *turn = (struct others_turn){.shared = turn->shared,
                               .state = TURN_OFFERED,
                               .limit = limit,
                               .scenario = scenario,
                               .has_value = has_value,
                               .context = context};
}

const char *others_turn_note_failure(struct others_turn *turn) {
  if (turn == NULL || turn->state == TURN_OFFERED)
    return "";
  turn->shared->wasted += turn->ends - turn->began;
  turn->shared->records = world_record_count(turn->scenario->world);
  return "; no other thread or client caused the value before the clock jumped; if one needs more "
         "time, run the test with 'wsfcsim serve --clock 20x'";
}

/* Without memory for the copy, the answer is no, which only costs time. */
static bool comes_by_itself(const struct others_turn *turn, uint64_t deadline) {
  struct world *present = turn->scenario->world;
  struct world *future = world_next_time(present) <= deadline ? world_copy(present) : NULL;
  if (future == NULL)
    return false;
  world_leave_unreported(future);
  turn->scenario->world = future;
  bool comes = false;
  for (int i = 0; i < FORECAST_EVENTS_MAX && !comes && world_next_time(future) <= deadline; i++) {
    world_step(future);
    comes = turn->has_value(future, turn->context);
  }
  turn->scenario->world = present;
  world_destroy(future);
  return comes;
}

static void decide_turn(struct others_turn *turn, uint64_t deadline, uint64_t wall) {
  uint64_t wasted = turn->shared->wasted;
  uint64_t left = wasted < TURN_MICROSECONDS ? TURN_MICROSECONDS - wasted : 0;
  if (left > 0 && comes_by_itself(turn, deadline)) {
    turn->state = TURN_NEEDLESS;
    return;
  }
  turn->state = TURN_GIVEN;
  turn->began = wall;
  turn->ends = wall + (left < turn->limit ? left : turn->limit);
}

uint64_t others_turn_hold(struct others_turn *turn, uint64_t deadline, uint64_t wall) {
  if (turn->state == TURN_OFFERED && turn->shared->users == USERS_SEVERAL)
    turn->state = TURN_DUE;
  bool may_hold = turn->state == TURN_DUE || (turn->state == TURN_GIVEN && wall < turn->ends);
  if (!may_hold || pending_work_next(turn->scenario->world, PENDING_WORK, NULL))
    return 0;
  if (turn->state == TURN_DUE)
    decide_turn(turn, deadline, wall);
  return turn->ends;
}
