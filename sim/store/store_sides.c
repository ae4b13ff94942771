/* What a database holds beside view 0: the other views with their timers, and the configurations of
 * stopped nodes.  Few clusters have any and no documented view reads them, so each is one snapshot
 * (model/state/snapshot.h), written whole. */
#include "model/derived.h"
#include "model/invariant.h"
#include "model/state/digest.h"
#include "model/state/snapshot.h"
#include "model/views/configuration.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/store_state.h"
#include <stdlib.h>

enum { TIMER_COLUMNS = 6 };

static const char no_memory[] = "out of memory";

/* --- hashes: 0 where there is nothing --- */

static uint64_t hash_of_bytes(uint32_t view, const uint8_t *bytes, size_t size) {
  return digest_bytes(digest_number(DIGEST_START, view), bytes, size);
}

static uint64_t hash_of_timer(struct store *store, uint32_t id) {
  return digest_number(store_hash_row(store, TABLE_timer, id), store->engine->view);
}

static uint64_t hash_of_copies(const struct configuration_copies *copies) {
  uint64_t hash = 0;
  for (uint32_t i = 0; i < copies->count; i++)
    hash += copies->copy[i]->digest;
  return hash;
}

/* Nothing changes a view without ending an instant or arming a timer. */
static uint64_t progress_of(const struct engine *engine) {
  return engine->instants + engine->sequence;
}

/* --- writing --- */

static void write_row(struct store *store, const char *sql, const int64_t *numbers, int count,
                      const uint8_t *bytes, size_t size) {
  sqlite3_stmt *statement = NULL;
  if (!store->failed && sqlite3_prepare_v2(store->db, sql, -1, &statement, NULL) != SQLITE_OK)
    store_fail(store, "the database refused a change");
  if (store->failed)
    return;
  for (int i = 0; i < count; i++)
    (void)sqlite3_bind_int64(statement, i + 1, numbers[i]);
  if (bytes != NULL)
    (void)sqlite3_bind_blob64(statement, count + 1, bytes, size, SQLITE_STATIC);
  store_run(store, statement);
  (void)sqlite3_finalize(statement);
}

/* The one that is entered; returns its hash. */
static uint64_t write_view(struct store *store) {
  struct engine *engine = store->engine;
  int64_t numbers[2 + STORE_COLUMNS_MAX] = {engine->view};
  size_t size = snapshot_write(engine->cluster, NULL, 0);
  uint8_t *bytes = malloc(size);
  if (bytes == NULL) {
    store_refuse(store, WIN32_NOT_ENOUGH_MEMORY, no_memory);
    return 0;
  }
  (void)snapshot_write(engine->cluster, bytes, size);
  write_row(store, "INSERT INTO other_view VALUES(?1, ?2)", numbers, 1, bytes, size);
  uint64_t hash = hash_of_bytes(engine->view, bytes, size);
  free(bytes);
  for (uint32_t place = 0, id = 0; store_row_at(engine, TABLE_timer, place, &id); place++) {
    numbers[1] = id;
    store_row_read(engine, TABLE_timer, id, numbers + 2);
    write_row(store, "INSERT INTO other_timer VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)", numbers,
              2 + TIMER_COLUMNS, NULL, 0);
    hash += hash_of_timer(store, id);
  }
  return hash;
}

static void write_views(struct store *store) {
  struct engine *engine = store->engine;
  uint64_t hash = 0;
  write_row(store, "DELETE FROM other_view", NULL, 0, NULL, 0);
  write_row(store, "DELETE FROM other_timer", NULL, 0, NULL, 0);
  for (uint32_t view = 1; view < engine->view_count; view++) {
    view_blocks_enter(engine, view);
    hash += write_view(store);
  }
  store->checksum += hash - store->views_hash;
  store->views_hash = hash;
  store->views_seen = progress_of(engine);
}

/* A copy never changes: those between the ones that are left go, and new ones come. */
static void write_copies(struct store *store) {
  const struct configuration_copies *copies = &store->engine->copies;
  for (uint32_t i = 0; i <= copies->count; i++) {
    int64_t between[] = {i == 0 ? 0 : copies->copy[i - 1]->number,
                         i == copies->count ? INT64_MAX : copies->copy[i]->number};
    write_row(store, "DELETE FROM configuration_copy WHERE number > ?1 AND number < ?2", between, 2,
              NULL, 0);
  }
  for (uint32_t i = 0; i < copies->count; i++) {
    const struct configuration_copy *copy = copies->copy[i];
    if (copy->number > store->copies_written)
      write_row(store, "INSERT INTO configuration_copy VALUES(?1, ?2, ?3)",
                (int64_t[]){copy->number, copy->last}, 2, copy->bytes, copy->size);
  }
  store->checksum += hash_of_copies(copies) - store->copies_hash;
  store->copies_hash = hash_of_copies(copies);
  store->copies_written = copies->made;
}

void store_write_sides(struct store *store) {
  const struct engine *engine = store->engine;
  if (engine->starved) /* a run that goes on from here would have another history */
    store_refuse(store, WIN32_NOT_ENOUGH_MEMORY, no_memory);
  if ((engine->view_count > 1 || store->views_hash != 0) &&
      progress_of(engine) != store->views_seen)
    write_views(store);
  if (hash_of_copies(&engine->copies) != store->copies_hash)
    write_copies(store);
}

/* --- reading --- */

static const char *read_view(struct store *store, sqlite3_stmt *row) {
  struct engine *engine = store->engine;
  const uint8_t *bytes = sqlite3_column_blob(row, 1);
  size_t size = (size_t)sqlite3_column_bytes(row, 1);
  if (sqlite3_column_int64(row, 0) != engine->view_count ||
      engine->view_count >= engine->cluster->count[OBJECT_NODE])
    return "the number of a view is invalid";
  uint32_t view = view_blocks_add(engine);
  if (view == CLUSTER_NONE)
    return no_memory;
  if (bytes == NULL || !snapshot_read(engine->views[view].cluster, bytes, size))
    return "a view is damaged";
  store->views_hash += hash_of_bytes(view, bytes, size);
  return NULL;
}

static const char *read_timer(struct store *store, sqlite3_stmt *row) {
  static const char invalid[] = "a timer is invalid";
  struct engine *engine = store->engine;
  int64_t view = sqlite3_column_int64(row, 0), key = sqlite3_column_int64(row, 1),
          values[STORE_COLUMNS_MAX] = {0};
  uint32_t id = (uint32_t)key;
  if (view < 1 || view >= engine->view_count || key < 0 || key >= engine->queue.capacity ||
      engine_fault_of_timer(engine, id) != CLUSTER_NONE)
    return invalid;
  for (int i = 0; i < TIMER_COLUMNS; i++)
    values[i] = sqlite3_column_int64(row, 2 + i);
  view_blocks_enter(engine, (uint32_t)view);
  bool fits = store_row_write(engine, TABLE_timer, id, values);
  struct timer timer = engine->queue.timers[id];
  event_queue_arm(&engine->queue, id, timer.at, timer.sequence, &timer.event);
  store->views_hash += hash_of_timer(store, id);
  view_blocks_enter(engine, 0);
  return fits ? NULL : invalid;
}

/* A view can be made of it at any time. */
static bool is_configuration(const struct engine *engine, struct cluster *cluster) {
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    if (cluster->count[kind] > engine->cluster->count[kind])
      return false;
  if (!cluster->created || cluster->count[OBJECT_CLUSTER] == 0 || cluster->epoch > engine->epochs ||
      store_cluster_check(cluster) != NULL || !cluster_derive_members(cluster) ||
      store_dependencies_check(cluster) != NULL)
    return false;
  configuration_alone(cluster);
  return invariant_find_violation(cluster) == NULL;
}

static const char *read_copy(struct store *store, sqlite3_stmt *row) {
  struct engine *engine = store->engine;
  int64_t number = sqlite3_column_int64(row, 0);
  const uint8_t *bytes = sqlite3_column_blob(row, 2);
  size_t size = (size_t)sqlite3_column_bytes(row, 2);
  struct cluster *cluster =
      model_init_sparse(engine->scratch, engine->cluster->size,
                        &(struct cluster_settings){.limits = engine->cluster->limits});
  if (number < 1 || number > engine->copies.made || engine->copies.count == NODES_MAX ||
      bytes == NULL || !snapshot_read(cluster, bytes, size) || !is_configuration(engine, cluster))
    return "the configuration of a stopped node is damaged";
  struct configuration_copy heading = {.number = (uint32_t)number,
                                       .epoch = cluster->epoch,
                                       .last = sqlite3_column_int64(row, 1) != 0,
                                       .size = size};
  return configuration_copies_add(&engine->copies, &heading, bytes) ? NULL : no_memory;
}

const char *store_read_sides(struct store *store) {
  static const struct {
    const char *sql;
    const char *(*read)(struct store *store, sqlite3_stmt *row);
  } tables[] = {
      {"SELECT view, snapshot FROM other_view ORDER BY view", read_view},
      {"SELECT view, id, at, sequence, event, subject, argument, value FROM other_timer",
       read_timer},
      {"SELECT number, last_of_view, snapshot FROM configuration_copy ORDER BY number", read_copy}};
  const char *problem = NULL;
  store->views_hash = 0;
  for (size_t i = 0; problem == NULL && i < sizeof tables / sizeof tables[0]; i++) {
    sqlite3_stmt *row = NULL;
    int result = sqlite3_prepare_v2(store->db, tables[i].sql, -1, &row, NULL);
    while (row != NULL && problem == NULL && (result = sqlite3_step(row)) == SQLITE_ROW)
      problem = tables[i].read(store, row);
    (void)sqlite3_finalize(row);
    if (problem == NULL && result != SQLITE_DONE)
      problem = sqlite3_errmsg(store->db);
  }
  store->views_seen = progress_of(store->engine);
  store->copies_hash = hash_of_copies(&store->engine->copies);
  store->copies_written = store->engine->copies.made;
  return problem;
}
