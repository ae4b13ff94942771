#ifndef SIM_PLANNING_WHATIF_QUESTIONS_PROCESSOR_LOAD_H
#define SIM_PLANNING_WHATIF_QUESTIONS_PROCESSOR_LOAD_H
/* Compares the study's `processor-load` with the processors that a loss leaves. */
#include "sim/planning/whatif/questions/inquiry.h"
#include "sim/planning/whatif/questions/loss_sets.h"

#define PROCESSOR_LOAD_KEY "processor_load_percent"

/* Adds a doubt, and the value PROCESSOR_LOAD_KEY, if the load exceeds them after one of the losses.
 */
void processor_load_doubt(struct inquiry *inquiry, const struct cluster *cluster,
                          const struct loss_sets *sets);

#endif
