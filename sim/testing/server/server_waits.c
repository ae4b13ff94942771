/* The lines and calls that wait, and which of them make the clock jump. */
#include "sim/testing/server/dll_state.h"

/* How long a woken client may read the cluster before the clock jumps on, in microseconds. */
enum { HOLD_TIME = 50000 };

void server_hold_clock(struct server *server, struct server_client *client) {
  client->held_until = server_wall_time(server) + HOLD_TIME;
  server->plan.is_current = false;
}

void server_park(struct server *server, struct server_wait *wait) {
  struct server_wait **link = &server->waits;
  while (*link != NULL)
    link = &(*link)->next;
  *link = wait;
  wait->next = NULL;
  wait->wall_deadline = wait->deadline == NEVER ? NEVER
                                                : server_wall_time(server) +
                                                      (wait->deadline - world_now(server->world));
  wait->client->waits += !wait->is_job;
  wait->client->held_until = 0;
  if (wait->receiver != NULL)
    wait->receiver->wait = wait;
  server->plan.is_current = false;
}

void server_end_wait(struct server *server, struct server_wait *wait, enum wait_end end) {
  struct server_wait **link = &server->waits;
  while (*link != wait)
    link = &(*link)->next;
  *link = wait->next;
  wait->client->waits -= !wait->is_job;
  if (wait->receiver != NULL)
    wait->receiver->wait = NULL;
  if (end == WAIT_CLIENT_GONE)
    wait->receiver = NULL;
  if (end == WAIT_MET || end == WAIT_TIMED_OUT)
    server_hold_clock(server, wait->client);
  server->plan.is_current = false;
  wait->end(server, wait, end);
}

void server_end_all_waits(struct server *server) {
  while (server->waits != NULL)
    server_end_wait(server, server->waits, WAIT_CLUSTER_GONE);
}

void server_abandon(struct server *server, struct server_receiver *receiver) {
  struct server_wait *wait = receiver->wait;
  if (wait == NULL)
    return;
  bool is_line = wait->is_line;
  if (is_line)
    (void)server_record(server, wait->client,
                        (struct journal_entry){.kind = ENTRY_ABANDON, .value = wait->entry});
  server_end_wait(server, wait, WAIT_CLIENT_GONE);
  if (is_line)
    server_settle(server, true);
}

/* --- lines whose client is called back --- */

/* Without events, a client is called back after so many microseconds, to notice Ctrl-C. */
enum { REPORT_INTERVAL = 200000 };

void server_report_progress(struct server *server, struct server_wait *wait) {
  assert(wait->progress != NULL && wait->receiver != NULL);
  wait->wall_deadline = NEVER;
  server->plan.is_current = false;
  if (wait->is_reported || server_keep(server) != WIN32_SUCCESS)
    return;
  wait->is_reported = true;
  server_hold_clock(server, wait->client);
  wait->receiver->on_progress(wait->receiver->context, wait->progress);
}

void server_wait_on(struct server *server, struct server_receiver *receiver) {
  struct server_wait *wait = receiver->wait;
  if (wait == NULL || !wait->is_reported)
    return;
  if (wait->is_job) { /* its client only asks whether it has ended */
    receiver->on_progress(receiver->context, wait->progress);
    return;
  }
  wait->is_reported = false;
  wait->wall_deadline = server_wall_time(server) + REPORT_INTERVAL;
  wait->client->held_until = 0;
  server->plan.is_current = false;
}

/* --- who drives --- */

void server_note_change(struct server *server, const struct server_wait *wait) {
  wait->client->changed_in = server->busy_period;
  wait->client->changer = wait->thread;
  server->period_has_change = true;
  server->has_acted =
      server->has_acted || world_change_count(server->world) != server->changes_before;
  server->uncommitted = true;
}

/* An agent that stays connected while the cluster is replaced will open the new one. */
static bool has_other_user(const struct server *server, const struct server_client *client) {
  const struct server_client *other = server->clients;
  while (other != NULL && (other == client || !other->is_user))
    other = other->next;
  return other != NULL;
}

void server_note_drive(struct server *server, struct server_client *client, uint32_t flags) {
  bool all_threads_drive = (flags & REQUEST_ALL_THREADS_DRIVE) != 0;
  server->plan.is_current =
      server->plan.is_current && client->all_threads_drive == all_threads_drive;
  client->all_threads_drive = all_threads_drive;
}

void server_note_user(struct server *server, struct server_client *client, uint32_t flags) {
  if ((flags & (REQUEST_OF_MODULES | REQUEST_PEEKS)) != 0)
    return;
  enum cluster_users before = server->shared.users;
  if (before == USERS_NONE && has_other_user(server, client))
    server->shared.users = USERS_SEVERAL;
  shared_cluster_note_user(&server->shared, client->number != server->last_user ||
                                                (flags & REQUEST_OTHER_THREAD) != 0);
  server->plan.is_current = server->plan.is_current && server->shared.users == before;
  server_note_drive(server, client, flags);
  server->last_user = client->number;
  client->is_user = true;
}

bool server_has_own_change(const struct server *server, const struct server_client *client) {
  return client->changed_in == server->busy_period;
}

/* A client that has never changed anything only watches another one. */
static bool is_endless(const struct server *server, const struct server_wait *wait) {
  return server->real_time_speed > 0 && wait->blocks_client && wait->deadline == NEVER &&
         wait->client->changed_in != 0;
}

bool server_has_endless_wait(const struct server *server) {
  const struct server_wait *wait = server->waits;
  while (wait != NULL && !is_endless(server, wait))
    wait = wait->next;
  return wait != NULL;
}

bool server_has_wait(const struct server *server) {
  const struct server_wait *wait = server->waits;
  while (wait != NULL && wait->is_job)
    wait = wait->next;
  return wait != NULL;
}

/* A rehearsal has its own rules for threads. */
bool server_wait_listens(const struct server *server, const struct server_wait *wait) {
  const struct server_client *client = wait->client;
  return wait->drive == DRIVES_AFTER_OWN_CHANGE && wait->thread != client->changer &&
         server_has_own_change(server, client) && !client->all_threads_drive &&
         !server_is_rehearsal(server);
}

bool server_wait_drives(const struct server *server, const struct server_wait *wait) {
  if (wait->drive == DRIVES_NEVER || server_wait_listens(server, wait))
    return false;
  if (is_endless(server, wait))
    return true;
  if (server->real_time_speed > 0 && !wait->is_line && !wait->blocks_client)
    return false;
  bool idle = world_next_time(server->world) > WORLD_TIME_MAX;
  bool polls = server_dlls_next_stop(server) != NEVER; /* one may find a failure */
  bool has_end = wait->deadline != NEVER || (wait->is_line && server_is_rehearsal(server));
  if (idle && ((wait->drive == DRIVES_UNLESS_IDLE && !polls) || !has_end))
    return false;
  return wait->drive != DRIVES_AFTER_OWN_CHANGE || server_has_own_change(server, wait->client);
}

/* --- after a step or a change --- */

/* As in world_run(), the events at the deadline come first. */
static bool is_due(const struct server *server, const struct server_wait *wait) {
  return wait->deadline <= world_now(server->world) &&
         world_next_time(server->world) > wait->deadline;
}

static enum wait_end test(struct server *server, struct server_wait *wait, bool may_be_met) {
  if (may_be_met && wait->is_met(server, wait))
    return WAIT_MET;
  return is_due(server, wait) ? WAIT_TIMED_OUT : WAIT_GOES_ON;
}

/* A line that goes on may change the cluster, so the others are tested again after it. */
static bool resume_one_line(struct server *server) {
  for (struct server_wait *wait = server->waits; wait != NULL; wait = wait->next) {
    enum wait_end end = wait->is_line ? test(server, wait, true) : WAIT_GOES_ON;
    if (end != WAIT_GOES_ON) {
      server_end_wait(server, wait, end);
      return true;
    }
  }
  return false;
}

/* `client` NULL means every client. */
static void end_calls(struct server *server, const struct server_client *client, bool may_be_met) {
  for (struct server_wait *wait = server->waits, *next = NULL; wait != NULL; wait = next) {
    next = wait->next;
    if (wait->is_line || (client != NULL && wait->client != client))
      continue;
    enum wait_end end = test(server, wait, may_be_met || wait->follows_steps);
    if (end != WAIT_GOES_ON)
      server_end_wait(server, wait, end);
  }
}

void server_retry_calls(struct server *server, const struct server_client *client) {
  if (client == NULL || client->waits > 0)
    end_calls(server, client, true);
}

void server_settle(struct server *server, bool changed) {
  uint64_t first_notice = 0, notices = 0;
  while (resume_one_line(server))
    changed = true;
  if (server->period_has_change && world_is_quiet(server_world(server), &server->busy_group)) {
    server->busy_period++;
    server->period_has_change = false;
  }
  world_notice_range(server->world, &first_notice, &notices);
  end_calls(server, NULL, changed || notices != server->notices_seen);
  for (struct server_wait *wait = server->waits; wait != NULL; wait = wait->next)
    if (wait->progress != NULL)
      server_report_progress(server, wait);
  server->notices_seen = notices;
  server->plan.is_current = false;
}
