#ifndef SIM_PLANNING_WHATIF_ANSWER_H
#define SIM_PLANNING_WHATIF_ANSWER_H
/* Formats the results of a study as text. */
#include "sim/planning/whatif/findings.h"

/* Returns false if memory runs out. */
bool answer_print(const struct findings *findings, struct text *text);

/* Appends an arm's measure as a clause.  Returns false if memory runs out. */
bool answer_measure(const struct study_result *result, enum measure measure, size_t arm,
                    struct text *text);

/* For one trial: whether each of two arms ends with a VM down that is not down in the other.  Sets
 * `*failed` if memory runs out. */
bool answer_strand_other_vms(const struct study_result *result, size_t a, size_t b, bool *failed);

/* Appends ": " and the VMs that are still down, if any of them is listed. */
void answer_stranded_machines(const struct study_result *result, size_t arm, struct text *text);

/* Appends why VMs of the arm are still down, as " (quorum is lost)", if that is known. */
void answer_obstacles(const struct findings *findings, size_t arm, struct text *text);

/* Appends a duration in a suitable unit: "290.0 s", "12.5 min", "4.0 h". */
void answer_duration(struct text *text, uint64_t microseconds);

#endif
