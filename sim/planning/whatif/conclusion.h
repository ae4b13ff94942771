#ifndef SIM_PLANNING_WHATIF_CONCLUSION_H
#define SIM_PLANNING_WHATIF_CONCLUSION_H
/* The result of a study without a question in a few sentences: which arm is better, by how
 * much, and which moves did not succeed. */
#include "sim/planning/whatif/findings.h"

/* The sentence that sums a conclusion up. */
struct conclusion_verdict {
  size_t begin, end;    /* in the text */
  enum measure measure; /* that it is about, if there are many trials */
};

/* Some trial must have been completed.  Returns false if memory runs out. */
bool conclusion_write(const struct findings *findings, struct text *text,
                      struct conclusion_verdict *verdict);

#endif
