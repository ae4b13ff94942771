#ifndef SIM_TESTING_VERIFY_VERIFY_H
#define SIM_TESTING_VERIFY_VERIFY_H
/* The conformance kit: checks whether a cluster behaves as the simulator does
 * (docs/testing/real-cluster.md). It uses only ClusAPI, so the same checks run on the simulator and
 * on a real cluster. */
#include "sim/scenario/real_cluster/change_record.h"

enum verify_outcome { VERIFY_NOT_RUN, VERIFY_AGREES, VERIFY_DIFFERS };

enum {
#define CHECK(id, need, function, argument, rule, source) +1
  VERIFY_CHECK_COUNT = 0
#include "sim/testing/verify/checks.def"
#undef CHECK
};

struct verify_check {
  const char *id; /* "area/name" */
  const char *rule, *source;
  enum verify_outcome outcome;
  char detail[600]; /* how it differs, or why it was not run */
  double seconds;
};

struct verify_options {
  bool is_simulator; /* the library is wsfcsim's own */
  bool allow_changes;
  const char *vm;                            /* the role of the test VM, or NULL */
  const struct restore_store *restore_store; /* NULL: no restore file is written */
  void (*on_note)(const char *note);
  void (*on_check)(const struct verify_check *check, void *context);
  void *context;
};

enum verify_end {
  VERIFY_COMPLETE,
  VERIFY_UNUSABLE, /* no check was run; `error` says why */
  VERIFY_CUT_OFF,  /* the connection was lost, or the restore file could not be written */
  VERIFY_INTERRUPTED,
};

/* What the check migration/start has found out about CLUSCTL_RESOURCE_VM_START_MIGRATION. */
struct verify_start {
  bool sent, migrated;
  uint32_t status;
};

struct verify_result {
  bool is_simulator;
  enum verify_end end;
  char error[600];
  char cluster[NAME_BYTES_MAX];
  const char *level; /* "2022", or "unknown" */
  struct string_list nodes, notes;
  struct verify_check checks[VERIFY_CHECK_COUNT];
  struct verify_start start;
  const char *switches[SWITCH_COUNT]; /* the value that was observed, or NULL */
  struct change_lists changes;
};

/* Runs all checks, and restores the cluster however they end. */
void verify_cluster(const struct backend *backend, const struct verify_options *options,
                    struct verify_result *result);

/* The same on a simulated cluster with three nodes and the VM SQL01. */
void verify_simulator(const struct verify_options *options, struct verify_result *result);

size_t verify_count(const struct verify_result *result, enum verify_outcome outcome);
void verify_result_free(struct verify_result *result);

#endif
