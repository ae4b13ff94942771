#ifndef SIM_SCENARIO_REAL_CLUSTER_RESTORE_POINT_H
#define SIM_SCENARIO_REAL_CLUSTER_RESTORE_POINT_H
/* Keeps the restore file of a run up to date. It is saved before each change is sent, so that it
 * covers every change however the run ends. */
#include "sim/scenario/real_cluster/change_journal.h"
#include "sim/scenario/real_cluster/cluster_snapshot.h"
#include "sim/text/output_guard.h"

/* Where the file is stored. `write` replaces it atomically and durably, or returns false and sets
 * `error`. */
struct restore_store {
  bool (*write)(void *context, const char *cluster, const struct text *content,
                char error[OUTPUT_ERROR_SIZE]);
  void *context;
};

struct restore_point {
  const struct restore_store *store; /* NULL: the run has no file, and the functions do nothing */
  const struct cluster_snapshot *before;
  struct change_journal *journal;
  struct text content;           /* as it was last written */
  size_t before_size, seen_size; /* where these sections end in it */
  struct text saved_journal;     /* empty if the file is not up to date */
  char error[OUTPUT_ERROR_SIZE];
};

/* Writes the file if the journal has changed. Returns false and sets `error` on failure. */
bool restore_point_save(struct restore_point *point);

/* Reads the objects that the run may have changed, and saves them as what the run left. If that
 * fails, the file stays valid, and still says that the run has not seen them. */
void restore_point_observe(struct restore_point *point, struct scenario *scenario);

/* The same with a snapshot that the caller has just read. */
void restore_point_take(struct restore_point *point, const struct cluster_snapshot *seen);

/* The same before the run begins to undo its changes, which does not pass through the guard. */
void restore_point_begin_undoing(struct restore_point *point, const struct cluster_snapshot *seen);

void restore_point_free(struct restore_point *point);

#endif
