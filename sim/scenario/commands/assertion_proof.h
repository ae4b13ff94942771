#ifndef SIM_SCENARIO_COMMANDS_ASSERTION_PROOF_H
#define SIM_SCENARIO_COMMANDS_ASSERTION_PROOF_H
/* A `check` or `await` that holds with a note proves nothing.  In a test it fails, unless it has
 * the word `still` (docs/testing/assertions.md). */
#include "sim/scenario/language/scenario_state.h"

/* Call this after a valid assertion.  It completes the note, and sets `is_unproved`.  With the
 * option `wants_proof`, such an assertion fails. */
void assertion_proof_judge(struct scenario *scenario, const struct words *assertion);

/* Moves the note of an unproved assertion into its output, as the reason for its failure. */
void assertion_proof_explain(struct text *note, struct text *output);

#endif
