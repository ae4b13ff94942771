#ifndef SIM_SCENARIO_WORLD_LINE_H
#define SIM_SCENARIO_WORLD_LINE_H
/* A line of the language for a world that programs change as well, through ClusAPI.  No transcript
 * tells how it came to be what it is: what is run here cannot be undone or saved. */
#include "sim/scenario/language/typed_answer.h"

struct world;

struct world_line {
  bool ok;
  bool refused;       /* it is ok as a line, and the cluster refused it: the output says why */
  struct text output; /* what the command printed */
  struct typed_answer typed;
  char error[512]; /* a sentence, where it is not ok */
  size_t column;   /* of the line, from 1; 0: the line as a whole */
};

/* A line that is no command changes nothing.  The commit is the caller's. */
void world_line_run(struct world *world, const char *line, struct world_line *answer);
void world_line_free(struct world_line *answer);

#endif
