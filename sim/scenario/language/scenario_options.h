#ifndef SIM_SCENARIO_LANGUAGE_SCENARIO_OPTIONS_H
#define SIM_SCENARIO_LANGUAGE_SCENARIO_OPTIONS_H
/* How a scenario is run, and who is told of it. */
#include "model/derived.h" /* released programs get cluster_derive() from here */
#include "model/state/cluster.h"

struct backend;
struct world;

struct scenario_options {
  const struct cluster_limits *limits; /* NULL: Windows' own */
  const char *database;                /* NULL: in memory */
  bool replace, resume, durable;
  bool seed_given;
  uint64_t seed;
  uint64_t speed_percent; /* 0: as fast as it goes */
  bool hurry;             /* Ctrl-C ends a command's waiting instead of the run */
  /* A cluster that is not simulated here, or NULL; changing it must be allowed. */
  const struct backend *elsewhere;
  bool allow_changes;
  /* Called when the world has been made or opened, before the first command; NULL: nobody. */
  void (*on_world)(void *context, struct world *world);
  /* Each command before it runs, and what it printed; NULL: nobody. */
  void (*on_command)(void *context, uint64_t now, const char *command);
  void (*on_output)(void *context, const char *output);
  void *context;
};

#endif
