#ifndef TESTS_GUARANTEES_CONDITIONS_H
#define TESTS_GUARANTEES_CONDITIONS_H
/* The conditions of the guarantees, as an administrator would check them before relying on one.
 * They read settings and states, and predict nothing with the model's placement or votes. */
#include "sim/requests/world.h"

/* One side has quorum, all of at least two nodes are Up, everything that is meant to be online is
 * online, no VM is paused, and the pool is healthy.  It was not started with
 * -IgnorePersistentState, which lasts until its next start. */
bool is_healthy(const struct world *world);

/* Whether all VMs that run, or that the cluster would start, fit on each single node within this
 * share of its memory.  No placement can then run out of memory. */
bool all_vms_fit(const struct cluster *cluster, unsigned percent);

enum { ALL_MEMORY = 100 };

/* No placement of the VMs takes a node above the threshold of load balancing. */
bool is_below_balancing(const struct cluster *cluster);

/* Every node may own the role and can start its VM; no lock and no hard affinity restricts it. */
bool may_run_anywhere(const struct cluster *cluster, uint32_t group);

/* No policy of the role forbids its automatic start, restart or failover. */
bool starts_by_itself(const struct cluster *cluster, uint32_t group);

/* Both hold for the core groups and for those of shared volumes and the pool. */
bool infrastructure_is_unrestricted(const struct cluster *cluster);

/* Compare-VM finds nothing against a live migration of the running VM to any node, and
 * every node accepts migrations on any network. */
bool can_migrate_anywhere(const struct cluster *cluster, uint32_t vm);

/* Whether the votes, and the pool's drives, keep a majority if the node fails suddenly, or if it
 * leaves in order. */
bool majority_survives_crash(const struct cluster *cluster, uint32_t node);
bool majority_survives_stop(const struct cluster *cluster, uint32_t node);

/* Whether the VM has a role with both of its resources. */
bool is_clustered(const struct cluster *cluster, uint32_t vm);

/* An administrator can remove this dependency, or offer an alternative to it. */
bool needs_configuration(const struct cluster *cluster, uint32_t vm);

/* Whether a file of the VM is on a Cluster Shared Volume, or all of them are. */
bool uses_shared_volume(const struct cluster *cluster, uint32_t vm);
bool uses_only_shared_volumes(const struct cluster *cluster, uint32_t vm);

#endif
