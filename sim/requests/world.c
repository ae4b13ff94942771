#include "sim/requests/world.h"
#include "model/machines/vm_migration.h"
#include "model/resources/resource.h"
#include "model/state/digest.h"
#include "model/state/node_set.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* How often a paced world that waits is looked at, in wall time. */
enum { GLANCE_MS = 250 };

_Static_assert((int)WORLD_CURVE_POINTS_MAX == (int)DIRTY_CURVE_POINTS_MAX,
               "a description holds what the engine holds");
_Static_assert((int)WORLD_ROUNDS_MAX > (int)TRANSFER_ROUNDS_MAX + 1, "a report holds every round");

static struct world *wrap(struct engine *engine) {
  struct world *world = calloc(1, sizeof *world);
  if (world == NULL || engine == NULL) {
    engine_destroy(engine);
    free(world);
    return NULL;
  }
  world->engine = engine;
  return world;
}

struct world *world_create(const struct world_settings *settings) {
  assert(settings != NULL);
  struct cluster_settings cluster = {
      .limits = settings->limits, .level = settings->level, .seed = settings->seed};
  return wrap(engine_create(&cluster));
}

void world_destroy(struct world *world) {
  if (world == NULL)
    return;
  store_close(world->store);
  pace_destroy(world->pace);
  engine_destroy(world->engine);
  free(world);
}

const struct cluster *world_cluster(const struct world *world) {
  assert(world != NULL);
  return world->engine->cluster;
}

uint64_t world_now(const struct world *world) {
  assert(world != NULL);
  return world->engine->now;
}

uint64_t world_digest(const struct world *world) {
  uint64_t digest = digest_number(world->engine->digest, engine_state_digest(world->engine));
  return digest_number(digest, world->engine->now);
}

void world_check(struct world *world) {
  engine_check(world->engine);
}

/* --- sides --- */

void world_look_from(struct world *world, uint32_t node) {
  engine_look_from(world->engine, node);
}

uint32_t world_standpoint(const struct world *world) {
  return world->engine->standpoint;
}

uint32_t world_view_count(const struct world *world) {
  return world->engine->view_count;
}

const struct cluster *world_view(const struct world *world, uint32_t view) {
  assert(view < world->engine->view_count);
  return world->engine->views[view].cluster;
}

const struct cluster *world_view_of_host(const struct world *world, uint32_t node) {
  return world_view(world, view_blocks_of_host(world->engine, node));
}

const struct cluster *world_view_of_machine(const struct world *world, uint32_t vm) {
  return world_view(world, view_blocks_of_machine(world->engine, vm));
}

const struct cluster *world_view_reached_by(const struct world *world, uint32_t node) {
  uint32_t view = view_blocks_reached_by(world->engine, node);
  return view == CLUSTER_NONE ? NULL : world_view(world, view);
}

bool world_notice_reaches(const struct world_notice *notice, uint32_t node) {
  return node == CLUSTER_NONE ? notice->view == 0 : !node_set_has(notice->elsewhere, node);
}

/* --- layout --- */

static uint32_t define(struct world *world, const struct event *event, uint32_t *created) {
  struct effects effects;
  bool legal = engine_apply(world->engine, event, &effects);
  assert(legal || effects.status != WIN32_SUCCESS); /* 997 is legal, too */
  (void)legal;
  world->limit = effects.limit;
  *created = effects.created;
  return effects.status;
}

uint32_t world_define_host(struct world *world, const struct world_host *host) {
  uint32_t created = 0;
  uint32_t slots = host->migration_slots != 0
                       ? host->migration_slots
                       : functional_level(world->engine->cluster->level)->host_slots;
  assert(host->name != NULL);
  uint32_t status = define(
      world,
      &(struct event){
          .kind = EVENT_DEFINE_HOST, .argument = slots, .value = host->memory, .name = host->name},
      &created);
  if (status == WIN32_SUCCESS)
    world->engine->idle_cores[created] = WORLD_IDLE_CORES;
  return status;
}

uint32_t world_set_idle_cores(struct world *world, uint32_t host, uint32_t cores) {
  assert(host < world->engine->cluster->count[OBJECT_NODE]);
  if (cores > WORLD_IDLE_CORES_MAX)
    return WIN32_INVALID_PARAMETER;
  world->engine->idle_cores[host] = cores;
  store_mark(world->store, OBJECT_NODE, host);
  return WIN32_SUCCESS;
}

uint32_t world_define_network(struct world *world, const struct world_network *network) {
  uint32_t created = 0;
  assert(network->name != NULL);
  if (network->bandwidth < 1000) /* bits/s: below this nothing ever arrives */
    return WIN32_INVALID_PARAMETER;
  uint32_t status = define(world,
                           &(struct event){.kind = EVENT_DEFINE_NETWORK,
                                           .argument = network->excluded,
                                           .value = network->metric,
                                           .name = network->name},
                           &created);
  if (status == WIN32_SUCCESS) {
    engine_set_bandwidth(world->engine, created, network->bandwidth);
    store_mark(world->store, OBJECT_NETWORK, created);
  }
  return status;
}

uint32_t world_define_vm(struct world *world, const struct world_vm *vm) {
  uint32_t created = 0;
  uint64_t used = vm->used == 0 ? vm->memory : vm->used;
  assert(vm->name != NULL && vm->point_count <= WORLD_CURVE_POINTS_MAX);
  if (used > vm->memory || vm->working_set > used)
    return WIN32_INVALID_PARAMETER;
  uint32_t status = define(world,
                           &(struct event){.kind = EVENT_DEFINE_VM,
                                           .subject = vm->node,
                                           .argument = vm->running,
                                           .value = vm->memory,
                                           .name = vm->name},
                           &created);
  if (status != WIN32_SUCCESS)
    return status;
  struct guest_memory *guest = &world->engine->guests[created];
  *guest = (struct guest_memory){.used = used,
                                 .zero = vm->memory - used,
                                 .working_set = vm->working_set,
                                 .noise = vm->noise,
                                 .stream = digest_text(DIGEST_START, vm->name),
                                 .point_count = vm->point_count};
  for (uint32_t i = 0; i < vm->point_count; i++) {
    guest->points[i].window = vm->points[i].window;
    guest->points[i].bytes = vm->points[i].bytes;
  }
  store_mark(world->store, OBJECT_VM, created);
  return WIN32_SUCCESS;
}

uint32_t world_rename_vm(struct world *world, uint32_t vm, const char *name) {
  uint32_t created = 0;
  return define(world, &(struct event){.kind = EVENT_RENAME_VM, .subject = vm, .name = name},
                &created);
}

uint32_t world_set_vm_memory(struct world *world, uint32_t vm, uint64_t bytes) {
  struct guest_memory *guest = &world->engine->guests[vm];
  uint32_t status = world_happens(
      world, &(struct event){.kind = EVENT_SET_VM_MEMORY, .subject = vm, .value = bytes});
  if (status != WIN32_SUCCESS)
    return status;
  if (guest->zero == 0 || guest->used > bytes)
    guest->used = bytes;
  if (guest->working_set > guest->used)
    guest->working_set = guest->used;
  guest->zero = bytes - guest->used;
  store_mark(world->store, OBJECT_VM, vm);
  return WIN32_SUCCESS;
}

uint32_t world_define_disk(struct world *world, const struct disk *disk) {
  uint8_t record[DISK_RECORD_MAX];
  struct disk whole = *disk;
  disk_complete(world->engine->cluster, &whole);
  size_t size = disk_write(&whole, record);
  if (size == 0)
    return world_refuse_beyond(world, LIMIT_VALUE_BYTES);
  uint32_t created = 0;
  return define(world,
                &(struct event){.kind = EVENT_DEFINE_DISK, .list = record, .list_size = size},
                &created);
}

uint32_t world_set_switch(struct world *world, enum model_switch which, unsigned value) {
  return world_happens(
      world,
      &(struct event){.kind = EVENT_SET_SWITCH, .argument = (uint32_t)which, .value = value});
}

uint32_t world_set_timing(struct world *world, const char *name, uint64_t microseconds) {
  assert(name != NULL);
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    if (strcmp(timing_name((enum timing)i), name) == 0) {
      if (i == TIMING_HEARTBEAT && microseconds == 0)
        return WIN32_INVALID_PARAMETER;
      world->engine->timings[i] = microseconds;
      store_mark(world->store, OBJECT_CLUSTER, 0);
      return WIN32_SUCCESS;
    }
  return WIN32_INVALID_PARAMETER;
}

uint64_t world_timing(const struct world *world, const char *name) {
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    if (strcmp(timing_name((enum timing)i), name) == 0)
      return world->engine->timings[i];
  return 0;
}

void world_scale_timing(struct world *world, const char *name, unsigned percent) {
  (void)world_set_timing(world, name, world_timing(world, name) * percent / 100);
}

void world_scale_dirty_memory(struct world *world, unsigned percent) {
  for (uint32_t vm = 0; vm < world->engine->cluster->count[OBJECT_VM]; vm++) {
    struct guest_memory *guest = &world->engine->guests[vm];
    for (uint32_t i = 0; i < guest->point_count; i++)
      guest->points[i].bytes = guest->points[i].bytes * percent / 100;
    store_mark(world->store, OBJECT_VM, vm);
  }
}

void world_set_sender_limit(struct world *world, uint64_t bytes_per_second) {
  world->engine->sender_limit = bytes_per_second;
  store_mark(world->store, OBJECT_CLUSTER, 0);
}

uint32_t world_set_round_cap(struct world *world, uint32_t rounds) {
  if (rounds > TRANSFER_ROUNDS_MAX)
    return WIN32_INVALID_PARAMETER;
  world->engine->round_cap = rounds;
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return WIN32_SUCCESS;
}

void world_set_fate(struct world *world, uint64_t seed) {
  world->engine->fate = seed;
}

enum world_performance world_performance(const struct world *world) {
  return world->engine->over_smb     ? WORLD_SMB
         : world->engine->compresses ? WORLD_COMPRESSION
                                     : WORLD_TCP;
}

uint32_t world_set_performance(struct world *world, enum world_performance performance) {
  if (performance == WORLD_COMPRESSION && world->engine->cluster->level < LEVEL_WS2012R2)
    return WIN32_INVALID_PARAMETER;
  engine_set_performance(world->engine, performance);
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return WIN32_SUCCESS;
}

void world_migrate_over_smb(struct world *world, bool over_smb) {
  (void)world_set_performance(world, over_smb ? WORLD_SMB : WORLD_TCP);
}

uint32_t world_set_bandwidth(struct world *world, uint32_t network, uint64_t bits_per_second) {
  assert(network < world->engine->cluster->count[OBJECT_NETWORK]);
  if (bits_per_second < 1000)
    return WIN32_INVALID_PARAMETER;
  engine_set_bandwidth(world->engine, network, bits_per_second);
  store_mark(world->store, OBJECT_NETWORK, network);
  return WIN32_SUCCESS;
}

uint32_t world_define_fault_domain(struct world *world, const char *name, uint32_t type) {
  uint32_t created = 0;
  assert(name != NULL);
  return define(world,
                &(struct event){.kind = EVENT_CREATE_FAULT_DOMAIN, .argument = type, .name = name},
                &created);
}

/* --- what happens --- */

uint32_t world_happens(struct world *world, const struct event *event) {
  uint32_t created = 0;
  assert(event->name == NULL);
  return define(world, event, &created);
}

uint32_t world_happens_after(struct world *world, uint64_t delay, const struct event *event) {
  return engine_queue_fault_at(world->engine, world->engine->now + delay, event)
             ? (uint32_t)WIN32_SUCCESS
             : world_refuse_beyond(world, LIMIT_FAULTS);
}

uint32_t world_room_for_faults(const struct world *world) {
  return engine_room_for_faults(world->engine);
}

uint32_t world_happens_again(struct world *world, const struct event *event,
                             const struct world_recurrence *again) {
  if (world_room_for_faults(world) == 0)
    return world_refuse_beyond(world, LIMIT_FAULTS);
  if (again->delay == 0 && again->mean == 0) {
    uint32_t status = world_happens(world, event);
    if (status != WIN32_SUCCESS)
      return status;
  }
  store_mark(world->store, OBJECT_CLUSTER, 0);
  bool queued = engine_queue_fault_again(world->engine, event, again);
  assert(queued);
  (void)queued;
  return WIN32_SUCCESS;
}

bool world_repair_of(const struct event *fault, struct event *repair) {
  return engine_repair_of(fault, repair);
}

void world_end_recurrence(struct world *world) {
  store_mark(world->store, OBJECT_CLUSTER, 0);
  engine_end_recurrence(world->engine);
}

uint32_t world_happens_in_phase(struct world *world, uint32_t vm, enum vm_migration_phase phase,
                                uint64_t delay, const struct event *event) {
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return engine_queue_fault_in_phase(world->engine, vm, phase, delay, event)
             ? (uint32_t)WIN32_SUCCESS
             : world_refuse_beyond(world, LIMIT_FAULTS);
}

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

bool world_is_idle(const struct world *world) {
  uint64_t next = 0;
  return !engine_next_time(world->engine, &next);
}

uint32_t world_set_provider(struct world *world, uint32_t resource,
                            const struct world_provider *provider) {
  enum resource_type type = cluster_resource(world->engine->cluster, resource)->type;
  if (resource_provider_of(type) != PROVIDER_SIMULATED || provider->online > WORLD_HANGS ||
      provider->offline > WORLD_HANGS)
    return WIN32_INVALID_PARAMETER;
  world->engine->providers[resource] = *provider;
  world->engine->providers[resource].changed_at = 0;
  store_mark(world->store, OBJECT_RESOURCE, resource);
  return WIN32_SUCCESS;
}

/* --- time --- */

/* A moment at which nothing happens: the clock is moved and kept, so that readers of the database
 * and watchers see a copy get on.  It leaves no record, hence no trace in any digest. */
static bool glance(struct world *world) {
  char error[STORE_ERROR_ROOM];
  if (!world->together &&
      !world_commit(world, error, sizeof error)) /* the sentence comes again with the next one */
    return false;
  for (uint32_t i = 0; i < world->watcher_count; i++)
    if (world->watchers[i].on_time != NULL)
      world->watchers[i].on_time(world->watchers[i].context);
  return true;
}

/* Waits for the wall clock where there is one to wait for; false when it was stopped, or the
 * database refuses. */
static bool wait_until(struct world *world, uint64_t at) {
  struct engine *engine = world->engine;
  if (world->pace == NULL || world->hurries || world->at_once)
    return true;
  bool waited = glance(world);
  for (uint64_t step = pace_virtual_time(world->pace, GLANCE_MS);
       waited && engine->now + step < at;) {
    waited = pace_wait(world->pace, engine->now + step);
    if (waited) {
      engine_advance_clock(engine, engine->now + step);
      waited = glance(world);
    }
  }
  if (store_refusal(world->store) != WIN32_SUCCESS)
    return false;
  waited = waited && pace_wait(world->pace, at);
  world->hurries = !waited && world->hurry && !pace_terminated(world->pace);
  return waited || world->hurries;
}

static enum world_run run_until(struct world *world, uint64_t deadline, world_condition *condition,
                                void *context) {
  struct engine *engine = world->engine;
  assert(deadline >= engine->now);
  for (;;) {
    uint64_t next = 0;
    if (condition != NULL && condition(world, context))
      return WORLD_MET;
    bool more = engine_next_time(engine, &next) && next <= deadline;
    if (!wait_until(world, more ? next : deadline))
      return store_refusal(world->store) != WIN32_SUCCESS ? WORLD_REFUSED : WORLD_STOPPED;
    if (!more)
      break;
    engine_run_next(engine);
    if (store_refusal(world->store) != WIN32_SUCCESS)
      return WORLD_REFUSED;
  }
  engine_advance_clock(engine, deadline);
  return condition != NULL && condition(world, context) ? WORLD_MET : WORLD_TIME_UP;
}

enum world_run world_run(struct world *world, uint64_t deadline, world_condition *condition,
                         void *context) {
  world->hurries = false;
  if (world->pace != NULL && world->hurry)
    pace_forget_interrupt(world->pace); /* one that came before this wait is not about it */
  store_let_pass(world->store, !world->together);
  enum world_run result = run_until(world, deadline, condition, context);
  store_let_pass(world->store, false);
  if (world->hurries)
    pace_restart(world->pace, world->engine->now);
  return result;
}

bool world_hurried(const struct world *world) {
  return world->hurries;
}

bool world_keep_up(struct world *world) {
  uint64_t before = world->engine->now, now = world->pace == NULL ? before : pace_now(world->pace);
  if (now > WORLD_TIME_MAX)
    now = WORLD_TIME_MAX;
  if (now > before)
    (void)world_run(world, now, NULL, NULL);
  return world->engine->now > before;
}

bool world_terminated(const struct world *world) {
  return world->pace != NULL && pace_terminated(world->pace);
}

void world_at_once(struct world *world, bool at_once) {
  world->at_once = at_once;
  if (!at_once && world->pace != NULL)
    pace_restart(world->pace, world->engine->now);
}

bool world_restore(struct world *world, const struct world *from) {
  assert(world != from);
  if (!engine_copy(world->engine, from->engine))
    return false;
  store_restored(world->store);
  if (world->pace != NULL)
    pace_restart(world->pace, world->engine->now);
  return true;
}

void world_leave_unreported(struct world *world) {
  assert(world->store == NULL);
  engine_leave_unreported(world->engine);
}

struct world *world_copy(const struct world *world) {
  const struct cluster *cluster = world_cluster(world);
  struct world *copy =
      world_create(&(struct world_settings){.level = cluster->level, .limits = cluster->limits});
  if (copy != NULL && world_restore(copy, world))
    return copy;
  world_destroy(copy);
  return NULL;
}

uint32_t world_pace(struct world *world, uint64_t speed_percent, bool hurry) {
  assert(world->pace == NULL && speed_percent > 0);
  world->hurry = hurry;
  world->pace = pace_create(world->engine->now, speed_percent);
  return world->pace != NULL ? (uint32_t)WIN32_SUCCESS : (uint32_t)WIN32_NOT_ENOUGH_MEMORY;
}

/* --- watching --- */

void world_watch(struct world *world, const struct world_watcher *watcher) {
  assert(world->watcher_count < WATCHERS_MAX && watcher->on_record != NULL);
  world->watchers[world->watcher_count++] = *watcher;
  engine_observe(world->engine,
                 &(struct observer){.context = watcher->context, .on_record = watcher->on_record});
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

/* --- the database --- */

bool world_save_in(struct world *world, const char *path, bool replace, bool durable, char *error,
                   size_t room) {
  assert(world->store == NULL && room > 0);
  world->store = store_create(world->engine, path, replace, durable, &world->refusal, error, room);
  return world->store != NULL;
}

const char *world_name_problem(const char *path) {
  return store_name_problem(path);
}

bool world_is_saved_in(const char *path) {
  return store_exists(path);
}

struct world *world_open(const char *path, bool durable, char *error, size_t room) {
  struct engine *engine = NULL;
  struct store *store = store_open(path, durable, &engine, error, room);
  if (store == NULL)
    return NULL;
  struct world *world = wrap(engine);
  if (world == NULL)
    store_close(store);
  else
    world->store = store;
  return world;
}

struct world *world_read(const char *path, char *error, size_t room) {
  struct engine *engine = store_read(path, error, room);
  struct world *world = engine == NULL ? NULL : wrap(engine);
  if (engine != NULL && world == NULL)
    snprintf(error, room, "out of memory");
  return world;
}

bool world_commit(struct world *world, char *error, size_t room) {
  return world->store == NULL || store_commit(world->store, error, room);
}

uint32_t world_refusal(const struct world *world) {
  return world->store == NULL ? world->refusal : store_refusal(world->store);
}

bool world_takes_commits(struct world *world) {
  return world->store == NULL || store_takes_commits(world->store);
}

bool world_go_back(struct world *world, char *error, size_t room) {
  assert(world->store != NULL);
  if (!store_go_back(world->store, error, room))
    return false;
  if (world->pace != NULL)
    pace_restart(world->pace, world->engine->now);
  return true;
}

void world_commit_every(struct world *world, uint32_t milliseconds) {
  store_share(world->store, milliseconds == WORLD_ON_COMMIT ? STORE_WAITS : milliseconds);
}

void world_keep_together(struct world *world, bool together) {
  world->together = together;
}

void world_set_bookmark(struct world *world, const char *name, int64_t value) {
  store_set_bookmark(world->store, name, value);
}

int64_t world_bookmark(const struct world *world, const char *name) {
  return store_bookmark(world->store, name);
}
