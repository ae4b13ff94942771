/* Every scenario beside its twins: each copy is played round by round with the rates it had, and
 * the heartbeats of every host really tick.  What the engine worked out must be the same, to the
 * microsecond.  Usage: scenario_twins FILE.scn ... */
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/nodes/partition.h"
#include "model/placement/balancer.h"
#include "model/state/node_set.h"
#include "sim/engine/heartbeats.h"
#include "sim/requests/world_state.h"
#include "sim/scenario/scenario.h"
#include "tests/support/ticking_twin.h"
#include "tests/support/transfer_twin.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CHANGES = 4096, SECOND = 1000000 };

struct copy {
  bool runs;
  uint32_t count;
  struct rate_change changes[CHANGES];
};

struct twins {
  const char *file;
  struct world *world;
  struct copy *copies; /* one a virtual machine */
  uint64_t lost_at[NODES_MAX];
  bool stopped[NODES_MAX];
  bool silent;           /* members do not hear each other */
  uint64_t regroup_at;   /* and notice it then */
  bool looks_now, moved; /* this instant is a look of the balancer, and has moved something */
  bool unbalanced;       /* a look at the nodes would find something */
  uint64_t balance_at;   /* when that was so */
  size_t rounds, copies_compared, losses, looks, problems;
};

static void problem(struct twins *twins, const char *what, const char *name) {
  fprintf(stderr, "%s: at %.6f s: %s of %s is not its twin's\n", twins->file,
          (double)world_now(twins->world) / SECOND, what, name);
  twins->problems++;
}

/* --- round by round --- */

static void note_rate(struct twins *twins, uint32_t vm) {
  const struct transfer *transfer = &twins->world->engine->transfers[vm];
  struct copy *copy = &twins->copies[vm];
  bool copies = transfer->stage == TRANSFER_COPIES;
  if (!copies) {
    copy->runs = false;
    return;
  }
  if (!copy->runs)
    *copy = (struct copy){.runs = true};
  struct rate_change now = {.at = transfer->segment_at, .rate = transfer->rate};
  struct rate_change *last = copy->count > 0 ? &copy->changes[copy->count - 1] : NULL;
  if (last != NULL && last->at == now.at)
    *last = now;
  else if ((last == NULL || last->rate != now.rate) && copy->count < CHANGES)
    copy->changes[copy->count++] = now;
}

static void compare_copy(struct twins *twins, uint32_t vm) {
  const struct engine *engine = twins->world->engine;
  const struct transfer *transfer = &engine->transfers[vm];
  const struct copy *copy = &twins->copies[vm];
  struct transfer_twin twin =
      transfer_twin_play(&engine->guests[vm], transfer, copy->changes, copy->count);
  bool same = copy->runs && twin.rounds == transfer->round_count;
  for (uint32_t i = 0; same && i < twin.rounds; i++)
    same = twin.ended_at[i] == transfer->rounds[i].ended_at &&
           twin.bytes[i] == transfer->rounds[i].bytes;
  same = same && twin.bytes[twin.rounds] == transfer->rounds[twin.rounds].bytes;
  if (!same)
    problem(twins, "the copy", cluster_name(engine->cluster, OBJECT_VM, vm));
  twins->rounds += twin.rounds;
  twins->copies_compared++;
}

static void look(struct twins *twins) {
  const struct cluster *cluster = world_cluster(twins->world);
  for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++)
    note_rate(twins, vm);
}

/* --- heartbeats --- */

/* When the first of the others misses a node that they hear no more from now on. */
static uint64_t first_to_miss(const struct twins *twins, uint32_t node, uint64_t others,
                              uint64_t first) {
  const struct engine *engine = twins->world->engine;
  for (; others != 0; others &= others - 1) {
    struct heartbeats beats = heartbeats_between(engine, node, node_set_first(others));
    uint64_t at = ticking_twin_lost(engine->now, beats.interval, beats.threshold) +
                  engine->timings[TIMING_REGROUP];
    first = at < first ? at : first;
  }
  return first;
}

static uint64_t first_link_to_miss(const struct twins *twins, uint64_t members) {
  uint64_t first = TIME_NEVER;
  for (uint64_t left = members; left != 0; left &= left - 1) {
    uint32_t node = node_set_first(left);
    first = first_to_miss(twins, node, members & ~link_heard_by(world_cluster(twins->world), node),
                          first);
  }
  return first;
}

static void follow_nodes(struct twins *twins, const struct record *record) {
  uint32_t node = record->event->subject;
  const struct cluster *cluster = world_cluster(twins->world);
  uint64_t members = nodes_taking_part(cluster);
  if (cluster->heartbeats_missed && !twins->silent)
    twins->regroup_at = first_link_to_miss(twins, members);
  twins->silent = cluster->heartbeats_missed;
  switch (record->event->kind) {
  case EVENT_HOST_CRASHED:
  case EVENT_SERVICE_STOPPED:
  case EVENT_QUORUM_LOST:
  case EVENT_HANG_TIMED_OUT: /* a service that hangs on is heard on */
    if (twins->stopped[node] || cluster_host(cluster, node)->hung ||
        cluster_node(cluster, node)->state == NODE_DOWN ||
        cluster_node(cluster, node)->state == NODE_NONE)
      return;
    twins->stopped[node] = true;
    twins->lost_at[node] =
        first_to_miss(twins, node, members != 0 ? members : node_set_of(node), TIME_NEVER);
    if (record->event->kind == EVENT_QUORUM_LOST &&
        cluster->switches[SWITCH_VMS_WITHOUT_QUORUM] != 0)
      twins->lost_at[node] = record->at;
    return;
  case EVENT_NODE_JOINED: /* one that reaches nobody gives up */
    twins->stopped[node] = !node_answers(cluster, node);
    twins->lost_at[node] = record->at;
    return;
  case EVENT_HEARTBEATS_MISSED:
    if (cluster->arbitrates)
      twins->regroup_at += SECOND * partition_arbitration_delay(cluster);
    return;
  case EVENT_SIDE_LOST: /* its service ends when the others have missed it */
    twins->stopped[node] = true;
    twins->lost_at[node] = twins->regroup_at;
    return;
  case EVENT_NODE_LOST:
    if (!twins->stopped[node] || twins->lost_at[node] != record->at)
      problem(twins, "the loss", cluster_name(cluster, OBJECT_NODE, node));
    if (cluster_node(cluster, node)->awaits_arbitration) {
      twins->lost_at[node] += SECOND * partition_arbitration_delay(cluster);
      return;
    }
    twins->stopped[node] = false;
    twins->losses++;
    return;
  default:
    return;
  }
}

/* --- looks at the load of the nodes: one at every whole multiple of their time, until one has
 * moved nothing; then something else has to happen first --- */

static void follow_balance(struct twins *twins, const struct record *record) {
  const struct engine *engine = twins->world->engine;
  uint64_t every = engine->timings[TIMING_BALANCE];
  uint64_t next = (twins->balance_at / every + 1) * every;
  if (twins->unbalanced && next < record->at)
    problem(twins, "the balancer's look", "the nodes");
  if (!record->follow_up) {
    twins->looks_now = record->event->kind == EVENT_BALANCE_NODES;
    twins->moved = false;
  }
  twins->moved = twins->moved || record->effects->change_count > 0;
  if (twins->looks_now && !record->follow_up) {
    if (record->at % every != 0)
      problem(twins, "the balancer's time", "the nodes");
    twins->looks++;
  }
  twins->unbalanced = balancer_is_due(engine->cluster) && (!twins->looks_now || twins->moved);
  twins->balance_at = record->at;
}

static void on_record(void *context, const struct record *record) {
  struct twins *twins = context;
  if (!record->legal)
    return;
  if (record->event->kind == EVENT_CONVERGED)
    compare_copy(twins, record->event->subject);
  follow_nodes(twins, record);
  follow_balance(twins, record);
  look(twins);
}

/* The rate of a network changes beside the model, between two commands. */
static void on_command(void *context, uint64_t now, const char *command) {
  struct twins *twins = context;
  (void)now;
  (void)command;
  if (twins->world != NULL)
    look(twins);
}

static void on_world(void *context, struct world *world) {
  struct twins *twins = context;
  twins->world = world;
  twins->copies = calloc(world_cluster(world)->limits.vms, sizeof *twins->copies);
  world_watch(world, &(struct world_watcher){.context = twins, .on_record = on_record});
}

static bool play(const char *path, struct twins *total) {
  static const struct cluster_limits limits = {.nodes = 16,
                                               .networks = 4,
                                               .groups = 40,
                                               .resources = 160,
                                               .vms = 40,
                                               .properties = 64,
                                               .group_sets = 4,
                                               .affinity_rules = 8};
  struct scenario_file file;
  char error[512];
  struct twins twins = {.file = path};
  if (!scenario_file_read(path, &file, error, sizeof error)) {
    fprintf(stderr, "%s\n", error);
    return false;
  }
  struct scenario_options options = {
      .limits = &limits, .on_world = on_world, .on_command = on_command, .context = &twins};
  struct scenario_result result = scenario_run(path, &file, &options);
  bool ran = result.end == SCENARIO_AS_EXPECTED;
  if (!ran)
    fprintf(stderr, "%s: not as expected\n", path);
  scenario_result_free(&result);
  scenario_file_free(&file);
  free(twins.copies);
  total->rounds += twins.rounds;
  total->copies_compared += twins.copies_compared;
  total->losses += twins.losses;
  return ran && twins.problems == 0;
}

int main(int count, char **arguments) {
  struct twins total = {0};
  bool ok = count > 1;
  for (int i = 1; i < count; i++)
    ok = play(arguments[i], &total) && ok;
  printf("%d scenarios, %zu copies with %zu rounds, %zu lost nodes: %s\n", count - 1,
         total.copies_compared, total.rounds, total.losses, ok ? "the twins agree" : "they differ");
  return ok ? 0 : 1;
}
