/* The simulated world for programs: a line of the scenario language, and its answer as JSON. */
#include "model/state/status.h"
#include "sim/requests/world.h"
#include "sim/scenario/database_origin.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/library/program_line.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_lines.h"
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

/* The output of a load is its warnings, one on each line. */
static char *open_on_server(const char *scenario, const char *database, const char *clock) {
  struct text json = {.bytes = NULL};
  struct remote_answer answer;
  library_server_open(scenario, database, clock, &answer);
  library_gaps_of_lines(text_get(&answer.line.typed.gaps));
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

static char *run_command(const char *line, const struct line_watcher *watcher) {
  struct text json = {.bytes = NULL};
  struct remote_answer answer;
  library_be_silent();
  uint32_t status = program_line_run(line, watcher, &answer);
  json_begin_object(&json, NULL);
  world_line_json(&answer.line, answer.time, answer.status, &json);
  if (line != NULL && library_server_table() != NULL)
    json_put_number(&json, "loads", answer.loads);
  remote_answer_free(&answer);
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
  const struct line_watcher watcher = {ask_program, &(struct program_callback){callback, context},
                                       WATCH_CHANGES};
  return run_command(line, callback != NULL ? &watcher : NULL);
}

/* Only for the PowerShell modules.  `watch` is an enum line_watch. */
char *WINAPI WsfcsimWatchCommand(const char *line, WSFCSIM_WAIT_CALLBACK callback, DWORD watch);
char *WINAPI WsfcsimWatchCommand(const char *line, WSFCSIM_WAIT_CALLBACK callback, DWORD watch) {
  const struct line_watcher watcher = {ask_program, &(struct program_callback){callback, NULL},
                                       (enum line_watch)watch};
  if (watch == WATCH_JOB)
    calling_thread_become_helper();
  return run_command(line, callback != NULL && watch <= WATCH_JOB ? &watcher : NULL);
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
  /* The modules pass the variables on, with which the same scenario continues. */
  if (scenario != NULL && database != NULL && remote_clusapi_modules_flag() == 0 &&
      world_is_saved_in(database)) {
    char error[1024];
    database_origin_refuse(database, scenario, error, sizeof error);
    library_tell(error);
    return end(&json, WIN32_ALREADY_EXISTS);
  }
  uint32_t status = library_choose(&choice, clock);
  if (status == WIN32_SUCCESS)
    status = library_enter();
  if (status != WIN32_SUCCESS)
    return end(&json, status);
  add_time(&json, library_time());
  return end(&json, library_leave());
}

BOOL WINAPI WsfcsimIsSimulated(void) {
  return TRUE;
}

BOOL WINAPI WsfcsimIsAttached(void) {
  return library_server_table() != NULL;
}

void WINAPI WsfcsimDriveClock(BOOL drives) {
  remote_clusapi_drive(drives != 0);
  (void)library_server_lead(); /* the request tells a server, where a wait may have begun */
}

/* Only for the PowerShell modules. */
BOOL WINAPI WsfcsimActForModules(BOOL acts);
BOOL WINAPI WsfcsimActForModules(BOOL acts) {
  return remote_clusapi_act_for_modules(acts != 0);
}

void WINAPI WsfcsimFree(char *answer) {
  free(answer);
}
