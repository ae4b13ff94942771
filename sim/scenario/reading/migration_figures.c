#include "sim/scenario/reading/migration_figures.h"
#include "model/state/fixed_point.h"

enum { FIGURES_SECOND = 1000000 };

uint32_t migration_passes(const struct migration_report *report) {
  uint32_t count = report->round_count;
  return count > 0 && report->rounds[count - 1].guest_stopped ? count - 1 : count;
}

void migration_watch(const struct world *world, uint32_t vm, struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  world_report_migration(world, vm, &watched->report);
  watched->copy = world_report_copy(world, vm);
  watched->passes = migration_passes(report);
  watched->until = report->ended_at != 0 ? report->ended_at : world_now(world);
}

uint64_t migration_round_end(const struct watched_migration *watched, uint32_t round) {
  uint64_t end = watched->report.rounds[round].ended_at;
  return end != 0 ? end : watched->until;
}

uint64_t migration_round_length(const struct watched_migration *watched, uint32_t round) {
  return migration_round_end(watched, round) - watched->report.rounds[round].started_at;
}

uint64_t migration_send_rate(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  uint32_t last = report->round_count - 1;
  if (report->ended_at == 0 && report->rounds[last].ended_at == 0)
    return report->rate;
  uint64_t bytes = report->bytes, length = migration_round_length(watched, 0);
  if (last > 0) {
    bytes = report->rounds[last - 1].bytes;
    length = migration_round_length(watched, last - 1);
  } else if (bytes > 0 && watched->copy.bend_sent == bytes) { /* it then waited for a lost host */
    length = watched->copy.bend_at - report->rounds[0].started_at;
  }
  return length == 0 ? report->rate : fixed_point_multiply_divide(bytes, FIGURES_SECOND, length);
}

uint64_t migration_change_rate(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  uint32_t count = report->round_count;
  uint64_t load = watched->copy.load;
  uint64_t length = count < 2 ? 0 : migration_round_length(watched, count - 2);
  if (length == 0)
    return load;
  uint64_t changed = report->rounds[count - 1].bytes;
  uint64_t rate = fixed_point_multiply_divide(changed, FIGURES_SECOND, length);
  /* A guest that has changed again all that the pass sent is faster than the pass can show. */
  return changed >= report->rounds[count - 2].bytes && load > rate ? load : rate;
}
