#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_UNDOING_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_UNDOING_H
/* Undoes changes of a real cluster, through ClusAPI. */
#include "sim/scenario/real_cluster/cluster_changes.h"

struct undoing {
  struct scenario *scenario; /* with the real functions, not the guard's */
  HCLUSTER cluster;
  const struct cluster_snapshot *now;
  struct change_journal *journal;
};

/* Tries once to undo each change of the run, and stores the result in statuses[i]: 0, the cluster's
 * refusal, or ERROR_CALL_NOT_IMPLEMENTED if ClusAPI has no way back. One change can prevent or
 * cause another, so the caller compares again and repeats. Returns true if a read has failed or a
 * call was lost, so that the same steps are worth another attempt. */
bool undo_changes(const struct undoing *undoing, const struct cluster_changes *changes,
                  uint32_t *statuses);

/* Undoes CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION, which no snapshot shows. */
uint32_t undo_next_offline_action(const struct undoing *undoing, const char *vm);

/* Moves a group and waits for it. A running VM is live migrated, through the queue. A group
 * that cannot be read is not moved. */
uint32_t undo_move(struct scenario *scenario, HCLUSTER cluster, const char *group,
                   const char *node);

/* Brings a resource online or takes it offline, and waits for it. */
uint32_t undo_set_state(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                        bool online);

#endif
