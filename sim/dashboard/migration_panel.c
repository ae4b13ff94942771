#include "sim/dashboard/migration_panel.h"
#include "model/machines/vm_migration.h"
#include "model/reports/describe.h"
#include "model/reports/failure_log.h"
#include "model/state/fixed_point.h"
#include "sim/dashboard/amount_text.h"
#include "sim/dashboard/migration_phases.h"
#include "sim/requests/world_load.h"
#include "sim/text/json_writer.h"
#include <stdio.h>

enum { PANEL_SECOND = 1000000 };

/* The times in the JSON count from the request. */
struct watched_migration {
  struct migration_report report;
  struct copy_report copy;
  uint32_t passes;
  uint64_t until; /* now, or when it ended */
};

uint32_t migration_panel_passes(const struct migration_report *report) {
  uint32_t count = report->round_count;
  return count > 0 && report->rounds[count - 1].guest_stopped ? count - 1 : count;
}

static struct action_label number_and_name(uint32_t number, const char *name) {
  struct action_label label;
  (void)snprintf(label.text, sizeof label.text, "%u (%s)", (unsigned)number, name);
  return label;
}

struct action_label migration_panel_vm_state(const struct inspection *sheet, uint32_t vm) {
  uint32_t state = cluster_vm(world_view_of_machine(sheet->world, vm), vm)->state;
  return number_and_name(state, describe_vm_state(state));
}

struct action_label migration_panel_state(const struct inspection *sheet, uint32_t vm) {
  const struct cluster *side = world_view_of_machine(sheet->world, vm);
  uint32_t state = vm_migration_state(cluster_vm(side, vm)->migration.phase);
  return number_and_name(state, describe_migration_state(state));
}

/* --- figures --- */

static uint64_t end_of_round(const struct watched_migration *watched, uint32_t round) {
  uint64_t end = watched->report.rounds[round].ended_at;
  return end != 0 ? end : watched->until;
}

static uint64_t length_of_round(const struct watched_migration *watched, uint32_t round) {
  return end_of_round(watched, round) - watched->report.rounds[round].started_at;
}

static uint64_t length_of_blackout(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  return (report->resumed_at != 0 ? report->resumed_at : watched->until) - report->stopped_at;
}

/* While memory flows this is the present rate, and afterwards the average. */
static uint64_t share_of_network(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  uint32_t last = report->round_count - 1;
  uint64_t length = end_of_round(watched, last) - report->rounds[0].started_at;
  if (length == 0 || (report->ended_at == 0 && report->rounds[last].ended_at == 0))
    return report->rate;
  return fixed_point_multiply_divide(report->bytes, PANEL_SECOND, length);
}

static void put_amount(struct text *json, const char *label, uint64_t value, const char *text) {
  json_begin_object(json, NULL);
  json_put_string(json, "label", label);
  json_put_number(json, "value", value);
  json_put_string(json, "text", text);
  json_end_object(json);
}

static void put_rates(const struct watched_migration *watched, struct text *json) {
  json_begin_array(json, "rates");
  put_amount(json, "The guest changes", watched->copy.load,
             amount_of_rate(watched->copy.load).text);
  if (watched->report.round_count > 0) {
    uint64_t share = share_of_network(watched);
    put_amount(json, "The migration sends", share, amount_of_rate(share).text);
  }
  json_end_array(json);
}

static void put_point(const struct watched_migration *watched, uint64_t time, uint64_t bytes,
                      struct text *json) {
  json_begin_object(json, NULL);
  json_put_number(json, "time", time - watched->report.requested_at);
  json_put_number(json, "bytes", bytes);
  json_end_object(json);
}

/* `sent` is what the migration has sent since this round began. */
static void put_round(const struct watched_migration *watched, uint32_t round, uint64_t sent,
                      struct text *json) {
  const struct migration_report *report = &watched->report;
  const struct copy_report *copy = &watched->copy;
  uint64_t bytes = report->rounds[round].bytes, start = report->rounds[round].started_at;
  char label[24] = "Rest";
  if (round < watched->passes)
    (void)snprintf(label, sizeof label, "Pass %u", (unsigned)round + 1);
  json_begin_object(json, NULL);
  json_put_string(json, "label", label);
  json_put_string(json, "size", amount_of_bytes(bytes).text);
  json_put_string(json, "duration", amount_of_time(length_of_round(watched, round)).text);
  json_begin_array(json, "left");
  put_point(watched, start, bytes, json);
  if (copy->bend_round == round && copy->bend_at > start)
    put_point(watched, copy->bend_at, bytes - copy->bend_sent, json);
  put_point(watched, end_of_round(watched, round), sent < bytes ? bytes - sent : 0, json);
  json_end_array(json);
  if (round + 1 < report->round_count)
    json_put_number(json, "changed", report->rounds[round + 1].bytes);
  else if (report->phase == MIGRATION_DATA_TRANSFER)
    json_put_number(json, "changed", copy->changed);
  if (round == watched->passes)
    json_put_bool(json, "isRest", true);
  json_end_object(json);
}

static void put_chart(const struct watched_migration *watched, struct text *json) {
  const struct migration_report *report = &watched->report;
  uint64_t sent = report->bytes, highest = 0, length = watched->until - report->requested_at;
  json_begin_array(json, "passes");
  for (uint32_t round = 0; round < report->round_count; round++) {
    uint64_t bytes = report->rounds[round].bytes;
    put_round(watched, round, sent, json);
    sent -= sent < bytes ? sent : bytes;
    highest = bytes > highest ? bytes : highest;
  }
  json_end_array(json);
  json_put_number(json, "highest", highest);
  json_put_string(json, "highestText", amount_of_bytes(highest).text);
  json_put_number(json, "length", length);
  json_put_string(json, "lengthText", amount_of_time(length).text);
  if (report->stopped_at == 0)
    return;
  json_begin_object(json, "blackout");
  json_put_number(json, "time", report->stopped_at - report->requested_at);
  json_put_number(json, "length", length_of_blackout(watched));
  json_put_string(json, "text", amount_of_time(length_of_blackout(watched)).text);
  json_end_object(json);
  uint64_t of_rest = length_of_round(watched, watched->passes);
  if (report->resumed_at != 0)
    json_put_string(json, "handover", amount_of_time(length_of_blackout(watched) - of_rest).text);
}

/* --- words --- */

static void say_passes(uint32_t count, struct text *text) {
  text_format(text, "%u %s", (unsigned)count, count == 1 ? "pass" : "passes");
}

static const char *why_passes_stayed_long(const struct watched_migration *watched) {
  uint64_t last = watched->report.rounds[watched->passes - 1].bytes;
  uint64_t rest = watched->report.rounds[watched->passes].bytes;
  if (rest >= last && watched->copy.load >= share_of_network(watched))
    return "the guest changes its memory faster than the migration sends it";
  return rest >= last / 2 ? "the guest changes its memory almost as fast as the migration sends it"
                          : "the passes had not become short enough yet";
}

/* The last pass may have reached the limit and the goal at once. */
static bool has_met_blackout_goal(const struct watched_migration *watched) {
  uint32_t last = watched->passes - 1;
  uint64_t length = length_of_round(watched, last);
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
  } else if (report->ended_at != 0 && report->phase == MIGRATION_CANCELED) {
    text_format(text, "%s, because the migration was canceled.", subject);
  } else if (report->stopped_at != 0) {
    say_why_guest_stopped(watched, text);
  } else if (report->ended_at != 0) {
    text_format(text, "%s, because %s.", subject, clause != NULL ? clause : "the migration failed");
  } else {
    text_format(text, "The copy ends when the rest can be sent within %s, or after ",
                amount_of_time(watched->copy.blackout_goal).text);
    say_passes(watched->copy.round_cap, text);
    text_add(text, ".");
  }
  if (report->stopped_at != 0 && report->ended_at != 0 && clause != NULL)
    text_format(text, " Then the migration failed, because %s.", clause);
}

static struct status status_of_migration(const struct watched_migration *watched) {
  enum vm_migration_phase phase = watched->report.phase;
  if (watched->report.attempt == 0)
    return (struct status){"Not started", TONE_OFF};
  if (watched->report.ended_at == 0 && vm_migration_active(phase))
    return (struct status){phase_of_live_migration(phase).name,
                           vm_migration_stands_still(phase) ? TONE_BAD : TONE_BUSY};
  if (watched->copy.succeeded)
    return (struct status){"Succeeded", TONE_GOOD};
  return phase == MIGRATION_CANCELED ? (struct status){"Canceled", TONE_WARNING}
                                     : (struct status){"Failed", TONE_BAD};
}

void migration_panel_add(struct inspection *sheet, uint32_t vm) {
  struct watched_migration watched = {.copy = world_report_copy(sheet->world, vm)};
  const struct migration_report *report = &watched.report;
  struct text *json = &sheet->migration, words = {0};
  world_report_migration(sheet->world, vm, &watched.report);
  watched.passes = migration_panel_passes(report);
  watched.until = report->ended_at != 0 ? report->ended_at : world_now(sheet->world);
  json_begin_object(json, NULL);
  status_put(json, "phase", status_of_migration(&watched));
  json_put_string(json, "vmState", migration_panel_vm_state(sheet, vm).text);
  json_put_string(json, "migrationState", migration_panel_state(sheet, vm).text);
  say_why_copy_ends(&watched, &words);
  json_put_string(json, "reason", text_get(&words));
  put_rates(&watched, json);
  if (report->attempt != 0) {
    text_clear(&words);
    text_format(&words, "%s to %s", cluster_name(sheet->cluster, OBJECT_NODE, report->source),
                cluster_name(sheet->cluster, OBJECT_NODE, report->destination));
    json_begin_object(json, "attempt");
    json_put_string(json, "route", text_get(&words));
    put_chart(&watched, json);
    json_end_object(json);
  }
  migration_panel_put_controls(sheet, vm, json);
  json_end_object(json);
  json->failed |= words.failed;
  text_free(&words);
}
