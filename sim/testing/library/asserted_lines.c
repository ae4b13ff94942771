/* WsfcsimRun(): lines of the scenario language for a test, which needs only a status and a reason.
 */
#include "sim/testing/library/asserted_lines.h"
#include "model/state/status.h"
#include "sim/scenario/assertion_note.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/program_line.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/testing/protocol/calling_thread.h"
#include <stdio.h>
#include <string.h>

enum { REASON_SIZE = 2048 };

static _Thread_local char reason[REASON_SIZE];

static DWORD fail_with_reason(DWORD status, const char *line, const char *why) {
  size_t length = strlen(why);
  length -= length > 0 && why[length - 1] == '\n';
  (void)snprintf(reason, sizeof reason, "%s%s%.*s", line, line[0] != '\0' ? ": " : "", (int)length,
                 why);
  return status;
}

void asserted_lines_set_reason(const char *why) {
  (void)snprintf(reason, sizeof reason, "%s", why);
}

static DWORD status_of_answer(const struct remote_answer *answer) {
  const struct world_line *line = &answer->line;
  if (!line->ok)
    return answer->status != WIN32_SUCCESS ? answer->status : WSFCSIM_INVALID_LINE;
  if (world_line_succeeded(line))
    return WIN32_SUCCESS;
  if (line->failed)
    return WSFCSIM_ASSERTION_FAILED;
  return line->error_status != WIN32_SUCCESS ? line->error_status : WSFCSIM_REFUSED;
}

static DWORD run_one_line(const char *line) {
  struct remote_answer answer;
  DWORD status = program_line_run(line, NULL, &answer);
  if (status != WIN32_SUCCESS) {
    struct text sentences = {.bytes = NULL};
    struct text last = {.bytes = NULL};
    library_sentences(&sentences, &last);
    (void)fail_with_reason(status, line,
                           last.used > 0 ? last.bytes : win32_status_sentence(status));
    text_free(&sentences);
    text_free(&last);
  } else if ((status = status_of_answer(&answer)) != WIN32_SUCCESS) {
    (void)fail_with_reason(status, line,
                           answer.line.ok ? text_get(&answer.line.output) : answer.line.error);
  }
  int cancel_state = DEFER_CANCEL();
  assertion_note_print(line, &answer.line.typed.note);
  RESUME_CANCEL(cancel_state);
  remote_answer_free(&answer);
  return status;
}

/* `one` is room for a line. */
static DWORD run_lines(const char *line, struct text *one) {
  DWORD status = WIN32_SUCCESS;
  for (; *line != '\0' && status == WIN32_SUCCESS; line += strspn(line, "\r\n")) {
    size_t length = strcspn(line, "\r\n");
    text_clear(one);
    text_add_n(one, line, length);
    status = one->failed ? fail_with_reason(WIN32_NOT_ENOUGH_MEMORY, "", "out of memory")
                         : run_one_line(text_get(one));
    line += length;
  }
  return status;
}

static void free_cancelled_line(void *one) {
  text_free(one);
}

DWORD WINAPI WsfcsimRun(const char *line) {
  struct text one = {.bytes = NULL};
  volatile DWORD status = WIN32_SUCCESS; /* ON_CANCEL_BEGIN may use setjmp() */
  reason[0] = '\0';
  if (line == NULL || line[strspn(line, " \t\r\n")] == '\0')
    return fail_with_reason(WSFCSIM_INVALID_LINE, "", "expected a command");
  ON_CANCEL_BEGIN(free_cancelled_line, &one);
  status = run_lines(line, &one);
  ON_CANCEL_END();
  text_free(&one);
  return status;
}

const char *WINAPI WsfcsimReason(void) {
  return reason;
}
