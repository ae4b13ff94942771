#include "sim/testing/library/library_await.h"
#include "model/state/status.h"
#include "sim/requests/pending_work.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_lock.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_frame.h"
#include <uv.h>

static struct {
  struct shared_cluster shared;
  struct library_await *paused; /* those that have released the lock */
  bool watches_world;
} awaits;

void library_await_forked(void) {
  awaits.shared = (struct shared_cluster){.users = USERS_NONE};
  awaits.paused = NULL;
}

void library_await_begin_cluster(void) {
  library_await_forked();
  awaits.watches_world = false;
}

void library_await_note_user(void) {
  if (CALLING_THREAD_IS_ALONE && awaits.shared.users != USERS_NONE)
    return;
  uint32_t flags = remote_clusapi_user_flags();
  if (flags != REQUEST_OF_MODULES)
    shared_cluster_note_user(&awaits.shared, flags == REQUEST_OTHER_THREAD);
}

bool library_await_has_several_users(void) {
  return awaits.shared.users == USERS_SEVERAL;
}

bool library_await_holds_clock(void) {
  return awaits.paused != NULL;
}

static void ignore_record(void *context, const struct record *record) {
  (void)context, (void)record;
}

/* Another thread can cause the value and end it again before the waiting thread gets the lock. */
static void look_for_awaited_values(void *context) {
  const struct world *world = context;
  for (struct library_await *await = awaits.paused; await != NULL; await = await->next)
    if (!world_history_replays(world) && world_now(world) <= await->deadline &&
        await->turn.has_value(world, await->turn.context))
      await->turn.state = TURN_USED;
}

static uint64_t wall_microseconds(void) {
  return uv_hrtime() / 1000;
}

/* Releases the lock until something has happened, or the turn or the wait is over. */
static void pause_for_others(struct library_await *await, struct world *world) {
  uint64_t records = world_record_count(world);
  if (!awaits.watches_world)
    world_watch_instants(world,
                         &(struct world_watcher){.context = world, .on_record = ignore_record},
                         look_for_awaited_values);
  awaits.watches_world = true;
  await->next = awaits.paused;
  awaits.paused = await;
  struct paused_line paused = library_pause_line();
  (void)library_lock();
  for (uint64_t wall = wall_microseconds();
       wall < await->turn.ends && world_record_count(world) == records &&
       world_now(world) <= await->deadline && paused.status == WIN32_SUCCESS;
       wall = wall_microseconds())
    library_lock_wait(1000 * (await->turn.ends - wall));
  await->status = library_resume_line(paused);
  struct library_await **link = &awaits.paused;
  while (*link != await)
    link = &(*link)->next;
  *link = await->next;
}

struct wait_condition {
  world_condition *is_over;
  void *context;
};

static bool is_over_or_settled(const struct world *world, void *context) {
  const struct wait_condition *wait = context;
  return wait->is_over(world, wait->context) || !pending_work_next(world, PENDING_WORK, NULL);
}

static bool is_over_or_idle(const struct world *world, void *context) {
  const struct wait_condition *wait = context;
  return wait->is_over(world, wait->context) || world_is_idle(world);
}

static enum world_run wait_beside_threads(void *context, struct world *world, uint64_t deadline,
                                          world_condition *condition, void *condition_context) {
  struct library_await *await = context;
  struct wait_condition wait = {condition, condition_context};
  if (await->turn.state == TURN_NOT_OFFERED)
    return world_run(world, deadline, condition, condition_context);
  await->deadline = deadline;
  while (!condition(world, condition_context)) {
    uint64_t wall = wall_microseconds();
    if (others_turn_hold(&await->turn, deadline, wall) > wall) {
      pause_for_others(await, world);
      if (await->status != WIN32_SUCCESS)
        return WORLD_STOPPED;
      if (await->turn.state == TURN_USED || world_now(world) > deadline)
        return WORLD_TIME_UP;
    } else if (pending_work_next(world, PENDING_WORK, NULL)) {
      enum world_run end = world_run(world, deadline, is_over_or_settled, &wait);
      if (end != WORLD_MET)
        return end;
    } else {
      return world_run(world, deadline, is_over_or_idle, &wait);
    }
  }
  return WORLD_MET;
}

const struct scenario_host *library_await_host(struct library_await *await, const char *line) {
  await->status = WIN32_SUCCESS;
  if (awaits.shared.users != USERS_SEVERAL || scenario_line_effect(line) != LINE_AWAITS)
    return NULL;
  await->turn = (struct others_turn){.shared = &awaits.shared};
  await->host = (struct scenario_host){.context = await,
                                       .wait = wait_beside_threads,
                                       .turn = &await->turn,
                                       .is_local = true,
                                       .others_act = true};
  return &await->host;
}
