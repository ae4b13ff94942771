/* The simulated world for programs: a line of the scenario language, and its answer as JSON. */
#include "model/quorum/quorum.h"
#include "model/state/status.h"
#include "sim/library/library_cluster.h"
#include "sim/library/library_gaps.h"
#include "sim/library/library_server.h"
#include "sim/library/wsfcsim.h"
#include "sim/remote/remote_clusapi.h"
#include "sim/remote/remote_lines.h"
#include "sim/scenario/language/words.h"
#include "sim/text/json_writer.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void add_time(struct text *json, uint64_t time) {
  json_begin_object(json, NULL);
  json_put_bool(json, "ok", true);
  json_put_seconds(json, "time", time);
}

static void add_warnings(struct text *json, struct text *sentences) {
  if (sentences->used == 0 || sentences->failed)
    return;
  json_begin_array(json, "warnings");
  for (char *line = sentences->bytes; *line != '\0';) {
    char *end = strchr(line, '\n');
    assert(end != NULL);
    *end = '\0';
    json_put_string(json, NULL, line);
    line = end + 1;
  }
  json_end_array(json);
}

static void add_error(struct text *json, const char *error, size_t column, uint32_t status) {
  json_begin_object(json, NULL);
  json_put_bool(json, "ok", false);
  json_put_string(json, "error", error);
  json_put_number(json, "column", column);
  json_put_number(json, "status", status);
}

/* Completes the JSON answer, or replaces it with an error if `status` is not 0. */
static char *end(struct text *json, uint32_t status) {
  struct text sentences = {.bytes = NULL}, last = {.bytes = NULL};
  library_sentences(&sentences, &last);
  if (status != WIN32_SUCCESS) {
    text_clear(json);
    add_error(json, last.used > 0 ? last.bytes : win32_status_sentence(status), 0, status);
  } else {
    add_warnings(json, &sentences);
  }
  json_end_object(json);
  char *answer = sentences.failed || last.failed ? NULL : text_copy(json);
  text_free(&sentences);
  text_free(&last);
  text_free(json);
  return answer;
}

static char *command_on_server(const char *line, const struct line_watcher *watcher) {
  struct text json = {.bytes = NULL};
  struct remote_answer answer;
  library_server_command(line, watcher, &answer);
  library_gaps_of_lines(text_get(&answer.line.typed.gaps));
  if ((answer.flags & ANSWER_NO_WITNESS) != 0)
    library_tell(QUORUM_WITHOUT_WITNESS);
  json_begin_object(&json, NULL);
  world_line_json(&answer.line, answer.time, answer.status, &json);
  json_put_number(&json, "loads", answer.loads);
  remote_answer_free(&answer);
  return end(&json, WIN32_SUCCESS);
}

/* The output of a load is its warnings, one on each line. */
static char *open_on_server(const char *scenario, const char *database, const char *clock) {
  struct text json = {.bytes = NULL};
  struct remote_answer answer;
  library_server_open(scenario, database, clock, &answer);
  for (char *line = answer.line.output.bytes, *stop = NULL;
       line != NULL && (stop = strchr(line, '\n')) != NULL; line = stop + 1) {
    *stop = '\0';
    library_tell(line);
  }
  if (answer.line.ok)
    add_time(&json, answer.time);
  else
    add_error(&json, answer.line.error, 0, answer.status);
  json_put_number(&json, "loads", answer.loads);
  remote_answer_free(&answer);
  return end(&json, WIN32_SUCCESS);
}

/* "lab FILE" replaces the cluster, so it is opened before the line runs. */
static uint32_t begin_lab(const char *line) {
  struct words words;
  if (!words_begin(line, "lab", &words) || words.count != 2)
    return WIN32_SUCCESS;
  return library_choose(&(struct library_choice){.scenario = words.word[1].text, .lab = true},
                        NULL);
}

static char *run_command(const char *line, const struct line_watcher *watcher) {
  struct text json = {.bytes = NULL};
  struct world_line answer = {.ok = false};
  library_be_silent();
  if (line == NULL) {
    add_error(&json, "expected a command", 0, WIN32_INVALID_PARAMETER);
    return end(&json, WIN32_SUCCESS);
  }
  if (library_gaps_answer(line, &answer)) {
    json_begin_object(&json, NULL);
    world_line_json(&answer, 0, WIN32_SUCCESS, &json);
    world_line_free(&answer);
    return end(&json, WIN32_SUCCESS);
  }
  if (library_server_table() != NULL)
    return command_on_server(line, watcher);
  uint32_t status = begin_lab(line);
  if (status == WIN32_SUCCESS)
    status = library_enter();
  if (status != WIN32_SUCCESS)
    return end(&json, status);
  library_command(line, watcher, &answer);
  json_begin_object(&json, NULL);
  world_line_json(&answer, library_time(), WIN32_SUCCESS, &json);
  status = library_leave();
  library_gaps_of_lines(text_get(&answer.typed.gaps));
  world_line_free(&answer);
  return end(&json, status);
}

char *WINAPI WsfcsimCommand(const char *line) {
  return run_command(line, NULL);
}

struct program_callback {
  WSFCSIM_WAIT_CALLBACK function;
  void *context;
};

static bool ask_program(void *context, const char *progress) {
  const struct program_callback *callback = context;
  return callback->function(callback->context, progress) != 0;
}

char *WINAPI WsfcsimCommandEx(const char *line, WSFCSIM_WAIT_CALLBACK callback, void *context) {
  const struct line_watcher watcher = {ask_program, &(struct program_callback){callback, context}};
  return run_command(line, callback != NULL ? &watcher : NULL);
}

char *WINAPI WsfcsimGaps(void) {
  return WsfcsimCommand("show gaps");
}

char *WINAPI WsfcsimOpen(const char *scenario, const char *database, const char *clock) {
  struct text json = {.bytes = NULL};
  struct library_choice choice = {.scenario = scenario, .database = database};
  library_be_silent();
  if (library_server_table() != NULL)
    return open_on_server(scenario, database, clock);
  uint32_t status = library_choose(&choice, clock);
  if (status == WIN32_SUCCESS)
    status = library_enter();
  if (status != WIN32_SUCCESS)
    return end(&json, status);
  add_time(&json, library_time());
  return end(&json, library_leave());
}

BOOL WINAPI WsfcsimIsAttached(void) {
  return library_server_table() != NULL;
}

void WINAPI WsfcsimDriveClock(BOOL drives) {
  remote_clusapi_drive(drives != 0);
}

void WINAPI WsfcsimFree(char *answer) {
  free(answer);
}
