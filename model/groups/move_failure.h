#ifndef MODEL_GROUPS_MOVE_FAILURE_H
#define MODEL_GROUPS_MOVE_FAILURE_H
/* Why a group does not get to another node, as a cause for the event log. */
#include "model/state/cluster.h"
#include "model/state/failure_cause.h"

/* Why placement finds no other node for the group. */
uint32_t move_failure_without_node(const struct cluster *cluster, uint32_t group);

/* The cause behind the status of a move: a Win32 status, or the code of a live migration that has
 * just ended.  The cause has the same code. */
uint32_t move_failure_of_status(const struct cluster *cluster, uint32_t group, uint32_t status);

/* The status with which a client's group move is refused, given the status of the checks.  A group
 * move has its own statuses for a destination that is not Up (MS-CMRP 3.1.4.2.53). */
uint32_t move_failure_for_client(uint32_t status);

#endif
