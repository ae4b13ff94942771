/* Measurements of sim/training/dashboard, in processor time. */
#include "model/nodes/node_drain.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/dashboard.h"
#include "tools/command/bench/bench.h"
#include "tools/command/bench/bench_world.h"
#include "tools/command/subcommands.h"

#define HOUR UINT64_C(3600000000)

static struct world *new_world(uint32_t hosts, uint32_t vms) {
  return bench_world(hosts, bench_duration() < 0.1 ? vms / 10 : vms); /* --quick */
}

static void begin_drain(struct world *world) {
  (void)world_happens(world, &(struct event){.kind = EVENT_DRAIN_NODE,
                                             .argument = CLUSTER_NONE,
                                             .value = PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR});
}

static void print_lines(const struct cluster *cluster, struct text *text) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    text_format(text, "%s %s %u %llu\n", cluster_name(cluster, OBJECT_VM, i),
                cluster_name(cluster, OBJECT_NODE, vm->host), (unsigned)vm->state,
                (unsigned long long)vm->memory);
  }
}

/* Without a dashboard it prints lines.  Returns calls per second, or 0 if memory runs out. */
static double rate_of_reading(struct dashboard *dashboard, const struct world *world) {
  const struct dashboard_query query = {
      .inspect_kind = "role", .inspect_name = cluster_name(world_cluster(world), OBJECT_VM, 0)};
  struct text text = {0};
  double began = bench_processor_time(), seconds = 0, count = 0;
  do {
    text_clear(&text);
    if (dashboard != NULL)
      dashboard_write(dashboard, world, &query, &text);
    else
      print_lines(world_cluster(world), &text);
    count++;
    seconds = bench_processor_time() - began;
  } while (seconds < bench_duration() && !text.failed);
  bool failed = text.failed;
  text_free(&text);
  return failed ? 0 : count / seconds;
}

/* A first snapshot, which has a mark for every object, during a drain and with a role selected. */
bool bench_snapshots(uint32_t hosts, uint32_t vms, struct bench_sample *sample) {
  struct world *world = new_world(hosts, vms);
  struct dashboard *dashboard = dashboard_new();
  if (world != NULL && dashboard != NULL) {
    begin_drain(world);
    dashboard_watch(dashboard, world);
    sample->yardstick = rate_of_reading(NULL, world);
    sample->value = rate_of_reading(dashboard, world);
  }
  bool done = world != NULL && dashboard != NULL && sample->value > 0;
  world_destroy(world);
  dashboard_free(dashboard);
  if (!done)
    (void)complain("bench: out of memory");
  return done;
}

static double rate_of_drains(struct world *world) {
  double began = bench_processor_time(), seconds = 0, count = 0;
  do {
    begin_drain(world);
    (void)world_run(world, world_now(world) + HOUR, NULL, NULL);
    (void)world_happens(
        world, &(struct event){.kind = EVENT_RESUME_NODE, .value = RESUME_FAILBACK_IMMEDIATELY});
    (void)world_run(world, world_now(world) + HOUR, NULL, NULL);
    count++;
    seconds = bench_processor_time() - began;
  } while (seconds < bench_duration());
  return count / seconds;
}

bool bench_recording(uint32_t hosts, uint32_t vms, struct bench_sample *sample) {
  struct world *world = new_world(hosts, vms);
  struct dashboard *dashboard = dashboard_new();
  bool done = world != NULL && dashboard != NULL;
  if (done) {
    sample->yardstick = rate_of_drains(world);
    dashboard_watch(dashboard, world);
    sample->value = rate_of_drains(world);
  } else {
    (void)complain("bench: out of memory");
  }
  world_destroy(world);
  dashboard_free(dashboard);
  return done;
}
