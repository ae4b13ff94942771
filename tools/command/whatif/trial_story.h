#ifndef TOOLS_COMMAND_WHATIF_TRIAL_STORY_H
#define TOOLS_COMMAND_WHATIF_TRIAL_STORY_H
/* Runs a trial again while the narrator of run --explain watches.  The trials of a study keep no
 * event log, so they know how long VMs were down, but not why. */
#include "sim/planning/whatif/findings.h"

/* Fills the accounts of a study without a question.  `study` is the user's own file, if the
 * findings have only a shard's copy.  An arm whose trial cannot be repeated gets no account. */
void trial_story_find_accounts(const struct study *study, struct findings *findings);

/* Prints the whole story of the only trial of each arm.  Returns false if memory runs out. */
bool trial_story_print(const struct findings *findings);

#endif
