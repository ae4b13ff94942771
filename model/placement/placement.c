#include "model/placement/placement.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/machines/compatibility.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/protected_network.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/default_owner.h"
#include "model/placement/fault_domain.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/placement/volume_balancer.h"
#include "model/resources/resource.h"

uint32_t placement_preferred(const struct group *group, uint32_t n) {
  if (n >= NODES_MAX)
    return CLUSTER_NONE;
  uint32_t entry = (group->preferred[n / 8] >> (8 * (n % 8))) & 0xFF;
  return entry == 0 ? CLUSTER_NONE : entry - 1;
}

uint32_t placement_rank(const struct group *group, uint32_t node) {
  for (uint32_t n = 0; placement_preferred(group, n) != CLUSTER_NONE; n++)
    if (placement_preferred(group, n) == node)
      return n;
  return NODES_MAX;
}

static uint64_t possible_owners(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint64_t nodes = UINT64_MAX;
  for (uint32_t i = 0; i < group->resource_count; i++)
    nodes &= cluster_resource(cluster, group->resources[i])->possible_owners;
  return nodes;
}

bool placement_possible(const struct cluster *cluster, uint32_t index, uint32_t node) {
  assert(node < NODES_MAX);
  return ((possible_owners(cluster, index) >> node) & 1) != 0;
}

bool placement_comes(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource->goal == GOAL_ONLINE &&
        resource_provider_of(resource->type) != PROVIDER_CONFIGURATION)
      return true;
  }
  return false;
}

/* docs/fidelity.md row "anti-affinity-hosting" */
uint64_t placement_hosts(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = group_machine(cluster, index);
  if (group->deleted ||
      (!placement_comes(cluster, index) && group_move_runs_nothing(cluster, index)))
    return 0;
  uint64_t nodes = UINT64_C(1) << group->owner;
  if (group->moving_to != CLUSTER_NONE)
    nodes |= UINT64_C(1) << group->moving_to;
  if (machine != CLUSTER_NONE && group_migrates(cluster, index))
    nodes |= UINT64_C(1) << cluster_vm(cluster, machine)->migration.destination;
  return nodes;
}

/* How good a node is; a greater number in the first field that differs is better. */
struct rating {
  uint32_t class; /* 0: it cannot be this one */
  uint32_t order; /* among equals of a class */
  uint32_t near;  /* the same site, a preferred one (PLC-014) */
  uint32_t load;  /* the smaller the better */
};

uint32_t placement_list_place(const struct group *group, uint32_t node) {
  uint32_t rank = placement_rank(group, node);
  return rank < NODES_MAX ? rank : NODES_MAX + node;
}

/* How far behind the owner in the node list, wrapping round (PLC-002). */
static uint32_t steps_behind(const struct group *group, uint32_t node) {
  uint32_t mine = placement_list_place(group, group->owner),
           place = placement_list_place(group, node);
  return place > mine ? place - mine : place + 2 * NODES_MAX - mine;
}

/* From the best: nodes that are Up and hold the machine's memory, those where nothing runs that it
 * is kept apart from (PLC-007); the others of these; those that have promised the memory to other
 * VMs; nodes that are Up, where it lacks memory; those whose hardware does not suit it.  After a
 * node failure, because a group has an owner that is there: one where it may not come online
 * (PLC-008), a paused one, where it stays offline (PLC-012), and at last one that is no possible
 * owner.  A move prefers nodes with a free migration slot. */
enum {
  NOWHERE,
  NOT_POSSIBLE,
  PAUSED,
  FORBIDDEN,
  INCOMPATIBLE,
  TOO_SMALL = INCOMPATIBLE + 2,
  PROMISED = TOO_SMALL + 2,
  TOGETHER = PROMISED + 2,
  APART = TOGETHER + 2
};

/* What is looked at once for all nodes. */
struct wish {
  uint32_t group;
  enum placement_cause cause;
  uint32_t awaited; /* the node that it waited for while the cluster started, or CLUSTER_NONE */
  uint64_t memory;  /* bytes */
  const struct vm *counted;              /* the VM, if promised memory counts; else NULL */
  uint64_t possible, avoided, forbidden; /* bit per node */
  const uint32_t *volumes; /* per node, for a Cluster Shared Volume that is balanced; else NULL */
};

static bool is_move(enum placement_cause cause) {
  return cause == PLACEMENT_MOVE || cause == PLACEMENT_RECONNECT;
}

static uint32_t slot_bonus(const struct cluster *cluster, enum placement_cause cause,
                           uint32_t node) {
  return is_move(cause) && vm_migration_slot_free(cluster, node) ? 1u : 0u;
}

static bool has_network(const struct cluster *cluster, uint32_t group, uint32_t node) {
  uint32_t machine = group_machine(cluster, group);
  return machine == CLUSTER_NONE ||
         !protected_network_forbids(cluster, cluster_vm(cluster, machine), node);
}

static uint32_t class_of(const struct cluster *cluster, const struct wish *wish, uint32_t node) {
  enum node_state state = cluster_node(cluster, node)->state;
  bool after_failure = wish->cause == PLACEMENT_NODE_FAILURE;
  bool avoided = ((wish->avoided >> node) & 1) != 0;
  if (state != NODE_UP && (state != NODE_PAUSED || !after_failure))
    return NOWHERE;
  if (wish->cause == PLACEMENT_RECONNECT && !has_network(cluster, wish->group, node))
    return NOWHERE;
  if (((wish->possible >> node) & 1) == 0)
    return after_failure ? NOT_POSSIBLE : NOWHERE;
  if (state == NODE_PAUSED)
    return PAUSED;
  if (((wish->forbidden >> node) & 1) != 0)
    return after_failure ? FORBIDDEN : NOWHERE;
  uint64_t free = host_usage_free_memory(cluster, node);
  bool fails = free < wish->memory || (cluster->adapters > 0 && wish->cause == PLACEMENT_MOVE &&
                                       !has_network(cluster, wish->group, node));
  uint32_t class = fails ? TOO_SMALL : avoided ? TOGETHER : APART;
  if (!fails && free - wish->memory < cluster_host(cluster, node)->memory_promised &&
      wish->counted != NULL &&
      free - wish->memory < memory_promised_to_others(cluster, wish->counted, node))
    class = PROMISED;
  return class + slot_bonus(cluster, wish->cause, node);
}

static struct rating rate(const struct cluster *cluster, const struct wish *wish, uint32_t node) {
  const struct group *group = cluster_group(cluster, wish->group);
  const struct node *candidate = cluster_node(cluster, node);
  struct rating rating = {.class = class_of(cluster, wish, node)};
  if (wish->cause == PLACEMENT_RESOURCE_FAILURE) {
    rating.order = 4 * NODES_MAX - steps_behind(group, node);
  } else { /* PLC-003: the highest preferred owner; without them the fewest groups (PLC-005) */
    rating.order = node == wish->awaited ? NODES_MAX : NODES_MAX - placement_rank(group, node);
    rating.near = fault_domain_nearness(cluster, wish->group, node);
    rating.load =
        candidate->groups + (is_move(wish->cause) ? candidate->arriving - candidate->arrived : 0);
    if (wish->volumes != NULL) /* the fewest volumes, then the fewest groups */
      rating.load += wish->volumes[node] * cluster->count[OBJECT_GROUP];
  }
  return rating;
}

static bool better(struct rating a, struct rating b) {
  if (a.class != b.class)
    return a.class > b.class;
  if (a.order != b.order)
    return a.order > b.order;
  return a.near != b.near ? a.near > b.near : a.load < b.load;
}

static bool is_compatible(const struct cluster *cluster, uint32_t machine,
                          enum placement_cause cause, uint32_t node) {
  struct move_plan plan = {.vm = machine,
                           .destination = node,
                           .kind = compatibility_kind(cluster_vm(cluster, machine)),
                           .hardware_only = true};
  if (!is_move(cause) && plan.kind == MOVE_KIND_LIVE)
    plan.kind = cause == PLACEMENT_NODE_FAILURE ? MOVE_KIND_COLD : MOVE_KIND_SAVED;
  return compatibility_check(cluster, &plan) == 0;
}

static inline struct wish wish_of(const struct cluster *cluster, uint32_t index,
                                  enum placement_cause cause, bool avoids,
                                  uint32_t volumes[NODES_MAX]) {
  uint32_t machine = group_machine(cluster, index);
  struct wish wish = {.group = index,
                      .cause = cause,
                      .awaited = cluster_group(cluster, index)->cold
                                     ? default_owner_awaited(cluster, index)
                                     : CLUSTER_NONE,
                      .memory = machine == CLUSTER_NONE ? 0 : cluster_vm(cluster, machine)->memory,
                      .possible = possible_owners(cluster, index),
                      .avoided = avoids ? anti_affinity_nodes(cluster, index) : 0,
                      .forbidden = anti_affinity_forbidden(cluster, index)};
  if (machine != CLUSTER_NONE)
    wish.counted = cluster_vm(cluster, machine);
  if (machine == CLUSTER_NONE && volume_balancer_manages(cluster, index)) {
    volume_balancer_count(cluster, volumes);
    wish.volumes = volumes;
  }
  return wish;
}

/* Among equals the lowest ID. */
static uint32_t choose(const struct cluster *cluster, uint32_t index, enum placement_cause cause,
                       bool checks_hardware, bool avoids) {
  uint32_t best = CLUSTER_NONE, owner = cluster_group(cluster, index)->owner;
  uint32_t machine = group_machine(cluster, index), volumes[NODES_MAX];
  const struct wish wish = wish_of(cluster, index, cause, avoids, volumes);
  struct rating best_rating = {0};
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (node == owner && cause != PLACEMENT_NODE_FAILURE)
      continue;
    struct rating rating = rate(cluster, &wish, node);
    if (rating.class == NOWHERE || (best != CLUSTER_NONE && !better(rating, best_rating)))
      continue;
    /* The most expensive test comes last, so that few nodes need it. */
    if (checks_hardware && machine != CLUSTER_NONE && rating.class > INCOMPATIBLE &&
        !is_compatible(cluster, machine, cause, node)) {
      rating.class = INCOMPATIBLE + slot_bonus(cluster, cause, node);
      if (cause == PLACEMENT_RECONNECT || !better(rating, best_rating))
        continue;
    }
    best = node;
    best_rating = rating;
  }
  return best;
}

uint32_t placement_choose(const struct cluster *cluster, uint32_t index,
                          enum placement_cause cause) {
  if (cause == PLACEMENT_NODE_FAILURE && cold_start_nobody_left(cluster))
    return CLUSTER_NONE;
  return choose(cluster, index, cause, compatibility_matters(cluster), true);
}

enum placement_fit placement_fit(const struct cluster *cluster, uint32_t index,
                                 enum placement_cause cause, uint32_t node) {
  uint32_t machine = group_machine(cluster, index), volumes[NODES_MAX];
  if (node == CLUSTER_NONE)
    return PLACEMENT_UNFIT;
  const struct wish wish = wish_of(cluster, index, cause, false, volumes);
  uint32_t class = class_of(cluster, &wish, node);
  if (class < PROMISED || (machine != CLUSTER_NONE && compatibility_matters(cluster) &&
                           !is_compatible(cluster, machine, cause, node)))
    return PLACEMENT_UNFIT;
  return class < TOGETHER ? PLACEMENT_FITS_IF_FIRST : PLACEMENT_FITS;
}

bool placement_suits(const struct cluster *cluster, uint32_t index, uint32_t node, uint64_t freed) {
  uint32_t volumes[NODES_MAX];
  struct wish wish = wish_of(cluster, index, PLACEMENT_NODE_FAILURE, true, volumes);
  wish.memory -= freed < wish.memory ? freed : wish.memory;
  wish.counted = NULL;
  return class_of(cluster, &wish, node) >= APART;
}

uint32_t placement_confirm(const struct cluster *cluster, uint32_t index,
                           enum placement_cause cause, uint32_t node) {
  enum placement_fit fit = placement_fit(cluster, index, cause, node);
  if (fit == PLACEMENT_FITS)
    return node;
  uint32_t best = placement_choose(cluster, index, cause);
  return placement_fit(cluster, index, cause, best) > fit ? best : node;
}

uint64_t placement_failover_nodes(const struct cluster *cluster, uint32_t index) {
  uint32_t best = placement_choose(cluster, index, PLACEMENT_NODE_FAILURE);
  uint32_t machine = group_machine(cluster, index), volumes[NODES_MAX];
  if (best == CLUSTER_NONE)
    return 0;
  const struct wish wish = wish_of(cluster, index, PLACEMENT_NODE_FAILURE, true, volumes);
  const struct rating best_rating = rate(cluster, &wish, best);
  bool checks_hardware = machine != CLUSTER_NONE && compatibility_matters(cluster);
  uint64_t nodes = UINT64_C(1) << best;
  for (uint32_t node = best + 1; node < cluster->count[OBJECT_NODE]; node++)
    if (!better(best_rating, rate(cluster, &wish, node)) &&
        (!checks_hardware || is_compatible(cluster, machine, PLACEMENT_NODE_FAILURE, node)))
      nodes |= UINT64_C(1) << node;
  return nodes;
}

uint32_t placement_estimate_move(const struct cluster *cluster, uint32_t index) {
  /* Only an affinity rule can refuse a move to one of the chosen nodes and allow it to another. */
  return choose(cluster, index, PLACEMENT_MOVE, false, cluster_group(cluster, index)->rules != 0);
}
