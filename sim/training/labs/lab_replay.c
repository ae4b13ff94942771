#include "sim/training/labs/lab_replay.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/training/labs/lab_rules.h"
#include <stdio.h>
#include <string.h>

struct replay {
  struct session *session;
  struct lab_session *lab; /* NULL during the setup, which is the trainer's and has no limit */
  uint64_t output;         /* bytes that the commands printed or wrote */
  uint64_t waited;         /* steps during the waits of the present command */
  uint64_t taken_back;     /* steps of skipped commands, which count for the limit too */
  world_condition *condition;
  void *condition_context;
  struct lab_verdict verdict;
};

/* --- what the commands ask of the host --- */

static bool has_too_many_steps(const struct replay *replay) {
  return replay->lab != NULL &&
         lab_attempt_steps(lab_session_attempt(replay->lab)) + replay->taken_back >
             SUBMISSION_STEPS_MAX;
}

static bool is_met_or_too_long(const struct world *world, void *context) {
  const struct replay *replay = context;
  return has_too_many_steps(replay) ||
         (replay->condition != NULL && replay->condition(world, replay->condition_context));
}

static enum world_run wait_within_limit(void *context, struct world *world, uint64_t deadline,
                                        world_condition *condition, void *condition_context) {
  struct replay *replay = context;
  replay->condition = condition;
  replay->condition_context = condition_context;
  uint64_t before = world_record_count(world);
  enum world_run end = world_run(world, deadline, is_met_or_too_long, replay);
  replay->waited += world_record_count(world) - before;
  return has_too_many_steps(replay) ? WORLD_STOPPED : end;
}

static const char *discard_file(void *context, const char *path, const struct text *content) {
  struct replay *replay = context;
  (void)path;
  replay->output += content->used;
  return NULL;
}

/* --- the commands --- */

void lab_verdict_free(struct lab_verdict *verdict) {
  text_free(&verdict->details);
  text_free(&verdict->skipped);
}

static bool run(struct replay *replay, const char *command, size_t line) {
  struct lab_verdict *verdict = &replay->verdict;
  replay->waited = 0;
  struct session_answer answer = session_run(replay->session, command, false);
  replay->taken_back += answer.ok ? 0 : replay->waited;
  replay->output += strlen(answer.output);
  bool too_long = has_too_many_steps(replay), too_much = replay->output > LAB_REPLAY_OUTPUT_MAX;
  if (!too_long && !too_much && (answer.ok || !session_has_failed(replay->session))) {
    if (!answer.ok)
      text_format(&verdict->skipped, "line %zu: %.*s\n", line, (int)strcspn(answer.error, "\n"),
                  answer.error);
    return true;
  }
  verdict->result = too_long || too_much ? LAB_OVER_LIMIT : LAB_NOT_REPLAYED;
  text_format(&verdict->details, "line %zu: ", line);
  if (too_long)
    text_format(&verdict->details, "more than %d simulated steps\n", SUBMISSION_STEPS_MAX);
  else if (too_much)
    text_format(&verdict->details, "more than %d MiB of output\n", LAB_REPLAY_OUTPUT_MAX >> 20);
  else
    text_format(&verdict->details, "%s\n", answer.error);
  return false;
}

/* Lets the time pass that passed between two commands. If the replay is late already, which happens
 * when another version of the program wrote the file, the next command runs at once. */
static bool reach(struct replay *replay, uint64_t time, size_t line) {
  char command[48];
  uint64_t now = world_now(session_world(replay->session));
  if (now >= time)
    return true;
  snprintf(command, sizeof command, "advance %lluus", (unsigned long long)(time - now));
  return run(replay, command, line);
}

static bool run_commands_of(struct replay *replay, const struct submission *submission) {
  for (size_t i = 0; i < submission->count; i++) {
    const struct submitted_command *command = &submission->commands[i];
    if (lab_line_is_work(command->text) && (!reach(replay, command->time, command->line) ||
                                            !run(replay, command->text, command->line)))
      return false;
  }
  return true;
}

bool lab_replay_in(struct session *session, struct lab_session *lab,
                   const struct submission *submission, struct lab_verdict *verdict) {
  struct replay replay = {.session = session, .lab = lab};
  bool ok = run_commands_of(&replay, submission);
  if (ok) {
    lab_attempt_show_help(lab_session_attempt(lab), submission->help);
    lab_attempt_count_earlier_help(lab_session_attempt(lab),
                                   (struct counted_help){.help = submission->help});
  }
  *verdict = replay.verdict;
  return ok;
}

void lab_replay_grade(struct lab_attempt *attempt, struct lab_verdict *verdict) {
  lab_attempt_finish_counting(attempt, 2 * (uint64_t)SUBMISSION_STEPS_MAX);
  struct lab_grade found = lab_attempt_grade(attempt);
  verdict->result = found.solved ? LAB_SOLVED : LAB_NOT_SOLVED;
  verdict->met = found.met;
  verdict->checks = found.count;
  verdict->score = found.score;
  for (size_t i = 0; i < found.count; i++)
    if (!found.checks[i].met)
      lab_check_print(&found.checks[i], found.checks[i].sentence, &verdict->details);
}

bool shared_submission_is(const struct submission *submission) {
  return submission->count > 0 &&
         strncmp(submission->commands[0].text, SHARED_PREFIX, strlen(SHARED_PREFIX)) == 0;
}

struct lab_verdict lab_replay(struct lab *lab, const struct submission *submission) {
  return lab_replay_within(lab, submission, NULL, NULL);
}

struct lab_verdict lab_replay_within(struct lab *lab, const struct submission *submission,
                                     struct cluster_limits *limits,
                                     lab_limits_raiser *raise_limits) {
  char error[LAB_ERROR_SIZE];
  struct replay replay = {.verdict = {.result = LAB_NOT_REPLAYED, .checks = lab->checks.count}};
  const struct scenario_host host = {
      .context = &replay, .wait = wait_within_limit, .give_file = discard_file};
  if (submission->digest != lab->digest) {
    replay.verdict.result = LAB_OTHER_VERSION;
    text_format(&replay.verdict.details,
                "the trainee's lab (wsfcsim %s) has another setup or other checks\n",
                submission->program);
    return replay.verdict;
  }
  replay.session = session_open(&(struct scenario_options){.host = &host, .limits = limits}, error,
                                sizeof error);
  if (replay.session != NULL)
    replay.lab = lab_session_start_for_replay(replay.session, lab_share(lab),
                                              &replay.verdict.skipped, error);
  if (replay.lab == NULL)
    text_format(&replay.verdict.details, "%s\n", error);
  else if (run_commands_of(&replay, submission) &&
           reach(&replay, submission->end, submission->end_line))
    lab_replay_grade(lab_session_attempt(replay.lab), &replay.verdict);
  if (limits != NULL && replay.lab != NULL)
    (void)raise_limits(limits, session_world(replay.session));
  lab_session_end(replay.lab);
  session_close(replay.session);
  return replay.verdict;
}
