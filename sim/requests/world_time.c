/* Advances simulated time, at once or at the pace of the wall clock. */
#include "sim/requests/world_state.h"
#include "sim/requests/world_steps.h"

/* How often a paced world that waits is looked at, in wall time. */
enum { GLANCE_MS = 250 };

bool world_is_idle(const struct world *world) {
  uint64_t next = 0;
  return !engine_next_time(world->engine, &next);
}

/* A moment at which nothing happens: the clock is moved and kept, so that readers of the database
 * and watchers see a copy get on.  It leaves no record, hence no trace in any digest. */
static bool glance(struct world *world) {
  char error[STORE_ERROR_ROOM];
  if (!world->together &&
      !world_commit(world, error, sizeof error)) /* the sentence comes again with the next one */
    return false;
  for (uint32_t i = 0; i < world->watcher_count; i++)
    if (world->watchers[i].on_time != NULL)
      world->watchers[i].on_time(world->watchers[i].context);
  return true;
}

/* Waits for the wall clock where there is one to wait for; false when it was stopped, or the
 * database refuses. */
static bool wait_until(struct world *world, uint64_t at) {
  struct engine *engine = world->engine;
  if (world->pace == NULL || world->hurries || world->at_once)
    return true;
  bool waited = glance(world);
  for (uint64_t step = pace_virtual_time(world->pace, GLANCE_MS);
       waited && engine->now + step < at;) {
    waited = pace_wait(world->pace, engine->now + step);
    if (waited) {
      world_set_clock(world, engine->now + step);
      waited = glance(world);
    }
  }
  if (store_refusal(world->store) != WIN32_SUCCESS)
    return false;
  waited = waited && pace_wait(world->pace, at);
  world->hurries = !waited && world->hurry && !pace_terminated(world->pace);
  return waited || world->hurries;
}

static enum world_run run_until(struct world *world, uint64_t deadline, world_condition *condition,
                                void *context) {
  struct engine *engine = world->engine;
  assert(deadline >= engine->now);
  for (;;) {
    uint64_t next = 0;
    if (condition != NULL && condition(world, context))
      return WORLD_MET;
    bool more = engine_next_time(engine, &next) && next <= deadline;
    if (!wait_until(world, more ? next : deadline))
      return store_refusal(world->store) != WIN32_SUCCESS ? WORLD_REFUSED : WORLD_STOPPED;
    if (!more)
      break;
    world_step(world);
    if (store_refusal(world->store) != WIN32_SUCCESS)
      return WORLD_REFUSED;
  }
  world_set_clock(world, deadline);
  return condition != NULL && condition(world, context) ? WORLD_MET : WORLD_TIME_UP;
}

enum world_run world_run(struct world *world, uint64_t deadline, world_condition *condition,
                         void *context) {
  world->hurries = false;
  if (world->pace != NULL && world->hurry)
    pace_forget_interrupt(world->pace); /* one that came before this wait is not about it */
  store_let_pass(world->store, !world->together);
  enum world_run result = run_until(world, deadline, condition, context);
  store_let_pass(world->store, false);
  if (world->hurries)
    pace_restart(world->pace, world->engine->now);
  return result;
}

bool world_hurried(const struct world *world) {
  return world->hurries;
}

bool world_keep_up(struct world *world) {
  uint64_t before = world->engine->now, now = world->pace == NULL ? before : pace_now(world->pace);
  if (now > WORLD_TIME_MAX)
    now = WORLD_TIME_MAX;
  if (now > before)
    (void)world_run(world, now, NULL, NULL);
  return world->engine->now > before;
}

bool world_terminated(const struct world *world) {
  return world->pace != NULL && pace_terminated(world->pace);
}

void world_at_once(struct world *world, bool at_once) {
  world->at_once = at_once;
  if (!at_once && world->pace != NULL)
    pace_restart(world->pace, world->engine->now);
}

uint32_t world_pace(struct world *world, uint64_t speed_percent, bool hurry) {
  assert(world->pace == NULL && speed_percent > 0);
  world->hurry = hurry;
  world->pace = pace_create(world->engine->now, speed_percent);
  return world->pace != NULL ? (uint32_t)WIN32_SUCCESS : (uint32_t)WIN32_NOT_ENOUGH_MEMORY;
}
