#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_CLUSTER_LOG_OUTPUT_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_CLUSTER_LOG_OUTPUT_H
/* How the output guard recognises a file of Get-ClusterLog. */
#include "sim/text/output_guard.h"

#define CLUSTER_LOG_SUFFIX "_cluster.log"

extern const struct output_kind cluster_log_output;

#endif
