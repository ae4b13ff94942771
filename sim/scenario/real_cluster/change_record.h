#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_RECORD_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_RECORD_H
/* Accompanies a run that may change a real cluster: takes a snapshot before it, guards its calls,
 * and afterwards lists its changes or undoes them. */
#include "sim/scenario/real_cluster/change_guard.h"
#include "sim/scenario/real_cluster/later_changes.h"
#include "sim/scenario/real_cluster/preemption_watch.h"
#include "sim/scenario/real_cluster/restore_file.h"

struct change_record {
  struct scenario_options options;
  struct scenario *access; /* to the cluster, without the guard */
  struct cluster_snapshot before;
  struct change_journal journal;
  struct restore_point point; /* set its `store` to get a restore file */
  struct preemption_watch watch;
  struct change_guard guard;
  struct later_changes *later; /* NULL unless the record comes from a restore file */
  struct backend guarded;      /* what the run must use */
  bool may_write;              /* the account has full access */
};

/* Each list has one indented line for each change. */
struct change_lists {
  struct text made;      /* by the run, and still there at its end */
  struct text remaining; /* of those, what could not be undone, and why */
  bool accepted;         /* the run made changes, even if none is left */
  struct text of_others; /* found, but not in the journal; never undone */
  struct text disputed;  /* from a restore file: perhaps somebody else's, and not undone */
};

/* Whether the account has full access to the cluster, and not only read access. */
bool change_record_may_write(const struct clusapi_table *api, HCLUSTER cluster,
                             const char *any_node);

/* Returns NULL and sets `error` if the cluster cannot be read completely. Destructive changes are
 * refused until guard.allows_destructive is set. */
struct change_record *change_record_begin(const struct backend *backend, char *error, size_t room);

/* The name of the cluster before the run. */
const char *change_record_cluster(const struct change_record *record);

/* Call it after each step of the run: finds the roles that the step has preempted, and updates the
 * restore file. */
void change_record_step(struct change_record *record);

/* Fills the lists and, with `restore`, undoes the changes. */
void change_record_end(struct change_record *record, bool restore, struct change_lists *lists);

struct later_restoring {
  bool dry_run;                  /* only fills the lists */
  bool force;                    /* also undoes the disputed changes */
  const char *allow_destructive; /* the name of the cluster, or NULL */
};

/* Undoes the changes of an earlier run, and takes over the content of `file`. Returns false and
 * sets `error` if it has changed nothing because of the cluster or a missing permission. */
bool change_record_restore_later(const struct backend *backend, struct restore_file *file,
                                 const struct later_restoring *options, struct change_lists *lists,
                                 char *error, size_t room);

/* Appends the lists that are not empty, with headings. `subject` is who made the changes. */
void change_lists_write(const struct change_lists *lists, const char *subject, bool restored,
                        struct text *text);

void change_record_free(struct change_record *record);
void change_lists_free(struct change_lists *lists);

#endif
