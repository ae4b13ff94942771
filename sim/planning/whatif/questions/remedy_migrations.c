/* Searches for live migrations after which no VM is stranded.  A VM is stranded although the
 * cluster has enough memory if the free memory is spread over many hosts.  So each round tries to
 * gather it on one host, in several ways, and keeps the way that strands the least memory.  The
 * cluster's placement rules are not repeated here: the test of survival judges every attempt. */
#include "model/hardware/vm_memory.h"
#include "model/placement/host_usage.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/remedy.h"
#include "sim/scenario/language/quoting.h"

enum { MOVES_MAX = 32, TARGETS = 3, WORK_MAX = 8000000, BRIEF_WORK_MAX = 300000 };

struct plan {
  size_t count;
  struct {
    uint32_t vm, node;
  } moves[MOVES_MAX];
  uint64_t emptied; /* hosts that were given free memory, and must keep it */
  struct loss_survey survey;
};

struct migration_search {
  const struct remedy_case *problem;
  const struct cluster *cluster; /* before any move */
  uint64_t work_limit;
};

static bool is_over(const struct migration_search *search) {
  return search->problem->sandbox->failed || search->problem->sandbox->work > search->work_limit;
}

static void write_plan(const struct migration_search *search, const struct plan *plan,
                       struct text *text) {
  const struct cluster *cluster = search->cluster;
  for (size_t i = 0; i < plan->count; i++) {
    uint32_t group = cluster_vm(cluster, plan->moves[i].vm)->group;
    text_format(text, "Move-ClusterVirtualMachineRole -Name %s -Node %s -MigrationType Live\n",
                AS_NAME(cluster_name(cluster, OBJECT_GROUP, group)),
                AS_NAME(cluster_name(cluster, OBJECT_NODE, plan->moves[i].node)));
  }
}

static void judge_migrations(const struct migration_search *search, struct plan *plan,
                             uint64_t limit) {
  struct text commands = {0};
  write_plan(search, plan, &commands);
  if (commands.failed)
    (void)sandbox_fail(search->problem->sandbox, "out of memory");
  plan->survey = remedy_try(search->problem, text_get(&commands), limit);
  text_free(&commands);
}

/* --- freeing memory on one host --- */

static bool is_moved(const struct plan *plan, uint32_t vm) {
  for (size_t i = 0; i < plan->count; i++)
    if (plan->moves[i].vm == vm)
      return true;
  return false;
}

static void count_free(const struct migration_search *search, const struct plan *plan,
                       uint64_t free[NODES_MAX]) {
  const struct cluster *cluster = search->cluster;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    free[i] = capacity_takes_vms(cluster, i) ? host_usage_free_memory(cluster, i) : 0;
  for (size_t i = 0; i < plan->count; i++) {
    const struct vm *vm = cluster_vm(cluster, plan->moves[i].vm);
    free[vm->host] += vm->memory;
    free[plan->moves[i].node] -= vm->memory;
  }
}

/* The fullest host that can take the VM; one of `last_choice` only if there is no other. */
static uint32_t find_destination(const struct migration_search *search, const struct plan *plan,
                                 uint32_t vm, const uint64_t free[NODES_MAX],
                                 uint64_t last_choice) {
  const struct cluster *cluster = search->cluster;
  uint32_t best = CLUSTER_NONE;
  uint64_t least = UINT64_MAX;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    uint64_t rank = free[node] | (node_set_has(last_choice, node) ? UINT64_C(1) << 62 : 0);
    if (node_set_has(plan->emptied, node) || free[node] < cluster_vm(cluster, vm)->memory ||
        rank >= least)
      continue;
    unsigned obstacle = obstacle_at_node(cluster, vm, node, MOVE_KIND_LIVE);
    if (obstacle == OBSTACLE_NONE || obstacle == OBSTACLE_MEMORY) { /* `free` is more recent */
      best = node;
      least = rank;
    }
  }
  return best;
}

/* The smallest VM that frees `needed` at once, or else the largest. */
static bool is_better_size(uint64_t memory, uint64_t than, uint64_t needed) {
  return than < needed ? memory > than : memory >= needed && memory < than;
}

/* Adds moves that free `needed` bytes on `host`, or as much as possible.  Returns false if there is
 * no move. */
static bool free_memory(const struct migration_search *search, struct plan *plan, uint32_t host,
                        uint64_t needed, uint64_t lost) {
  const struct cluster *cluster = search->cluster;
  size_t before = plan->count;
  plan->emptied |= node_set_of(host);
  while (needed > 0 && plan->count < MOVES_MAX) {
    uint64_t free[NODES_MAX] = {0}, size = 0;
    count_free(search, plan, free);
    for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
      const struct vm *vm = cluster_vm(cluster, i);
      if (vm->host != host || !capacity_vm_runs(cluster, i) || is_moved(plan, i) ||
          !is_better_size(vm_memory_demanded(cluster, i), size, needed))
        continue;
      uint32_t node = find_destination(search, plan, i, free, lost);
      if (node == CLUSTER_NONE)
        continue;
      size = vm_memory_demanded(cluster, i);
      plan->moves[plan->count].vm = i;
      plan->moves[plan->count].node = node;
    }
    if (size == 0)
      break;
    plan->count++;
    needed -= size < needed ? size : needed;
  }
  return plan->count > before;
}

/* --- one round --- */

/* What the plan's first failing loss leaves behind. */
struct shortage {
  uint64_t needed;          /* by the largest stranded VM */
  uint64_t hosts;           /* that lack only memory for it */
  uint64_t free[NODES_MAX]; /* after the loss */
  uint64_t roles[NODES_MAX];
};

static bool measure_shortage(const struct migration_search *search, const struct plan *plan,
                             struct shortage *shortage) {
  struct sandbox *sandbox = search->problem->sandbox;
  struct text commands = {0};
  write_plan(search, plan, &commands);
  text_add(&commands, search->problem->preparation);
  struct world *ready = sandbox_derive(sandbox, search->problem->start, text_get(&commands));
  text_free(&commands);
  if (ready == NULL)
    return false;
  struct survival_test test;
  survival_open(&test, sandbox, ready);
  struct loss loss = survival_judge(&test, plan->survey.first.hosts);
  survival_close(&test);
  const struct cluster *after = world_cluster(sandbox->world);
  *shortage = (struct shortage){0};
  for (uint32_t i = 0; loss.stranded > 0 && i < after->count[OBJECT_NODE]; i++) {
    shortage->needed = cluster_vm(after, loss.largest)->memory;
    shortage->free[i] = host_usage_free_memory(after, i);
    shortage->roles[i] = cluster_node(world_cluster(ready), i)->groups;
    if (capacity_takes_vms(after, i) && shortage->free[i] < shortage->needed &&
        obstacle_at_node(after, loss.largest, i, MOVE_KIND_COLD) == OBSTACLE_MEMORY)
      shortage->hosts |= node_set_of(i);
  }
  world_destroy(ready);
  return shortage->hosts != 0;
}

static uint64_t highest(uint64_t hosts, const uint64_t value[NODES_MAX]) {
  uint64_t chosen = 0;
  for (int i = 0; i < TARGETS && hosts != 0; i++) {
    uint32_t best = node_set_first(hosts);
    for (uint64_t rest = hosts; rest != 0; rest &= rest - 1)
      best = value[node_set_first(rest)] > value[best] ? node_set_first(rest) : best;
    chosen |= node_set_of(best);
    hosts &= ~chosen;
  }
  return chosen;
}

static bool is_better(const struct plan *plan, const struct plan *than) {
  return plan->survey.stranded_memory != than->survey.stranded_memory
             ? plan->survey.stranded_memory < than->survey.stranded_memory
             : plan->count < than->count;
}

/* Extends the plan by the best attempt, even if that is no gain yet: a later round can build on it.
 * Hosts with many roles are tried because few other VMs fail over to them.  Returns false if
 * nothing can be moved. */
static bool extend_migrations(const struct migration_search *search, struct plan *plan) {
  struct shortage shortage;
  struct plan best = {.survey.stranded_memory = UINT64_MAX};
  if (!measure_shortage(search, plan, &shortage))
    return false;
  uint64_t lost = plan->survey.first.hosts;
  uint64_t targets = highest(shortage.hosts, shortage.free) |
                     highest(shortage.hosts, shortage.roles) | (shortage.hosts & plan->emptied);
  /* Moving the VMs of the lost hosts away in advance is the last resort. */
  for (int round = 0; round < 3 && best.survey.stranded_memory >= plan->survey.stranded_memory;
       round++)
    for (uint64_t rest = round < 2 ? targets : lost; rest != 0; rest &= rest - 1) {
      uint32_t host = node_set_first(rest);
      uint64_t needed = shortage.needed - (round == 0 ? shortage.free[host] : 0);
      struct plan attempt = *plan;
      if (is_over(search) || best.survey.stranded_memory == 0 ||
          !free_memory(search, &attempt, host, needed, lost))
        continue;
      judge_migrations(search, &attempt, best.survey.stranded_memory);
      best = is_better(&attempt, &best) ? attempt : best;
    }
  if (best.count > 0)
    *plan = best;
  return best.count > 0;
}

static void drop_needless_moves(const struct migration_search *search, struct plan *plan) {
  for (size_t i = plan->count; i-- > 0 && plan->count > 1 && !is_over(search);) {
    struct plan shorter = *plan;
    shorter.count--;
    for (size_t k = i; k < shorter.count; k++)
      shorter.moves[k] = shorter.moves[k + 1];
    judge_migrations(search, &shorter, 0);
    *plan = shorter.survey.failures == 0 ? shorter : *plan;
  }
}

size_t remedy_find_migrations(const struct remedy_case *problem, bool brief,
                              struct text *commands) {
  const struct migration_search search = {problem, world_cluster(problem->start),
                                          problem->sandbox->work +
                                              (brief ? BRIEF_WORK_MAX : WORK_MAX)};
  struct plan plan = {0};
  judge_migrations(&search, &plan, UINT64_MAX);
  while (plan.survey.failures > 0)
    if (is_over(&search) || plan.survey.failures == SIZE_MAX || plan.survey.first.hosts == 0 ||
        !extend_migrations(&search, &plan))
      return 0;
  drop_needless_moves(&search, &plan);
  write_plan(&search, &plan, commands);
  return plan.count;
}
