/* The functions of wsfcsim.h for a test on a real cluster (docs/testing/real-cluster.md).
 *
 * None of them calls another.  On Linux, libclusapi.so exports the same names, and such a call
 * could reach the simulator. */
#include "model/state/status.h"
#include "sim/backends/backend.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/testing/real_library/real_assertion.h"
#include "sim/text/json_writer.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REAL_REASON_SIZE = 2048, MICROSECONDS_PER_TICK = 1000 };

#define NEEDS_SIMULATION(function) function "() requires a simulated cluster"

static _Thread_local char last_reason[REAL_REASON_SIZE];

static DWORD set_last_reason(DWORD status, const char *line, const char *why) {
  size_t length = strlen(why);
  length -= length > 0 && why[length - 1] == '\n';
  (void)snprintf(last_reason, sizeof last_reason, "%s%s%.*s", line, line[0] != '\0' ? ": " : "",
                 (int)length, why);
  return status;
}

/* Gives the lines to `step`, up to the first for which it does not return 0. */
static DWORD for_each_line(const char *text, uint32_t (*step)(const char *, struct world_line *)) {
  struct text line = {.bytes = NULL};
  DWORD status = WIN32_SUCCESS;
  for (; *text != '\0' && status == WIN32_SUCCESS; text += strspn(text, "\r\n")) {
    struct world_line answer;
    size_t length = strcspn(text, "\r\n");
    text_clear(&line);
    text_add_n(&line, text, length);
    text += length;
    if (line.failed) {
      status = set_last_reason(WIN32_NOT_ENOUGH_MEMORY, "", "out of memory");
      break;
    }
    status = step(text_get(&line), &answer);
    if (status != WIN32_SUCCESS)
      (void)set_last_reason(status, text_get(&line),
                            answer.ok ? text_get(&answer.output) : answer.error);
    world_line_free(&answer);
  }
  text_free(&line);
  return status;
}

DWORD WINAPI WsfcsimRun(const char *line) {
  last_reason[0] = '\0';
  if (line == NULL || line[strspn(line, " \t\r\n")] == '\0')
    return set_last_reason(WSFCSIM_INVALID_LINE, "", "expected a command");
  DWORD status = for_each_line(line, real_assertion_screen);
  return status != WIN32_SUCCESS ? status : for_each_line(line, real_assertion_judge);
}

const char *WINAPI WsfcsimReason(void) {
  return last_reason;
}

/* --- answers as JSON --- */

static char *answer_as_json(const struct world_line *answer, uint32_t status) {
  struct text json = {.bytes = NULL};
  json_begin_object(&json, NULL);
  world_line_json(answer, win32_backend_clock(), status, &json);
  json_end_object(&json);
  char *copy = text_copy(&json);
  text_free(&json);
  return copy;
}

static char *error_as_json(uint32_t status, const char *why) {
  struct world_line answer = {.ok = false};
  (void)snprintf(answer.error, sizeof answer.error, "%s", why);
  return answer_as_json(&answer, status);
}

/* As on the simulator, the answer for an invalid line has the status 0. */
static char *judge_as_json(const char *line) {
  struct world_line answer;
  if (line == NULL)
    return error_as_json(WIN32_INVALID_PARAMETER, "expected a command");
  uint32_t status = real_assertion_judge(line, &answer);
  char *json = answer_as_json(&answer, status == WSFCSIM_INVALID_LINE ? WIN32_SUCCESS : status);
  world_line_free(&answer);
  return json;
}

char *WINAPI WsfcsimCommand(const char *line) {
  return judge_as_json(line);
}

/* Only a line that changes the cluster would call back. */
char *WINAPI WsfcsimCommandEx(const char *line, WSFCSIM_WAIT_CALLBACK callback, void *context) {
  (void)callback, (void)context;
  return judge_as_json(line);
}

void WINAPI WsfcsimFree(char *answer) {
  free(answer);
}

/* --- the cluster and its clock --- */

BOOL WINAPI WsfcsimIsSimulated(void) {
  return FALSE;
}

BOOL WINAPI WsfcsimIsAttached(void) {
  return FALSE;
}

ULONGLONG WINAPI WsfcsimTickCount(void) {
  return win32_backend_clock() / MICROSECONDS_PER_TICK;
}

/* A real cluster's time passes by itself. */
void WINAPI WsfcsimDriveClock(BOOL drives) {
  (void)drives;
}

/* --- functions that need a simulation --- */

DWORD WINAPI WsfcsimFailCalls(const char *name, DWORD count, DWORD status) {
  (void)name, (void)count, (void)status;
  return set_last_reason(WSFCSIM_NEEDS_SIMULATION, "", NEEDS_SIMULATION("WsfcsimFailCalls"));
}

LONGLONG WINAPI WsfcsimCallCount(const char *name) {
  (void)name;
  (void)set_last_reason(WSFCSIM_NEEDS_SIMULATION, "", NEEDS_SIMULATION("WsfcsimCallCount"));
  return -1;
}

char *WINAPI WsfcsimOpen(const char *scenario, const char *database, const char *clock) {
  (void)scenario, (void)database, (void)clock;
  return error_as_json(WSFCSIM_NEEDS_SIMULATION, NEEDS_SIMULATION("WsfcsimOpen"));
}

char *WINAPI WsfcsimGaps(void) {
  return error_as_json(WSFCSIM_NEEDS_SIMULATION, NEEDS_SIMULATION("WsfcsimGaps"));
}

void WINAPI WsfcsimNoteGap(const char *kind, const char *name, const char *place) {
  (void)kind, (void)name, (void)place;
  (void)set_last_reason(WSFCSIM_NEEDS_SIMULATION, "", NEEDS_SIMULATION("WsfcsimNoteGap"));
}

BOOL WINAPI WsfcsimWriteValidationReport(const char *path, const char *body, char *reason,
                                         DWORD reason_size) {
  (void)path, (void)body;
  if (reason != NULL)
    (void)snprintf(reason, reason_size, NEEDS_SIMULATION("WsfcsimWriteValidationReport"));
  return FALSE;
}
