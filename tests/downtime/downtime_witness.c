/* Runs the lines of its input, and prints each change of a VM.  It calls no function of a judge of
 * downtime.  Times are in microseconds.
 *
 *   vm TIME NAME STATE BOOTING EXECUTING HOST_IS_POWERED A_START_IS_TRIED
 *   line TIME      after each line
 *   refused TIME   in place of that; nothing more is run */
#include "sim/requests/world.h"
#include "sim/scenario/commands/scenario_command.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { WITNESSED_VMS = 8, LINE_SIZE = 512 };

static char last_seen[WITNESSED_VMS][LINE_SIZE];

static bool has_state(const struct cluster *cluster, uint32_t resource, enum resource_state state) {
  return resource != CLUSTER_NONE && cluster_resource(cluster, resource)->state == state;
}

static void look(const struct world *world) {
  for (uint32_t i = 0; i < world_cluster(world)->count[OBJECT_VM] && i < WITNESSED_VMS; i++) {
    const struct cluster *side = world_view_of_machine(world, i);
    const struct vm *vm = cluster_vm(side, i);
    char seen[LINE_SIZE];
    (void)snprintf(seen, sizeof seen, "%.32s %u %d %d %d %d", cluster_name(side, OBJECT_VM, i),
                   (unsigned)vm->state, vm->booting, vm->executing != 0,
                   cluster_host(world_view_of_host(world, vm->host), vm->host)->powered,
                   has_state(side, vm->resource, RESOURCE_ONLINE_PENDING) ||
                       has_state(side, vm->configuration, RESOURCE_FAILED));
    if (strcmp(seen, last_seen[i]) != 0)
      printf("vm %" PRIu64 " %s\n", world_now(world), seen);
    memcpy(last_seen[i], seen, sizeof seen);
  }
}

static void after_step(void *context, const struct record *record) {
  (void)record;
  look(context);
}

static void watch(void *context, struct world *world) {
  (void)context;
  world_watch(world, &(struct world_watcher){.context = world, .on_record = after_step});
}

int main(void) {
  static const struct scenario_options options = {.on_world = watch};
  struct scenario *scenario = scenario_new(&options);
  char line[LINE_SIZE];
  uint64_t now = 0;
  if (scenario == NULL)
    return 2;
  for (bool ok = true; ok && fgets(line, sizeof line, stdin) != NULL;) {
    line[strcspn(line, "\n")] = '\0';
    text_clear(&scenario->output);
    scenario->issued = false;
    scenario->started_at = now;
    ok = scenario_execute(scenario, line) && !scenario->refused && !scenario->failed;
    if (scenario->world != NULL) {
      now = world_now(scenario->world);
      look(scenario->world);
    }
    printf("%s %" PRIu64 "\n", ok ? "line" : "refused", now);
  }
  scenario_free(scenario);
  return 0;
}
