/* The one clock of a server: it follows the wall clock, or jumps while a wait drives it. */
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/server/dll_state.h"
#include "sim/training/labs/lab_attempt.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Microseconds of work after which the owner can look at its sockets. */
enum { WORK_SLICE = 10000, SERVER_SPEED_MAX = 100000 };

/* At this speed a live migration can be followed, and a drain does not take minutes. */
enum { WATCH_SPEED = 5 };

/* Microseconds that one step lets pass at most while the cluster is busy. */
enum { STEP_MAX = 1000000 };

/* Steps that a replay by times may take beyond twice the recorded number. */
enum { EXTRA_STEPS_MAX = 100000 };

static uint64_t least(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

/* Returns 0 unless the text is a speed such as 20x. */
static uint64_t parse_speed(const char *text) {
  size_t digits = strspn(text, "0123456789");
  uint64_t speed =
      digits > 0 && digits <= 6 && strcmp(text + digits, "x") == 0 ? strtoul(text, NULL, 10) : 0;
  return speed <= SERVER_SPEED_MAX ? speed : 0;
}

bool server_clock_parse(const char *name, struct server_clock *clock) {
  static const char watch[] = "watch:";
  if (strcmp(name, "slept") == 0)
    *clock = (struct server_clock){.speed = 1, .jumps = true};
  else if (strcmp(name, "virtual") == 0)
    *clock = (struct server_clock){.speed = 0, .jumps = true};
  else if (strcmp(name, "real") == 0)
    *clock = (struct server_clock){.speed = 1};
  else if (strcmp(name, "paused") == 0)
    *clock = (struct server_clock){.speed = 0};
  else if (strcmp(name, "watch") == 0)
    *clock = (struct server_clock){.busy_speed = WATCH_SPEED};
  else if (strncmp(name, watch, strlen(watch)) == 0 && parse_speed(name + strlen(watch)) > 0)
    *clock = (struct server_clock){.busy_speed = parse_speed(name + strlen(watch))};
  else if (parse_speed(name) > 0)
    *clock = (struct server_clock){.speed = parse_speed(name)};
  else
    return false;
  return true;
}

uint64_t server_wall_time(const struct server *server) {
  return server->options.wall_time != NULL ? server->options.wall_time(server->options.context) : 0;
}

static bool has_driving_wait(const struct server *server) {
  const struct server_wait *wait = server->waits;
  while (wait != NULL && !server_wait_drives(server, wait))
    wait = wait->next;
  return wait != NULL;
}

/* A lab may have a deadline, which must not come closer while the trainee reads the task. */
static uint64_t wanted_speed(const struct server *server) {
  const struct server_clock *clock = &server->clock;
  if (clock->jumps && clock->speed == 0 && server->plan.has_listener)
    return 1; /* or a program that waits for its own listener would never end */
  bool is_busy = clock->busy_speed > 0 &&
                 (has_driving_wait(server) ||
                  (server->has_acted && (world_next_reaction(server->world) != NEVER ||
                                         lab_attempt_next_due(server_attempt(server)) != NEVER)));
  return is_busy ? clock->busy_speed * world_hurry(server->world, false) : clock->speed;
}

void server_anchor_clock(struct server *server) {
  server->speed = wanted_speed(server);
  server->anchor_wall = server_wall_time(server);
  server->anchor_time = world_now(server->world);
}

/* With `paused` and `watch` every call times out, so that its program can notice Ctrl-C.  It also
 * does while an `await` holds the clock. */
static bool times_out_by_wall_clock(const struct server *server, const struct server_wait *wait) {
  return server->clock.speed == 0 &&
         (!server_wait_drives(server, wait) ||
          ((!server->clock.jumps || server->plan.gives_turn) && !wait->is_line));
}

/* With `watch`, a sleep skips the time in which there is nothing to see. */
static bool makes_clock_jump(struct server *server, const struct server_wait *wait) {
  return server->clock.jumps || wait->jumps ||
         (server->clock.busy_speed > 0 && wait->only_waits &&
          world_is_quiet(server_world(server), &server->busy_group));
}

static bool wait_makes_jump(struct server *server, const struct server_wait *wait) {
  return !wait->is_reported && server_wait_drives(server, wait) && makes_clock_jump(server, wait);
}

/* Returns the wall time until which an `await` holds the clock for other clients, or 0.  A line of
 * theirs that only needs time, such as `advance`, is something that they have begun, and runs. */
static uint64_t plan_turns(struct server *server) {
  uint64_t until = 0;
  bool line_needs_time = false;
  world_look_from(server->world, CLUSTER_NONE);
  for (const struct server_wait *wait = server->waits; wait != NULL; wait = wait->next) {
    struct others_turn *turn = wait->turn;
    if (turn != NULL) {
      uint64_t wall = server_wall_time(server), its = others_turn_hold(turn, wait->deadline, wall);
      until = its > wall && its > until ? its : until;
    }
    line_needs_time = line_needs_time || (wait->is_line && wait_makes_jump(server, wait) &&
                                          (turn == NULL || turn->state != TURN_GIVEN));
  }
  return line_needs_time ? 0 : until;
}

/* The plan is kept, so that a reading call costs the same however many clients wait. */
static void update_plan(struct server *server) {
  if (server->plan.is_current)
    return;
  server->plan.is_current = true;
  server->plan.has_driver = server->plan.has_listener = false;
  server->plan.deadline = server->plan.wall_deadline = NEVER;
  size_t waits = 0;
  for (const struct server_wait *wait = server->waits; wait != NULL; wait = wait->next) {
    waits += !wait->is_job;
    server->plan.deadline = least(server->plan.deadline, wait->deadline);
    server->plan.has_driver = server->plan.has_driver || wait_makes_jump(server, wait);
    server->plan.has_listener = server->plan.has_listener || server_wait_listens(server, wait);
  }
  if (waits < server->required_waits)
    server->plan.has_driver = false;
  bool may_give_turn =
      server->plan.has_driver && server->clock.jumps && server->shared.users == USERS_SEVERAL;
  server->plan.held_until = may_give_turn ? plan_turns(server) : 0;
  server->plan.gives_turn = server->plan.held_until > 0;
  for (const struct server_wait *wait = server->waits; wait != NULL; wait = wait->next)
    if (wait->progress != NULL || times_out_by_wall_clock(server, wait))
      server->plan.wall_deadline = least(server->plan.wall_deadline, wait->wall_deadline);
  for (const struct server_client *client = server->clients;
       server->plan.has_driver && client != NULL; client = client->next)
    if (client->held_until > server->plan.held_until)
      server->plan.held_until = client->held_until;
}

/* A client that waits takes the differences that are met meanwhile, and knows their place in its
 * script.  Without one, there may be no further request that takes them. */
static void record_differences(struct server *server) {
  struct text lines = {0};
  if (server_has_wait(server) && !server->replaying)
    return;
  gap_lines_of_differences(server->world, &lines);
  if (lines.used > 0 && !server->replaying)
    gap_record_read(&server->gaps, text_get(&lines));
  text_free(&lines);
}

static void set_time(struct server *server, uint64_t time) {
  world_set_clock(server->world, time);
  record_differences(server);
}

static void step(struct server *server) {
  world_look_from(server->world, CLUSTER_NONE);
  world_step(server->world);
  record_differences(server);
  server->steps++;
  server->uncommitted = true;
  server_settle(server, false);
}

/* Goes to the next event or deadline, at most to `limit`.  Returns false when it has arrived, or
 * when a resource DLL has to work first. */
static bool move(struct server *server, uint64_t limit) {
  if (server_dlls_are_busy(server))
    return false;
  update_plan(server);
  uint64_t deadline = server->plan.deadline;
  uint64_t stop = least(least(limit, deadline), server_dlls_next_stop(server));
  if (world_next_time(server->world) <= stop) {
    step(server);
    return true;
  }
  if (stop > world_now(server->world))
    set_time(server, stop);
  if (deadline > stop)
    return false;
  server_settle(server, false);
  return true;
}

void server_let_pass(struct server *server, uint64_t duration) {
  uint64_t began = world_now(server->world), limit = least(began + duration, WORLD_TIME_MAX);
  while (move(server, limit))
    continue;
  server->lead += world_now(server->world) - began;
}

void server_advance(struct server *server, uint64_t duration) {
  server_let_pass(server, duration);
  server_anchor_clock(server);
}

void server_require_waits(struct server *server, size_t count) {
  server->plan.is_current = server->plan.is_current && count == server->required_waits;
  server->required_waits = count;
}

void server_keep_real_time(struct server *server, uint64_t speed) {
  if (speed == server->real_time_speed)
    return;
  server->real_time_speed = speed;
  server->clock = (struct server_clock){.speed = speed, .jumps = true};
  server->plan.is_current = false;
  server_anchor_clock(server);
}

void server_step(struct server *server) {
  uint64_t now = world_now(server->world), next = world_next_time(server->world);
  bool busy =
      has_driving_wait(server) || !world_is_quiet(server_world(server), &server->busy_group);
  server->clock = (struct server_clock){.speed = 0};
  server->plan.is_current = false;
  server_let_pass(server,
                  next > WORLD_TIME_MAX ? STEP_MAX : least(next - now, busy ? STEP_MAX : NEVER));
  server_anchor_clock(server);
}

bool server_time_passes(struct server *server) {
  update_plan(server);
  return server->speed > 0 || server->plan.has_driver;
}

bool server_run_to(struct server *server, uint64_t time, uint64_t steps) {
  if (time < world_now(server->world) || time > WORLD_TIME_MAX)
    return false;
  while (server->steps < steps && move(server, time))
    continue;
  /* Deadlines on the rest of the way may resume lines, but no further step may be due. */
  while (server->steps == steps && world_now(server->world) < time) {
    update_plan(server);
    uint64_t stop = least(time, server->plan.deadline), next = world_next_time(server->world);
    if (next < stop || (next == stop && stop < time))
      return false;
    set_time(server, stop);
    server_settle(server, false);
  }
  return server->steps == steps;
}

/* Whether a line of the entry's client still waits.  A submission does not name clients. */
static bool client_waits(const struct server *server, const struct journal_entry *entry) {
  for (const struct server_wait *wait = server->waits; wait != NULL; wait = wait->next) {
    const struct journal_entry *line = server_find_entry(server, wait->entry);
    if (line == NULL || line->client == entry->client || entry->kind == ENTRY_END)
      return true;
  }
  return false;
}

/* This version takes longer than the one that recorded the entry.  The client did not act before
 * its own command had ended, and it may have waited for work that is still under way here. */
static void catch_up(struct server *server, const struct journal_entry *entry, uint64_t most) {
  while (server->steps < most && (client_waits(server, entry) ||
                                  (server->steps < entry->steps &&
                                   !world_is_quiet(server_world(server), &server->busy_group)))) {
    update_plan(server);
    uint64_t next = least(world_next_time(server->world), server->plan.deadline);
    if (next > WORLD_TIME_MAX || !move(server, next))
      return;
  }
}

bool server_run_near(struct server *server, struct journal_entry *entry) {
  /* Recurring faults would otherwise let a damaged time keep the replay busy for hours. */
  uint64_t most = 2 * least(entry->steps, UINT32_MAX) + EXTRA_STEPS_MAX;
  uint64_t now = world_now(server->world), time = entry->time > now ? entry->time : now;
  if (time > WORLD_TIME_MAX)
    return false;
  while (time > now && server->steps < most && move(server, time - 1))
    continue;
  while (server->steps != entry->steps && server->steps < most && move(server, time))
    continue;
  if (server->steps >= most || !server_run_to(server, time, server->steps))
    return false;
  if (server->steps != entry->steps && entry->kind != ENTRY_READ && entry->kind != ENTRY_ABANDON)
    catch_up(server, entry, most);
  entry->time = world_now(server->world);
  entry->steps = server->steps;
  return true;
}

/* `passed` is simulated time that has followed the wall clock.  The program of a rehearsal has a
 * fast clock of its own. */
static void count_followed_time(struct server *server, uint64_t passed, bool for_listener) {
  if (server->real_time_speed == 0 && server->speed > 1)
    server->lead += passed - passed / server->speed;
  if (!for_listener || server->listened >= SLOW_WAIT_TIME)
    return;
  server->listened += passed;
  if (server->listened >= SLOW_WAIT_TIME)
    (void)fputs("wsfcsim: " SLOW_WAIT_NOTE "\n", stderr);
}

/* Returns false if the slice was too short to catch up. */
static bool follow(struct server *server, uint64_t wall) {
  uint64_t target =
      least(server->anchor_time + (wall - server->anchor_wall) * server->speed, WORLD_TIME_MAX);
  if (server->speed == 0)
    return true;
  uint64_t began = world_now(server->world);
  bool for_listener = server->clock.jumps && server->plan.has_listener, has_time = true;
  while (has_time && move(server, target))
    has_time = server_wall_time(server) - wall < WORK_SLICE;
  count_followed_time(server, world_now(server->world) - began, for_listener);
  return has_time;
}

void server_follow_wall_clock(struct server *server) {
  (void)follow(server, server_wall_time(server));
}

void server_tell_lead(struct server *server, const struct server_client *client,
                      struct server_receiver *receiver) {
  server_follow_wall_clock(server);
  struct remote_answer answer = {.line.ok = true,
                                 .time = server->lead - client->first_lead,
                                 .digest = server->options.first_lease + client->number};
  receiver->on_answer(receiver->context, &answer);
  remote_answer_free(&answer);
}

/* Only calls and `await` time out in this way, and neither changes the cluster when it ends. */
static void time_out_by_wall_clock(struct server *server, uint64_t wall) {
  for (struct server_wait *wait = server->waits, *next = NULL; wait != NULL; wait = next) {
    next = wait->next;
    if (wait->wall_deadline > wall)
      continue;
    if (wait->progress != NULL) {
      (void)wait->is_met(server, wait); /* updates the progress, which also grows between events */
      server_report_progress(server, wait);
    } else if (times_out_by_wall_clock(server, wait)) {
      server_end_wait(server, wait, WAIT_TIMED_OUT);
    }
  }
}

/* Returns false if the slice ended while a wait still drives. */
static bool jump(struct server *server, uint64_t began) {
  for (uint64_t wall = began; wall - began < WORK_SLICE; wall = server_wall_time(server)) {
    update_plan(server);
    if (!server->plan.has_driver || server->plan.held_until > wall)
      return true;
    const struct server_options *options = &server->options;
    uint64_t limit = options->jump_limit != NULL ? options->jump_limit(options->context) : NEVER;
    uint64_t before = world_now(server->world);
    bool moved = move(server, least(limit, WORLD_TIME_MAX));
    server->lead += world_now(server->world) - before;
    server_anchor_clock(server);
    if (!moved)
      return true;
  }
  return false;
}

/* The wall time at which there is something to do. */
static uint64_t next_work(struct server *server) {
  update_plan(server);
  uint64_t wall = server->plan.wall_deadline, speed = server->speed;
  uint64_t time = least(least(server->plan.deadline, world_next_time(server->world)),
                        server_dlls_next_stop(server));
  if (server->dlls != NULL && server->dlls->call.kind != TASK_NONE)
    return least(wall, server->dlls->wall_deadline);
  time = least(time, lab_attempt_next_due(server_attempt(server)));
  if (server->plan.has_driver)
    wall = least(wall, server->plan.held_until);
  if (server->plan.has_listener && server->clock.jumps && server->listened < SLOW_WAIT_TIME)
    wall = least(wall, server_wall_time(server) + SLOW_WAIT_TIME - server->listened);
  if (speed > 0 && time <= WORLD_TIME_MAX)
    wall = least(wall, server->anchor_wall + (time - server->anchor_time + speed - 1) / speed);
  return wall;
}

uint64_t server_run(struct server *server) {
  if (server_failure(server) != NULL)
    return NEVER;
  (void)server_dlls_run(server);
  uint64_t began = server_wall_time(server);
  bool done = follow(server, began) && jump(server, began);
  done = !server_dlls_run(server) && done;
  update_plan(server);
  if (server->speed != wanted_speed(server))
    server_anchor_clock(server);
  if (server->plan.wall_deadline <= began)
    time_out_by_wall_clock(server, began);
  (void)server_keep(server);
  live_story_catch_up(server->story);
  uint64_t next = done ? next_work(server) : 0, wall = server_wall_time(server);
  return next == NEVER ? NEVER : next - least(next, wall);
}
