#include "sim/training/dashboard/migration_panel.h"
#include "model/machines/vm_migration.h"
#include "model/reports/describe.h"
#include "sim/scenario/reading/migration_figures.h"
#include "sim/scenario/reading/migration_reason.h"
#include "sim/text/amount_text.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/migration_phases.h"
#include <stdio.h>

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

/* --- figures; their times count from the request --- */

static uint64_t length_of_blackout(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  return (report->resumed_at != 0 ? report->resumed_at : watched->until) - report->stopped_at;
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
  uint64_t changes = migration_change_rate(watched);
  put_amount(json, "The guest changes", changes, amount_of_rate(changes).text);
  if (watched->report.round_count > 0) {
    uint64_t share = migration_send_rate(watched);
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
  json_put_string(json, "duration", amount_of_time(migration_round_length(watched, round)).text);
  json_begin_array(json, "left");
  put_point(watched, start, bytes, json);
  if (copy->bend_round == round && copy->bend_at > start)
    put_point(watched, copy->bend_at, bytes - copy->bend_sent, json);
  put_point(watched, migration_round_end(watched, round), sent < bytes ? bytes - sent : 0, json);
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
  char label[64];
  (void)snprintf(label, sizeof label, "%s%s", amount_of_time(length_of_blackout(watched)).text,
                 watched->copy.guest_was_lost ? ", then lost" : "");
  json_put_string(json, "text", label);
  json_end_object(json);
  uint64_t of_rest = migration_round_length(watched, watched->passes);
  if (report->resumed_at != 0)
    json_put_string(json, "handover", amount_of_time(length_of_blackout(watched) - of_rest).text);
}

struct status migration_panel_result(enum migration_outcome outcome) {
  static const struct status results[] = {[MIGRATION_OUTCOME_NONE] = {"Not started", TONE_OFF},
                                          [MIGRATION_OUTCOME_RUNNING] = {"In progress", TONE_BUSY},
                                          [MIGRATION_OUTCOME_SUCCEEDED] = {"Succeeded", TONE_GOOD},
                                          [MIGRATION_OUTCOME_CANCELED] = {"Canceled", TONE_WARNING},
                                          [MIGRATION_OUTCOME_FAILED] = {"Failed", TONE_BAD},
                                          [MIGRATION_OUTCOME_LOST] = {"Failed", TONE_BAD}};
  return results[outcome];
}

static struct status status_of_migration(const struct migration_report *report) {
  if (report->outcome != MIGRATION_OUTCOME_RUNNING)
    return migration_panel_result(report->outcome);
  return (struct status){phase_of_live_migration(report->phase).name,
                         vm_migration_stands_still(report->phase) ? TONE_BAD : TONE_BUSY};
}

void migration_panel_add(struct inspection *sheet, uint32_t vm) {
  struct watched_migration watched;
  migration_watch(sheet->world, vm, &watched);
  const struct migration_report *report = &watched.report;
  struct text *json = &sheet->migration, words = {0};
  json_begin_object(json, NULL);
  status_put(json, "phase", status_of_migration(report));
  json_put_string(json, "vmState", migration_panel_vm_state(sheet, vm).text);
  json_put_string(json, "migrationState", migration_panel_state(sheet, vm).text);
  migration_reason_add(sheet->world, vm, &words);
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
