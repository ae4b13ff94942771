#ifndef MODEL_MACHINES_LIVE_MOVE_RULES_H
#define MODEL_MACHINES_LIVE_MOVE_RULES_H
/* What forbids the live move of a role that could otherwise move.  VM_START_MIGRATION, a group move
 * and Move-VM all ask this one list (docs/fidelity/migration.md, "live-move-rules"). */
#include "model/state/cluster.h"

/* The status of the first rule that forbids the move, or 0.  `flags` are those of
 * MoveClusterGroupEx, some of which override a rule.  If `node` is CLUSTER_NONE, only the rules
 * count that hold for every destination. */
uint32_t live_move_refusal(const struct cluster *cluster, uint32_t group, uint32_t node,
                           uint64_t flags);

/* The same for VM_START_MIGRATION and Move-VM, which have no flags. */
uint32_t live_move_refusal_without_flags(const struct cluster *cluster, uint32_t group,
                                         uint32_t node);

#endif
