#ifndef SIM_WHATIF_CONCLUSION_H
#define SIM_WHATIF_CONCLUSION_H
/* The result of a study without a question in one or two sentences: which arm is better, and by how
 * much. */
#include "sim/whatif/findings.h"

/* Some trial must have been completed.  Returns false if memory runs out. */
bool conclusion_write(const struct findings *findings, struct text *text);

#endif
