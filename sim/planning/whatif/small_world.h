#ifndef SIM_PLANNING_WHATIF_SMALL_WORLD_H
#define SIM_PLANNING_WHATIF_SMALL_WORLD_H
/* Builds the cluster of a question with small limits, if it fits.  A question keeps up to ten
 * copies of it, which with the limits of Windows would not fit into 1 GiB of address space. */
#include "sim/planning/whatif/study.h"
#include "sim/scenario/set_up.h"

extern const struct cluster_limits small_world_limits;

/* So many VMs can still be added to a small world. */
enum { SMALL_WORLD_ADDED_VMS_MAX = 500 };

/* Returns the world of the study's common commands, and fills `report`, which may be NULL.  If the
 * cluster is not small, or a command fails, returns NULL and reports nothing; the caller then uses
 * arm_world_common(). */
struct world *small_world_build(const struct study *study, const struct set_up_report *report);

#endif
