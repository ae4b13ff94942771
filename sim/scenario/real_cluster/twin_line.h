#ifndef SIM_SCENARIO_REAL_CLUSTER_TWIN_LINE_H
#define SIM_SCENARIO_REAL_CLUSTER_TWIN_LINE_H
/* Writes a scenario by running each line on a simulated cluster, the twin of a real one. */
#include "sim/scenario/language/scenario_state.h"

enum twin_outcome {
  TWIN_DONE,     /* the line was written with its output */
  TWIN_REFUSED,  /* it was written as a comment, with the reason */
  TWIN_TOO_LONG, /* a comment says so */
  TWIN_INVALID,  /* nothing was written; twin->error says why */
};

enum twin_outcome twin_line(struct scenario *twin, const char *line, struct text *text);

#endif
