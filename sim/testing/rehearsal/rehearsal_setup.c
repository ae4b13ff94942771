#include "sim/testing/rehearsal/rehearsal_setup.h"
#include "model/placement/host_usage.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/backends/backend.h"
#include "sim/planning/whatif/wording.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/world_line.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include <stdlib.h>
#include <string.h>

#define SETTLING_LINE     "advance 10min\n"
#define NO_LIVE_MIGRATION "The command live-migrates no VM."

enum { HOST_NAMES_MAX = 4, LAST_VOTE_NODES_MAX = 3 };

static uint64_t all_nodes(const struct cluster *cluster) {
  uint64_t nodes = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    nodes |= cluster_node(cluster, i)->state != NODE_NONE ? node_set_of(i) : 0;
  return nodes;
}

const char *rehearsal_examine(const struct world *world, struct text *warnings) {
  const struct cluster *cluster = world_view(world, 0);
  if (all_nodes(cluster) == 0)
    return "there is no cluster: expected New-Cluster";
  if (cluster->quorum_lost || node_set_members(cluster) == 0)
    return "the cluster does not run: expected one that has quorum";
  for (uint64_t left = all_nodes(cluster); left != 0; left &= left - 1)
    if (cluster_node(cluster, node_set_first(left))->state != NODE_UP)
      text_format(warnings, "warning: %s is not Up to begin with\n",
                  cluster_name(cluster, OBJECT_NODE, node_set_first(left)));
  if (cluster->witness != CLUSTER_NONE && !quorum_has_witness(cluster))
    text_add(warnings, "warning: the witness is not online to begin with\n");
  if (world_has_queued_faults(world))
    text_add(warnings, "warning: a fault is still to come, and what it does will be blamed on the "
                       "command\n");
  return NULL;
}

/* --- the runs: each writes its lines and its sentence, and returns false to be skipped --- */

static bool skip_because(struct rehearsal_setup *setup, const char *reason) {
  text_clear(&setup->sentence);
  text_add(&setup->sentence, reason);
  return false;
}

static bool plan_healthy(struct rehearsal_setup *setup, const struct cluster *cluster,
                         const struct rehearsal_judge *healthy) {
  (void)setup;
  (void)cluster;
  (void)healthy;
  return true;
}

static uint32_t largest_clustered_vm(const struct cluster *cluster, uint32_t node) {
  uint32_t largest = CLUSTER_NONE;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (vm->host == node && vm->state == VM_ENABLED && vm->group != CLUSTER_NONE &&
        (largest == CLUSTER_NONE || vm->memory > cluster_vm(cluster, largest)->memory))
      largest = i;
  }
  return largest;
}

/* Half of the VM's memory stays free, so that smaller VMs move and the drain fails only in part. */
static bool plan_full(struct rehearsal_setup *setup, const struct cluster *cluster,
                      const struct rehearsal_judge *healthy) {
  if (node_set_count(all_nodes(cluster)) == 1)
    return skip_because(setup, "There is only one node.");
  if (healthy->first_with_vms == CLUSTER_NONE) {
    uint64_t touched = healthy->touched & node_set_all(cluster);
    wording_hosts(&setup->sentence, cluster, touched, HOST_NAMES_MAX);
    text_format(&setup->sentence, " %s no clustered VM.",
                node_set_count(touched) > 1 ? "run" : "runs");
    return false;
  }
  uint32_t vm = largest_clustered_vm(cluster, healthy->first_with_vms);
  uint64_t others = all_nodes(cluster) & ~node_set_of(healthy->first_with_vms);
  assert(vm != CLUSTER_NONE);
  uint64_t left_free = cluster_vm(cluster, vm)->memory / 2;
  /* When an earlier node joins again, the load balancer would move VMs here and so make room. */
  uint64_t filled = healthy->first_with_vms == healthy->first_node ? others : all_nodes(cluster);
  for (uint64_t left = filled; left != 0; left &= left - 1) {
    uint32_t node = node_set_first(left);
    uint64_t room = host_usage_free_memory(cluster, node);
    if (room > left_free)
      text_format(
          &setup->lines, "fault memory %s taken=%s\n",
          AS_NAME(cluster_name(cluster, OBJECT_NODE, node)),
          wording_exact_size(cluster_host(cluster, node)->memory_taken + room - left_free).text);
  }
  wording_hosts(&setup->sentence, cluster, others, HOST_NAMES_MAX);
  text_format(&setup->sentence, " %s no room for %s.", node_set_count(others) > 1 ? "have" : "has",
              cluster_name(cluster, OBJECT_VM, vm));
  return true;
}

/* A disk witness is on the storage of the VMs, so only its resource may fail. */
static void lose_witness(const struct cluster *cluster, struct text *lines) {
  const char *name = cluster_name(cluster, OBJECT_RESOURCE, cluster->witness);
  if (cluster_resource(cluster, cluster->witness)->type == TYPE_PHYSICAL_DISK)
    text_format(lines, "provider %s fails=1000000\nfault resource %s fail\n", AS_NAME(name),
                AS_NAME(name));
  else
    text_add(lines, "fault witness * lost\n");
}

static bool plan_last_vote(struct rehearsal_setup *setup, const struct cluster *cluster,
                           const struct rehearsal_judge *healthy) {
  uint64_t members = node_set_members(cluster);
  uint32_t count = node_set_count(members), crashed = CLUSTER_NONE;
  /* A larger cluster is not on its last vote, but a script must still notice the missing node. */
  bool is_large = node_set_count(all_nodes(cluster)) > LAST_VOTE_NODES_MAX;
  bool has_witness = cluster->witness != CLUSTER_NONE && (!is_large || count < LAST_VOTE_NODES_MAX);
  if (count == 1 || (count == 2 && !has_witness))
    return skip_because(setup, "There is neither a witness nor a third node to lose.");
  for (uint64_t left = members; count >= LAST_VOTE_NODES_MAX && left != 0; left &= left - 1)
    crashed = node_set_first(left) != healthy->first_node ? node_set_first(left) : crashed;
  if (has_witness) {
    lose_witness(cluster, &setup->lines);
    text_add(&setup->sentence, "The witness is lost");
  }
  if (crashed != CLUSTER_NONE) {
    const char *name = cluster_name(cluster, OBJECT_NODE, crashed);
    text_format(&setup->lines, "fault host %s crash\n", AS_NAME(name));
    text_format(&setup->sentence, "%s%s is down", has_witness ? " and " : "", name);
  }
  text_add(&setup->lines, SETTLING_LINE);
  text_add(&setup->sentence, ".");
  return true;
}

static bool plan_stays_off(struct rehearsal_setup *setup, const struct cluster *cluster,
                           const struct rehearsal_judge *healthy) {
  if (healthy->first_restarted == CLUSTER_NONE)
    return skip_because(setup, "The command restarts no host.");
  uint32_t node = setup->aims_at_last ? healthy->last_returned : healthy->first_restarted;
  const char *name = cluster_name(cluster, OBJECT_NODE, node);
  if (!node_set_has(healthy->returned, node)) {
    text_format(&setup->sentence, "The command ends before %s is due back.", name);
    return false;
  }
  text_format(&setup->lines, "fault restart %s fails\n", AS_NAME(name));
  text_format(&setup->sentence, "%s does not come back.", name);
  return true;
}

/* On the built-in cluster, a drain then takes 20 minutes, and the repair after a restart 2 hours.
 * Many right scripts sleep for 5 s before they poll a host that restarts. It goes off just over 2 s
 * after its shutdown begins, so that must begin just under 3 s late. */
static bool plan_slow(struct rehearsal_setup *setup, const struct cluster *cluster,
                      const struct rehearsal_judge *healthy) {
  (void)healthy;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    text_format(&setup->lines, "fault network %s bandwidth=300Mbit\n",
                AS_NAME(cluster_name(cluster, OBJECT_NETWORK, i)));
  text_add(&setup->lines, "timing repair=2h install=90min host-shutdown=2999ms\n");
  text_add(&setup->sentence, "Drains, updates and repairs are slow.");
  return true;
}

static uint32_t aimed_vm(const struct rehearsal_setup *setup, const struct rehearsal_judge *healthy,
                         uint32_t *source) {
  return setup->aims_at_last ? rehearsal_moves_last_target(healthy, source)
                             : rehearsal_moves_target(healthy, source);
}

/* The code is that of a logon failure, which no check before the migration can foresee. */
static bool plan_stuck(struct rehearsal_setup *setup, const struct cluster *cluster,
                       const struct rehearsal_judge *healthy) {
  uint32_t index = aimed_vm(setup, healthy, NULL);
  if (index == CLUSTER_NONE)
    return skip_because(setup, NO_LIVE_MIGRATION);
  const char *name = cluster_name(cluster, OBJECT_VM, index);
  text_format(&setup->lines, "fault migration %s fails=0x80070569\n", AS_NAME(name));
  text_format(&setup->sentence, "Every live migration of %s fails.", name);
  return true;
}

/* The host stays on, because the command may run on it. */
static bool plan_source_lost(struct rehearsal_setup *setup, const struct cluster *cluster,
                             const struct rehearsal_judge *healthy) {
  uint32_t node = 0;
  uint32_t index = aimed_vm(setup, healthy, &node);
  if (index == CLUSTER_NONE)
    return skip_because(setup, NO_LIVE_MIGRATION);
  const char *name = cluster_name(cluster, OBJECT_VM, index);
  const char *source = cluster_name(cluster, OBJECT_NODE, node);
  if (cluster_vm(cluster, index)->group == CLUSTER_NONE) {
    text_format(&setup->sentence, "%s is not clustered, so it needs no Cluster service.", name);
    return false;
  }
  text_format(&setup->lines, "fault service %s crash when %s enters data transfer\n",
              AS_NAME(source), AS_NAME(name));
  text_format(&setup->sentence,
              "The Cluster service of %s crashes while %s is copied.\n"
              "The run shows what a program on another computer sees.",
              source, name);
  return true;
}

static const struct {
  const char *name;
  bool (*plan)(struct rehearsal_setup *setup, const struct cluster *cluster,
               const struct rehearsal_judge *healthy);
  bool is_for_nodes, is_for_movers;
} run_table[REHEARSAL_RUN_COUNT] = {
    [REHEARSAL_HEALTHY] = {"healthy", plan_healthy, true, true},
    [REHEARSAL_FULL] = {"full", plan_full, true, false},
    [REHEARSAL_STUCK] = {"stuck", plan_stuck, true, true},
    [REHEARSAL_LAST_VOTE] = {"last-vote", plan_last_vote, true, false},
    [REHEARSAL_STAYS_OFF] = {"stays-off", plan_stays_off, true, false},
    [REHEARSAL_SLOW] = {"slow", plan_slow, true, false},
    [REHEARSAL_SOURCE_LOST] = {"source-lost", plan_source_lost, false, true},
    [REHEARSAL_OWN] = {"own", NULL, true, true}};

bool rehearsal_run_applies(enum rehearsal_run run, const struct rehearsal_judge *healthy) {
  assert(run < REHEARSAL_RUN_COUNT);
  if (run == REHEARSAL_SLOW && healthy->script.node == CLUSTER_NONE)
    return false; /* other programs would sleep through its hours in real time */
  return rehearsal_is_mover(healthy) ? run_table[run].is_for_movers : run_table[run].is_for_nodes;
}

const char *rehearsal_run_name(enum rehearsal_run run) {
  assert(run < REHEARSAL_RUN_COUNT);
  return run_table[run].name;
}

/* --- carrying a plan out --- */

static bool run_setup_lines(struct rehearsal_setup *setup, size_t from) {
  struct backend backend = sim_backend_open(setup->world); /* cmdlets call ClusAPI */
  struct text line = {0};
  bool ok = true;
  for (const char *at = text_get(&setup->lines) + from; ok && *at != '\0'; at += line.used + 1) {
    struct world_line answer = {0};
    text_clear(&line);
    text_add_n(&line, at, strcspn(at, "\n"));
    if (!line.failed)
      world_line_run(setup->world, text_get(&line), &answer);
    ok = world_line_succeeded(&answer);
    if (!ok) {
      text_clear(&setup->sentence);
      text_format(&setup->sentence, "The set-up '%s' is not possible: %s", text_get(&line),
                  answer.ok ? text_get(&answer.output) : answer.error);
    }
    world_line_free(&answer);
  }
  text_free(&line);
  sim_backend_close(&backend);
  return ok;
}

/* If the set-up has done harm, a later outage could not be blamed on the command. */
static bool is_harmless(struct rehearsal_setup *setup, const struct cluster *before) {
  const struct cluster *after = world_view(setup->world, 0);
  if (after->quorum_lost) {
    text_add(&setup->sentence, " That alone costs quorum.");
    return false;
  }
  for (uint32_t i = 0; i < before->count[OBJECT_VM]; i++)
    if (cluster_vm(before, i)->state == VM_ENABLED && cluster_vm(before, i)->executing != 0 &&
        cluster_vm(before, i)->group != CLUSTER_NONE && cluster_vm(after, i)->state != VM_ENABLED) {
      text_format(&setup->sentence, " That alone leaves %s down.",
                  cluster_name(after, OBJECT_VM, i));
      return false;
    }
  return true;
}

/* A scenario may end while its roles start. */
static bool settle(struct rehearsal_setup *setup) {
  uint32_t busy = 0;
  if (!world_is_quiet(setup->world, &busy))
    text_add(&setup->lines, SETTLING_LINE);
  return run_setup_lines(setup, 0);
}

static bool end_set_up(struct rehearsal_setup *setup, bool is_possible) {
  if (!is_possible) {
    world_destroy(setup->world);
    setup->world = NULL;
  }
  return !setup->lines.failed && !setup->sentence.failed;
}

static bool carry_out_plan(struct rehearsal_setup *setup, enum rehearsal_run run,
                           const struct world *base, const struct rehearsal_judge *healthy) {
  setup->world = world_copy(base);
  if (setup->world == NULL)
    return false;
  if (!settle(setup))
    return end_set_up(setup, false);
  size_t settled = setup->lines.used;
  return end_set_up(setup, run_table[run].plan(setup, world_view(setup->world, 0), healthy) &&
                               run_setup_lines(setup, settled) &&
                               (healthy == NULL || is_harmless(setup, world_view(base, 0))));
}

bool rehearsal_set_up(struct rehearsal_setup *setup, enum rehearsal_run run,
                      const struct world *base, const struct rehearsal_judge *healthy) {
  assert((run == REHEARSAL_HEALTHY) == (healthy == NULL) && run != REHEARSAL_OWN);
  *setup = (struct rehearsal_setup){0};
  if (healthy != NULL && healthy->touched == 0 &&
      !(rehearsal_is_mover(healthy) && rehearsal_run_applies(run, healthy)))
    return end_set_up(setup,
                      skip_because(setup, "The command pauses, stops and restarts no node."));
  if (healthy != NULL && !rehearsal_run_applies(run, healthy))
    return end_set_up(
        setup, skip_because(setup, run == REHEARSAL_SLOW
                                       ? "This run is for a PowerShell script."
                                       : "This run is for a command that only migrates VMs."));
  return carry_out_plan(setup, run, base, healthy);
}

static bool has_last_target(enum rehearsal_run run, const struct rehearsal_judge *healthy) {
  if (run != REHEARSAL_STUCK && run != REHEARSAL_SOURCE_LOST)
    return run == REHEARSAL_STAYS_OFF && healthy->last_returned != CLUSTER_NONE;
  uint32_t vm = rehearsal_moves_last_target(healthy, NULL);
  return vm != CLUSTER_NONE && vm != rehearsal_moves_target(healthy, NULL);
}

bool rehearsal_set_up_last(struct rehearsal_setup *setup, enum rehearsal_run run,
                           const struct world *base, const struct rehearsal_judge *healthy) {
  *setup = (struct rehearsal_setup){.aims_at_last = true};
  return !has_last_target(run, healthy) || carry_out_plan(setup, run, base, healthy);
}

/* The cluster needs time to notice a fault, but one that is still to come must not be used up. */
bool rehearsal_set_up_own(struct rehearsal_setup *setup, const struct world *base,
                          const char *lines) {
  *setup = (struct rehearsal_setup){.world = world_copy(base)};
  if (setup->world == NULL)
    return false;
  if (!settle(setup))
    return end_set_up(setup, false);
  size_t done = setup->lines.used;
  text_add(&setup->lines, lines);
  for (const char *at = lines; *at != '\0'; at += strcspn(at, "\n") + 1)
    text_format(&setup->sentence, "%s%.*s", at == lines ? "After '" : "', '",
                (int)strcspn(at, "\n"), at);
  text_add(&setup->sentence, "':");
  if (!run_setup_lines(setup, done))
    return end_set_up(setup, false);
  done = setup->lines.used;
  if (world_room_for_faults(setup->world) == world_room_for_faults(base))
    text_add(&setup->lines, SETTLING_LINE);
  return end_set_up(setup, run_setup_lines(setup, done) && is_harmless(setup, world_view(base, 0)));
}

void rehearsal_setup_free(struct rehearsal_setup *setup) {
  world_destroy(setup->world);
  text_free(&setup->lines);
  text_free(&setup->sentence);
}
