/* The shell's words for labs. sim/training/labs does the grading. */
#include "sim/scenario/language/program_version.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/testing/server/shared_submission.h"
#include "sim/training/labs/lab_replay.h"
#include "tools/command/common/state_folder.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/lab/built_in_labs.h"
#include "tools/command/lab/lab_progress.h"
#include "tools/command/shell/shell.h"
#include <stdio.h>
#include <string.h>

/* --- answers --- */

/* False for a script that is piped into `wsfcsim shell`, which may parse the output. */
static bool serves_trainee(const struct shell *shell) {
  return shell->terminal || shell->in_course;
}

static struct lab_attempt *attempt_of(const struct shell *shell) {
  return shell->lab != NULL ? lab_session_attempt(shell->lab) : NULL;
}

static const struct lab *lab_of(const struct shell *shell) {
  return lab_attempt_lab(attempt_of(shell));
}

/* Returns false if no lab is active. On a server, any client may have started it. */
static bool standing_of(const struct shell *shell, struct remote_standing *standing) {
  if (shell->lab == NULL)
    return shell->session == NULL && remote_lab_standing(standing);
  struct lab_grade grade = lab_attempt_grade(attempt_of(shell));
  *standing =
      (struct remote_standing){.met = grade.met, .count = grade.count, .solved = grade.solved};
  snprintf(standing->name, sizeof standing->name, "%s", lab_of(shell)->name);
  struct text score = {0};
  lab_score_print(&grade.score, &score);
  snprintf(standing->score, sizeof standing->score, "%s", text_get(&score));
  text_free(&score);
  return true;
}

static bool write_attempt(struct shell *shell, const char *trainee, struct text *text,
                          char error[LAB_ERROR_SIZE]) {
  if (shell->session != NULL)
    return lab_session_submit(shell->lab, trainee, text, error);
  struct session_answer answer = shell_ask_server(shell, REQUEST_SUBMIT, 0, trainee);
  text_add(text, answer.output);
  snprintf(error, LAB_ERROR_SIZE, "%s", answer.ok ? "" : answer.error);
  return answer.ok;
}

/* The submission also states the help of earlier attempts, which a server may not have seen. */
static bool write_work(struct shell *shell, const char *trainee, bool solved, struct text *text,
                       char error[LAB_ERROR_SIZE]) {
  struct text attempt = {0};
  struct submission parsed = {.count = 0};
  bool ok = write_attempt(shell, trainee, &attempt, error) &&
            submission_parse(text_get(&attempt), attempt.used, &parsed, error);
  if (ok) {
    struct counted_help counted =
        help_list_join(&shell->help, parsed.digest, (struct counted_help){parsed.help, solved});
    submission_restate_help(text_get(&attempt), attempt.used, counted.help, text);
  }
  submission_free(&parsed);
  text_free(&attempt);
  return ok;
}

/* With --json, each line is an answer of its own. Unless `ok`, the last one is an error. */
static bool say_lines(struct shell *shell, bool ok, const char *command, const char *lines) {
  struct text line = {0};
  while (*lines != '\0') {
    size_t length = strcspn(lines, "\n");
    text_clear(&line);
    text_add_n(&line, lines, length);
    lines += length + (lines[length] == '\n');
    bool fails = !ok && *lines == '\0';
    text_add(&line, fails ? "" : "\n");
    shell_print(shell, command,
                &(struct session_answer){.ok = !fails,
                                         .output = fails ? "" : text_get(&line),
                                         .error = text_get(&line)});
  }
  text_free(&line);
  return ok;
}

/* --- progress --- */

static bool keeps_progress(const struct shell *shell) {
  return serves_trainee(shell) || state_folder_is_named();
}

static void record(struct shell *shell, const char *name, enum lab_progress progress,
                   const struct text *submission) {
  char error[OUTPUT_ERROR_SIZE];
  if (!keeps_progress(shell) || lab_progress_keep(name, progress, submission, error) ||
      shell->progress_lost)
    return;
  shell->progress_lost = true;
  (void)fflush(stdout);
  print_format(stderr, "wsfcsim: your progress is not kept: %s\n", error);
}

static void keep_progress(struct shell *shell) {
  char name[SUBMISSION_FIELD_SIZE], error[LAB_ERROR_SIZE];
  struct text work = {0};
  struct remote_standing standing;
  if (!standing_of(shell, &standing))
    return;
  if (!write_work(shell, lab_trainee_name(shell->trainee, name), standing.solved, &work, error))
    text_clear(&work);
  record(shell, standing.name, standing.solved ? LAB_IS_SOLVED : LAB_IS_STARTED, &work);
  text_free(&work);
}

/* --- starting and leaving --- */

void shell_leave_lab(struct shell *shell) {
  if (shell->started_lab != NULL)
    keep_progress(shell);
  lab_session_end(shell->lab);
  lab_free(shell->started_lab);
  submission_free(&shell->earlier);
  help_list_free(&shell->help);
  shell->lab = NULL;
  shell->started_lab = NULL;
}

static bool introduce(struct shell *shell, const struct lab *lab) {
  struct text text = {0};
  if (serves_trainee(shell)) {
    text_add(&text, lab->title);
    if (lab->difficulty != NULL && lab->minutes > 0)
      text_format(&text, " (%s, %llu min)", lab->difficulty, (unsigned long long)lab->minutes);
    text_add(&text, "\n\n");
  }
  for (size_t i = 0; i < lab->tasks.count; i++)
    text_format(&text, "%s\n%s", lab->tasks.items[i], serves_trainee(shell) ? "\n" : "");
  text_add(&text, "'hint' prints a hint, 'grade' checks the result");
  text_add(&text, serves_trainee(shell) ? ", 'submit' saves it for your trainer.\n" : ".\n");
  if (serves_trainee(shell) && shell->earlier.count > 0 && lab_progress_of(lab) != LAB_IS_SOLVED)
    text_format(&text, "You left %sthis lab unfinished. 'continue' returns to that work.\n",
                shell->earlier.digest != lab->digest ? "an earlier version of " : "");
  bool ok = say_lines(shell, true, "lab", text_get(&text));
  text_free(&text);
  return ok;
}

static bool note_start(struct shell *shell, struct lab *lab) {
  lab_free(shell->started_lab);
  shell->started_lab = lab_share(lab);
  if (keeps_progress(shell))
    (void)help_list_join(&shell->help, lab->digest, lab_progress_help(lab, shell->trainee));
  record(shell, lab->name, LAB_IS_STARTED, &(struct text){0});
  return introduce(shell, lab);
}

static bool begin_on_server(struct shell *shell, struct lab *lab) {
  if (shell->started_lab != NULL)
    keep_progress(shell);
  remote_answer_free(&shell->remote);
  remote_start_lab(lab, &shell->remote);
  if (!shell->remote.line.ok)
    return shell_say(shell, false, "lab", "%s", shell->remote.line.error);
  return note_start(shell, lab);
}

/* Ends the attempt that is active, without keeping it, and starts one. */
static bool start_attempt(struct shell *shell, struct lab *lab) {
  char error[LAB_ERROR_SIZE];
  if (shell->lab != NULL) {
    lab_session_end(shell->lab);
    shell->lab = NULL;
    struct session_answer cleared = session_clear(shell->session);
    if (!cleared.ok)
      return shell_say(shell, false, "lab", "%s", cleared.error);
  }
  if (session_world(shell->session) != NULL)
    return shell_say(shell, false, "lab",
                     "lab: start a new session first; this one already has a cluster");
  shell->lab = lab_session_start(shell->session, lab_share(lab), error);
  shell->lab_setup_count = session_transcript(shell->session)->count;
  return shell->lab != NULL || shell_say(shell, false, "lab", "%s", error);
}

bool shell_begin_lab(struct shell *shell, struct lab *lab) {
  if (shell->session == NULL)
    return begin_on_server(shell, lab);
  keep_progress(shell);
  submission_free(&shell->earlier);
  if (!start_attempt(shell, lab))
    return false;
  /* It is read now, because `grade` replaces the file with the new attempt. */
  if (lab_progress_unfinished(lab, &shell->earlier) && shared_submission_is(&shell->earlier))
    submission_free(&shell->earlier);
  return note_start(shell, lab);
}

/* In work of this release, an invalid line was edited or damaged, and the trainee can correct it.
 */
static bool repeat_earlier_work(struct shell *shell, struct lab *lab) {
  struct lab_verdict verdict;
  bool is_other = submission_is_of_other_release(&shell->earlier);
  bool ended = lab_replay_in(shell->session, shell->lab, &shell->earlier, &verdict);
  bool ok = ended && (is_other || verdict.skipped.used == 0);
  if (ok && is_other)
    (void)shell_say(
        shell, true, "continue",
        "wsfcsim %s saved this work; it runs under the rules of %s, so its results may differ",
        shell->earlier.program, program_version());
  if (ok) {
    struct lab_grade grade = lab_attempt_grade(attempt_of(shell));
    if (verdict.skipped.used > 0)
      (void)shell_say(shell, true, "continue", "these commands were skipped:");
    (void)say_lines(shell, true, "continue", text_get(&verdict.skipped));
    (void)shell_say(shell, true, "continue",
                    "your earlier work was repeated; %zu of %zu checks are met", grade.met,
                    grade.count);
  } else if (start_attempt(shell, lab)) {
    const char *problem = text_get(ended ? &verdict.skipped : &verdict.details);
    (void)shell_say(shell, false, "continue",
                    "continue: the lab starts again, because your saved work in started/%s.txt "
                    "does not replay: %.*s",
                    lab->name, (int)strcspn(problem, "\n"), problem);
  }
  lab_verdict_free(&verdict);
  return ok;
}

bool shell_continue(struct shell *shell, const struct words *words) {
  if (words->count != 1)
    return shell_say(shell, false, "continue", "continue: unexpected argument");
  if (shell->session == NULL)
    return shell_say(
        shell, false, "continue",
        "continue: not available on a server; unset WSFCSIM_SERVER and start the lab again");
  if (shell->lab == NULL)
    return shell_say(shell, false, "continue",
                     "continue: no lab is active; start one with 'lab NAME'");
  if (shell->earlier.count == 0)
    return shell_say(shell, false, "continue",
                     "continue: there is no unfinished work for this version of the lab");
  struct lab *version = lab_course_open_version(shell->started_lab, shell->earlier.digest);
  if (version == NULL)
    return shell_say(shell, false, "continue", "continue: out of memory");
  bool ok = start_attempt(shell, version) && repeat_earlier_work(shell, shell->started_lab);
  if (ok && version != shell->started_lab)
    ok = shell_say(shell, true, "continue",
                   "this is the earlier version of the lab: 'task' shows its task, and 'lab %s' "
                   "starts the current one",
                   version->name);
  lab_free(version);
  return ok;
}

bool shell_lab(struct shell *shell, const struct words *words) {
  char error[LAB_ERROR_SIZE];
  if (words->count != 2)
    return shell_say(shell, false, "lab",
                     "lab: expected a lab's name or number, or a scenario file");
  struct lab *lab = lab_course_open(words->word[1].text, error);
  bool ok = lab != NULL ? shell_begin_lab(shell, lab) : shell_say(shell, false, "lab", "%s", error);
  lab_free(lab);
  return ok;
}

bool shell_complete_lab(const char *line, struct completion *completion) {
  static const char command[] = "lab ";
  if (strncmp(line, command, strlen(command)) != 0)
    return false;
  const char *typed = line + strlen(command);
  completion->from = strlen(command);
  completion->count = completion->common = 0;
  for (size_t i = 0; i < built_in_lab_count && completion->count < COMPLETIONS_MAX; i++) {
    const char *name = built_in_labs[i].name;
    if (strncmp(name, typed, strlen(typed)) != 0)
      continue;
    snprintf(completion->candidates[completion->count++], sizeof completion->candidates[0], "%s",
             name);
    if (completion->count == 1)
      completion->common = strlen(name);
    while (strncmp(name, completion->candidates[0], completion->common) != 0)
      completion->common--;
  }
  return true;
}

static bool begin_next_of(struct shell *shell, const struct lab_course *course) {
  struct remote_standing standing;
  size_t next = standing_of(shell, &standing) ? lab_course_find(course, standing.name) + 1
                                              : lab_progress_next(course);
  return next < course->count ? shell_begin_lab(shell, course->labs[next])
                              : shell_say(shell, true, "next", "the course has no more labs");
}

bool shell_next(struct shell *shell, const struct words *words) {
  char error[LAB_ERROR_SIZE];
  struct lab_course course = {0};
  if (words->count != 1)
    return shell_say(shell, false, "next", "next: unexpected argument");
  const struct lab *lab = shell->started_lab;
  bool ok = lab != NULL ? lab_course_add_around(&course, lab, error)
                        : lab_course_add_built_in(&course, error);
  ok = ok ? begin_next_of(shell, &course) : shell_say(shell, false, "next", "%s", error);
  lab_course_free(&course);
  return ok;
}

/* --- in a lab --- */

/* For a script, a lab that is not solved is an error. */
static bool answer(struct shell *shell, const char *word, bool as_expected) {
  struct world_line line = {.ok = false};
  if (shell->session == NULL) {
    remote_answer_free(&shell->remote);
    remote_request(REQUEST_LINE, serves_trainee(shell) ? 0 : REQUEST_PROGRAM, word, &shell->remote);
    line = shell->remote.line;
    shell->remote.line = (struct world_line){.ok = false};
  } else if (serves_trainee(shell))
    (void)lab_attempt_answer(attempt_of(shell), word, &line);
  else
    (void)lab_attempt_answer_program(attempt_of(shell), word, &line);
  bool ok = say_lines(shell, line.ok && (as_expected || serves_trainee(shell)), word,
                      line.ok ? text_get(&line.output) : line.error);
  world_line_free(&line);
  return ok;
}

/* Help is kept at once, because the terminal may be closed without a word. */
bool shell_lab_text(struct shell *shell, const struct words *words) {
  bool ok = answer(shell, words->word[0].text, true);
  if (shell->started_lab != NULL && !words_is(words, 0, "task"))
    keep_progress(shell);
  return ok;
}

bool shell_grade(struct shell *shell, const struct words *words) {
  struct remote_standing standing;
  bool solved = standing_of(shell, &standing) && standing.solved;
  bool ok = answer(shell, words->word[0].text, solved);
  keep_progress(shell);
  if (solved && shell->terminal)
    puts("\n'submit' saves your work for your trainer, 'next' starts the next lab.");
  return ok;
}

static bool submit(struct shell *shell, const struct remote_standing *standing, const char *path,
                   const char *trainee) {
  char error[OUTPUT_ERROR_SIZE], own_path[FILE_PATH_SIZE];
  struct text text = {0};
  lab_submission_path(standing->name, trainee, own_path);
  path = path != NULL ? path : own_path;
  bool ok = write_work(shell, trainee, standing->solved, &text, error) &&
            output_write(path, &submission_output, &text, error);
  text_free(&text);
  if (!ok)
    return shell_say(shell, false, "submit", "submit: %s", error);
  keep_progress(shell);
  char checks[64];
  snprintf(checks, sizeof checks, "%zu of %zu checks met", standing->met, standing->count);
  return shell_say(shell, true, "submit",
                   "saved the work of %s as %s, with %s; give this file to your trainer", trainee,
                   path, serves_trainee(shell) ? standing->score : checks);
}

bool shell_submit(struct shell *shell, const struct words *words) {
  static const char key[] = "trainee=";
  char name[SUBMISSION_FIELD_SIZE];
  const char *path = NULL, *trainee = lab_trainee_name(shell->trainee, name);
  struct remote_standing standing;
  if (!standing_of(shell, &standing))
    return shell_say(shell, false, "submit", "submit: no lab is active; start one with 'lab NAME'");
  for (size_t i = 1; i < words->count; i++)
    if (strncmp(words->word[i].text, key, strlen(key)) == 0)
      trainee = words->word[i].text + strlen(key);
    else if (i == 1)
      path = words->word[i].text;
    else
      return shell_say(shell, false, "submit", "submit: expected [FILE] [trainee=\"NAME\"]");
  return submit(shell, &standing, path, trainee);
}
