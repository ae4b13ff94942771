#ifndef SIM_SCENARIO_REAL_CLUSTER_CLUSTER_CHANGES_H
#define SIM_SCENARIO_REAL_CLUSTER_CLUSTER_CHANGES_H
/* The differences between two snapshots of a cluster. */
#include "sim/scenario/real_cluster/change_journal.h"
#include "sim/scenario/real_cluster/cluster_snapshot.h"

enum change_kind {
  CHANGE_RENAMED,
  CHANGE_PROPERTY,
  CHANGE_FACT,
  CHANGE_CREATED,
  CHANGE_DELETED,
  CHANGE_UNKNOWN, /* the run changed an object that cannot be read completely */
};

struct cluster_change {
  enum change_kind kind;
  const struct snapshot_object *before, *now; /* NULL before it is created, after it is deleted */
  enum object_fact fact;
  char property[NAME_BYTES_MAX];
  bool is_private;
  bool by_run;   /* according to the journal */
  bool disputed; /* it may be the run's or somebody else's; `by_run` is then false */
};

struct cluster_changes {
  struct cluster_change *items; /* they point into the snapshots */
  size_t count;
  bool failed; /* memory was short */
};

struct cluster_changes cluster_changes_find(const struct cluster_snapshot *before,
                                            const struct cluster_snapshot *now,
                                            const struct change_journal *journal);
void cluster_changes_free(struct cluster_changes *changes);

/* Whether the run may have moved, started or stopped groups to which it sent nothing. */
bool cluster_changes_may_move_others(const struct cluster_snapshot *before,
                                     const struct change_journal *journal);

/* Whether two readings of an object agree on the property or fact of a change. False if one of them
 * could not read it. */
bool cluster_change_is_same(const struct cluster_change *change, const struct snapshot_object *old,
                            const struct snapshot_object *new);

/* Whether the cluster sets this property or fact itself when a role is moved, started or stopped.
 */
bool cluster_change_follows_operation(const struct cluster_change *change);

/* Appends "group 'SQL01': owner NODE1 -> NODE2". */
void cluster_change_describe(const struct cluster_change *change, struct text *text);

/* The state that a resource has or is about to have: "Online" for "OnlinePending". */
const char *cluster_change_settled_state(const struct snapshot_object *resource);

#endif
