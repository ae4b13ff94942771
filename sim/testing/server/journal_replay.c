#include "sim/testing/server/journal_replay.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include "sim/testing/server/hex.h"
#include "sim/testing/server/server_undo.h"
#include "sim/text/json_error.h"
#include "sim/text/json_limits.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool fail(struct journal_replay *replay, const char *message) {
  snprintf(replay->error, sizeof replay->error, "%s", message);
  return false;
}

void journal_replay_free(struct journal_replay *replay) {
  server_close(replay->server);
  replay->server = NULL;
}

#ifndef WSFCSIM_JANSSON
bool journal_replay_line(struct journal_replay *replay, const char *line, size_t size) {
  (void)line;
  (void)size;
  return fail(replay, "this build cannot read a journal; install libjansson-dev and build again");
}
#else
#include <jansson.h>

static bool expected(struct journal_replay *replay, const char *what, const char *key) {
  snprintf(replay->error, sizeof replay->error, "expected %s as \"%s\"", what, key);
  return false;
}

static bool get_number(struct journal_replay *replay, const json_t *object, const char *key,
                       uint64_t *number) {
  const json_t *value = json_object_get(object, key);
  *number = (uint64_t)json_integer_value(value);
  return (json_is_integer(value) && json_integer_value(value) >= 0) ||
         expected(replay, "a whole number", key);
}

static const char *get_string(const json_t *object, const char *key) {
  return json_string_value(json_object_get(object, key));
}

static bool get_hex(struct journal_replay *replay, const json_t *object, const char *key,
                    struct text *bytes) {
  const char *hex = get_string(object, key);
  if (hex == NULL || !hex_read(hex, bytes))
    return expected(replay, "pairs of hexadecimal digits", key);
  return !bytes->failed || fail(replay, "out of memory");
}

static bool get_call(struct journal_replay *replay, const json_t *object,
                     struct journal_entry *entry, struct text *bytes) {
  const char *name = get_string(object, "function");
  if (name == NULL || !journal_function_named(name, &entry->function))
    return expected(replay, "a function of ClusAPI", "function");
  bool ok = get_hex(replay, object, "record", bytes);
  entry->text = text_get(bytes);
  entry->size = bytes->used;
  return ok;
}

static bool get_dll_answer(struct journal_replay *replay, const json_t *object,
                           struct journal_entry *entry) {
  const char *name = get_string(object, "answer");
  while (name != NULL && entry->answer < DLL_ANSWER_COUNT &&
         strcmp(journal_answer_name(entry->answer), name) != 0)
    entry->answer++;
  if (name == NULL || entry->answer == DLL_ANSWER_COUNT)
    return expected(replay, "the answer of a resource DLL", "answer");
  entry->node = get_string(object, "node");
  return entry->node != NULL ? get_number(replay, object, "after_us", &entry->value)
                             : expected(replay, "a string", "node");
}

/* Journals of 0.2.0 name neither a version nor rules.  A journal with "defaults_digest" is older
 * than this program even if it has its version, because the version is set before a release is
 * made. */
static bool get_writer(struct journal_replay *replay, const json_t *object) {
  const char *version = get_string(object, "version");
  const char *rules = json_object_get(object, "defaults") != NULL ? get_string(object, "defaults")
                                                                  : UNNAMED_RELEASE;
  snprintf(replay->version, sizeof replay->version, "%s", version != NULL ? version : "0.2.0");
  if (rules == NULL || !release_of_version(rules, replay->rules))
    return expected(replay, "a release", "defaults");
  replay->by_times = strcmp(replay->version, program_version()) != 0 ||
                     json_object_get(object, "defaults_digest") != NULL;
  return true;
}

/* The entry points into `object` or `bytes`. */
static bool get_entry(struct journal_replay *replay, const json_t *object,
                      struct journal_entry *entry, struct text *bytes) {
  const char *kind = get_string(object, "kind");
  while (kind != NULL && entry->kind <= ENTRY_END &&
         strcmp(journal_kind_name(entry->kind), kind) != 0)
    entry->kind++;
  if (kind == NULL || entry->kind > ENTRY_END)
    return expected(replay, "the kind of an entry", "kind");
  if (!get_number(replay, object, "entry", &entry->number) ||
      !get_number(replay, object, "client", &entry->client) ||
      !get_number(replay, object, "time_us", &entry->time) ||
      !get_number(replay, object, "steps", &entry->steps))
    return false;
  const char *key = journal_text_name(entry->kind);
  entry->text = key != NULL ? get_string(object, key) : "";
  if (entry->text == NULL)
    return expected(replay, "a string", key);
  entry->size = strlen(entry->text);
  entry->lab = get_string(object, "lab");
  if (entry->kind == ENTRY_CALL)
    return get_call(replay, object, entry, bytes);
  if (entry->kind == ENTRY_DLL)
    return get_dll_answer(replay, object, entry);
  if (entry->kind == ENTRY_ABANDON)
    return get_number(replay, object, "of", &entry->value);
  if (entry->kind != ENTRY_BEGIN && entry->kind != ENTRY_END)
    return true;
  if (!get_hex(replay, object, "digest", bytes))
    return false;
  entry->value = strtoull(get_string(object, "digest"), NULL, 16);
  return entry->kind == ENTRY_END || get_writer(replay, object);
}

/* A replay must reach back at least as far as its server did, for an `undo`.  It has up to twice as
 * many marks, because of entries such as `abandon`, and keeps only half of its limit for certain.
 * Another version may have kept everything. */
static struct history_span limit_of_replay(const struct journal_replay *replay) {
  return (struct history_span){
      .marks = replay->by_times ? SIZE_MAX : (size_t)5 * SERVER_KEPT_ENTRIES, .bytes = UINT64_MAX};
}

static bool begin(struct journal_replay *replay, const struct journal_entry *entry) {
  struct remote_answer answer;
  bool needs_database = entry->size == 0;
  if (needs_database && replay->database == NULL)
    return fail(
        replay,
        "the server began with a database; name a copy of it from before that start with --db");
  if (!needs_database && replay->database != NULL)
    return fail(replay, "the journal begins with a scenario, so --db is not needed");
  const struct server_options options = {.scenario = entry->text,
                                         .lab = entry->lab,
                                         .database = replay->database,
                                         .reads_database = true,
                                         .limits = replay->limits,
                                         .context = replay->context,
                                         .on_invalid_line =
                                             replay->by_times ? replay->on_invalid_line : NULL};
  replay->server = server_open(&options, &answer);
  (void)fail(replay, answer.line.error);
  remote_answer_free(&answer);
  if (replay->server == NULL)
    return false;
  replay->server->replaying = true;
  replay->server->history_limit = limit_of_replay(replay);
  return replay->by_times || world_digest(server_world(replay->server)) == entry->value ||
         fail(replay, needs_database
                          ? "the database is not in the state that the server began with"
                          : "the scenario builds another cluster than it did in the server; the "
                            "journal was changed, or written by another build");
}

/* Under other rules, the resource that has answered may not exist. */
static bool excuse_dll_answer(const struct journal_replay *replay,
                              const struct journal_entry *entry, const char *error) {
  if (entry->kind != ENTRY_DLL || !replay->by_times || replay->on_invalid_line == NULL)
    return false;
  replay->on_invalid_line(replay->context, entry->text, error);
  return true;
}

static bool replay_entry(struct journal_replay *replay, struct journal_entry *entry) {
  struct remote_answer answer = {0};
  if (replay->server == NULL)
    return entry->kind == ENTRY_BEGIN ? begin(replay, entry)
                                      : expected(replay, "\"begin\"", "kind");
  if (replay->ended || entry->kind == ENTRY_BEGIN)
    return fail(replay, "expected one journal, from its beginning to its end");
  if (entry->number != replay->server->entry_count++)
    return fail(replay, "an entry is missing or out of order");
  if (replay->by_times && !server_run_near(replay->server, entry))
    return fail(replay, "the cluster does not reach the time of this entry in about as many steps");
  server_remember(replay->server, entry);
  bool ok = server_apply(replay->server, entry, &answer) ||
            excuse_dll_answer(replay, entry, answer.line.error) || fail(replay, answer.line.error);
  remote_answer_free(&answer);
  replay->ended = entry->kind == ENTRY_END;
  replay->recorded_digest = entry->value;
  return ok;
}

bool journal_replay_line(struct journal_replay *replay, const char *line, size_t size) {
  json_error_t error;
  struct journal_entry entry = {0};
  struct text bytes = {0};
  const char *problem = json_limits_problem_of_message(line, size);
  if (problem != NULL)
    return fail(replay, problem);
  json_error_reset();
  json_t *object = json_loadb(line, size, 0, &error);
  bool ok = false;
  if (object == NULL && json_error_is_memory(error.text))
    (void)fail(replay, "out of memory");
  else if (replay->server == NULL &&
           json_integer_value(json_object_get(object, "journal")) != JOURNAL_FORMAT)
    (void)fail(replay, json_object_get(object, "journal") != NULL
                           ? "the journal was written by a newer version"
                           : "expected a journal of 'wsfcsim serve'");
  else if (object == NULL)
    snprintf(replay->error, sizeof replay->error, "expected a JSON object: %s", error.text);
  else
    ok = get_entry(replay, object, &entry, &bytes) && replay_entry(replay, &entry);
  text_free(&bytes);
  json_decref(object);
  return ok;
}
#endif
