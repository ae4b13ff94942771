#ifndef SIM_WHATIF_TRIAL_PROBLEMS_H
#define SIM_WHATIF_TRIAL_PROBLEMS_H
/* Finds what did not go as a study says: refused lines, failed checks, and faults that never came.
 */
#include "sim/scenario/set_up.h"
#include "sim/text/string_list.h"
#include "sim/whatif/study.h"

#define HORIZON_ADVICE "Let the trial last longer, with a line such as 'horizon 1h'"

struct trial_problems {
  uint64_t refused, checks_failed, faults_unmet;
  struct string_list *sentences;      /* optional; it gets one for each problem */
  const struct set_up_report *set_up; /* optional; for the scenario that a question is about */
};

/* Call this after a command of the study has run.  `errors` are those that it has printed. */
void trial_problems_of_line(struct trial_problems *problems, const struct study *study,
                            const struct scenario *scenario, const struct text *errors);

/* Call this when the trial has ended. */
void trial_problems_of_faults(struct trial_problems *problems, const struct study *study,
                              const struct world *world);

#endif
