/* What a database holds beside view 0: the other views with their timers, and the configurations of
 * stopped nodes.  Few clusters have any and no documented view reads them, so each is one snapshot
 * (model/state/snapshot.h), written whole when views begin, end or are exchanged. An object
 * that changes in between gets a row in other_object, which overrides its part of the snapshot. */
#include "model/derived.h"
#include "model/invariant.h"
#include "model/state/digest.h"
#include "model/state/snapshot.h"
#include "model/views/configuration.h"
#include "sim/engine/engine_scratch.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/store_state.h"
#include <stdlib.h>

enum {
  TIMER_COLUMNS = 6,
  FIELD_BYTES_MAX = 12, /* its number and its value in a snapshot */
  OBJECT_BYTES_MAX = NAME_BYTES_MAX + STORE_COLUMNS_MAX * FIELD_BYTES_MAX + PROPERTY_VALUE_MAX,
};

static const char no_memory[] = "out of memory";

/* --- hashes: 0 if there is nothing --- */

static uint64_t hash_of_bytes(uint32_t view, const uint8_t *bytes, size_t size) {
  return digest_bytes(digest_number(DIGEST_START, view), bytes, size);
}

static uint64_t hash_of_object(uint32_t view, enum object_kind kind, uint32_t id,
                               const uint8_t *bytes, size_t size) {
  return digest_number(digest_number(hash_of_bytes(view, bytes, size), kind), id);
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

static void run_with(struct store *store, sqlite3_stmt *statement, const int64_t *numbers,
                     int count, const uint8_t *bytes, size_t size) {
  for (int i = 0; i < count; i++)
    (void)sqlite3_bind_int64(statement, i + 1, numbers[i]);
  if (bytes != NULL)
    (void)sqlite3_bind_blob64(statement, count + 1, bytes, size, SQLITE_STATIC);
  store_run(store, statement);
}

static void write_row(struct store *store, const char *sql, const int64_t *numbers, int count,
                      const uint8_t *bytes, size_t size) {
  sqlite3_stmt *statement = NULL;
  if (!store->failed && sqlite3_prepare_v2(store->db, sql, -1, &statement, NULL) != SQLITE_OK)
    store_fail(store, "the database refused a change");
  if (store->failed)
    return;
  run_with(store, statement, numbers, count, bytes, size);
  (void)sqlite3_finalize(statement);
}

/* Records the hash of a row of the entered view. Returns true if the row has to be written. */
static bool replace_hash(struct store *store, enum store_table table, uint32_t id, uint64_t hash) {
  uint64_t **hashes = &store->other_hash[store->engine->view][table];
  if (*hashes == NULL)
    *hashes = calloc(store_row_limit(store->engine, table), sizeof **hashes);
  if (*hashes == NULL) {
    store_refuse(store, WIN32_NOT_ENOUGH_MEMORY, no_memory);
    return false;
  }
  uint64_t before = (*hashes)[id];
  (*hashes)[id] = hash;
  store->views_hash += hash - before;
  return hash != before;
}

static void write_timer(struct store *store, uint32_t id) {
  int64_t numbers[2 + STORE_COLUMNS_MAX] = {store->engine->view, id};
  if (!store_row_exists(store->engine, TABLE_timer, id)) {
    if (replace_hash(store, TABLE_timer, id, 0))
      run_with(store, store->forget_other_timer, numbers, 2, NULL, 0);
  } else if (replace_hash(store, TABLE_timer, id, hash_of_timer(store, id))) {
    store_row_read(store->engine, TABLE_timer, id, numbers + 2);
    run_with(store, store->other_timer, numbers, 2 + TIMER_COLUMNS, NULL, 0);
  }
}

static void write_object(struct store *store, enum store_table table, uint32_t id) {
  uint32_t view = store->engine->view;
  enum object_kind kind = store_table_shape(table)->kind;
  uint8_t bytes[OBJECT_BYTES_MAX];
  size_t size = snapshot_write_object(store->engine->cluster, kind, id, bytes, sizeof bytes);
  assert(size <= sizeof bytes);
  if (replace_hash(store, table, id, hash_of_object(view, kind, id, bytes, size)))
    run_with(store, store->other_object, (int64_t[]){view, kind, id}, 3, bytes, size);
}

/* Both of these write the entered view. */
static void write_changes_of_view(struct store *store) {
  for (enum store_table table = 0; table < STORE_TABLE_COUNT; table++)
    for (uint32_t i = 0; store_table_shape(table)->named && i < store->touched[table].count; i++)
      write_object(store, table, store->touched[table].rows[i]);
  while (store->engine->queue.touched->count > 0)
    write_timer(store, touch_list_take(store->engine->queue.touched));
}

static void write_whole_view(struct store *store) {
  struct engine *engine = store->engine;
  size_t size = snapshot_write(engine->cluster, NULL, 0);
  uint8_t *bytes = malloc(size);
  if (bytes == NULL) {
    store_refuse(store, WIN32_NOT_ENOUGH_MEMORY, no_memory);
    return;
  }
  (void)snapshot_write(engine->cluster, bytes, size);
  write_row(store, "INSERT INTO other_view VALUES(?1, ?2)", (int64_t[]){engine->view}, 1, bytes,
            size);
  store->views_hash += hash_of_bytes(engine->view, bytes, size);
  free(bytes);
  for (enum store_table table = 0; table < STORE_TABLE_COUNT; table++) {
    free(store->other_hash[engine->view][table]);
    store->other_hash[engine->view][table] = NULL;
  }
  for (uint32_t place = 0, id = 0; store_row_at(engine, TABLE_timer, place, &id); place++)
    write_timer(store, id);
}

static void write_views(struct store *store) {
  struct engine *engine = store->engine;
  bool whole = engine->rewritten || !store->other_hashes_known;
  store->checksum -= store->views_hash;
  if (whole) {
    write_row(store, "DELETE FROM other_view", NULL, 0, NULL, 0);
    write_row(store, "DELETE FROM other_object", NULL, 0, NULL, 0);
    write_row(store, "DELETE FROM other_timer", NULL, 0, NULL, 0);
    store->views_hash = 0;
  }
  for (uint32_t view = 1; view < engine->view_count; view++) {
    view_blocks_enter(engine, view);
    if (whole)
      write_whole_view(store);
    else
      write_changes_of_view(store);
  }
  view_blocks_enter(engine, 0);
  store->checksum += store->views_hash;
  store->other_hashes_known = true;
}

/* Copies are immutable, so only delete the pruned ones and insert new ones. */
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
      write_row(store, "INSERT OR REPLACE INTO configuration_copy VALUES(?1, ?2, ?3)",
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
      progress_of(engine) != store->loaded_progress)
    write_views(store);
  if (hash_of_copies(&engine->copies) != store->copies_hash)
    write_copies(store);
}

void store_touch_sides(struct store *store) {
  store->loaded_progress = store->copies_written = 0;
  store->other_hashes_known = false;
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

static const char *read_object(struct store *store, sqlite3_stmt *row) {
  int64_t view = sqlite3_column_int64(row, 0), kind = sqlite3_column_int64(row, 1),
          id = sqlite3_column_int64(row, 2);
  const uint8_t *bytes = sqlite3_column_blob(row, 3);
  size_t size = (size_t)sqlite3_column_bytes(row, 3);
  if (view < 1 || view >= store->engine->view_count || kind < 0 || kind >= OBJECT_KIND_COUNT ||
      id < 0 || id > UINT32_MAX || bytes == NULL ||
      !snapshot_read_object(store->engine->views[view].cluster, (enum object_kind)kind,
                            (uint32_t)id, bytes, size))
    return "an object of a view is damaged";
  store->views_hash +=
      hash_of_object((uint32_t)view, (enum object_kind)kind, (uint32_t)id, bytes, size);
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

/* Whether a loaded copy is valid enough to create a view from. */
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
      model_init_sparse(engine_scratch_take(), engine->cluster->size,
                        &(struct cluster_settings){.limits = engine->cluster->limits});
  bool is_sound = number >= 1 && number <= engine->copies.made &&
                  engine->copies.count != NODES_MAX && bytes != NULL &&
                  snapshot_read(cluster, bytes, size) && is_configuration(engine, cluster);
  struct configuration_copy heading = {.number = (uint32_t)number,
                                       .epoch = cluster->epoch,
                                       .last = sqlite3_column_int64(row, 1) != 0,
                                       .size = size};
  engine_scratch_release();
  if (!is_sound)
    return "the configuration of a stopped node is damaged";
  return configuration_copies_add(&engine->copies, &heading, bytes) ? NULL : no_memory;
}

const char *store_read_sides(struct store *store) {
  static const struct {
    const char *sql;
    const char *(*read)(struct store *store, sqlite3_stmt *row);
  } tables[] = {
      {"SELECT view, snapshot FROM other_view ORDER BY view", read_view},
      {"SELECT view, kind, id, snapshot FROM other_object ORDER BY view, kind, id", read_object},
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
  store->loaded_progress = progress_of(store->engine);
  store->copies_hash = hash_of_copies(&store->engine->copies);
  store->copies_written = store->engine->copies.made;
  return problem;
}
