#ifndef SIM_PLANNING_WHATIF_CAVEATS_H
#define SIM_PLANNING_WHATIF_CAVEATS_H
/* What the reader of a study without a question must know before its figures: what did not happen,
 * and which assumptions have decided them. */
#include "sim/planning/whatif/findings.h"

enum caveat {
  CAVEAT_REFUSED,
  CAVEAT_CHECK_FAILED,
  CAVEAT_FAULT_UNMET,
  CAVEAT_NO_TIME,
  CAVEAT_UNFINISHED,
  CAVEAT_GAP,
  CAVEAT_KINDS
};

/* The number of the arm's trials with this caveat, or OUTCOME_UNKNOWN. */
uint64_t caveats_count(const struct study_result *result, size_t arm, enum caveat kind);

/* The arm's first trial with any caveat, or `result->trials` if there is none. */
size_t caveats_first_trial(const struct study_result *result, size_t arm);

/* Appends the arm's caveats as a clause: "a line was refused and a check failed". */
void caveats_clause(const struct study_result *result, size_t arm, struct text *text);

/* Whether a check has failed in a study that has neither random faults nor a question. */
bool caveats_fail_study(const struct study_result *result);

#define CAVEAT_LOST_TRIALS                                                                         \
  "the figures may be too good, because the trials that failed can be the worst ones."

/* Whether some trials have failed, and others give figures. */
bool caveats_have_lost_trials(const struct study_result *result);

/* Each adds sentences to the list. */
void caveats_warnings(const struct findings *findings, struct string_list *sentences);
void caveats_assumptions(const struct findings *findings, struct string_list *sentences);

#endif
