/* The shell's lab: sets up a lab's cluster, gives its hints, and grades what the learner has done.
 */
#include "sim/scenario/lab_file.h"
#include "tools/command/shell/shell.h"
#include <stdio.h>
#include <string.h>

enum { TEXT_ROOM = 1024 };

/* Everything up to the first task, in this session; all of it or nothing. */
static bool set_up(struct shell *shell, const char *path) {
  struct words words;
  size_t begun = 0;
  for (; begun < shell->lab.count; begun++) {
    const struct scenario_command *command = &shell->lab.commands[begun];
    struct session_answer answer = session_run(shell->session, command->text, begun > 0);
    if (answer.ok && words_begin(command->text, "task", &words))
      return true;
    if (answer.ok)
      continue;
    char error[TEXT_ROOM];
    snprintf(error, sizeof error, "%s", answer.error);
    if (begun > 0)
      (void)session_undo(shell->session);
    return shell_say(shell, false, "lab", "%s:%zu: %s", path, command->line, error);
  }
  if (begun > 0)
    (void)session_undo(shell->session);
  return shell_say(shell, false, "lab", "%s is not a lab: it has no task", path);
}

bool shell_lab(struct shell *shell, const struct words *words) {
  struct scenario_file file;
  struct words task;
  char error[TEXT_ROOM];
  if (words->count != 2)
    return shell_say(shell, false, "lab", "lab: expected a scenario file");
  if (session_world(shell->session) != NULL)
    return shell_say(shell, false, "lab",
                     "lab: start a new session first; this one already has a cluster");
  if (!scenario_file_read(words->word[1].text, &file, error, sizeof error)) {
    scenario_file_free(&file);
    return shell_say(shell, false, "lab", "%s", error);
  }
  scenario_file_free(&shell->lab);
  shell->lab = file;
  shell->hints = 0;
  if (!set_up(shell, words->word[1].text)) {
    scenario_file_free(&shell->lab);
    shell->lab = (struct scenario_file){0};
    return false;
  }
  for (size_t at = 0; lab_file_next(&shell->lab, "task", &at, &task) != NULL;)
    if (task.count > 1)
      (void)shell_say(shell, true, "lab", "%s", task.word[1].text);
  return shell_say(shell, true, "lab", "'hint' prints a hint, 'grade' checks the result.");
}

static bool no_lab(struct shell *shell, const char *command) {
  return shell_say(shell, false, command, "%s: no lab is active; start one with 'lab FILE'",
                   command);
}

bool shell_hint(struct shell *shell, const struct words *words) {
  struct words hint;
  (void)words;
  if (shell->lab.count == 0)
    return no_lab(shell, "hint");
  const char *text = lab_file_hint(&shell->lab, shell->hints, &hint);
  shell->hints += text != NULL;
  return shell_say(shell, true, "hint", "%s",
                   text != NULL ? text : "no more hints; the solution is in the file");
}

bool shell_grade(struct shell *shell, const struct words *words) {
  const struct scenario_command *command;
  struct words check;
  size_t checks = 0, met = 0;
  (void)words;
  if (shell->lab.count == 0)
    return no_lab(shell, "grade");
  for (size_t at = 0; (command = lab_file_next(&shell->lab, "check", &at, &check)) != NULL;) {
    struct session_answer answer = session_run(shell->session, command->text, checks > 0);
    bool fine = answer.ok && answer.output[0] == '\0';
    char found[TEXT_ROOM];
    checks++;
    met += fine;
    if (!fine)
      (void)shell_say(
          shell, true, "grade", "not met: %s (%s)", command->text,
          lab_file_reason(answer.ok ? answer.output : answer.error, found, sizeof found));
  }
  return shell_say(shell, met == checks, "grade", "%zu of %zu checks are met%s", met, checks,
                   met == checks ? ": lab solved" : "");
}
