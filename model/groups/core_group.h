#ifndef MODEL_GROUPS_CORE_GROUP_H
#define MODEL_GROUPS_CORE_GROUP_H
/* The core groups, "Available Storage" and "Cluster Group", and the core resources, Cluster IP
 * Address and Cluster Name. They are created first, so cluster_is_core() recognises them by index.
 * They move and fail over like any group, but are left out of a node's group count, so that they do
 * not affect placement, balancing or drains. Event handlers, see event.def. */
#include "model/state/effects.h"

/* Fails with ERROR_INVALID_STATE once the cluster has other groups. */
bool core_group_create(struct cluster *cluster, const struct event *event, struct effects *effects);
bool core_group_create_resource(struct cluster *cluster, const struct event *event,
                                struct effects *effects);

/* CreateCluster returns when the core resources are online. */
bool core_group_start(struct cluster *cluster, const struct event *event, struct effects *effects);

/* Like cluster_is_core(), but includes the quorum resource (mscs/clusctl-resource-get-flags). */
bool core_group_has(const struct cluster *cluster, enum object_kind kind, uint32_t index);

/* Returns ERROR_CORE_RESOURCE for an object that cannot be deleted or leave its group, or 0
 * (MS-CMRP ApiDeleteGroup, ApiDeleteResource). */
uint32_t core_group_refusal(const struct cluster *cluster, enum object_kind kind, uint32_t index);

#endif
