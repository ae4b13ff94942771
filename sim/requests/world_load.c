#include "sim/requests/world_load.h"
#include "model/machines/virtual_machine.h"
#include "model/state/fixed_point.h"
#include "sim/engine/migration_transfer.h"
#include "sim/requests/migration_outcome.h"
#include "sim/requests/world_state.h"

struct load_change {
  uint32_t vm;
  struct guest_memory guest;
};

static bool change_load(struct world *world, const void *arguments) {
  const struct load_change *change = arguments;
  migration_transfer_change_guest(world->engine, change->vm, &change->guest);
  store_mark(world->store, OBJECT_VM, change->vm);
  return true;
}

void world_copy_curve(const struct world_vm *load, struct guest_memory *guest) {
  assert(load->point_count <= WORLD_CURVE_POINTS_MAX);
  guest->point_count = load->point_count;
  for (uint32_t i = 0; i < load->point_count; i++) {
    guest->points[i].window = load->points[i].window;
    guest->points[i].bytes = load->points[i].bytes;
  }
}

void world_set_load(struct world *world, uint32_t vm, const struct world_vm *load) {
  struct load_change change = {.vm = vm, .guest = world->engine->guests[vm]};
  world_copy_curve(load, &change.guest);
  (void)world_do(world, change_load, &change, sizeof change);
}

void world_get_load(const struct world *world, uint32_t vm, struct world_vm *load) {
  const struct guest_memory *guest = &world->engine->guests[vm];
  load->point_count = guest->point_count;
  for (uint32_t i = 0; i < guest->point_count; i++) {
    load->points[i].window = guest->points[i].window;
    load->points[i].bytes = guest->points[i].bytes;
  }
}

uint64_t world_load(const struct world *world, uint32_t vm) {
  return guest_memory_load(&world->engine->guests[vm]);
}

static uint64_t changed_in_last_round(const struct engine *engine, uint32_t vm) {
  const struct transfer *transfer = &engine->transfers[vm];
  uint64_t sent = 0;
  if (transfer->stage != TRANSFER_COPIES || transfer->round_count == 0)
    return 0;
  uint32_t round = transfer_round_at(transfer, engine->now, &sent);
  return guest_memory_dirtied(&engine->guests[vm], engine->now - transfer->rounds[round].started_at,
                              FIXED_ONE);
}

/* A guest outlives the Cluster service of its source, but not the host.  The attempt does not
 * record which of them was lost, so the guest's present life has to tell. */
static bool guest_was_lost(const struct world *world, uint32_t vm) {
  const struct transfer *transfer = &world->engine->transfers[vm];
  const struct guest_uptime *uptime = &world->engine->uptimes[vm];
  enum migration_outcome outcome = world_migration_outcome(world, vm);
  if (outcome == MIGRATION_OUTCOME_FAILED)
    return transfer->resumed_at != 0 ||
           (transfer->stopped_at != 0 && transfer->cause == LOG_ID_MIGRATION_VM_STOPPED);
  return outcome == MIGRATION_OUTCOME_LOST &&
         (!virtual_machine_has_partition(cluster_vm(world_view_of_machine(world, vm), vm)->state) ||
          (uptime->before == 0 && uptime->since >= transfer->ended_at));
}

struct copy_report world_report_copy(const struct world *world, uint32_t vm) {
  const struct transfer *transfer = &world->engine->transfers[vm];
  return (struct copy_report){.load = transfer->has_earlier_load ? transfer->earlier_load
                                                                 : world_load(world, vm),
                              .round_cap = transfer->round_cap,
                              .blackout_goal = transfer->blackout_goal,
                              .cause = transfer->cause,
                              .guest_was_lost = guest_was_lost(world, vm),
                              .changed = changed_in_last_round(world->engine, vm),
                              .bend_round = transfer->segment_round,
                              .bend_at = transfer->segment_at,
                              .bend_sent = transfer->segment_done};
}
