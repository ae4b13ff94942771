/* Reports what happened in a world: event log, notifications, migrations and uptime. */
#include "model/machines/vm_migration.h"
#include "sim/requests/migration_outcome.h"
#include "sim/requests/world_state.h"
#include "sim/requests/world_steps.h"

_Static_assert((int)WORLD_ROUNDS_MAX > (int)TRANSFER_ROUNDS_MAX + 1, "a report holds every round");

void world_log_range(const struct world *world, uint64_t *begin, uint64_t *end) {
  *end = world->engine->logged;
  *begin = *end > ENGINE_LOG_MAX ? *end - ENGINE_LOG_MAX : 0;
}

struct world_log_line world_log_line(const struct world *world, uint64_t number) {
  return *engine_log_line(world->engine, number);
}

void world_notice_range(const struct world *world, uint64_t *begin, uint64_t *end) {
  *end = world->engine->notified;
  *begin = *end > ENGINE_NOTIFICATIONS_MAX ? *end - ENGINE_NOTIFICATIONS_MAX : 0;
}

struct world_notice world_notice(const struct world *world, uint64_t number) {
  return *engine_notice(world->engine, number);
}

void world_watch_instants(struct world *world, const struct world_watcher *watcher,
                          void (*on_instant)(void *context)) {
  assert(world->watcher_count < WATCHERS_MAX && watcher->on_record != NULL);
  world->watchers[world->watcher_count++] = *watcher;
  engine_observe(world->engine, &(struct observer){.context = watcher->context,
                                                   .on_record = watcher->on_record,
                                                   .on_instant = on_instant});
}

void world_watch(struct world *world, const struct world_watcher *watcher) {
  world_watch_instants(world, watcher, NULL);
}

static void report_rounds(const struct transfer *transfer, uint64_t now, bool stopped,
                          struct migration_report *report) {
  for (uint32_t i = 0; i <= transfer->round_count && i < TRANSFER_ROUNDS_MAX + 1; i++) {
    const struct transfer_round *round = &transfer->rounds[i];
    bool last = i == transfer->round_count;
    if (round->started_at == TRANSFER_NEVER || round->started_at > now || (last && !stopped))
      break;
    report->rounds[i].started_at = round->started_at;
    report->rounds[i].ended_at = round->ended_at <= now ? round->ended_at : 0;
    report->rounds[i].bytes = round->bytes;
    report->rounds[i].guest_stopped = last;
    report->round_count = i + 1;
  }
}

void world_report_migration(const struct world *world, uint32_t vm,
                            struct migration_report *report) {
  const struct engine *engine = world->engine;
  const struct vm_migration *migration = &cluster_vm(engine->cluster, vm)->migration;
  const struct transfer *transfer = &engine->transfers[vm];
  *report = (struct migration_report){.phase = migration->phase,
                                      .progress = engine_migration_progress(engine, vm),
                                      .failure_reason = migration->failure_reason};
  if (transfer->attempt == 0)
    return;
  report->attempt = transfer->attempt;
  report->phase = (enum vm_migration_phase)transfer->phase;
  report->failure_reason = transfer->failure_reason;
  report->outcome = world_migration_outcome(world, vm);
  report->source = transfer->source;
  report->destination = transfer->destination;
  report->network = transfer->network;
  report->requested_at = transfer->requested_at;
  report->stopped_at = transfer->stopped_at;
  report->resumed_at = transfer->resumed_at;
  report->ended_at = transfer->ended_at;
  if (!transfer_has_begun(transfer))
    return;
  uint64_t until = transfer->ended ? transfer->ended_at : engine->now;
  report_rounds(transfer, until, transfer->stopped_at != 0, report);
  report->rate = transfer->stage == TRANSFER_IDLE ? 0 : transfer->rate;
  report->bytes = transfer_bytes_at(transfer, until);
}

uint64_t world_uptime(const struct world *world, uint32_t vm) {
  const struct engine *engine = world->engine;
  return guest_uptime_now(&engine->uptimes[vm], engine->now,
                          cluster_vm(world_view_of_machine(world, vm), vm)->state);
}
