#ifndef SIM_SCENARIO_REAL_CLUSTER_DESTRUCTIVE_CHANGES_H
#define SIM_SCENARIO_REAL_CLUSTER_DESTRUCTIVE_CHANGES_H
/* Which changes need --allow-destructive. Each function returns what the change does, such as
 * "evicts a node", or NULL if --allow-changes is enough. */
#include "sim/scenario/real_cluster/cluster_snapshot.h"

#define DESTRUCTIVE_EVICTION "evicts a node"
#define DESTRUCTIVE_NEW_NODE "adds a node"
#define DESTRUCTIVE_QUORUM   "changes the quorum configuration"
#define DESTRUCTIVE_LEVEL    "changes the functional level"
#define DESTRUCTIVE_RENAMING "renames an existing object"
#define DESTRUCTIVE_DELETION "deletes an existing object"
#define DESTRUCTIVE_WITNESS  "stops a witness whose vote the cluster needs"

/* A control code that is sent to an object that existed before the run. */
const char *destructive_code(uint32_t code);

/* Setting a property of such an object. */
const char *destructive_property(const struct cluster_snapshot *before,
                                 const struct snapshot_object *object, const char *property);

/* A command line, judged by its words so that a scenario can be refused before it begins. What a
 * pipeline finds at run time is left to the guard (change_guard.h). */
const char *destructive_command(const struct cluster_snapshot *before, const char *command);

#endif
