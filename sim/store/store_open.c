/* Loading what a database holds. */
#include "model/derived.h"
#include "model/invariant.h"
#include "model/machines/vm_move.h"
#include "model/state/status.h"
#include "model/updating/updating_run.h"
#include "sim/engine/disk_copies.h"
#include "sim/engine/fault_chains.h"
#include "sim/engine/migration_bandwidth.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/store_copy.h"
#include "sim/store/store_format.h"
#include "sim/store/store_repair.h"
#include "sim/store/store_schema.h"
#include "sim/store/store_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct loader {
  struct store *store;
  struct engine *engine;
  const char *path;
  struct conversion conversion;
  uint64_t absent_timings; /* hashes of the timings that came after the database was written */
  char *error;
  size_t room;
};

static bool wrong(struct loader *loader, const char *what) {
  snprintf(loader->error, loader->room, "%s: %s", loader->path, what);
  return false;
}

static bool query_number(struct loader *loader, const char *sql, int64_t *value) {
  return store_query_number(loader->store->db, sql, value);
}

static bool setting(struct loader *loader, const char *name, int64_t *value) {
  return store_setting(loader->store->db, name, value);
}

static bool open_format(struct loader *loader) {
  char problem[STORE_ERROR_ROOM];
  return (store_format_check(loader->store, problem, sizeof problem) &&
          store_format_renew(loader->store, &loader->conversion, problem, sizeof problem)) ||
         wrong(loader, problem);
}

static bool create_engine(struct loader *loader) {
  int64_t limit[8] = {0}, level = 0, seed = 0;
  static const char *const names[8] = {
      "limit.nodes", "limit.networks",   "limit.groups",     "limit.resources",
      "limit.vms",   "limit.properties", "limit.group_sets", "limit.affinity_rules"};
  for (size_t i = 0; i < 8; i++)
    if (!setting(loader, names[i], &limit[i]) || limit[i] < (i < 5) || limit[i] > UINT32_MAX)
      return wrong(loader, "the limits are missing");
  struct cluster_settings settings = {
      .limits = {.nodes = (uint32_t)limit[0],
                 .networks = (uint32_t)limit[1],
                 .groups = (uint32_t)limit[2],
                 .resources = (uint32_t)limit[3],
                 .vms = (uint32_t)limit[4],
                 .properties = (uint32_t)limit[5],
                 .group_sets = (uint32_t)limit[6],
                 .affinity_rules = (uint32_t)limit[7]},
  };
  if (!query_number(loader, "SELECT level FROM cluster", &level) || level < 0 ||
      level >= LEVEL_COUNT || !query_number(loader, "SELECT seed FROM cluster", &seed) ||
      model_size(&settings.limits) == 0)
    return wrong(loader, "the row of the cluster is missing or invalid");
  settings.level = (enum functional_level)level;
  settings.seed = (uint64_t)seed;
  loader->engine = engine_create(&settings);
  return loader->engine != NULL || wrong(loader, "out of memory");
}

static bool load_name(struct loader *loader, const struct store_table_shape *shape, uint32_t id,
                      const char *name) {
  struct cluster *cluster = loader->engine->cluster;
  if (name == NULL)
    return wrong(loader, "an object has no name");
  if (shape->kind == OBJECT_CLUSTER && name[0] == '\0')
    return true; /* hosts only, no cluster yet */
  if (!cluster_name_fits(shape->kind, name) || cluster->count[shape->kind] != id ||
      cluster_add_stored(cluster, shape->kind, name) != id)
    return wrong(loader, "the name or number of an object is invalid");
  return true;
}

static bool load_row(struct loader *loader, enum store_table table, sqlite3_stmt *statement) {
  const struct store_table_shape *shape = store_table_shape(table);
  int64_t key = sqlite3_column_int64(statement, 0), values[STORE_COLUMNS_MAX];
  uint32_t id = (uint32_t)(table == TABLE_migration ? (uint64_t)key >> 32 : (uint64_t)key);
  int at = 1;
  if (key < 0 || id >= store_row_limit(loader->engine, table) ||
      (table == TABLE_migration && id >= loader->engine->cluster->count[OBJECT_VM]))
    return wrong(loader, "the number of a row is out of range");
  if (shape->named &&
      !load_name(loader, shape, id, (const char *)sqlite3_column_text(statement, at++)))
    return false;
  for (int64_t *value = values; at < sqlite3_column_count(statement); at++)
    *value++ = sqlite3_column_int64(statement, at);
  if (!store_row_write(loader->engine, table, id, values))
    return wrong(loader, "a number is out of its column's range");
  if (table == TABLE_timer) {
    struct timer timer = loader->engine->queue.timers[id];
    event_queue_arm(&loader->engine->queue, id, timer.at, timer.sequence, &timer.event);
  }
  return true;
}

static bool load_table(struct loader *loader, enum store_table table) {
  sqlite3_stmt *statement = NULL;
  char *sql = store_schema_select(table);
  bool ok =
      sql != NULL && sqlite3_prepare_v2(loader->store->db, sql, -1, &statement, NULL) == SQLITE_OK;
  free(sql);
  int result = SQLITE_ERROR;
  while (ok && (result = sqlite3_step(statement)) == SQLITE_ROW)
    if (!load_row(loader, table, statement)) {
      (void)sqlite3_finalize(statement);
      return false;
    }
  (void)sqlite3_finalize(statement);
  return (ok && result == SQLITE_DONE) || wrong(loader, sqlite3_errmsg(loader->store->db));
}

static bool load_points_and_rounds(struct loader *loader) {
  sqlite3_stmt *statement = NULL;
  struct engine *engine = loader->engine;
  bool ok =
      sqlite3_prepare_v2(loader->store->db, "SELECT vm, point, window, bytes FROM dirty_point", -1,
                         &statement, NULL) == SQLITE_OK;
  while (ok && sqlite3_step(statement) == SQLITE_ROW) {
    int64_t vm = sqlite3_column_int64(statement, 0), point = sqlite3_column_int64(statement, 1);
    ok = vm >= 0 && vm < engine->cluster->count[OBJECT_VM] && point >= 0 &&
         point < DIRTY_CURVE_POINTS_MAX;
    if (ok) {
      engine->guests[vm].points[point].window = (uint64_t)sqlite3_column_int64(statement, 2);
      engine->guests[vm].points[point].bytes = (uint64_t)sqlite3_column_int64(statement, 3);
    }
  }
  (void)sqlite3_finalize(statement);
  statement = NULL;
  ok = ok && sqlite3_prepare_v2(loader->store->db,
                                "SELECT migration, round, started_at, ended_at, bytes FROM"
                                " migration_round ORDER BY migration, round",
                                -1, &statement, NULL) == SQLITE_OK;
  while (ok && sqlite3_step(statement) == SQLITE_ROW) {
    uint64_t key = (uint64_t)sqlite3_column_int64(statement, 0), vm = key >> 32;
    int64_t round = sqlite3_column_int64(statement, 1);
    ok = vm < engine->cluster->count[OBJECT_VM] && round >= 0 && round <= TRANSFER_ROUNDS_MAX;
    if (ok && engine->transfers[vm].attempt == (key & UINT32_MAX))
      engine->transfers[vm].rounds[round] =
          (struct transfer_round){.started_at = (uint64_t)sqlite3_column_int64(statement, 2),
                                  .ended_at = (uint64_t)sqlite3_column_int64(statement, 3),
                                  .bytes = (uint64_t)sqlite3_column_int64(statement, 4)};
  }
  (void)sqlite3_finalize(statement);
  return ok || wrong(loader, "a dirty curve or a round is out of range");
}

static bool load_values(struct loader *loader) {
  sqlite3_stmt *statement = NULL;
  struct cluster *cluster = loader->engine->cluster;
  bool ok = sqlite3_prepare_v2(loader->store->db, "SELECT property, value FROM property_value", -1,
                               &statement, NULL) == SQLITE_OK;
  while (ok && sqlite3_step(statement) == SQLITE_ROW) {
    int64_t id = sqlite3_column_int64(statement, 0);
    const uint8_t *value = sqlite3_column_blob(statement, 1);
    int size = sqlite3_column_bytes(statement, 1);
    ok = id >= 0 && id < cluster->count[OBJECT_PROPERTY] && size <= PROPERTY_VALUE_MAX &&
         cluster_property(cluster, (uint32_t)id)->size == (uint32_t)size;
    for (int i = 0; ok && i < size; i++)
      cluster_property(cluster, (uint32_t)id)->value[i] = value[i];
  }
  (void)sqlite3_finalize(statement);
  return ok || wrong(loader, "the value of a property has a wrong size");
}

static uint64_t absent_timing(struct loader *loader, enum timing timing) {
  uint64_t microseconds = 0;
  if (!store_unsummed_timing(timing, &microseconds))
    microseconds = timing_default(timing);
  loader->absent_timings += store_hash_timing(timing, microseconds);
  return microseconds;
}

static bool load_settings(struct loader *loader) {
  struct engine *engine = loader->engine;
  sqlite3_stmt *statement = NULL;
  char name[64];
  for (unsigned i = 0; i < TIMING_COUNT; i++) {
    int64_t value = 0;
    snprintf(name, sizeof name, "timing.%s", timing_name((enum timing)i));
    if (!setting(loader, name, &value))
      value = (int64_t)absent_timing(loader, (enum timing)i);
    if (i == TIMING_HEARTBEAT && value == 0)
      return wrong(loader, "the interval of heartbeats is 0");
    engine->timings[i] = (uint64_t)value;
  }
  for (unsigned i = 0; i < SWITCH_COUNT; i++) {
    int64_t value = 0;
    snprintf(name, sizeof name, "switch.%s", cluster_switch_name((enum model_switch)i));
    if (setting(loader, name, &value) && (value < 0 || value > 1))
      return wrong(loader, "a switch has an invalid value");
    engine->cluster->switches[i] = (uint8_t)value;
  }
  bool ok = sqlite3_prepare_v2(loader->store->db,
                               "SELECT substr(name, 10), value FROM setting WHERE name LIKE"
                               " 'bookmark.%' ORDER BY name",
                               -1, &statement, NULL) == SQLITE_OK;
  while (ok && sqlite3_step(statement) == SQLITE_ROW &&
         loader->store->bookmark_count < STORE_BOOKMARKS_MAX) {
    const char *text = (const char *)sqlite3_column_text(statement, 0);
    if (text != NULL && strlen(text) < sizeof loader->store->bookmarks[0].name)
      store_set_bookmark(loader->store, text, sqlite3_column_int64(statement, 1));
  }
  (void)sqlite3_finalize(statement);
  return ok;
}

/* The database must add up to what was written, before anything in it is believed. */
static bool check_sum(struct loader *loader) {
  struct store *store = loader->store;
  int64_t sum = 0;
  store->checksum = 0;
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++)
    for (uint32_t place = 0, id = 0;
         store_row_at(loader->engine, (enum store_table)table, place, &id); place++) {
      store->row_hash[table][id] = store_hash_row(store, (enum store_table)table, id);
      store->checksum += store->row_hash[table][id];
    }
  /* The next commit finds the settings changed, and writes the absent ones. */
  store->settings_hash =
      store_hash_settings(store) - loader->absent_timings + loader->conversion.retired_hash;
  store->checksum +=
      store->settings_hash + store->views_hash + store->copies_hash + store->cautions_hash;
  if (loader->conversion.format != 1 &&
      (!setting(loader, "checksum", &sum) || (uint64_t)sum != store->checksum))
    return wrong(loader, "the content was changed by another program (checksum)");
  store->kept_checksum = (uint64_t)sum;
  return true;
}

static const char *check_view(struct store *store) {
  return store_rows_check(store->engine);
}

/* What is not stored follows from what is. */
static const char *rebuild_view(struct store *store) {
  struct cluster *cluster = store->engine->cluster;
  if (!cluster_derive_members(cluster))
    return "a group has too many resources";
  const char *problem = store_dependencies_check(cluster);
  if (problem != NULL)
    return problem;
  store_repair_objects(cluster);
  cluster_derive(cluster);
  return NULL;
}

static const char *finish_view(struct store *store) {
  const struct cluster *cluster = store->engine->cluster;
  if (!vm_moves_are_valid(cluster) || !disk_copies_timers_are_valid(store->engine))
    return "a storage migration is invalid";
  if (!updating_runs_are_valid(cluster))
    return "an updating run is invalid";
  for (uint32_t network = 0; network < cluster->limits.networks; network++)
    migration_bandwidth_set(store->engine, network);
  return NULL;
}

static const char *find_violation(struct store *store) {
  return invariant_find_violation(store->engine->cluster);
}

static bool in_each_view(struct loader *loader, const char *(*work)(struct store *store)) {
  const char *problem = NULL;
  for (uint32_t view = 0; view < loader->engine->view_count && problem == NULL; view++) {
    view_blocks_enter(loader->engine, view);
    problem = work(loader->store);
  }
  view_blocks_enter(loader->engine, 0);
  return problem == NULL || wrong(loader, problem);
}

static void rebuild_flows(struct engine *engine) {
  const struct cluster *cluster = engine->cluster;
  for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++) {
    const struct transfer *transfer = &engine->transfers[vm];
    bool flows = engine->sharing.flows[vm].running;
    engine->sharing.flows[vm].running = false;
    if (!flows)
      continue;
    link_sharing_start(&engine->sharing, vm, transfer->network, transfer->source,
                       transfer->destination,
                       transfer->stage == TRANSFER_COPIES ? transfer->most : 0);
    engine->sharing.flows[vm].rate = transfer->rate;
  }
  disk_copies_rebuild(engine);
  touch_list_clear(&engine->touched_timers);
  touch_list_clear(&engine->touched_log);
  touch_list_clear(&engine->touched_notices);
  touch_list_clear(&engine->touched_transfers);
}

/* Everything the engine is made of, believed only when it is sound. */
static bool load_content(struct loader *loader) {
  int64_t events = 0;
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++)
    if (!load_table(loader, (enum store_table)i))
      return false;
  if (!load_points_and_rounds(loader) || !load_values(loader) || !load_settings(loader))
    return false;
  if (loader->engine->fault_count > cluster_fault_limit(&loader->engine->cluster->limits))
    return wrong(loader, "there are too many faults");
  fault_chains_rebuild(loader->engine);
  const char *problem = store_read_sides(loader->store);
  if (problem == NULL)
    problem = store_load_cautions(loader->store);
  if (problem != NULL)
    return wrong(loader, problem);
  if (!in_each_view(loader, check_view))
    return false;
  problem = view_blocks_find_violation(loader->engine);
  if (problem != NULL)
    return wrong(loader, problem);
  if (!check_sum(loader) || !in_each_view(loader, rebuild_view))
    return false;
  if (loader->conversion.format < STORE_FORMAT &&
      (problem = store_convert(loader->store, &loader->conversion)) != NULL)
    return wrong(loader, problem);
  if (!in_each_view(loader, finish_view))
    return false;
  rebuild_flows(loader->engine);
  if (loader->store->open_transaction)
    store_repair_waits(loader->engine);
  if (!in_each_view(loader, find_violation))
    return false;
  if (loader->store->open_transaction) /* it is being renewed: an earlier version wrote it */
    store_repair_timers(loader->engine);
  (void)query_number(loader, "SELECT coalesce(max(id) + 1, 0) FROM change_log", &events);
  store_read_votes(loader->store);
  loader->store->event_rows = (uint64_t)events;
  return true;
}

static bool load(struct loader *loader) {
  if (!open_format(loader) || !create_engine(loader))
    return false;
  if (!store_attach(loader->store, loader->engine))
    return wrong(loader, "out of memory");
  return load_content(loader) &&
         (store_prepare(loader->store) || wrong(loader, loader->store->error));
}

/* What was renewed is kept, now that all of it has been believed. */
static bool keep_renewed(struct loader *loader) {
  char cause[STORE_ERROR_ROOM];
  if (!loader->store->open_transaction)
    return true;
  store_format_write(loader->store);
  if (store_commit(loader->store, cause, sizeof cause))
    return true;
  snprintf(loader->error, loader->room, "%s: %s: %s", loader->path, STORE_NOT_RENEWED,
           loader->store->error);
  return false;
}

/* All of it, so that an older format can be renewed there.  The caller closes the loader's store.
 */
static bool load_copy_in_memory(struct loader *loader) {
  struct store *store = loader->store = calloc(1, sizeof *store);
  if (store == NULL || (store->path = malloc(strlen(loader->path) + 1)) == NULL)
    return wrong(loader, "out of memory");
  memcpy(store->path, loader->path, strlen(loader->path) + 1);
  const char *problem = store_copy_to_memory(store);
  if (problem == NULL && store_content_of(store->db) == STORE_EMPTY)
    problem = "the file is empty: there is no cluster in it";
  return problem == NULL ? load(loader) : wrong(loader, problem);
}

static void discard(struct loader *loader) {
  engine_destroy(loader->engine);
  store_close(loader->store);
}

/* A database that has no room for its conversion, or is locked, can still be read: a copy in memory
 * is converted, and refuses every change for the same reason. */
static bool load_for_reading(struct loader *loader) {
  struct loader copy = {.path = loader->path, .error = (char[1]){""}, .room = 1};
  struct store *refused = loader->store;
  if (store_refusal(refused) == WIN32_SUCCESS)
    return false;
  (void)sqlite3_exec(refused->db, "ROLLBACK", NULL, NULL, NULL);
  /* Loaded again, the copy knows that its other views need no writing. */
  if (!load_copy_in_memory(&copy) || !keep_renewed(&copy) ||
      !store_go_back(copy.store, copy.error, copy.room)) {
    discard(&copy);
    return false;
  }
  copy.store->share_ms = STORE_SHARE_MS;
  copy.store->unrenewed.status = refused->refusal;
  snprintf(copy.store->unrenewed.error, STORE_ERROR_ROOM, "%s: %.400s", STORE_NOT_RENEWED,
           refused->error);
  discard(loader);
  *loader = copy;
  return true;
}

struct store *store_open(const char *path, bool durable, struct engine **engine, char *error,
                         size_t room) {
  const char *problem = store_name_problem(path);
  assert(engine != NULL);
  if (problem != NULL) {
    snprintf(error, room, "%s", problem);
    return NULL;
  }
  uint32_t refusal = 0;
  struct store *store = store_connect(path, false, durable, &refusal, error, room);
  if (store == NULL)
    return NULL;
  struct loader loader = {.store = store, .path = path, .error = error, .room = room};
  bool empty = store_content_of(store->db) == STORE_EMPTY;
  if (empty)
    (void)wrong(&loader, "the file is empty: there is nothing to continue");
  if (empty || !((load(&loader) && keep_renewed(&loader)) || load_for_reading(&loader))) {
    discard(&loader);
    return NULL;
  }
  store_conversion_tell(&loader.conversion, path);
  loader.store->holds_state = true;
  store_watch(loader.store);
  *engine = loader.engine;
  return loader.store;
}

struct engine *store_read(const char *path, char *error, size_t room) {
  struct loader loader = {.path = path, .error = error, .room = room};
  if (!load_copy_in_memory(&loader)) {
    discard(&loader);
    return NULL;
  }
  store_conversion_tell(&loader.conversion, path);
  store_close(loader.store);
  return loader.engine;
}

bool store_go_back(struct store *store, char *error, size_t room) {
  struct engine *engine = store->engine;
  struct loader loader = {.store = store,
                          .path = store->path,
                          .conversion = {.format = STORE_FORMAT},
                          .error = error,
                          .room = room};
  if (!store->holds_state)
    return wrong(&loader, "nothing has been committed yet");
  if (!sqlite3_get_autocommit(store->db))
    (void)sqlite3_exec(store->db, "ROLLBACK", NULL, NULL, NULL);
  store->open_transaction = false;
  /* On a full disk the log may be used again, from its beginning, once it has been copied. */
  (void)sqlite3_wal_checkpoint_v2(store->db, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL);
  bool ok = create_engine(&loader);
  if (ok) {
    store_forget_rows(store);
    store->bookmark_count = 0;
    store->engine = loader.engine;
    ok = load_content(&loader);
    store->engine = engine;
  }
  ok = ok && (engine_copy(engine, loader.engine) || wrong(&loader, "out of memory"));
  engine_destroy(loader.engine);
  store->failed = !ok;
  return ok;
}
