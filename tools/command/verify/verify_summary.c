#include "tools/command/verify/verify_summary.h"
#include "sim/text/json_writer.h"
#include <string.h>

#define SUMMARY_FORMAT "wsfcsim-verify"

const struct output_kind verify_summary_output = {
    .name = "a summary of wsfcsim verify", .prefix = "{", .marker = "\"" SUMMARY_FORMAT "\""};

enum start_outcome { START_NOT_TRIED, START_NOT_SUPPORTED, START_NOT_MIGRATED, START_MIGRATED };

static enum start_outcome start_outcome_of(const struct verify_start *start) {
  return !start->sent                              ? START_NOT_TRIED
         : start->status == WIN32_INVALID_FUNCTION ? START_NOT_SUPPORTED
         : start->migrated                         ? START_MIGRATED
                                                   : START_NOT_MIGRATED;
}

/* Why the code was not sent, or why the VM did not migrate. */
static const char *start_reason(const struct verify_result *result) {
  const struct verify_check *check = result->checks;
  while (strcmp(check->id, "migration/start") != 0)
    check++;
  return result->end == VERIFY_UNUSABLE ? result->error : check->detail;
}

void verify_start_sentence(const struct verify_result *result, struct text *text) {
  enum start_outcome outcome = start_outcome_of(&result->start);
  if (outcome == START_NOT_TRIED) {
    text_format(text, "START_MIGRATION was not tried: %s.", start_reason(result));
    return;
  }
  text_format(text, "START_MIGRATION returned %s (%u)", win32_status_name(result->start.status),
              result->start.status);
  if (outcome == START_NOT_MIGRATED)
    text_format(text, ", and no migration was possible: %s.", start_reason(result));
  else
    text_add(text, outcome == START_MIGRATED ? ", and the VM migrated."
                                             : ": the control code is not supported.");
}

static void put_start(const struct verify_result *result, struct text *json) {
  static const char *const outcomes[] = {[START_NOT_TRIED] = "not-tried",
                                         [START_NOT_SUPPORTED] = "not-supported",
                                         [START_NOT_MIGRATED] = "not-migrated",
                                         [START_MIGRATED] = "migrated"};
  struct text message = {0};
  verify_start_sentence(result, &message);
  json_begin_object(json, "startMigration");
  json_put_string(json, "outcome", outcomes[start_outcome_of(&result->start)]);
  if (result->start.sent)
    json_put_number(json, "status", result->start.status);
  json_put_string(json, "message", text_get(&message));
  json_end_object(json);
  json->failed = json->failed || message.failed;
  text_free(&message);
}

void verify_summary_json(const struct verify_result *result, struct text *text) {
  struct text json = {0};
  json_begin_object(&json, NULL);
  json_put_string(&json, "format", SUMMARY_FORMAT);
  json_put_bool(&json, "simulator", result->is_simulator);
  put_start(result, &json);
  json_put_number(&json, "agree", verify_count(result, VERIFY_AGREES));
  json_put_number(&json, "differ", verify_count(result, VERIFY_DIFFERS));
  json_put_number(&json, "notRun", verify_count(result, VERIFY_NOT_RUN));
  json_end_object(&json);
  json_lay_out(&json, 2, text);
  text->failed = text->failed || json.failed;
  text_free(&json);
}
