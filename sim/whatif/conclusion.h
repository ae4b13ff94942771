#ifndef SIM_WHATIF_CONCLUSION_H
#define SIM_WHATIF_CONCLUSION_H
/* The result of a study without a question in a few sentences: which arm is better, by how
 * much, and which moves did not succeed. */
#include "sim/whatif/findings.h"

/* Some trial must have been completed.  Returns false if memory runs out. */
bool conclusion_write(const struct findings *findings, struct text *text);

#endif
