#include "sim/planning/whatif/questions/failover_orders.h"
#include "model/groups/group.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/survival_proof.h"
#include <stdlib.h>
#include <string.h>

enum {
  FIXED_ORDERS = 8,
  SEARCHED_ROLES_MAX = 32,
  STEPS_IF_COMPLETE = 4000000, /* only a guard: 7 VMs have 5,040 orders */
  STEPS_OTHERWISE = 4000,
  SIMULATIONS_MAX = 32
};

struct ranked_role {
  uint64_t batch, key; /* the order is by these */
  size_t role;
};

struct search {
  struct failover_orders *orders;
  const struct failover *failover;
  bool surviving; /* what is wanted */
  struct sandbox *sandbox;
  const struct world *ready;
  struct loss *loss;
  uint64_t free[NODES_MAX];
  uint64_t drain_targets;  /* the nodes that take VMs; 0 unless it is a drain */
  long steps, simulations; /* that are left */
  size_t simulated;        /* the length of the last order that was simulated */
};

bool failover_orders_open(struct failover_orders *orders, const struct failover *failover) {
  const struct cluster *cluster = failover->cluster;
  size_t size = model_size(&cluster->limits), roles = failover->all_count + 1;
  *orders = (struct failover_orders){.memory = malloc(size),
                                     .placed = calloc(roles, sizeof *orders->placed),
                                     .ranked = calloc(roles, sizeof *orders->ranked),
                                     .order.steps = calloc(roles, sizeof *orders->order.steps)};
  if (orders->memory == NULL || orders->placed == NULL || orders->ranked == NULL ||
      orders->order.steps == NULL)
    return false;
  orders->scratch = model_init_sparse(
      orders->memory, size,
      &(struct cluster_settings){.limits = cluster->limits, .level = cluster->level});
  cluster_copy(orders->scratch, cluster);
  return true;
}

void failover_orders_close(struct failover_orders *orders) {
  free(orders->memory);
  free(orders->placed);
  free(orders->ranked);
  free(orders->order.steps);
}

/* --- the copy of the cluster: only what the rule of placement reads is kept up to date --- */

static void set_lost(const struct search *search, bool lost) {
  const struct failover *failover = search->failover;
  struct cluster *scratch = search->orders->scratch;
  for (uint64_t rest = failover->lost; rest != 0; rest &= rest - 1)
    cluster_node(scratch, node_set_first(rest))->state =
        lost ? NODE_DOWN : cluster_node(failover->cluster, node_set_first(rest))->state;
  for (size_t i = 0; i < failover->count; i++)
    if (failover->roles[i].needs > 0)
      cluster_vm(scratch, failover->roles[i].vm)->memory = failover->roles[i].needs;
}

static void place(struct search *search, size_t index, uint32_t node) {
  const struct lost_role *role = &search->failover->roles[index];
  struct failover_orders *orders = search->orders;
  struct host *host = cluster_host(orders->scratch, node);
  cluster_group(orders->scratch, role->group)->owner = node;
  cluster_node(orders->scratch, node)->groups++;
  orders->placed[index] = true;
  search->sandbox->work++;
  if (role->needs == 0)
    return;
  host->memory_used += role->needs;
  host->machines++;
  search->free[node] = host_usage_free_memory(orders->scratch, node);
  orders->order.steps[orders->order.count++] = (struct failover_step){role->vm, node};
}

static void take_back(struct search *search, size_t index) {
  const struct lost_role *role = &search->failover->roles[index];
  struct failover_orders *orders = search->orders;
  uint32_t node = cluster_group(orders->scratch, role->group)->owner;
  struct host *host = cluster_host(orders->scratch, node);
  cluster_group(orders->scratch, role->group)->owner = role->host;
  cluster_node(orders->scratch, node)->groups--;
  orders->placed[index] = false;
  if (role->needs == 0)
    return;
  host->memory_used -= role->needs;
  host->machines--;
  search->free[node] = host_usage_free_memory(orders->scratch, node);
  orders->order.count--;
}

/* The rule for a failover also serves for a drain, once it cannot see the nodes to which the VM
 * could only restart. */
static uint64_t best_nodes(const struct search *search, const struct lost_role *role) {
  const struct failover *failover = search->failover;
  struct cluster *scratch = search->orders->scratch;
  uint64_t hidden = role->needs > 0 && !role->tied ? search->drain_targets & ~role->allowed : 0;
  for (uint64_t rest = hidden; rest != 0; rest &= rest - 1)
    cluster_node(scratch, node_set_first(rest))->state = NODE_DOWN;
  uint64_t nodes = placement_failover_nodes(scratch, role->group);
  for (uint64_t rest = hidden; rest != 0; rest &= rest - 1)
    cluster_node(scratch, node_set_first(rest))->state =
        cluster_node(failover->cluster, node_set_first(rest))->state;
  return nodes;
}

/* The nodes that the model may choose for a role, or 0 if the VM would not start there. */
static uint64_t destinations(const struct search *search, const struct lost_role *role) {
  const struct cluster *scratch = search->orders->scratch;
  uint64_t nodes = best_nodes(search, role);
  if (role->needs == 0 || nodes == 0)
    return nodes;
  nodes &=
      role->allowed & (role->tied ? ~anti_affinity_forbidden(scratch, role->group) : UINT64_MAX);
  return nodes != 0 && search->free[node_set_first(nodes)] >= role->needs ? nodes : 0;
}

/* --- the end of an order --- */

/* Returns the largest VM that no host has the memory for, or CLUSTER_NONE.  Free memory only
 * shrinks, unless a VM may stop others. */
static uint32_t vm_without_memory(const struct search *search) {
  const struct failover *failover = search->failover;
  for (size_t i = failover->count; i-- > 0 && !failover->may_preempt;) {
    const struct lost_role *role = &failover->roles[i];
    uint64_t rest = role->allowed;
    if (search->orders->placed[i] || !role->must_run)
      continue;
    while (rest != 0 && search->free[node_set_first(rest)] < role->needs)
      rest &= rest - 1;
    if (rest == 0)
      return role->vm;
  }
  return CLUSTER_NONE;
}

static bool has_vm_without_memory(const struct search *search) {
  return vm_without_memory(search) != CLUSTER_NONE;
}

/* A drain stops no VM to make room, so the free memory decides without a simulation. */
static bool conclude_drain(struct search *search, bool stuck) {
  search->simulated = search->orders->order.count;
  search->loss->largest = vm_without_memory(search);
  return search->surviving ? !stuck : search->loss->largest != CLUSTER_NONE;
}

/* The simulation has the last word: it also knows preemption, retries and load balancing. */
static bool conclude(struct search *search, bool stuck) {
  if (search->failover->is_drain)
    return conclude_drain(search, stuck);
  bool promising = stuck ? !search->surviving || search->failover->may_preempt : search->surviving;
  if (!promising || search->simulations-- <= 0)
    return false;
  search->simulated = search->orders->order.count;
  return loss_simulate_order(search->sandbox, search->ready, search->failover->lost,
                             &search->orders->order, search->loss) &&
         (search->loss->obstacle == OBSTACLE_NONE) == search->surviving;
}

/* --- a fixed set of orders --- */

static int by_rank(const void *left, const void *right) {
  const struct ranked_role *a = left, *b = right;
  if (a->batch != b->batch)
    return a->batch < b->batch ? -1 : 1;
  return a->key != b->key ? (a->key < b->key ? -1 : 1) : (a->role > b->role) - (a->role < b->role);
}

/* The smallest first; the largest first; that, but with the very largest last; and then the same
 * with the others in scrambled orders.  For survival the largest of those comes first instead. */
static uint64_t key_of(const struct search *search, size_t role, unsigned order) {
  size_t count = search->failover->count;
  if (order < 2)
    return order == 0 ? role : count - role;
  if (role + 1 == count)
    return search->surviving ? 0 : UINT64_MAX;
  uint64_t mixed = (role + 1) * UINT64_C(0x9E3779B97F4A7C15) * (2 * order + 1);
  return order == 2 ? count - role : (mixed ^ mixed >> 29) * UINT64_C(0xBF58476D1CE4E5B9) >> 1;
}

/* Roles that are not VMs fail over at once, without waiting for the end of the isolation.  A host's
 * turn follows from its largest role. */
static void rank_roles(const struct search *search, unsigned order) {
  const struct failover *failover = search->failover;
  uint64_t turn[NODES_MAX] = {0};
  for (size_t i = 0; i < failover->count; i++)
    turn[failover->roles[i].host] = search->surviving ? failover->count - i : i + 1;
  for (size_t i = 0; i < failover->count; i++) {
    const struct lost_role *role = &failover->roles[i];
    uint64_t batch = role->vm == CLUSTER_NONE ? 0 : turn[role->host] * PRIORITY_TIERS + role->tier;
    search->orders->ranked[i] = (struct ranked_role){batch, key_of(search, i, order), i};
  }
  qsort(search->orders->ranked, failover->count, sizeof *search->orders->ranked, by_rank);
}

/* As if the nodes were numbered by their free memory before the loss. */
static uint32_t first_by_memory(const struct failover *failover, uint64_t nodes, bool most) {
  uint32_t best = node_set_first(nodes);
  for (; nodes != 0; nodes &= nodes - 1) {
    uint64_t free = failover->free[node_set_first(nodes)];
    if (most ? free > failover->free[best] : free < failover->free[best])
      best = node_set_first(nodes);
  }
  return best;
}

static bool try_ranked(struct search *search, bool emptiest_first) {
  const struct failover *failover = search->failover;
  const struct ranked_role *ranked = search->orders->ranked;
  bool stuck = false;
  size_t done = 0;
  for (; done < failover->count && !stuck; done++) {
    const struct lost_role *role = &failover->roles[ranked[done].role];
    uint64_t nodes = destinations(search, role);
    if (nodes != 0)
      place(search, ranked[done].role, first_by_memory(failover, nodes, emptiest_first));
    stuck = nodes == 0 && role->must_run;
  }
  bool found = conclude(search, stuck);
  while (done-- > 0)
    if (search->orders->placed[ranked[done].role])
      take_back(search, ranked[done].role);
  return found;
}

/* --- every order --- */

/* What the choices so far have revealed about the numbers of the nodes. */
struct numbering {
  uint64_t lower[NODES_MAX]; /* the nodes that are known to have a lower ID */
};

static void number_first(struct numbering *numbering, uint32_t node, uint64_t among,
                         uint32_t node_count) {
  among &= ~node_set_of(node);
  for (uint32_t i = 0; among != 0 && i < node_count; i++)
    if (node_set_has(among, i) || (numbering->lower[i] & among) != 0)
      numbering->lower[i] |= numbering->lower[node] | node_set_of(node);
}

/* Of roles that are alike, one order is enough.  `previous` may be NULL. */
static bool must_precede(const struct lost_role *a, const struct lost_role *b,
                         const struct lost_role *previous) {
  if (a->vm == CLUSTER_NONE || b->vm == CLUSTER_NONE)
    return a->vm == CLUSTER_NONE && (b->vm != CLUSTER_NONE || a < b);
  if (a->host != b->host)
    return previous != NULL && previous->vm != CLUSTER_NONE && a->host == previous->host;
  return a->tier < b->tier || (a < b && failover_are_alike(a, b));
}

/* A point in the search. */
struct progress {
  uint32_t waiting; /* bit per role that has not had its turn */
  const struct lost_role *previous;
  struct numbering numbering;
  uint8_t retrying[SEARCHED_ROLES_MAX]; /* VMs that were sent to a full host, in that order */
  size_t retry_count;
};

static bool can_be_next(const struct search *search, const struct progress *at, size_t index) {
  const struct lost_role *roles = search->failover->roles;
  for (size_t i = 0; i < search->failover->count; i++)
    if (i != index && (at->waiting >> i & 1) != 0 &&
        must_precede(&roles[i], &roles[index], at->previous))
      return false;
  return (at->waiting >> index & 1) != 0;
}

static bool try_orders(struct search *search, const struct progress *at);

/* Returns false if the role cannot be sent to that one of its `nodes`, given the numbering. */
static bool advance(const struct search *search, const struct progress *at, size_t index,
                    uint32_t node, uint64_t nodes, struct progress *next) {
  *next = *at;
  next->waiting &= ~(UINT32_C(1) << index);
  next->previous = &search->failover->roles[index];
  if (nodes == 0)
    return true;
  number_first(&next->numbering, node, nodes, search->failover->cluster->count[OBJECT_NODE]);
  return (at->numbering.lower[node] & nodes) == 0;
}

/* The cluster can choose a node before the previous VM has taken its memory there.  If both do not
 * fit, the second one fails to start, and tries another node after all others have had their turn.
 */
/* NOLINTNEXTLINE(misc-no-recursion): at most twice SEARCHED_ROLES_MAX deep */
static bool try_full_node(struct search *search, const struct progress *at, size_t index) {
  const struct lost_role *role = &search->failover->roles[index], *previous = at->previous;
  struct cluster *scratch = search->orders->scratch;
  struct progress next;
  if (previous == NULL || previous->host != role->host || previous->tier != role->tier ||
      !role->retries || search->failover->is_drain)
    return false;
  uint32_t node = cluster_group(scratch, previous->group)->owner;
  if (node == previous->host || search->free[node] >= role->needs ||
      search->free[node] + previous->needs < role->needs)
    return false;
  cluster_host(scratch, node)->memory_used -= previous->needs;
  uint64_t nodes = placement_failover_nodes(scratch, role->group);
  cluster_host(scratch, node)->memory_used += previous->needs;
  if (!node_set_has(nodes, node) || !advance(search, at, index, node, nodes, &next))
    return false;
  next.retrying[next.retry_count++] = (uint8_t)index;
  cluster_node(scratch, node)->groups++;
  bool found = try_orders(search, &next);
  cluster_node(scratch, node)->groups--;
  return found;
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static bool try_next(struct search *search, const struct progress *at, size_t index) {
  const struct lost_role *role = &search->failover->roles[index];
  uint64_t nodes = destinations(search, role);
  struct progress next;
  bool found = false;
  if (nodes == 0)
    return role->must_run ? conclude(search, true)
                          : advance(search, at, index, 0, 0, &next) && try_orders(search, &next);
  for (uint64_t rest = nodes; rest != 0 && !found; rest &= rest - 1) {
    if (!advance(search, at, index, node_set_first(rest), nodes, &next))
      continue;
    place(search, index, node_set_first(rest));
    found = try_orders(search, &next);
    take_back(search, index);
  }
  return found || try_full_node(search, at, index);
}

/* A second try goes to the next node by number that has the memory, which can be any of them. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static bool try_again(struct search *search, const struct progress *at) {
  size_t index = at->retrying[0];
  const struct lost_role *role = &search->failover->roles[index];
  uint64_t nodes = role->allowed & ~anti_affinity_forbidden(search->orders->scratch, role->group);
  struct progress next = *at;
  bool found = false, fits = false;
  memmove(next.retrying, next.retrying + 1, --next.retry_count);
  for (; nodes != 0 && !found; nodes &= nodes - 1) {
    if (search->free[node_set_first(nodes)] < role->needs)
      continue;
    fits = true;
    place(search, index, node_set_first(nodes));
    found = try_orders(search, &next);
    take_back(search, index);
  }
  return fits ? found : conclude(search, true);
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static bool try_orders(struct search *search, const struct progress *at) {
  const struct failover *failover = search->failover;
  bool complete = at->waiting == 0 && at->retry_count == 0;
  if (search->steps-- <= 0 || search->simulations <= 0 || search->sandbox->failed)
    return false;
  if (complete || has_vm_without_memory(search))
    return conclude(search, !complete);
  if (!search->surviving &&
      survival_proof_holds_for_rest(failover, search->orders->placed, search->free))
    return false;
  if (at->waiting == 0)
    return try_again(search, at);
  for (size_t i = 0; i < failover->count; i++) {
    size_t index = search->surviving ? failover->count - 1 - i : i;
    if (can_be_next(search, at, index) && try_next(search, at, index))
      return true;
  }
  return false;
}

/* --- both --- */

static bool has_enough_memory(const struct failover *failover) {
  uint64_t needed = 0, free = 0;
  for (size_t i = 0; i < failover->count; i++)
    needed += failover->roles[i].must_run ? failover->roles[i].needs : 0;
  for (uint32_t node = 0; node < failover->cluster->count[OBJECT_NODE]; node++)
    free += failover->free[node];
  return needed <= free;
}

bool failover_orders_find(struct failover_orders *orders, const struct failover *failover,
                          bool surviving, struct sandbox *sandbox, const struct world *ready,
                          struct loss *loss) {
  struct search search = {
      orders, failover, surviving, sandbox, ready, loss, .simulations = SIMULATIONS_MAX};
  size_t vms = 0;
  bool found = false;
  memcpy(search.free, failover->free, sizeof search.free);
  orders->order.count = 0;
  if (failover->is_drain)
    search.drain_targets = capacity_open_nodes(failover->cluster) & ~failover->lost;
  if (failover->is_drain && has_vm_without_memory(&search)) /* no order makes a difference */
    return conclude_drain(&search, true);
  if (surviving &&
      (has_vm_without_memory(&search) || (!failover->may_preempt && !has_enough_memory(failover))))
    return false;
  for (size_t i = 0; i < failover->count; i++)
    vms += failover->roles[i].needs > 0;
  search.steps = vms <= FAILOVER_ORDERS_COMPLETE ? STEPS_IF_COMPLETE : STEPS_OTHERWISE;
  set_lost(&search, true);
  for (unsigned order = 0; order < FIXED_ORDERS && !found; order++) {
    rank_roles(&search, order);
    found = try_ranked(&search, true) || try_ranked(&search, false);
  }
  if (!found && failover->count <= SEARCHED_ROLES_MAX)
    found = try_orders(
        &search, &(struct progress){.waiting = (uint32_t)((UINT64_C(1) << failover->count) - 1)});
  set_lost(&search, false);
  orders->order.count = search.simulated;
  return found;
}
