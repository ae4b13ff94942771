#include "sim/scenario/commands/assertion_proof.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/commands/settling.h"

void assertion_proof_judge(struct scenario *scenario, const struct words *assertion) {
  settling_note_early_pass(scenario, assertion);
  if (scenario->failed || scenario->note.used == 0 || course_is_of_lab(scenario))
    return;
  if (assertion->says_still) {
    text_clear(&scenario->note);
    return;
  }
  scenario->is_unproved = true;
  if (scenario->options->wants_proof) {
    assertion_proof_explain(&scenario->note, &scenario->output);
    scenario->failed = true;
  }
}

void assertion_proof_explain(struct text *note, struct text *output) {
  text_format(output,
              "not proved: %s. Only if the test is about that very case, write `still` after "
              "`check` or `await`.\n",
              text_get(note));
  text_clear(note);
}
