#include "sim/scenario/reading/migration_reason.h"
#include "model/reports/failure_log.h"
#include "model/state/fixed_point.h"
#include "sim/requests/migration_outcome.h"
#include "sim/scenario/reading/migration_figures.h"
#include "sim/text/amount_text.h"

static void say_passes(uint32_t count, struct text *text) {
  text_format(text, "%u %s", (unsigned)count, count == 1 ? "pass" : "passes");
}

static const char *why_passes_stayed_long(const struct watched_migration *watched) {
  uint64_t last = watched->report.rounds[watched->passes - 1].bytes;
  uint64_t rest = watched->report.rounds[watched->passes].bytes;
  if (rest >= last && watched->copy.load >= migration_send_rate(watched))
    return "the guest changes its memory faster than the migration sends it";
  return rest >= last / 2 ? "the guest changes its memory almost as fast as the migration sends it"
                          : "the passes had not become short enough yet";
}

/* The last pass may have reached the limit and the goal at once. */
static bool has_met_blackout_goal(const struct watched_migration *watched) {
  uint32_t last = watched->passes - 1;
  uint64_t length = migration_round_length(watched, last);
  return watched->passes < watched->copy.round_cap || length == 0 ||
         watched->report.rounds[last + 1].bytes <=
             fixed_point_multiply_divide(watched->report.rounds[last].bytes,
                                         watched->copy.blackout_goal, length);
}

static void say_why_guest_stopped(const struct watched_migration *watched, struct text *text) {
  struct amount_text rest = amount_of_bytes(watched->report.rounds[watched->passes].bytes);
  struct amount_text goal = amount_of_time(watched->copy.blackout_goal);
  if (watched->passes == 0) {
    text_format(text, "The copy needed no pass, because all %s could be sent within %s.", rest.text,
                goal.text);
  } else if (has_met_blackout_goal(watched)) {
    text_add(text, "The copy ended after ");
    say_passes(watched->passes, text);
    text_format(text, ", because the remaining %s could be sent within %s.", rest.text, goal.text);
  } else {
    text_add(text, "The copy ended at the limit of ");
    say_passes(watched->passes, text);
    text_format(text, " with %s left for the blackout, because %s.", rest.text,
                why_passes_stayed_long(watched));
  }
}

static void say_why_copy_ends(const struct watched_migration *watched, struct text *text) {
  const struct migration_report *report = &watched->report;
  const char *clause = failure_log_clause(watched->copy.cause);
  const char *subject = report->round_count > 0 ? "The copy ended" : "Nothing was copied";
  if (report->attempt == 0) {
    text_add(text, "This VM has not been live-migrated yet.");
  } else if (report->outcome == MIGRATION_OUTCOME_CANCELED) {
    text_format(text, "%s, because the migration was canceled.", subject);
  } else if (report->stopped_at != 0) {
    say_why_guest_stopped(watched, text);
  } else if (migration_has_failed(report->outcome)) {
    text_format(text, "%s, because %s.", subject, clause != NULL ? clause : "the migration failed");
  } else {
    text_format(text, "The copy ends when the rest can be sent within %s, or after ",
                amount_of_time(watched->copy.blackout_goal).text);
    say_passes(watched->copy.round_cap, text);
    text_add(text, ".");
  }
  if (report->stopped_at != 0 && migration_has_failed(report->outcome) && clause != NULL)
    text_format(text, " Then the migration failed, because %s.", clause);
}

void migration_reason_add(const struct world *world, uint32_t vm, struct text *text) {
  struct watched_migration watched;
  migration_watch(world, vm, &watched);
  say_why_copy_ends(&watched, text);
  if (watched.copy.guest_was_lost)
    text_add(text, " The VM was lost, and has to start again.");
}
