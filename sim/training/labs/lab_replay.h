#ifndef SIM_TRAINING_LABS_LAB_REPLAY_H
#define SIM_TRAINING_LABS_LAB_REPLAY_H
/* Grades a submission by running its commands in the trainer's copy of the lab. The replay opens no
 * file and reads no clock, and its limits count simulated steps.
 *
 * A command that is invalid or not permitted is skipped, because another release may have accepted
 * it.  That holds for every submission, so that editing its version gains nothing. */
#include "sim/training/labs/lab_session.h"

enum { LAB_REPLAY_OUTPUT_MAX = 32 << 20 };

enum lab_result {
  LAB_SOLVED,
  LAB_NOT_SOLVED,
  LAB_OTHER_VERSION, /* of the lab */
  LAB_NOT_REPLAYED,  /* the lab does not start, or the simulator fails */
  LAB_OVER_LIMIT,
  LAB_UNKNOWN, /* this and the next are found before the replay */
  LAB_DAMAGED,
};

struct lab_verdict {
  enum lab_result result;
  size_t checks, met;
  struct lab_score score;
  struct text details; /* a line for each check that is not met, or why there is no grade */
  struct text skipped; /* a line for each command that could not run */
};

void lab_verdict_free(struct lab_verdict *verdict);

/* The caller frees the verdict. */
struct lab_verdict lab_replay(struct lab *lab, const struct submission *submission);

/* The same in a world with smaller limits than those of Windows, unless `limits` is NULL.  If
 * `raise_limits` changes them at the end, they may have decided the verdict. */
typedef bool lab_limits_raiser(struct cluster_limits *limits, const struct world *world);
struct lab_verdict lab_replay_within(struct lab *lab, const struct submission *submission,
                                     struct cluster_limits *limits,
                                     lab_limits_raiser *raise_limits);

/* Whether only a server can replay it (sim/testing/server/shared_submission.h). */
#define SHARED_PREFIX "shared "
bool shared_submission_is(const struct submission *submission);

/* Runs the commands in a session whose lab has just started, so that a trainee can go on. No time
 * passes after the last one. Files and waits are those of the session's host. Sets only the texts
 * of `verdict`, and returns false if the replay has not reached that command. */
bool lab_replay_in(struct session *session, struct lab_session *lab,
                   const struct submission *submission, struct lab_verdict *verdict);

/* Sets the verdict from the checks of an attempt that was replayed to the submission's end.  Goals
 * that are counting then may finish first. */
void lab_replay_grade(struct lab_attempt *attempt, struct lab_verdict *verdict);

#endif
