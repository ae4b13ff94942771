#ifndef SIM_SCENARIO_LANGUAGE_TYPED_ANSWER_H
#define SIM_SCENARIO_LANGUAGE_TYPED_ANSWER_H
/* What a command returns to a program besides its printed text.  Each field is a JSON sequence
 * (json_writer.h); sim/testing/library/wsfcsim.h describes their contents. */
#include "sim/text/text.h"

struct typed_answer {
  struct text values, types, errors, notices, objects;
  struct text gaps; /* not JSON: the gaps that the command met, as lines of gap_record.h */
  struct text note; /* not JSON: the `note` of struct scenario */
};

/* True if an allocation failed while the answer was written. */
bool typed_answer_failed(const struct typed_answer *answer);
void typed_answer_free(struct typed_answer *answer);

#endif
