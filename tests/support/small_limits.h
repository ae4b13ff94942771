#ifndef TESTS_SUPPORT_SMALL_LIMITS_H
#define TESTS_SUPPORT_SMALL_LIMITS_H
/* A server copies its world often, which is slow under the sanitizers with the limits of Windows.
 */
#include "model/state/cluster.h"

static const struct cluster_limits small_limits = {.nodes = 4,
                                                   .networks = 2,
                                                   .groups = 24,
                                                   .resources = 56,
                                                   .vms = 20,
                                                   .properties = 4 * HARDWARE_PROPERTIES_MIN,
                                                   .group_sets = 2,
                                                   .affinity_rules = 8};

#endif
