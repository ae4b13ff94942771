#ifndef SIM_PLANNING_WHATIF_QUESTIONS_OBSTACLE_H
#define SIM_PLANNING_WHATIF_QUESTIONS_OBSTACLE_H
/* Asks the model what keeps a clustered VM from a node.  An obstacle is a cause of
 * model/machines/migration_cause.h, or one of the cluster's own reasons below. */
#include "model/machines/compatibility.h"

enum {
  OBSTACLE_NONE = 0,
  OBSTACLE_MEMORY = LOG_ID_MIGRATION_NO_MEMORY,
  OBSTACLE_OWNERS = 256, /* the node is not a possible owner */
  OBSTACLE_AFFINITY,
  OBSTACLE_NO_NODE,
  OBSTACLE_SOURCE_DOWN,
  OBSTACLE_QUORUM,
  OBSTACLE_POLICY, /* a node could take the VM, but the cluster does not put it there */
  OBSTACLE_NOT_CLUSTERED,
  OBSTACLE_NO_AUTO_START,
  OBSTACLE_POOL_QUORUM, /* these three are of Storage Spaces Direct */
  OBSTACLE_COPIES,
  OBSTACLE_POOL_SIZE,
};

static inline bool obstacle_is_storage(unsigned obstacle) {
  return obstacle >= OBSTACLE_POOL_QUORUM;
}

/* The first obstacle in the role's settings: possible owners and affinity. */
unsigned obstacle_of_role(const struct cluster *cluster, uint32_t vm, uint32_t node);

/* The first obstacle to a move or a start; lack of memory only if there is no other. */
unsigned obstacle_at_node(const struct cluster *cluster, uint32_t vm, uint32_t node,
                          enum move_kind kind);

/* Why the VM is on none of the nodes that are Up.  Memory wins over other obstacles, unless an
 * incompatibility or the possible owners keep a live migration from enough free memory. */
unsigned obstacle_everywhere(const struct cluster *cluster, uint32_t vm, enum move_kind kind);

/* "not enough memory" */
const char *obstacle_text(unsigned obstacle);

#endif
