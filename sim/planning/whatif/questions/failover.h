#ifndef SIM_PLANNING_WHATIF_QUESTIONS_FAILOVER_H
#define SIM_PLANNING_WHATIF_QUESTIONS_FAILOVER_H
/* The loss of hosts as a problem of placement: the roles that must move, and the memory that the
 * other hosts have for them. */
#include "model/state/cluster.h"

struct lost_role {
  uint32_t group, vm; /* `vm` is CLUSTER_NONE for other roles */
  uint32_t host, tier;
  uint64_t needs;     /* to start: the startup memory; 0 if the role takes no memory */
  uint64_t takes;     /* at most, once Dynamic Memory has grown */
  uint64_t allowed;   /* hosts whose owner lists, hardware and storage suit it */
  uint64_t forbidden; /* hosts that affinity forbids before the loss */
  bool must_run;
  bool retries; /* its policy lets it try another host if the first one has just become full */
  bool plain;   /* no preference sets it apart from other VMs of its size */
  bool tied;    /* by affinity to another lost role, so that `allowed` ignores affinity */
  bool known;   /* the members from `allowed` to `plain` are filled in */
};

struct failover {
  const struct cluster *cluster; /* before the loss */
  struct lost_role *all;         /* of every host, the smallest first */
  size_t all_count;
  bool is_drain;    /* the roles are moved, and keep their memory */
  bool may_preempt; /* the running VMs have different priorities */
  /* The selected loss. */
  uint64_t lost;
  struct lost_role *roles; /* the smallest first */
  size_t count;
  uint64_t free[NODES_MAX]; /* 0 unless the host is Up and survives */
};

/* Returns false if memory runs out.  Close the failover in both cases. */
bool failover_open(struct failover *failover, const struct cluster *cluster);

/* The same for the drain of a node, which is selected at once. */
bool failover_open_drain(struct failover *failover, const struct cluster *cluster, uint32_t node);
void failover_close(struct failover *failover);

void failover_select(struct failover *failover, uint64_t hosts);

/* Whether swapping two roles cannot change the result of any order. */
bool failover_are_alike(const struct lost_role *a, const struct lost_role *b);

#endif
