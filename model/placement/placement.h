#ifndef MODEL_PLACEMENT_PLACEMENT_H
#define MODEL_PLACEMENT_PLACEMENT_H
/* Which node a group goes to: possible and preferred owners, memory, load (failover.md 4). */
#include "model/state/effects.h"

enum placement_cause {
  PLACEMENT_MOVE,             /* the best possible node was asked for */
  PLACEMENT_RECONNECT,        /* the best one that has its network (EVT-005) */
  PLACEMENT_NODE_FAILURE,     /* its owner is gone */
  PLACEMENT_RESOURCE_FAILURE, /* one of its resources failed too often */
};

/* CLUSTER_NONE where no node can take it. */
uint32_t placement_choose(const struct cluster *cluster, uint32_t group,
                          enum placement_cause cause);

enum placement_fit {
  PLACEMENT_UNFIT,         /* the node's state, memory or hardware, or a rule, is against it */
  PLACEMENT_FITS_IF_FIRST, /* the memory is free, but VMs that are on their way will need it */
  PLACEMENT_FITS,
};

/* Whether the group could run on the node, which may be CLUSTER_NONE. */
enum placement_fit placement_fit(const struct cluster *cluster, uint32_t group,
                                 enum placement_cause cause, uint32_t node);

/* Whether the node is Up, may own the group, has its memory, and runs nothing that it is kept apart
 * from.  `freed` bytes count as free although they are in use.  Promises and hardware are ignored.
 */
bool placement_suits(const struct cluster *cluster, uint32_t group, uint32_t node, uint64_t freed);

/* Returns `node`, unless the group does not fit there and fits better on the best node. */
uint32_t placement_confirm(const struct cluster *cluster, uint32_t group,
                           enum placement_cause cause, uint32_t node);

/* Bit per node: the choice after a node failure, and the nodes that lose against it only because
 * their ID is higher. */
uint64_t placement_failover_nodes(const struct cluster *cluster, uint32_t group);

/* Whether every resource of the group may run there (PLC-004). */
bool placement_possible(const struct cluster *cluster, uint32_t group, uint32_t node);

/* Something of it is to come online; a machine's configuration alone does not count. */
bool placement_comes(const struct cluster *cluster, uint32_t group);

/* Bit per node where the group runs, or is about to; 0 where it does neither. */
uint64_t placement_hosts(const struct cluster *cluster, uint32_t group);

/* The n-th preferred owner, or CLUSTER_NONE behind the last; and a node's place among them, or
 * NODES_MAX. */
uint32_t placement_preferred(const struct group *group, uint32_t n);
uint32_t placement_rank(const struct group *group, uint32_t node);

/* A node's place in the node list: the preferred owners, then the others by ID (PLC-001). */
uint32_t placement_list_place(const struct group *group, uint32_t node);

/* Like placement_choose() with PLACEMENT_MOVE, but without the compatibility check, and it may
 * ignore anti-affinity that is not enforced.  It is for a move that cannot begin yet: it finds a
 * node whenever that function does. */
uint32_t placement_estimate_move(const struct cluster *cluster, uint32_t group);

#endif
