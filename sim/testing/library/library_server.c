#include "sim/testing/library/library_server.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/scenario/default_cluster.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/testing/library/library_story.h"
#include "sim/testing/library/notify_events.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/process_forks.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/training/labs/lab_description.h"
#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <uv.h>

static const struct clusapi_table *table;
static atomic_bool is_decided; /* spares every call of a program without a server uv_once() */

static void lock_and_unlock_client(void) {
  remote_lock();
  remote_unlock();
}

static void decide(void) {
  static const struct fork_handlers fork_handlers = {lock_and_unlock_client, remote_clusapi_forked};
  static struct remote_listener listener = {.say = library_tell,
                                            .warn_of_mixed_handles = library_tell_of_mixed_handles,
                                            .note_gaps = library_gaps_of_lines};
  if (remote_is_named()) {
    if (library_story_is_wanted())
      (void)fputs("wsfcsim: " LIVE_STORY_ON_SERVER "\n", stderr);
    listener.events = notify_events_unpumped();
    table = remote_clusapi_table(&listener);
    process_forks_watch(FORK_LOCK_SERVER, &fork_handlers);
  }
  atomic_store_explicit(&is_decided, true, memory_order_release);
}

const struct clusapi_table *library_server_table(void) {
  static uv_once_t once = UV_ONCE_INIT;
  if (!atomic_load_explicit(&is_decided, memory_order_acquire))
    uv_once(&once, decide);
  return table;
}

bool library_server_is_used(void) {
  return atomic_load_explicit(&is_decided, memory_order_acquire) && table != NULL;
}

/* The server counts from 0 for each client: after a fork, and when the connection was lost.  The
 * answers of several threads can arrive in any order. */
uint64_t library_server_lead(void) {
  static uint64_t lead, client, lead_before_client;
  if (!library_server_is_used())
    return 0;
  struct remote_answer answer;
  int number = errno, cancel_state = DEFER_CANCEL();
  remote_request(REQUEST_CLOCK_LEAD, 0, "", &answer);
  remote_lock();
  if (answer.line.ok && answer.digest != client) {
    client = answer.digest;
    lead_before_client = lead;
  }
  if (answer.line.ok && lead_before_client + answer.time > lead)
    lead = lead_before_client + answer.time;
  uint64_t result = lead;
  remote_unlock();
  remote_answer_free(&answer);
  RESUME_CANCEL(cancel_state);
  errno = number;
  return result;
}

void library_server_open(const char *scenario, const char *database, const char *clock,
                         struct remote_answer *answer) {
  *answer = (struct remote_answer){.line.ok = true};
  if (database != NULL)
    remote_answer_fail(answer, WIN32_INVALID_PARAMETER,
                       "a client of a server cannot open a database; use 'wsfcsim serve --db'");
  else if (clock != NULL)
    remote_request(REQUEST_CLOCK, 0, clock, answer);
  if (!answer->line.ok)
    return;
  remote_answer_free(answer);
  library_gaps_set_lab(false);
  if (scenario != NULL)
    remote_load_file(scenario, answer);
  else
    remote_request(REQUEST_LOAD, 0, DEFAULT_CLUSTER_SCENARIO, answer);
}

void library_server_command(const char *line, const struct line_watcher *watcher,
                            struct remote_answer *answer) {
  char error[LAB_ERROR_SIZE] = "lab: expected a scenario file";
  struct words words;
  *answer = (struct remote_answer){0};
  if (!words_begin(line, "lab", &words)) {
    uint32_t flags = REQUEST_PROGRAM | (library_gaps_is_at_prompt() ? REQUEST_NO_TEST : 0U);
    remote_request_watched(REQUEST_LINE, flags | remote_clusapi_user_flags(), line, watcher,
                           answer);
    return;
  }
  int cancel_state = DEFER_CANCEL();
  struct lab *lab = words.count == 2 ? lab_read(words.word[1].text, error) : NULL;
  if (lab != NULL)
    remote_start_lab(lab, answer);
  else
    remote_answer_fail(answer, WIN32_INVALID_DATA, "%s", error);
  if (answer->line.ok)
    library_gaps_set_lab(true);
  lab_free(lab);
  RESUME_CANCEL(cancel_state);
}

static uint32_t status_of(const struct remote_answer *answer) {
  if (answer->line.ok)
    return WIN32_SUCCESS;
  library_tell(answer->line.error);
  return answer->status != WIN32_SUCCESS ? answer->status : (uint32_t)WIN32_INVALID_DATA;
}

uint32_t library_server_start(const char *scenario) {
  struct remote_answer answer;
  library_gaps_set_lab(false);
  remote_request(REQUEST_LOAD, 0, scenario, &answer);
  uint32_t status = status_of(&answer);
  remote_answer_free(&answer);
  return status;
}

uint32_t library_server_computer_name(LPWSTR name, DWORD units) {
  struct remote_answer answer;
  remote_request(REQUEST_COMPUTER_NAME, 0, "", &answer);
  const char *text = text_get(&answer.line.output);
  uint32_t status = status_of(&answer);
  if (status == WIN32_SUCCESS && object_name_check(text, NODE_NAME_UNITS_MAX) != NULL)
    status = WIN32_INVALID_DATA;
  remote_lock(); /* the conversion has one buffer for all threads */
  if (status == WIN32_SUCCESS)
    status = clusapi_utf16(text, name, &units);
  remote_unlock();
  remote_answer_free(&answer);
  return status;
}
