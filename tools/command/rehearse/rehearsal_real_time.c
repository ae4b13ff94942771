#include "tools/command/rehearse/rehearsal_real_time.h"
#include "sim/requests/world_faults.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "sim/testing/rehearsal/script_facts.h"
#include "tools/command/rehearse/faketime_bypass.h"

/* Two runs that end at the second limit, and the healthy one, take less than four minutes. */
enum { IDLE_LIMIT = 60000000, RETRY_LIMIT = 95000000 };

/* With a fast clock, the first is a quarter of an hour for the command. */
enum { FAST_SILENCE_LIMIT = 10000000, INSPECTION_INTERVAL = 1000000 };

void real_time_hear(struct real_time *time, uint64_t client, const char *line) {
  time->has_heard_lines = time->has_heard_lines || line[0] != '\0';
  if (script_fact_text(line, "runs-on") != NULL)
    time->script_client = client;
}

/* The command is in a call now, so it can still react to a fault that has already happened. */
static void note_fault(struct real_time *time, const struct rehearsal_judge *judge) {
  struct unmet_fault fault;
  if (time->healthy != NULL && judge->moves.has_request &&
      (rehearsal_moves_met_fault(judge) ||
       !world_next_unmet_fault(judge->world, &(uint32_t){0}, &fault)))
    time->has_seen_fault = true;
}

void real_time_count_call(struct real_time *time, const struct rehearsal_judge *judge,
                          uint64_t now) {
  time->last_call = now;
  if (!judge->moves.has_request) {
    time->asked_at = now;
    time->asked_clock = world_now(judge->world);
    return;
  }
  time->mean_pause = (world_now(judge->world) - time->asked_clock) / ++time->calls;
  note_fault(time, judge);
}

/* Ten times as many calls as in the healthy run show that libfaketime has an effect. */
static bool is_hastened(const struct real_time *time) {
  return time->healthy != NULL && time->calls > 0 &&
         time->calls * time->healthy->mean_pause >= 10 * (time->last_call - time->asked_at);
}

/* The cluster's hours end the run, and a few of their minutes may have been skipped in waits. */
bool real_time_has_polled_for(const struct real_time *time, unsigned hours) {
  const uint64_t most_of_hour = UINT64_C(55) * 60 * 1000000;
  return is_hastened(time) &&
         (time->last_call - time->asked_at) * FAST_CLOCK_SPEED >= hours * most_of_hour;
}

bool real_time_has_script(const struct real_time *time, const struct server *server) {
  return time->script_client != 0 &&
         server_client_state(server, time->script_client) != SERVER_CLIENT_GONE;
}

/* Until the healthy run has ended, the command may still turn out to maintain nodes.  So it is
 * taken for a mover only while a migration is the last thing that it has asked for. */
static void choose_clock(struct real_time *time, const struct rehearsal_judge *judge,
                         bool is_under_way) {
  if (judge->healthy != NULL) {
    time->follows = time->is_only_clock = true;
  } else if (time->has_heard_lines) {
    time->follows = time->is_only_clock = is_under_way;
  } else {
    time->is_only_clock =
        judge->moves.has_request && judge->last_change <= judge->moves.last_request;
    time->follows = time->is_only_clock || judge->has_changed;
  }
}

void real_time_update(struct real_time *time, struct server *server,
                      const struct rehearsal_judge *judge, uint64_t now) {
  bool may_follow = !time->is_off && judge->touched == 0 && !real_time_has_script(time, server) &&
                    (judge->healthy == NULL || rehearsal_is_mover(judge));
  bool is_under_way = may_follow && rehearsal_moves_are_under_way(judge);
  time->follows = time->is_only_clock = false;
  if (may_follow)
    choose_clock(time, judge, is_under_way);
  time->is_spoiled = time->is_spoiled || (time->healthy != NULL && !may_follow);
  if (server_has_wait(server))
    note_fault(time, judge);
  /* The start of a program takes real time, in which a fault must not come much too early. */
  uint64_t speed = time->healthy != NULL && time->asked_at != 0 ? FAST_CLOCK_SPEED : 1;
  server_keep_real_time(server, time->follows ? speed : 0);
  if (time->last_call == 0)
    time->last_call = now;
  if (judge->last_change != time->last_change)
    time->idle_since = time->stalled_since = 0;
  time->last_change = judge->last_change;
  if (is_under_way)
    time->idle_since = 0;
  else if (time->idle_since == 0 && time->is_only_clock && judge->moves.has_request)
    time->idle_since = now;
  if (time->stalled_since == 0)
    time->stalled_since = time->idle_since;
}

static void inspect_fast_clock(struct real_time *time, const struct server *server, int session,
                               uint64_t now, uint64_t silence) {
  uint64_t patience = server_has_wait(server) ? IDLE_LIMIT / 2 : FAST_SILENCE_LIMIT;
  time->last_inspection = now;
  if (silence >= patience || faketime_is_bypassed(session))
    time->is_spoiled = true;
}

bool real_time_is_up(struct real_time *time, const struct server *server, int session, uint64_t now,
                     uint64_t silence) {
  if (time->healthy != NULL && time->last_call != 0 &&
      now - time->last_inspection >= INSPECTION_INTERVAL)
    inspect_fast_clock(time, server, session, now, silence);
  if (time->is_spoiled)
    return true;
  if (is_hastened(time) || !time->is_only_clock || time->idle_since == 0 ||
      (now - time->idle_since < IDLE_LIMIT && now - time->stalled_since < RETRY_LIMIT))
    return false;
  if (server_has_wait(server) || now - time->last_call < IDLE_LIMIT / 2)
    return true;
  time->idle_since = time->stalled_since = now; /* one long sleep is no polling */
  return false;
}
