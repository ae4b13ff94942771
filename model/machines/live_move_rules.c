#include "model/machines/live_move_rules.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/resources/locked_mode.h"
#include "model/state/corrected_rule.h"

uint32_t live_move_refusal(const struct cluster *cluster, uint32_t group, uint32_t node,
                           uint64_t flags) {
  if ((flags & REQUEST_IGNORE_RESOURCE_STATUS) == 0 && locked_mode_holds(cluster, group))
    return WIN32_CLUSTER_RESOURCE_LOCKED_STATUS; /* MIG-033 */
  if (node == CLUSTER_NONE)
    return WIN32_SUCCESS;
  return anti_affinity_move_refusal(cluster, group, node,
                                    (flags & GROUP_MOVE_IGNORE_AFFINITY_RULE) != 0);
}

uint32_t live_move_refusal_without_flags(const struct cluster *cluster, uint32_t group,
                                         uint32_t node) {
  if (!rule_is_corrected(cluster, RULE_LIVE_MOVE_RULES))
    return WIN32_SUCCESS;
  /* Before 2012 the cmdlet sends the control code, which cannot carry its -IgnoreLocked. */
  bool has_locks = functional_level(cluster->level)->moves_with_context;
  return live_move_refusal(cluster, group, node, has_locks ? 0 : REQUEST_IGNORE_RESOURCE_STATUS);
}
