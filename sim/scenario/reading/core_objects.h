#ifndef SIM_SCENARIO_READING_CORE_OBJECTS_H
#define SIM_SCENARIO_READING_CORE_OBJECTS_H
/* Finds the core groups and their resources by type, because Windows translates their names and
 * administrators can change them. */
#include "model/state/cluster.h"
#include "sim/scenario/reading/cluster_reader.h"

/* The name that a simulated cluster gives its core group of this type. */
const char *core_objects_english_name(enum group_type type);

/* Finds the group of the type GROUP_TYPE_CORE_CLUSTER or GROUP_TYPE_AVAILABLE_STORAGE, and returns
 * `name`.  That is the English name if the cluster has no such group. */
const char *core_objects_group(struct scenario *scenario, HCLUSTER cluster, enum group_type type,
                               char name[NAME_BYTES_MAX]);

/* Finds the group's resource of a type that has the core flag.  Returns false if there is none. */
bool core_objects_resource(struct scenario *scenario, HCLUSTER cluster, const char *group,
                           const char *type, char name[NAME_BYTES_MAX]);

#endif
