#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_RECORD_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_RECORD_H
/* Accompanies a run that may change a real cluster: takes a snapshot before it, guards its calls,
 * and afterwards lists its changes or undoes them. */
#include "sim/scenario/real_cluster/change_guard.h"

struct change_record {
  struct scenario_options options;
  struct scenario *access; /* to the cluster, without the guard */
  struct cluster_snapshot before;
  struct change_journal journal;
  struct change_guard guard;
  struct backend guarded; /* what the run must use */
  bool may_write;         /* the account has full access */
};

/* Each list has one indented line for each change. */
struct change_lists {
  struct text made;      /* by the run, and still there at its end */
  struct text remaining; /* of those, what could not be undone, and why */
  bool accepted;         /* the run made changes, even if none is left */
  struct text of_others; /* found, but not in the journal; never undone */
};

/* Whether the account has full access to the cluster, and not only read access. */
bool change_record_may_write(const struct clusapi_table *api, HCLUSTER cluster,
                             const char *any_node);

/* Returns NULL and sets `error` if the cluster cannot be read completely. Destructive changes are
 * refused until guard.allows_destructive is set. */
struct change_record *change_record_begin(const struct backend *backend, char *error, size_t room);

/* The name of the cluster before the run. */
const char *change_record_cluster(const struct change_record *record);

/* Fills the lists and, with `restore`, undoes the changes. */
void change_record_end(struct change_record *record, bool restore, struct change_lists *lists);

/* Appends the lists that are not empty, with headings. `subject` is who made the changes. */
void change_lists_write(const struct change_lists *lists, const char *subject, bool restored,
                        struct text *text);

void change_record_free(struct change_record *record);
void change_lists_free(struct change_lists *lists);

#endif
