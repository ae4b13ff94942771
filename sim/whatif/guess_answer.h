#ifndef SIM_WHATIF_GUESS_ANSWER_H
#define SIM_WHATIF_GUESS_ANSWER_H
/* Decides whether the result of a study changes at half or double an assumed value. */
#include "sim/whatif/findings.h"

/* `value` is the headline measure of an arm under the changed assumption.  `more` is its
 * difference from the first arm under the same change; for the first arm, from its original
 * result. */
struct guess_effect {
  struct estimate value, more;
  bool changes; /* the study's conclusion is different */
};

/* Sets *tried to false if this variant has no trials.  Returns false if memory runs out. */
bool guess_answer_find(const struct findings *findings, struct guess guess, size_t arm, bool *tried,
                       struct guess_effect *effect);

bool guess_answer_print(const struct findings *findings, struct text *text);

#endif
