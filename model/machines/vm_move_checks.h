#ifndef MODEL_MACHINES_VM_MOVE_CHECKS_H
#define MODEL_MACHINES_VM_MOVE_CHECKS_H
/* What a move needs of hosts, networks and volumes. */
#include "model/machines/vm_move.h"

/* Whether a running VM changes its host. */
bool vm_move_is_live(const struct cluster *cluster, const struct vm_move *move);

/* The hosts whose links carry a disk copy.  CLUSTER_NONE stands for a file server or a volume's
 * owner; if both ends are CLUSTER_NONE, the copy needs no network. */
struct vm_move_route {
  uint32_t network, sender, receiver;
};

struct vm_move_route vm_move_route(const struct cluster *cluster, const struct vm_move *move);

/* The result of the compatibility check for a move to another host. */
uint8_t vm_move_incompatibility(const struct cluster *cluster, const struct vm_move *move);

/* Why the move cannot continue, or MOVE_FAILURE_NONE.  The second looks only at the hosts. */
enum vm_move_failure vm_move_obstacle(const struct cluster *cluster, const struct vm_move *move);
enum vm_move_failure vm_move_lost_host(const struct cluster *cluster, const struct vm_move *move);

#endif
