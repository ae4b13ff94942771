#include "tools/command/rehearse/rehearsal_real_time.h"
#include "sim/rehearsal/rehearsal_moves.h"
#include "sim/rehearsal/script_facts.h"

/* Two runs that end at the second limit, and the healthy one, take less than four minutes. */
enum { IDLE_LIMIT = 60000000, RETRY_LIMIT = 95000000 };

void real_time_hear(struct real_time *time, uint64_t client, const char *line) {
  time->has_heard_lines = time->has_heard_lines || line[0] != '\0';
  if (script_fact_text(line, "runs-on") != NULL)
    time->script_client = client;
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
  server_keep_real_time(server, time->follows);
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

bool real_time_is_up(struct real_time *time, const struct server *server, uint64_t last_call,
                     uint64_t now) {
  if (!time->is_only_clock || time->idle_since == 0 ||
      (now - time->idle_since < IDLE_LIMIT && now - time->stalled_since < RETRY_LIMIT))
    return false;
  if (server_has_wait(server) || now - last_call < IDLE_LIMIT / 2)
    return true;
  time->idle_since = time->stalled_since = now; /* one long sleep is no polling */
  return false;
}
