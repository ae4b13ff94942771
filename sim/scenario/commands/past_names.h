#ifndef SIM_SCENARIO_COMMANDS_PAST_NAMES_H
#define SIM_SCENARIO_COMMANDS_PAST_NAMES_H
/* A history check names an object as it is called now, but looks at earlier states of the cluster.
 * An object that no longer exists keeps the name that it had then. `present` is NULL if names are
 * taken as they were, as in a lab, which cannot know the later ones. */
#include "model/state/cluster.h"

/* Whether the object that had this index and this cluster_uses() has not been deleted since. */
bool check_object_exists(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                         uint32_t uses);

/* Whether the object exists, and its name matches the pattern. */
bool check_selects(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                   const char *pattern);

/* Returns the object of `past` that a name means, or CLUSTER_NONE. */
uint32_t past_names_find(const struct cluster *present, const struct cluster *past,
                         enum object_kind kind, const char *name);

/* Whether a pattern matches an object of `past`. It may match the earlier name of a renamed object,
 * unless another object has taken that name. */
bool past_names_match(const struct cluster *present, const struct cluster *past,
                      enum object_kind kind, uint32_t index, const char *pattern);

#endif
