#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_ACTS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_ACTS_H
/* Compares the acting commands in a script's text with what a run has done. */
#include "sim/testing/rehearsal/rehearsal_judge.h"
#include "sim/testing/rehearsal/script_facts.h"

/* Adds a phrase such as "the restart (patch.ps1:4)" for each kind of act that is in the text and
 * never happened. */
void rehearsal_acts_list_missed(const bool has_done[ACT_COUNT], const struct script_facts *facts,
                                struct string_list *phrases);

#endif
