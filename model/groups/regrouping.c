#include "model/groups/regrouping.h"
#include "model/groups/core_group.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/nodes/resumed_start.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/shared_volume.h"
#include "model/state/node_set.h"

bool regrouping_is_busy(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->moving_to != CLUSTER_NONE || group->move_order != 0 || group->draining ||
         group->destroyed || group->waits_for_set || group->kept_apart || group->preempted ||
         group->waits_for_memory || group->waits_for_storage || group->wait_over ||
         group_migrates(cluster, index);
}

/* The two resources of a VM stay together even if the dependency between them was removed. */
static struct member_set of_same_vm(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, resource->group);
  struct member_set members = {{0}};
  for (uint32_t i = 0; resource->vm != CLUSTER_NONE && i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->vm == resource->vm)
      members = member_set_with(members, i);
  return members;
}

/* Its dependency tree: what it needs, what needs it, and so on. */
static struct member_set tree_of(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set tree = member_set_of(dependency_place(cluster, index)), before = {{0}};
  while (!member_set_equal(tree, before)) {
    before = tree;
    for (uint32_t i = 0; i < group->resource_count; i++)
      if (member_set_has(before, i)) {
        tree = member_set_union(tree, dependency_providers(cluster, group->resources[i]));
        tree = member_set_union(tree, dependency_dependents(cluster, group->resources[i]));
        tree = member_set_union(tree, of_same_vm(cluster, group->resources[i]));
      }
  }
  return tree;
}

/* Why a resource does not go to a group on another node.  MS-CMRP 3.1.4.2.26 gives the first two
 * statuses.  It allows the rest, but the page of ChangeClusterResourceGroup does not. */
static uint32_t refusal_of_other_node(const struct cluster *cluster, uint32_t index,
                                      uint32_t node) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set members =
      dependency_and(cluster, index, dependency_all_dependents(cluster, index));
  uint32_t status = WIN32_HOST_NODE_NOT_GROUP_OWNER;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *member = cluster_resource(cluster, group->resources[i]);
    if (!member_set_has(members, i))
      continue;
    if (!resource_is_down(member->state))
      return WIN32_RESOURCE_ONLINE;
    if (!node_set_has(member->possible_owners, node))
      status = WIN32_HOST_NODE_NOT_RESOURCE_OWNER;
  }
  return status;
}

/* The refusals that hold wherever the two groups are (MS-CMRP 3.1.4.2.26). */
static uint32_t refusal_of_use(const struct cluster *cluster, uint32_t index, uint32_t to) {
  if (shared_volume_exists(cluster, index) || shared_volume_occupies(cluster, to))
    return WIN32_CLUSTER_USE_SHARED_VOLUMES_API;
  if (index == cluster->witness && cluster_group(cluster, to)->type == GROUP_TYPE_AVAILABLE_STORAGE)
    return WIN32_QUORUM_NOT_ALLOWED_IN_THIS_GROUP;
  return WIN32_SUCCESS;
}

static uint32_t refusal(const struct cluster *cluster, const struct event *event,
                        struct member_set tree) {
  uint32_t from = cluster_resource(cluster, event->subject)->group, to = event->argument;
  if (to >= cluster->count[OBJECT_GROUP])
    return WIN32_GROUP_NOT_FOUND;
  if (cluster_is_deleted(cluster, OBJECT_GROUP, to))
    return WIN32_GROUP_NOT_AVAILABLE;
  if (from == to)
    return WIN32_ALREADY_EXISTS;
  uint32_t status = group_unattended(cluster, from);
  if (status == WIN32_SUCCESS)
    status = group_unattended(cluster, to);
  if (status == WIN32_SUCCESS)
    status = refusal_of_use(cluster, event->subject, to);
  if (status != WIN32_SUCCESS)
    return status;
  const struct group *old = cluster_group(cluster, from), *new = cluster_group(cluster, to);
  if (old->owner != new->owner)
    return refusal_of_other_node(cluster, event->subject, new->owner);
  if (regrouping_is_busy(cluster, from) || regrouping_is_busy(cluster, to))
    return WIN32_CLUSTER_GROUP_BUSY;
  uint32_t count = 0;
  bool machine = false;
  for (uint32_t i = 0; i < old->resource_count; i++)
    if (member_set_has(tree, i)) {
      status = core_group_refusal(cluster, OBJECT_RESOURCE, old->resources[i]);
      if (status != WIN32_SUCCESS)
        return status;
      if (cluster_resource(cluster, old->resources[i])->shared_volume != 0)
        return WIN32_CLUSTER_USE_SHARED_VOLUMES_API;
      count++;
      machine = machine || cluster_resource(cluster, old->resources[i])->vm != CLUSTER_NONE;
    }
  if (machine && group_machine(cluster, to) != CLUSTER_NONE)
    return WIN32_INVALID_STATE; /* docs/fidelity.md "one-machine" */
  return new->resource_count + count > RESOURCES_PER_GROUP_MAX ? (uint32_t)WIN32_NOT_ENOUGH_MEMORY
                                                               : (uint32_t)WIN32_SUCCESS;
}

/* The members of a group before and after, and where each place has gone. */
struct layout {
  uint32_t members[RESOURCES_PER_GROUP_MAX];
  uint32_t count;
};

static void add_in_order(struct layout *layout, uint32_t resource) {
  uint32_t at = layout->count++;
  for (; at > 0 && layout->members[at - 1] > resource; at--)
    layout->members[at] = layout->members[at - 1];
  layout->members[at] = resource;
}

static uint32_t place_in(const struct layout *layout, uint32_t resource) {
  uint32_t place = 0;
  while (place < layout->count && layout->members[place] != resource)
    place++;
  assert(place < layout->count);
  return place;
}

/* Every term of a resource's expression, with the new places of the members of its old group. */
static void replace_terms(struct resource *resource, const struct group *old,
                          const struct layout *layout) {
  for (uint32_t which = 0; which < DEPENDENCY_SETS; which++) {
    struct member_set before = dependency_set_at(resource, which), after = {{0}};
    for (uint32_t i = 0; i < old->resource_count; i++)
      if (member_set_has(before, i))
        after = member_set_with(after, place_in(layout, old->resources[i]));
    dependency_put_set(resource, which, after);
  }
}

/* Places are those of the order of creation, in the new group as well. */
static void settle(struct cluster *cluster, uint32_t index, const struct group *before,
                   const struct layout *here, const struct layout *there, struct member_set leaving,
                   struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  for (uint32_t place = 0; place < before->resource_count; place++) {
    uint32_t member = before->resources[place];
    const struct layout *layout = member_set_has(leaving, place) ? there : here;
    replace_terms(cluster_resource(cluster, member), before, layout);
    effects_change(effects, PROPERTY_RESOURCE_PLACE, member, place, place_in(layout, member));
  }
  for (uint32_t place = 0; place < RESOURCES_PER_GROUP_MAX; place++)
    group->resources[place] = (uint16_t)(place < here->count ? here->members[place] : 0);
  group->resource_count = here->count;
}

bool regrouping_apply(struct cluster *cluster, const struct event *event, struct effects *effects) {
  uint32_t status = refusal(cluster, event, tree_of(cluster, event->subject));
  if (status == WIN32_NOT_ENOUGH_MEMORY)
    return effects_refuse_beyond(effects, LIMIT_MEMBERS);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  regrouping_move(cluster, event->subject, event->argument, effects);
  return true;
}

void regrouping_move(struct cluster *cluster, uint32_t index, uint32_t to,
                     struct effects *effects) {
  uint32_t from = cluster_resource(cluster, index)->group;
  struct member_set tree = tree_of(cluster, index);
  assert(from != to);
  const struct group old = *cluster_group(cluster, from), new = *cluster_group(cluster, to);
  const struct member_set nobody = {{0}};
  struct layout stays = {.count = 0}, joined = {.count = 0};
  for (uint32_t i = 0; i < new.resource_count; i++)
    add_in_order(&joined, new.resources[i]);
  for (uint32_t i = 0; i < old.resource_count; i++)
    add_in_order(member_set_has(tree, i) ? &joined : &stays, old.resources[i]);
  settle(cluster, from, &old, &stays, &joined, tree, effects);
  settle(cluster, to, &new, &joined, &stays, nobody, effects);
  for (uint32_t i = 0; i < old.resource_count; i++) {
    struct resource *resource = cluster_resource(cluster, old.resources[i]);
    if (!member_set_has(tree, i))
      continue;
    resource->group = to;
    effects_change(effects, PROPERTY_RESOURCE_GROUP, old.resources[i], from, to);
    if (resource->vm != CLUSTER_NONE) {
      cluster_vm(cluster, resource->vm)->group = to;
      effects_change(effects, PROPERTY_VM_GROUP, resource->vm, from, to);
    }
  }
  if (old.awaits_resume)
    resumed_start_await(cluster, to, effects);
  group_derive_state(cluster, from, effects);
  group_derive_state(cluster, to, effects);
  group_work_wake(cluster, from, effects);
  group_work_wake(cluster, to, effects);
}
