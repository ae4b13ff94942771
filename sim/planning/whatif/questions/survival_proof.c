/* A VM stays down only if the other lost VMs block every host that has memory for it now.  To block
 * a host, they must take more than its free memory minus the VM's.  The proof shows for each VM
 * that the others are too small or too few for that.  For the largest VM these are the two tests of
 * SCVMM's cluster reserve (Microsoft KB 3023928).  If they fail and there are few VMs, a search
 * tries every way to block the hosts. */
#include "sim/planning/whatif/questions/survival_proof.h"
#include "model/state/node_set.h"

enum { PROVED_ROLES_MAX = 24, SEARCH_STEPS_MAX = 20000 };

/* The roles that have not been placed. */
struct demand {
  uint64_t bytes, largest;
  size_t count;
  uint64_t crowded; /* hosts that could reach the limit of running VMs */
  bool has_ties;
};

static struct demand demand_of(const struct failover *failover, const bool *placed) {
  struct demand demand = {0};
  for (size_t i = 0; i < failover->count; i++) {
    const struct lost_role *role = &failover->roles[i];
    if (role->takes == 0 || (placed != NULL && placed[i]))
      continue;
    demand.bytes += role->takes;
    demand.largest = role->takes > demand.largest ? role->takes : demand.largest;
    demand.count++;
    demand.has_ties = demand.has_ties || role->tied;
  }
  for (uint32_t node = 0; node < failover->cluster->count[OBJECT_NODE]; node++)
    if (cluster_host(failover->cluster, node)->machines + failover->count > VMS_PER_NODE_MAX)
      demand.crowded |= node_set_of(node);
  return demand;
}

static bool is_safe_by_sums(const struct lost_role *vm, const struct demand *demand,
                            const uint64_t free[NODES_MAX]) {
  uint64_t bytes = 0, count = 0; /* the least that blocks the hosts so far */
  assert(demand->largest > 0);   /* the VM itself is part of the demand */
  for (uint64_t rest = vm->allowed & ~demand->crowded; rest != 0; rest &= rest - 1) {
    if (free[node_set_first(rest)] < vm->needs)
      continue;
    uint64_t spare = free[node_set_first(rest)] - vm->needs;
    bytes += spare + 1;
    count += spare / demand->largest + 1;
    if (bytes > demand->bytes - vm->takes || count >= demand->count)
      return true;
  }
  return false;
}

bool survival_proof_holds_for_rest(const struct failover *failover, const bool *placed,
                                   const uint64_t free[NODES_MAX]) {
  const struct demand demand = demand_of(failover, placed);
  for (size_t i = 0; i < failover->count; i++)
    if (!placed[i] && failover->roles[i].must_run &&
        (demand.has_ties || !is_safe_by_sums(&failover->roles[i], &demand, free)))
      return false;
  return true;
}

/* --- the search --- */

struct blocking {
  const struct failover *failover;
  const struct lost_role *vm;
  uint64_t needed[NODES_MAX], taken[NODES_MAX]; /* by the VMs that were put on each host */
  unsigned steps;
};

static uint64_t bytes_to_block(const struct blocking *blocking, uint32_t node) {
  uint64_t least = blocking->failover->free[node] - blocking->vm->needs + 1;
  return least > blocking->taken[node] ? least - blocking->taken[node] : 0;
}

/* Whether the first `count` roles, which take `bytes`, may block the hosts that are still `open`.
 * The answer is also true if the search takes too long. */
/* NOLINTNEXTLINE(misc-no-recursion): at most PROVED_ROLES_MAX deep */
static bool may_block(struct blocking *blocking, size_t count, uint64_t bytes, uint64_t open) {
  uint64_t least = 0;
  if (open == 0 || ++blocking->steps > SEARCH_STEPS_MAX)
    return true;
  for (uint64_t rest = open; rest != 0; rest &= rest - 1)
    least += bytes_to_block(blocking, node_set_first(rest));
  if (least > bytes || node_set_count(open) > count)
    return false;
  const struct lost_role *role = &blocking->failover->roles[count - 1];
  if (role == blocking->vm || role->takes == 0)
    return may_block(blocking, count - 1, bytes, open);
  for (uint64_t rest = open & role->allowed; rest != 0; rest &= rest - 1) {
    uint32_t node = node_set_first(rest);
    if (blocking->needed[node] + role->needs > blocking->failover->free[node])
      continue;
    blocking->needed[node] += role->needs;
    blocking->taken[node] += role->takes;
    bool blocks = may_block(blocking, count - 1, bytes - role->takes,
                            bytes_to_block(blocking, node) == 0 ? open & ~node_set_of(node) : open);
    blocking->needed[node] -= role->needs;
    blocking->taken[node] -= role->takes;
    if (blocks)
      return true;
  }
  return may_block(blocking, count - 1, bytes - role->takes, open);
}

static bool is_safe_by_search(const struct failover *failover, const struct lost_role *vm,
                              const struct demand *demand) {
  struct blocking blocking = {.failover = failover, .vm = vm};
  uint64_t open = 0;
  for (uint64_t rest = vm->allowed & ~demand->crowded; rest != 0; rest &= rest - 1)
    if (failover->free[node_set_first(rest)] >= vm->needs)
      open |= node_set_of(node_set_first(rest));
  return failover->count <= PROVED_ROLES_MAX &&
         !may_block(&blocking, failover->count, demand->bytes - vm->takes, open);
}

/* For a VM that cannot choose: affinity sends it to one host, or its policy allows no second try.
 */
static bool is_safe_anywhere(const struct failover *failover, const struct lost_role *vm,
                             const struct demand *demand) {
  for (uint64_t rest = vm->allowed; rest != 0; rest &= rest - 1)
    if (failover->free[node_set_first(rest)] < demand->bytes)
      return false;
  return vm->allowed != 0 && (vm->allowed & demand->crowded) == 0;
}

bool survival_proof_holds(const struct failover *failover) {
  const struct demand demand = demand_of(failover, NULL);
  for (size_t i = failover->count; i-- > 0;) {
    const struct lost_role *vm = &failover->roles[i];
    if (!vm->must_run)
      continue;
    if (vm->tied || !vm->retries) {
      if (!is_safe_anywhere(failover, vm, &demand))
        return false;
    } else if (!is_safe_by_sums(vm, &demand, failover->free) &&
               !is_safe_by_search(failover, vm, &demand)) {
      return false;
    }
  }
  return true;
}
