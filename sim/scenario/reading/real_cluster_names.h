#ifndef SIM_SCENARIO_READING_REAL_CLUSTER_NAMES_H
#define SIM_SCENARIO_READING_REAL_CLUSTER_NAMES_H
/* Looks up names in a cluster that is not simulated here, to report a mistaken one. */
#include "sim/scenario/language/scenario_state.h"

/* Returns false if a node has the name, or if the nodes cannot be listed. */
bool real_cluster_lacks_node(struct scenario *scenario, const char *name);

/* Writes the names of the nodes into an empty list, with ", " between them. */
void real_cluster_list_nodes(struct scenario *scenario, struct text *list);

/* Call this before scenario_reason().  If the status says that a real cluster lacks a resource, it
 * sets the hint of resource_hint.h, which a simulated cluster sets itself. */
void real_cluster_note_hint(struct scenario *scenario, uint32_t status);

#endif
