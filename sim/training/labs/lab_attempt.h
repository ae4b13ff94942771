#ifndef SIM_TRAINING_LABS_LAB_ATTEMPT_H
#define SIM_TRAINING_LABS_LAB_ATTEMPT_H
/* One trainee's attempt at a lab: the hints given, and the state of the checks. History checks
 * observe the world as it changes, so asking for the grade replays nothing and changes nothing.
 *
 * lab_session.h runs an attempt in a session. The owner of any other world calls
 * lab_attempt_begin(), lab_attempt_hear() and lab_attempt_observe() itself. */
#include "sim/requests/world_history.h"
#include "sim/scenario/world_line.h"
#include "sim/training/labs/lab_description.h"
#include "sim/training/labs/lab_help.h"

struct lab_attempt;
struct lab_history;

/* Takes over `lab`, also on failure. Returns NULL if out of memory. */
struct lab_attempt *lab_attempt_new(struct lab *lab);
void lab_attempt_free(struct lab_attempt *attempt);
const struct lab *lab_attempt_lab(const struct lab_attempt *attempt);

/* Whether the page leaves out the notes that name a cause.  `attempt` may be NULL. */
bool lab_attempt_hides_notes(const struct lab_attempt *attempt);

/* --- following the world --- */

/* Call this when `world` has run the lab's setup, and again whenever it returns to that state. The
 * attempt reads the world from now on. Returns false and sets `error` if a check is invalid. */
bool lab_attempt_begin(struct lab_attempt *attempt, struct world *world,
                       char error[LAB_ERROR_SIZE]);

/* Appends a line for the lab's author about each check that can never fail.  Call it after
 * lab_attempt_begin(). */
void lab_attempt_warnings(struct lab_attempt *attempt, struct text *lines);

/* Ignores the world until the next lab_attempt_begin() or lab_attempt_recall(). */
void lab_attempt_suspend(struct lab_attempt *attempt);

/* Call this from a world_watcher, for every record. */
void lab_attempt_observe(struct lab_attempt *attempt);

/* A watcher that does only that. */
struct world_watcher lab_attempt_watcher(struct lab_attempt *attempt);

/* Call this with each of the trainee's commands, for `check commands`. */
void lab_attempt_hear(struct lab_attempt *attempt, const char *line);

/* What the history checks have seen, to be kept beside a copy of the world. The caller frees it
 * with free(). Returns NULL if out of memory. */
struct lab_history *lab_attempt_remember(const struct lab_attempt *attempt);
void lab_attempt_remember_in(const struct lab_attempt *attempt, struct lab_history *history);
void lab_attempt_recall(struct lab_attempt *attempt, const struct lab_history *history);

/* With this, the checks go back with the world.  Give world_history_note() what they hear. */
struct world_companion lab_attempt_companion(struct lab_attempt *attempt);

/* The number of steps that the world has taken since the task. */
uint64_t lab_attempt_steps(const struct lab_attempt *attempt);

/* Whether the trainee has changed something since the task.  If so, sets the last such time. */
bool lab_attempt_has_changed(const struct lab_attempt *attempt, uint64_t *changed_at);

struct world *lab_attempt_world(const struct lab_attempt *attempt);

/* Lets the history checks read a copy of that world, or the world itself again. */
void lab_attempt_follow(struct lab_attempt *attempt, struct world *world);

/* --- help, which undo does not take back --- */

/* What this attempt displays.  Setting it does not count it. */
struct lab_help lab_attempt_shown_help(const struct lab_attempt *attempt);
void lab_attempt_show_help(struct lab_attempt *attempt, struct lab_help help);

/* What a submission states.  It becomes final when a grade finds the lab solved. */
struct counted_help lab_attempt_counted_help(const struct lab_attempt *attempt);

/* Counts help that the trainee sees now. */
void lab_attempt_count_help(struct lab_attempt *attempt, struct lab_help help);

/* Counts the help of an earlier attempt at the lab. */
void lab_attempt_count_earlier_help(struct lab_attempt *attempt, struct counted_help earlier);

/* --- the grade --- */

enum { LAB_FOUND_SIZE = 400 };

struct lab_check {
  const char *command;  /* "check node NODE1 State Up" */
  const char *sentence; /* "NODE1 is Up" */
  bool limit;           /* it cannot be met again once it is broken */
  bool condition;       /* it is no limit, but was met at the task, so meeting it earns nothing */
  bool secret;          /* its command would give the cause away */
  bool met;
  uint64_t left;              /* of a `check for` that is counting; otherwise 0 */
  char found[LAB_FOUND_SIZE]; /* empty if it is met or secret */
};

/* What the trainee has achieved.  A goal is a check that was not met at the task. */
struct lab_score {
  bool has_work; /* a command has changed something, or tried to */
  size_t goals, reached;
  size_t broken_limits, unmet_conditions;
};

struct lab_grade {
  const struct lab_check *checks; /* valid until the next call for this attempt */
  size_t count, met;
  struct lab_score score;
  bool solved;
};

/* May be called between any two instants, also while a command waits.  If the trainee has used a
 * fault, share or account that the lab does not offer, there is one more check, which is not met.
 * Another is added if a name in a check no longer means the object that it meant at the task. */
struct lab_grade lab_attempt_grade(struct lab_attempt *attempt);

/* The same for programs: times have microseconds, as in a scenario, and not "1 min 5 s". */
struct lab_grade lab_attempt_grade_exactly(struct lab_attempt *attempt);

/* The time at which the first `check for` that is counting will be met, or UINT64_MAX if none is
 * counting.  `attempt` may be NULL. */
uint64_t lab_attempt_next_due(const struct lab_attempt *attempt);

/* Lets time pass in the attempt's world until the goals that are counting are met or lost, or the
 * attempt has taken `steps`.  It is for the end of a replay: the world's owner cannot go on. */
void lab_attempt_finish_counting(struct lab_attempt *attempt, uint64_t steps);

/* --- what the trainee sees (lab_answers.c) --- */

/* Writes the LabState of clients/web/source/snapshot.ts. `key` is as in json_writer.h. */
void lab_attempt_json(struct lab_attempt *attempt, const char *key, struct text *json);

/* Appends a line with `label` and what the check has found. */
void lab_check_print(const struct lab_check *check, const char *label, struct text *output);

/* Appends "no work", or a text such as "2 of 3 goals reached, 1 limit broken". */
void lab_score_print(const struct lab_score *score, struct text *output);

/* Appends the tasks, one on each line. */
void lab_attempt_tasks(const struct lab_attempt *attempt, struct text *output);

/* Answers `hint`, `grade`, `solution` and `task`; the caller then calls world_line_free(). Returns
 * false, and leaves `answer` alone, for any other line. `attempt` is NULL if no lab is active. */
bool lab_attempt_answer(struct lab_attempt *attempt, const char *line, struct world_line *answer);

/* The same for scripts and programs, which parse the output of `grade`: it has a line "not met:
 * COMMAND (FOUND)" for each such check, and ends with "3 of 5 checks are met". */
bool lab_attempt_answer_program(struct lab_attempt *attempt, const char *line,
                                struct world_line *answer);

#endif
