#ifndef SIM_PLANNING_WHATIF_TRIAL_PROBLEMS_H
#define SIM_PLANNING_WHATIF_TRIAL_PROBLEMS_H
/* Finds what did not go as a study says: refused lines, failed checks, and faults that never came.
 */
#include "sim/planning/whatif/outage_watch.h"
#include "sim/planning/whatif/study.h"
#include "sim/scenario/set_up.h"
#include "sim/text/string_list.h"

#define HORIZON_ADVICE "Let the trial last longer, with a line such as 'horizon 1h'"

struct trial_problems {
  uint64_t refused, checks_failed, faults_unmet, gaps;
  struct string_list *sentences;      /* optional; it gets one for each problem */
  const struct set_up_report *set_up; /* optional; for the scenario that a question is about */
  bool prints_notes;                  /* of assertions, on stderr; for a trial that is run again */
};

/* Call this after a command of the study has run.  `errors` are those that it has printed. */
void trial_problems_of_line(struct trial_problems *problems, const struct study *study,
                            const struct scenario *scenario, const struct text *errors);

/* Takes the gaps that the scenario has met since the last call. */
void trial_problems_of_gaps(struct trial_problems *problems, struct scenario *scenario);

/* Advice for the present line of the study, which was refused, or "". */
const char *trial_problems_advice(const struct study *study, const struct scenario *scenario);

/* Call these when the trial has ended. */
void trial_problems_of_moves(struct trial_problems *problems, const struct study *study,
                             const struct outage_watch *watch);
void trial_problems_of_end(struct trial_problems *problems, const struct study *study,
                           const struct outage_watch *watch);
void trial_problems_of_faults(struct trial_problems *problems, const struct study *study,
                              const struct world *world);

#endif
