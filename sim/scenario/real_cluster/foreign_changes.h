#ifndef SIM_SCENARIO_REAL_CLUSTER_FOREIGN_CHANGES_H
#define SIM_SCENARIO_REAL_CLUSTER_FOREIGN_CHANGES_H
/* Recognizes the changes that a run cannot have made, although it has touched their objects. */
#include "sim/scenario/real_cluster/cluster_changes.h"

/* Gives each entry of the journal the name that its object has now, whoever has renamed it. */
void foreign_changes_follow_names(const struct cluster_snapshot *before,
                                  const struct cluster_snapshot *now,
                                  struct change_journal *journal);

/* Clears `by_run` of each change that none of the run's calls can cause, or that is `disputed`. */
void foreign_changes_disown(const struct cluster_snapshot *before,
                            const struct cluster_snapshot *now,
                            const struct change_journal *journal, struct cluster_changes *changes);

/* Whether the change only says that a resource's group has a new name. */
bool foreign_change_is_of_renamed_group(const struct cluster_snapshot *before,
                                        const struct cluster_snapshot *now,
                                        const struct cluster_change *change);

#endif
