#include "sim/testing/server/journal_entry.h"
#include "sim/scenario/language/program_version.h"
#include "sim/testing/server/recorded_call.h"
#include "sim/text/json_writer.h"
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct {
  const char *name, *text;
} kinds[ENTRY_UNDONE] = {
    [ENTRY_BEGIN] = {"begin", "scenario"}, [ENTRY_CALL] = {"call", NULL},
    [ENTRY_LINE] = {"line", "line"},       [ENTRY_SLEEP] = {"sleep", "line"},
    [ENTRY_AWAIT] = {"await", "line"},     [ENTRY_ABANDON] = {"abandon", NULL},
    [ENTRY_LOAD] = {"load", "scenario"},   [ENTRY_SNAPSHOT] = {"snapshot", "name"},
    [ENTRY_RESTORE] = {"restore", "name"}, [ENTRY_RESET] = {"reset", NULL},
    [ENTRY_UNDO] = {"undo", NULL},         [ENTRY_END] = {"end", NULL},
    [ENTRY_READ] = {"read", "line"},       [ENTRY_DLL] = {"dll", "resource"}};

const char *journal_kind_name(enum entry_kind kind) {
  assert(kind < ENTRY_UNDONE);
  return kinds[kind].name;
}

const char *journal_text_name(enum entry_kind kind) {
  assert(kind < ENTRY_UNDONE);
  return kinds[kind].text;
}

const char *journal_answer_name(enum dll_answer answer) {
  static const char *const names[DLL_ANSWER_COUNT] = {"online",  "offline",    "failed",
                                                      "pending", "host ended", "hung"};
  assert(answer < DLL_ANSWER_COUNT);
  return names[answer];
}

bool journal_function_named(const char *name, enum remote_function_id *id) {
  for (*id = 0; *id < REMOTE_FUNCTION_COUNT; ++*id)
    if (strcmp(remote_function(*id).name, name) == 0)
      return true;
  return false;
}

static void put_digest(struct text *json, const char *name, uint64_t digest) {
  char digits[17];
  snprintf(digits, sizeof digits, "%016" PRIx64, digest);
  json_put_string(json, name, digits);
}

static void put_writer(struct text *json) {
  json_put_number(json, "journal", JOURNAL_FORMAT);
  json_put_string(json, "version", program_version());
  json_put_string(json, "defaults", program_release());
}

void journal_entry_json(const struct journal_entry *entry, struct text *json) {
  json_begin_object(json, NULL);
  if (entry->kind == ENTRY_BEGIN)
    put_writer(json);
  json_put_number(json, "entry", entry->number);
  json_put_string(json, "kind", journal_kind_name(entry->kind));
  json_put_number(json, "client", entry->client);
  json_put_number(json, "time_us", entry->time);
  json_put_number(json, "steps", entry->steps);
  if (entry->lab != NULL)
    json_put_string(json, "lab", entry->lab);
  if (journal_text_name(entry->kind) != NULL)
    json_put_string(json, journal_text_name(entry->kind), entry->text != NULL ? entry->text : "");
  if (entry->kind == ENTRY_BEGIN || entry->kind == ENTRY_END) {
    put_digest(json, "digest", entry->value);
  } else if (entry->kind == ENTRY_ABANDON) {
    json_put_number(json, "of", entry->value);
  } else if (entry->kind == ENTRY_DLL) {
    json_put_string(json, "node", entry->node);
    json_put_string(json, "answer", journal_answer_name(entry->answer));
    json_put_number(json, "after_us", entry->value);
  } else if (entry->kind == ENTRY_CALL) {
    json_put_string(json, "function", remote_function(entry->function).name);
    json_put_number(json, "status", entry->value);
    recorded_call_json(entry->function, entry->text, entry->size, json);
  }
  json_end_object(json);
}
