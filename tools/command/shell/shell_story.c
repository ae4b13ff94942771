/* shell --explain */
#include "sim/scenario/assertion_note.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/file_purpose.h"
#include "sim/scenario/session_file.h"
#include "sim/testing/story/narrator.h"
#include "sim/training/labs/lab_attempt.h"
#include "tools/command/shell/shell.h"

void shell_tell_story(struct shell *shell, bool tells) {
  if (shell->narrator == NULL)
    return;
  bool is_hidden = shell->lab != NULL && lab_attempt_hides_notes(lab_session_attempt(shell->lab));
  shell->tells_story = tells && !is_hidden;
  narrator_pause(shell->narrator, !shell->tells_story || shell_world(shell) == NULL);
  narrator_catch_up(shell->narrator);
}

struct session_answer shell_run_line(struct shell *shell, const char *line, bool with_previous,
                                     const struct scenario_file *file, struct world_line *typed) {
  bool is_told = shell->tells_story && narrator_before_line(shell->narrator, line);
  struct session_answer answer =
      typed != NULL ? session_run_typed(shell->session, line, with_previous, typed)
                    : session_run_of_file(shell->session, file, line, with_previous);
  if (answer.ok && shell->lab == NULL) {
    shell->has_assertion =
        shell->has_assertion || ((file == NULL || !file->has_task) && scenario_line_asserts(line));
    assertion_note_print(line, &session_scenario(shell->session)->note);
    answer.note = text_get(&session_scenario(shell->session)->note);
  }
  if (!shell->tells_story)
    return answer;
  const struct line_outcome outcome = {.output = answer.ok ? answer.output : answer.error,
                                       .is_invalid = !answer.ok,
                                       .refused = answer.refused,
                                       .failed = answer.failed};
  narrator_pause(shell->narrator, shell_world(shell) == NULL);
  narrator_after_line(shell->narrator, line, is_told, &outcome);
  if (scenario_line_effect(line) != LINE_CHANGES) /* what a long wait has left out is counted now */
    narrator_finish(shell->narrator);
  return answer;
}
