#ifndef SIM_PLANNING_PLANNER_REPORT_ANSWER_H
#define SIM_PLANNING_PLANNER_REPORT_ANSWER_H
/* What the report keeps of one answer, after its worlds and trials have been freed. */
#include "sim/planning/whatif/findings.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/text/string_list.h"

enum answer_state { ANSWER_PENDING, ANSWER_MISSING, ANSWER_FOUND };

struct report_answer {
  enum answer_state state;
  /* Without what `html` shows.  The headline of a missing answer is the error message. */
  struct verdict verdict;
  struct string_list assumptions; /* for each: what, value and source, separated by line ends */
  struct text html;               /* what follows the first line */
  struct text output;             /* as the command prints it */
  struct text summary;            /* as in summary.json; only with --all */
};

/* Fills an empty answer from findings that have a verdict.  `first` is the verdict that is printed
 * before it, or NULL.  Returns false if memory runs out. */
bool report_answer_take(struct report_answer *answer, const struct findings *findings,
                        const struct verdict *first);
void report_answer_free(struct report_answer *answer);

#endif
