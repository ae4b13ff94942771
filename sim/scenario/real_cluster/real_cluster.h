#ifndef SIM_SCENARIO_REAL_CLUSTER_REAL_CLUSTER_H
#define SIM_SCENARIO_REAL_CLUSTER_REAL_CLUSTER_H
/* A scenario on a cluster that is not simulated here.
 *
 * Its opening lines, up to the first command that reads or changes, are never sent: they say which
 * nodes, networks and roles the cluster must have.  What only a simulation can do or judge makes
 * the scenario unfit; what only a simulation can show is left out. */
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/scenario_file.h"

enum real_cluster_fit {
  REAL_CLUSTER_FITS,
  REAL_CLUSTER_UNFIT,    /* the scenario is not run */
  REAL_CLUSTER_UNUSABLE, /* no scenario, or no cluster */
};

/* Looks through the file and at the cluster, before anything is sent.  *first: the command behind
 * the opening.  Otherwise *place is the command that prevents the run, and the scenario's error
 * says why. */
enum real_cluster_fit real_cluster_prepare(struct scenario *scenario,
                                           const struct scenario_file *file, size_t *first,
                                           const struct scenario_command **place);

/* How far a command of such a file reaches: one that only a simulation can show is left out. */
enum command_reach real_cluster_reach(struct scenario *scenario, const char *command);

/* Like reader_open().  On failure, the scenario's error has the status and what the user can do. */
HCLUSTER real_cluster_open(struct scenario *scenario);

/* The scenario's level becomes the cluster's own; a level line in the opening is compared with it.
 * False where it cannot be read, or is a later one than there is here. */
bool real_cluster_take_level(struct scenario *scenario, HCLUSTER cluster);

/* Whether the cluster is known to have an older level than this one. */
bool real_cluster_is_before(struct scenario *scenario, HCLUSTER cluster,
                            enum functional_level level);

/* Whether a status says that the cluster could not be reached, and nothing about the request. */
bool real_cluster_is_unreachable(uint32_t status);

/* Whether the cluster has what one line of the opening says; false with the error. */
bool cluster_requirement_met(struct scenario *scenario, HCLUSTER cluster,
                             const struct scenario_file *file, const struct words *words);

#endif
