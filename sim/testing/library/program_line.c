#include "sim/testing/library/program_line.h"
#include "model/quorum/quorum.h"
#include "model/state/status.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/protocol/calling_thread.h"

/* "lab FILE" replaces the cluster, so it is opened before the line runs. */
static uint32_t begin_lab(const char *line) {
  struct words words;
  if (!words_begin(line, "lab", &words) || words.count != 2)
    return WIN32_SUCCESS;
  return library_choose(&(struct library_choice){.scenario = words.word[1].text, .lab = true},
                        NULL);
}

static uint32_t run_in_process(const char *line, const struct line_watcher *watcher,
                               struct remote_answer *answer) {
  uint32_t status = begin_lab(line);
  if (status == WIN32_SUCCESS)
    status = library_enter();
  if (status != WIN32_SUCCESS)
    return status;
  library_command(line, watcher, &answer->line);
  answer->time = library_time();
  return library_leave();
}

uint32_t program_line_run(const char *line, const struct line_watcher *watcher,
                          struct remote_answer *answer) {
  uint32_t status = WIN32_SUCCESS;
  *answer = (struct remote_answer){.status = WIN32_SUCCESS};
  if (line == NULL) {
    remote_answer_fail(answer, WIN32_INVALID_PARAMETER, "expected a command");
    return status;
  }
  if (library_gaps_answer(line, &answer->line))
    return status;
  if (library_server_table() != NULL) {
    library_server_command(line, watcher, answer);
  } else {
    TEST_CANCEL();
    int cancel_state = DEFER_CANCEL(); /* a line may release the lock */
    status = run_in_process(line, watcher, answer);
    RESUME_CANCEL(cancel_state);
  }
  library_gaps_of_lines(text_get(&answer->line.typed.gaps));
  if ((answer->flags & ANSWER_NO_WITNESS) != 0)
    library_tell(QUORUM_WITHOUT_WITNESS);
  return status;
}
