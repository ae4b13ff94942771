#include "sim/training/labs/lab_session.h"
#include "sim/scenario/session_file.h"
#include "sim/training/labs/lab_rules.h"
#include "sim/training/labs/lab_settling.h"
#include <stdio.h>
#include <stdlib.h>

struct lab_session {
  struct session *session;
  struct lab_attempt *attempt;
  struct lab_history *histories[SESSION_POINTS];
  size_t first_line; /* of the trainee, in the transcript */
  char objection[LAB_ERROR_SIZE];
};

/* --- observing the session --- */

static const char *objection(void *context, const char *line) {
  struct lab_session *lab = context;
  return lab_permits(lab_attempt_lab(lab->attempt), line, lab->objection) ? NULL : lab->objection;
}

static void on_line(void *context, const char *line) {
  lab_attempt_hear(lab_session_attempt(context), line);
}

static void on_step(void *context) {
  lab_attempt_observe(lab_session_attempt(context));
}

static void remember(void *context, enum session_point point) {
  const struct lab_session *lab = context;
  lab_attempt_remember_in(lab->attempt, lab->histories[point]);
}

static void recall(void *context, enum session_point point) {
  const struct lab_session *lab = context;
  lab_attempt_recall(lab->attempt, lab->histories[point]);
}

static bool observe(struct lab_session *lab, char error[LAB_ERROR_SIZE]) {
  const struct session_observer observer = {lab, objection, on_line, on_step, remember, recall};
  if (!lab_attempt_begin(lab->attempt, session_observed_world(lab->session), error))
    return false;
  bool ok = true;
  for (size_t i = 0; ok && i < SESSION_POINTS; i++) {
    lab->histories[i] = lab_attempt_remember(lab->attempt);
    ok = lab->histories[i] != NULL;
  }
  lab->first_line = session_transcript(lab->session)->count;
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  return ok && session_observe(lab->session, &observer);
}

/* --- starting and ending --- */

/* The lines form one group, which a single undo takes back. */
static bool set_up(struct session *session, const struct lab *lab, struct text *skipped,
                   char error[LAB_ERROR_SIZE]) {
  for (size_t i = 0; i < lab->setup.count; i++) {
    struct session_answer answer =
        session_run_of_file(session, &lab->file, lab->setup.items[i]->text, i > 0);
    if (answer.ok)
      continue;
    lab_error_at(lab, lab->setup.items[i], answer.error, error);
    if (skipped == NULL || session_has_failed(session))
      return false;
    text_format(skipped, "%s\n", error);
  }
  return true;
}

static struct lab_session *start(struct session *session, struct lab *lab, struct text *skipped,
                                 char error[LAB_ERROR_SIZE]) {
  struct lab_session *started = calloc(1, sizeof *started);
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  if (started == NULL) {
    lab_free(lab);
    return NULL;
  }
  size_t lines_before = session_transcript(session)->count;
  started->session = session;
  started->attempt = lab_attempt_new(lab);
  if (started->attempt != NULL && set_up(session, lab, skipped, error) && observe(started, error))
    return started;
  lab_session_end(started);
  if (session_transcript(session)->count > lines_before)
    (void)session_undo(session);
  return NULL;
}

struct lab_session *lab_session_start(struct session *session, struct lab *lab,
                                      char error[LAB_ERROR_SIZE]) {
  return start(session, lab, NULL, error);
}

struct lab_session *lab_session_start_for_replay(struct session *session, struct lab *lab,
                                                 struct text *skipped, char error[LAB_ERROR_SIZE]) {
  return start(session, lab, skipped, error);
}

void lab_session_end(struct lab_session *lab) {
  if (lab == NULL)
    return;
  (void)session_observe(lab->session, NULL);
  for (size_t i = 0; i < SESSION_POINTS; i++)
    free(lab->histories[i]);
  lab_attempt_free(lab->attempt);
  free(lab);
}

struct lab_attempt *lab_session_attempt(const struct lab_session *lab) {
  return lab->attempt;
}

bool lab_session_submit(struct lab_session *lab, const char *trainee, struct text *text,
                        char error[LAB_ERROR_SIZE]) {
  const struct transcript *transcript = session_transcript(lab->session);
  size_t count = transcript->count - lab->first_line;
  struct submitted_command *commands = calloc(count + 1, sizeof *commands);
  if (commands == NULL) {
    snprintf(error, LAB_ERROR_SIZE, "out of memory");
    return false;
  }
  for (size_t i = 0; i < count; i++) {
    const struct transcript_line *line = &transcript->lines[lab->first_line + i];
    commands[i] = (struct submitted_command){.time = line->began, .text = line->command};
  }
  bool ok = submission_write(lab->attempt, trainee, commands, count,
                             lab_ending_of(lab->attempt).time, text, error);
  free(commands);
  return ok;
}
