#ifndef SIM_SCENARIO_REAL_CLUSTER_LATER_CHANGES_H
#define SIM_SCENARIO_REAL_CLUSTER_LATER_CHANGES_H
/* Tells the changes of a run that ended some time ago from what others have done since.
 *
 * A difference is the run's only if the value is still the one that the run last read, or asked
 * for. It is somebody else's if the run saw the earlier value after its last change to the object.
 * Everything else is disputed. */
#include "sim/scenario/real_cluster/cluster_changes.h"

struct later_changes {
  struct cluster_snapshot seen; /* from the restore file */
  bool force;                   /* disputed changes count as the run's */
  bool judged;
  struct string_list of_others, disputed; /* keys of changes */
};

/* Returns NULL if `now` is the cluster of the run, and otherwise why it is not. */
const char *later_changes_other_cluster(const struct cluster_snapshot *before,
                                        const struct change_journal *journal,
                                        const struct cluster_snapshot *now);

/* Like cluster_changes_find(). The first call completes the journal, whose run may have ended
 * during a call, and judges the differences. Later calls keep to that, because undoing one change
 * causes others. */
struct cluster_changes later_changes_find(struct later_changes *later,
                                          const struct cluster_snapshot *before,
                                          const struct cluster_snapshot *now,
                                          struct change_journal *journal);

/* Returns what undoing the change does if that needs --allow-destructive, and otherwise NULL. */
const char *later_changes_destructive(const struct cluster_snapshot *before,
                                      const struct cluster_change *change);

void later_changes_free(struct later_changes *later);

#endif
