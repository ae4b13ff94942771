#include "sim/testing/library/port_listeners.h"
#include "sim/requests/pending_work.h"
#include "sim/requests/world_steps.h"
#include "sim/testing/library/library_await.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include <stdio.h>

/* A request for time outlasts the pause between two waits.  It also expires, so a thread that is
 * cancelled in its wait need not withdraw it. */
enum { LISTENER_REQUEST_NS = 1000000000 };

static struct {
  uint32_t changer;   /* the thread that made the latest change; 0 before any */
  uint64_t asked_at;  /* 0 while the clock does not follow */
  uint64_t followed;  /* the wall time up to which it has */
  uint64_t busy_time; /* microseconds for which it has followed a busy cluster */
} listeners;

void listeners_reset(void) {
  listeners.changer = 0;
  listeners.asked_at = 0;
}

void listeners_note_change(void) {
  listeners.changer = calling_thread_number();
}

bool listeners_include_this_thread(void) {
  return library_await_has_several_users() && listeners.changer != calling_thread_number();
}

void listeners_ask_for_time(uint64_t wall) {
  if (listeners.asked_at == 0)
    listeners.followed = wall;
  listeners.asked_at = wall;
}

bool listeners_have_asked(void) {
  return listeners.asked_at != 0;
}

/* A migration that hangs has no pending work. */
static bool is_busy(const struct world *world) {
  return pending_work_next(world, PENDING_WORK, NULL) || !world_is_quiet(world, &(uint32_t){0});
}

bool listeners_follow(struct world *world, uint64_t last_call, uint64_t wall) {
  if (wall - listeners.asked_at > LISTENER_REQUEST_NS) {
    listeners.asked_at = 0;
    return false;
  }
  uint64_t since = last_call > listeners.followed ? last_call : listeners.followed;
  uint64_t passed = wall / 1000 - since / 1000;
  listeners.followed = wall;
  if (listeners.busy_time < SLOW_WAIT_TIME && is_busy(world)) {
    listeners.busy_time += passed;
    if (listeners.busy_time >= SLOW_WAIT_TIME)
      (void)fputs("wsfcsim: " SLOW_WAIT_NOTE "\n", stderr);
  }
  (void)world_run(world, world_now(world) + passed, NULL, NULL);
  return true;
}
