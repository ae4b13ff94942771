#ifndef SIM_SCENARIO_COMMANDS_SCENARIO_COMMAND_H
#define SIM_SCENARIO_COMMANDS_SCENARIO_COMMAND_H
/* One command line, on its way to the handler of its word. */
#include "sim/scenario/language/scenario_state.h"

/* What a cluster that is not simulated here makes of a command: commands.def says it. */
enum command_reach {
  REACH_SETTING,
  REACH_SILENT,
  REACH_READS,
  REACH_CHANGES,
  REACH_SHOWN,
  REACH_WORLD,
};

/* Runs one command line; false with an error when it is none. */
bool scenario_execute(struct scenario *scenario, const char *line);

/* Whether no use of the command with this name can run on a real cluster. */
bool scenario_always_needs_world(const char *name);

/* How far a command line reaches: the furthest of its pipeline.  False with an error when it has a
 * word that is no command. */
bool scenario_reach(struct scenario *scenario, const char *line, enum command_reach *reach);

/* What a line can do to a simulated cluster, judged by its words. */
enum line_effect {
  LINE_READS,
  LINE_AWAITS,  /* reads, and waits for a condition */
  LINE_SLEEPS,  /* only lets time pass */
  LINE_CHANGES, /* and may wait */
};

enum line_effect scenario_line_effect(const char *line);

#endif
