#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_EVIDENCE_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_EVIDENCE_H
/* What stands against a pass although the cluster came to no harm: lines of the script that never
 * ran, and lines that Windows would not have run. The functions append lines to `text`. */
#include "sim/testing/rehearsal/rehearsal_setup.h"
#include "tools/command/rehearse/rehearsal_stage.h"

/* What the runs so far have said. Most of it holds in every run, and is said once. */
struct rehearsal_evidence {
  struct string_list said;
  bool needs_other_computer;
  bool has_done[ACT_COUNT]; /* in any run */
};

/* Where the run first met this gap, as "patch.ps1:4" or "". NULL if it did not. */
const char *rehearsal_gap_place(const struct gap_record *gaps, const char *name);

/* Whether --allow-gap accepts this gap, which is then no ground for a verdict. */
bool rehearsal_allows_gap(const char *kind, const char *name);

/* Other gaps return an empty or a usual value, and rarely change the course of a script. */
bool rehearsal_gap_fails_command(const struct gap *gap);

/* Whether the run met such a gap. */
bool rehearsal_missed_something(const struct rehearsal_outcome *outcome);

/* The finding about a line that Windows refuses, if there is a new one. */
void rehearsal_add_refusal(struct rehearsal_evidence *evidence,
                           const struct rehearsal_outcome *outcome, struct text *text);

/* The notes. `cluster` supplies the names of nodes. */
void rehearsal_add_doubts(struct rehearsal_evidence *evidence,
                          const struct rehearsal_outcome *outcome, const struct cluster *cluster,
                          struct text *text);

/* For the last line: a sentence about the acts of the script's text that no run has done, if any.
 */
void rehearsal_add_unjudged_acts(const struct rehearsal_evidence *evidence,
                                 const struct script_facts *facts, struct text *text);

#endif
