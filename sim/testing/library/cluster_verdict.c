#include "sim/testing/library/cluster_verdict.h"
#include "sim/requests/world_deeds.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/gap_summary.h"
#include "sim/text/environment.h"

static struct {
  uint64_t changes_before; /* world_change_count() when the test began */
  bool is_forked;
  struct gap_record unmet_faults; /* of the clusters that have ended */
} verdict;

/* In PowerShell, getenv() does not see what the own session has set. */
static bool is_child_of_session(void) {
  return environment_value(GAP_SESSION_VARIABLE) != NULL;
}

void cluster_verdict_begin(const struct library_opened *cluster) {
  verdict.changes_before = cluster->world != NULL ? world_change_count(cluster->world) : 0;
}

void cluster_verdict_of_environment(struct library_opened *cluster) {
  struct gap_record one = {.gaps = NULL};
  if (cluster->database != NULL || !is_child_of_session())
    return;
  gap_record_add(&one, "feature", GAP_OF_SESSION "another process", NULL, 1);
  gap_record_write(&one, &cluster->failed_lines);
  gap_record_clear(&one);
}

/* A later run can continue a database, and reach the fault then. */
bool cluster_verdict_needs_faults(const struct library_opened *cluster) {
  return cluster->world != NULL && world_faults_numbered(cluster->world) > 0 &&
         cluster->database == NULL && cluster->lab == NULL;
}

static void record_unmet_faults(const struct library_opened *cluster, bool also_if_unchanged) {
  if (cluster_verdict_needs_faults(cluster) &&
      (also_if_unchanged || world_change_count(cluster->world) != verdict.changes_before))
    fault_check_record_all(cluster->world, 0, &verdict.unmet_faults);
}

/* PowerShell opens a cluster at its import, which a script may replace at once. */
void cluster_verdict_replace(const struct library_opened *cluster) {
  record_unmet_faults(cluster, false);
}

void cluster_verdict_forked(const struct library_opened *cluster) {
  verdict.is_forked = true;
  gap_record_clear(&verdict.unmet_faults);
  cluster_verdict_begin(cluster);
}

/* A child process may never use the cluster that it has. */
void cluster_verdict_end(const struct library_opened *cluster, struct text *lines) {
  record_unmet_faults(cluster, !verdict.is_forked && !is_child_of_session());
  gap_record_write(&verdict.unmet_faults, lines);
  gap_record_clear(&verdict.unmet_faults);
}
