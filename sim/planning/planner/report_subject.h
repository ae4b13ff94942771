#ifndef SIM_PLANNING_PLANNER_REPORT_SUBJECT_H
#define SIM_PLANNING_PLANNER_REPORT_SUBJECT_H
/* The one cluster that all answers of a report are about: the input after new hosts, a change of
 * their number, the start of VMs that are off, and growth. */
#include "sim/planning/planner/cluster_report.h"
#include "sim/planning/planner/planning_question.h"

struct report_subject {
  struct question_cluster input;    /* --size starts from it */
  struct question_cluster changed;  /* empty if nothing is changed */
  struct question_cluster *cluster; /* one of the two; NULL until it is built */
  uint64_t seed;
  bool (*stop)(void *context);
};

/* Builds subject->cluster from the input, and describes it in the report.  `sized` is the answer to
 * --size if the input needs new hosts, and else NULL.  Returns false and sets the input's error on
 * failure. */
bool report_subject_build(struct report_subject *subject, const struct short_question *asked,
                          const struct planning *sized, struct cluster_report *report);
void report_subject_free(struct report_subject *subject);

#endif
