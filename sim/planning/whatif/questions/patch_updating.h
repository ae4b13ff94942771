#ifndef SIM_PLANNING_WHATIF_QUESTIONS_PATCH_UPDATING_H
#define SIM_PLANNING_WHATIF_QUESTIONS_PATCH_UPDATING_H
/* --patch --cau: the patch night as a run of Cluster-Aware Updating. */
#include "sim/planning/whatif/questions/patch_night.h"

/* Appends the commands that precede the arms.  `install` may be NULL. */
void patch_updating_prepare(const char *install, const char *reboot, struct text *commands);

/* Appends the run.  It tries every node, however many fail.  As by default, the node with the
 * fewest roles comes first; among equals, the order is that of patch_night_take_next(). */
void patch_updating_write(const struct cluster *cluster, const char *reboot, struct text *commands);

/* Appends such a run again, with the order that it would have in another cluster. */
void patch_updating_rewrite(const struct cluster *cluster, const char *commands,
                            struct text *rewritten);

/* See patch_night_reorder(). */
void patch_updating_reorder(const struct patch_night *night, const char *commands,
                            const uint8_t turns[NODES_MAX], struct text *reordered);

/* Whether the commands are those of patch_updating_write(). */
bool patch_updating_is(const char *commands);

/* Runs them in a sandbox that has begun an attempt, and fills in the nodes of the night. */
bool patch_updating_run(struct sandbox *sandbox, const char *commands, struct patch_night *night);

#endif
