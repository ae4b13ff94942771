#ifndef SIM_SCENARIO_WORLD_LINE_H
#define SIM_SCENARIO_WORLD_LINE_H
/* Runs one scenario command on a world that programs also change through ClusAPI. Such a world has
 * no transcript, so commands cannot be undone or saved. */
#include "sim/scenario/language/typed_answer.h"

struct world;

struct world_line {
  bool ok;
  bool refused;       /* the command was valid but the cluster rejected it; see `output` */
  struct text output; /* what the command printed */
  struct typed_answer typed;
  char error[512]; /* the message if `ok` is false */
  size_t column;   /* of the line, from 1; 0: the line as a whole */
};

/* An invalid command changes nothing. The caller commits. */
void world_line_run(struct world *world, const char *line, struct world_line *answer);
void world_line_free(struct world_line *answer);

#endif
