#ifndef SIM_TRAINING_DASHBOARD_QUORUM_SUMMARY_H
#define SIM_TRAINING_DASHBOARD_QUORUM_SUMMARY_H
/* The votes of a cluster, and which losses it would survive. */
#include "model/quorum/votes.h"
#include "sim/training/dashboard/object_status.h"

struct quorum_summary {
  struct votes votes;
  uint64_t nodes; /* those that are present; without quorum, the side with the most votes */
  bool witness;   /* whether it is present */
  uint32_t present, total;
  bool runs;
};

struct quorum_summary quorum_summary_of(const struct cluster *cluster);
struct status quorum_summary_status(const struct cluster *cluster);

/* Writes the member `quorum`. */
void quorum_summary_put(const struct cluster *cluster, bool hides_causes, struct text *json);

#endif
