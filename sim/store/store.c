#include "sim/store/store.h"
#include "model/hardware/disk_growth.h"
#include "model/hardware/hardware_rows.h"
#include "model/machines/vm_migration.h"
#include "model/reports/describe.h"
#include "model/state/digest.h"
#include "model/state/status.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/store_schema.h"
#include "sim/store/store_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- hashes: the sum over all rows tells whether a database is what was written --- */

uint64_t store_hash_row(struct store *store, enum store_table table, uint32_t id) {
  const struct store_table_shape *shape = store_table_shape(table);
  const struct state_field *columns[STORE_COLUMNS_MAX];
  struct engine *engine = store->engine;
  int64_t values[STORE_COLUMNS_MAX];
  if (!store_row_exists(engine, table, id))
    return 0;
  store_row_read(engine, table, id, values);
  uint32_t count = store_table_columns(table, columns);
  uint64_t hash = 0;
  for (uint32_t i = 0; i < count; i++)
    if ((uint64_t)values[i] != columns[i]->initial)
      hash += digest_number(store->column_key[table][i], (uint64_t)values[i]);
  hash = digest_number(digest_number(hash, table), id);
  if (shape->named && id < engine->cluster->count[shape->kind])
    hash = digest_text(hash, cluster_name(engine->cluster, shape->kind, id));
  if (table == TABLE_vm)
    for (uint32_t i = 0; i < engine->guests[id].point_count; i++)
      hash = digest_number(digest_number(hash, engine->guests[id].points[i].window),
                           engine->guests[id].points[i].bytes);
  if (table == TABLE_property) {
    const struct stored_property *stored = cluster_property(engine->cluster, id);
    hash = digest_bytes(hash, stored->value, stored->size);
  }
  if (table == TABLE_migration)
    for (uint32_t i = 0; i <= engine->transfers[id].round_count; i++) {
      const struct transfer_round *round = &engine->transfers[id].rounds[i];
      hash = digest_number(digest_number(digest_number(hash, round->started_at), round->ended_at),
                           round->bytes);
    }
  return hash;
}

void store_each_setting(struct store *store,
                        void (*visit)(struct store *store, const char *name, int64_t value)) {
  char name[64];
  for (unsigned i = 0; i < TIMING_COUNT; i++) {
    snprintf(name, sizeof name, "timing.%s", timing_name((enum timing)i));
    visit(store, name, (int64_t)store->engine->timings[i]);
  }
  for (unsigned i = 0; i < SWITCH_COUNT; i++) {
    snprintf(name, sizeof name, "switch.%s", cluster_switch_name((enum model_switch)i));
    visit(store, name, store->engine->cluster->switches[i]);
  }
  for (uint32_t i = 0; i < store->bookmark_count; i++) {
    snprintf(name, sizeof name, "bookmark.%s", store->bookmarks[i].name);
    visit(store, name, store->bookmarks[i].value);
  }
}

static uint64_t hash_named(const char *name, uint64_t value) {
  return digest_number(digest_text(DIGEST_START, name), value);
}

bool store_unsummed_timing(enum timing timing, uint64_t *microseconds) {
  static const struct {
    bool listed;
    uint64_t microseconds;
  } timings[TIMING_COUNT] = {
#define UNSUMMED(id, microseconds) [TIMING_##id] = {true, microseconds},
#include "sim/store/format_2.def"
#undef UNSUMMED
  };
  *microseconds = timings[timing].microseconds;
  return timings[timing].listed;
}

uint64_t store_hash_timing(enum timing timing, uint64_t microseconds) {
  uint64_t unsummed = 0;
  return store_unsummed_timing(timing, &unsummed) && microseconds == unsummed
             ? 0
             : hash_named(timing_name(timing), microseconds);
}

uint64_t store_hash_switch(const char *name, uint64_t value) {
  return value == 0 ? 0 : hash_named(name, value);
}

uint64_t store_hash_settings(const struct store *store) {
  const struct engine *engine = store->engine;
  uint64_t hash = DIGEST_START; /* in any order */
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    hash += store_hash_timing((enum timing)i, engine->timings[i]);
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    hash +=
        store_hash_switch(cluster_switch_name((enum model_switch)i), engine->cluster->switches[i]);
  for (uint32_t i = 0; i < store->bookmark_count; i++)
    hash += hash_named(store->bookmarks[i].name, (uint64_t)store->bookmarks[i].value);
  return hash;
}

/* --- writing --- */

/* After a failure SQLite may have rolled the transaction back by itself: another statement would be
 * kept on its own. */
void store_run(struct store *store, sqlite3_stmt *statement) {
  if (store->failed)
    return;
  int result = sqlite3_step(statement);
  if (result != SQLITE_DONE && result != SQLITE_ROW)
    store_fail(store, "the database refused a change");
  (void)sqlite3_reset(statement);
}

static void bind(sqlite3_stmt *statement, const int64_t *values, int count) {
  assert(count <= STORE_COLUMNS_MAX);
  for (int i = 0; i < count; i++)
    (void)sqlite3_bind_int64(statement, i + 1, values[i]);
}

/* Of the wall clock, as SQLite knows it on every system. */
static int64_t milliseconds_now(void) {
  sqlite3_vfs *system = sqlite3_vfs_find(NULL);
  sqlite3_int64 now = 0;
  if (system != NULL && system->iVersion >= 2)
    (void)system->xCurrentTimeInt64(system, &now);
  return now;
}

void store_begin(struct store *store) {
  if (store->open_transaction || store->failed)
    return;
  if (sqlite3_exec(store->db, "BEGIN IMMEDIATE", NULL, NULL, NULL) != SQLITE_OK)
    store_fail(store, "no transaction could be started");
  store->open_transaction = true;
  store->opened = milliseconds_now();
  store->changes_before = sqlite3_total_changes(store->db);
}

void store_write_setting(struct store *store, const char *name, int64_t value) {
  (void)sqlite3_bind_text(store->set, 1, name, -1, SQLITE_TRANSIENT);
  (void)sqlite3_bind_int64(store->set, 2, value);
  store_run(store, store->set);
}

static void write_points(struct store *store, uint32_t vm) {
  const struct guest_memory *guest = &store->engine->guests[vm];
  for (uint32_t i = 0; i < guest->point_count; i++) {
    bind(store->point,
         (int64_t[]){vm, i, (int64_t)guest->points[i].window, (int64_t)guest->points[i].bytes}, 4);
    store_run(store, store->point);
  }
}

static void write_value(struct store *store, uint32_t id) {
  const struct stored_property *stored = cluster_property(store->engine->cluster, id);
  store_bind_shown(store->value, stored);
  (void)sqlite3_bind_int64(store->value, 1, id);
  (void)sqlite3_bind_blob(store->value, 2, stored->value, (int)stored->size, SQLITE_STATIC);
  store_run(store, store->value);
}

static void write_rounds(struct store *store, uint32_t vm) {
  const struct transfer *transfer = &store->engine->transfers[vm];
  int64_t key = store_row_key(store->engine, TABLE_migration, vm);
  bind(store->forget_rounds, &key, 1);
  store_run(store, store->forget_rounds);
  for (uint32_t i = 0; transfer_has_begun(transfer) && i <= transfer->round_count; i++) {
    const struct transfer_round *round = &transfer->rounds[i];
    bind(store->round,
         (int64_t[]){key, i, (int64_t)round->started_at, (int64_t)round->ended_at,
                     (int64_t)round->bytes},
         5);
    store_run(store, store->round);
  }
}

void store_write_row(struct store *store, enum store_table table, uint32_t id) {
  struct engine *engine = store->engine;
  const struct store_table_shape *shape = store_table_shape(table);
  uint64_t hash = store_hash_row(store, table, id);
  if (hash == store->row_hash[table][id])
    return;
  store->checksum += hash - store->row_hash[table][id];
  store->row_hash[table][id] = hash;
  if (!store_row_exists(engine, table, id)) {
    assert(table == TABLE_timer);
    bind(store->forget_timer, (int64_t[]){id}, 1);
    store_run(store, store->forget_timer);
    return;
  }
  int64_t values[STORE_COLUMNS_MAX], *value = values;
  sqlite3_stmt *statement = store->upsert[table];
  int at = 1;
  store_row_read(engine, table, id, values);
  (void)sqlite3_bind_int64(statement, at++, store_row_key(engine, table, id));
  if (shape->named) {
    bool has_name = id < engine->cluster->count[shape->kind];
    const char *name = has_name ? cluster_name(engine->cluster, shape->kind, id) : "";
    if (has_name && !cluster_name_fits(shape->kind, name))
      store_refuse(store, WIN32_INVALID_DATA, "an object has a name that could not be read again");
    (void)sqlite3_bind_text(statement, at++, name, -1, SQLITE_TRANSIENT);
  }
  while (at <= sqlite3_bind_parameter_count(statement))
    (void)sqlite3_bind_int64(statement, at++, *value++);
  store_run(store, statement);
  if (table == TABLE_vm)
    write_points(store, id);
  if (table == TABLE_property)
    write_value(store, id);
  if (table == TABLE_migration)
    write_rounds(store, id);
}

static void take_touched(struct touch_list *from, struct touch_list *to) {
  for (uint32_t i = 0; i < from->count; i++)
    touch_list_add(to, from->rows[i]);
  touch_list_clear(from);
}

static void write_touched(struct store *store) {
  uint32_t entered = store->engine->view;
  view_blocks_enter(store->engine, 0);
  if (store->engine->rewritten)
    store_touch_all(store);
  take_touched(&store->engine->touched_timers, &store->touched[TABLE_timer]);
  take_touched(&store->engine->touched_log, &store->touched[TABLE_log_line]);
  take_touched(&store->engine->touched_notices, &store->touched[TABLE_notice]);
  take_touched(&store->engine->touched_transfers, &store->touched[TABLE_migration]);
  touch_list_add(&store->touched[TABLE_cluster], 0);
  for (uint32_t i = 0; i < store->engine->fault_count; i++)
    touch_list_add(&store->touched[TABLE_fault], i);
  store_find_changes(store);
  store_write_sides(store);
  store->engine->rewritten = false;
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++) {
    struct touch_list *touched = &store->touched[table];
    for (uint32_t i = 0; i < touched->count; i++)
      if (table != TABLE_migration ||
          store_row_exists(store->engine, TABLE_migration, touched->rows[i]))
        store_write_row(store, (enum store_table)table, touched->rows[i]);
    touch_list_clear(touched);
  }
  store_write_votes(store);
  store_write_cautions(store);
  uint64_t settings = store_hash_settings(store);
  if (settings != store->settings_hash) {
    store->checksum += settings - store->settings_hash;
    store->settings_hash = settings;
    store_each_setting(store, store_write_setting);
  }
  if (store->checksum != store->kept_checksum)
    store_write_setting(store, "checksum", (int64_t)store->checksum);
  store->kept_checksum = store->checksum;
  view_blocks_enter(store->engine, entered);
}

/* The room that the old content took; whether it can be given back is nobody's business. */
static void give_back(struct store *store) {
  if (store->replaces)
    (void)sqlite3_exec(store->db, "VACUUM", NULL, NULL, NULL);
  store->replaces = false;
}

static void refuse_changes_of_copy(struct store *store) {
  if (store->unrenewed.status == WIN32_SUCCESS ||
      sqlite3_total_changes(store->db) == store->changes_before)
    return;
  memcpy(store->error, store->unrenewed.error, sizeof store->error);
  store->refusal = store->unrenewed.status;
  store->failed = true;
}

bool store_commit(struct store *store, char *error, size_t room) {
  assert(store != NULL && room > 0);
  if (!store->failed && !store_is_in_place(store)) {
    store_save_moved(store);
    store_refuse(store, WIN32_FILE_INVALID, "its file was renamed, replaced or deleted");
  }
  store_begin(store);
  if (!store->failed) {
    write_touched(store);
    refuse_changes_of_copy(store);
  }
  if (!store->failed && sqlite3_exec(store->db, "COMMIT", NULL, NULL, NULL) != SQLITE_OK)
    store_fail(store, "an instant could not be stored");
  if (store->failed && store->open_transaction)
    (void)sqlite3_exec(store->db, "ROLLBACK", NULL, NULL, NULL);
  store->open_transaction = store->restores = false;
  if (store->failed) {
    snprintf(error, room, "%s: %s", store->path, store->error);
    return false;
  }
  store->holds_state = true;
  give_back(store);
  return true;
}

bool store_takes_commits(struct store *store) {
  char sql[96];
  if (store->failed || store->unrenewed.status != WIN32_SUCCESS || !store_is_in_place(store))
    return false;
  if (store->open_transaction)
    return true;
  snprintf(sql, sizeof sql, "BEGIN IMMEDIATE; PRAGMA user_version = %d; COMMIT", STORE_FORMAT);
  bool ok = sqlite3_exec(store->db, sql, NULL, NULL, NULL) == SQLITE_OK;
  if (!sqlite3_get_autocommit(store->db))
    (void)sqlite3_exec(store->db, "ROLLBACK", NULL, NULL, NULL);
  return ok;
}

static const char *find_stale(struct store *store, uint32_t *row) {
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++)
    for (*row = 0; *row < store_row_limit(store->engine, (enum store_table)table); ++*row)
      if (store_hash_row(store, (enum store_table)table, *row) != store->row_hash[table][*row])
        return store_table_shape((enum store_table)table)->name;
  return NULL;
}

const char *store_find_stale(struct store *store, uint32_t *row) {
  uint32_t entered = store->engine->view;
  view_blocks_enter(store->engine, 0);
  const char *table = find_stale(store, row);
  view_blocks_enter(store->engine, entered);
  return table;
}

/* --- watching the engine --- */

static const enum store_table table_of[OBJECT_KIND_COUNT] = {
    [OBJECT_CLUSTER] = TABLE_cluster,
    [OBJECT_NODE] = TABLE_node,
    [OBJECT_NETWORK] = TABLE_network,
    [OBJECT_GROUP] = TABLE_cluster_group,
    [OBJECT_RESOURCE] = TABLE_resource,
    [OBJECT_VM] = TABLE_vm,
    [OBJECT_PROPERTY] = TABLE_property,
    [OBJECT_GROUP_SET] = TABLE_group_set,
    [OBJECT_AFFINITY_RULE] = TABLE_affinity_rule,
    [OBJECT_FAULT_DOMAIN] = TABLE_fault_domain,
    [OBJECT_HARDWARE] = TABLE_hardware,
    [OBJECT_TEXT] = TABLE_hardware_text,
};

void store_let_pass(struct store *store, bool passing) {
  if (store != NULL)
    store->between_commands = passing;
}

void store_share(struct store *store, int64_t milliseconds) {
  assert(milliseconds >= 0);
  if (store != NULL)
    store->share_ms = milliseconds;
}

void store_mark(struct store *store, enum object_kind kind, uint32_t index) {
  if (store == NULL)
    return;
  assert(kind < OBJECT_KIND_COUNT);
  touch_list_add(&store->touched[table_of[kind]], index);
  /* The row of a running attempt shows its machine's state. */
  if (kind == OBJECT_VM)
    touch_list_add(&store->touched[TABLE_migration], index);
}

static const char *name_of(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  return index < cluster->count[kind] ? cluster_name(cluster, kind, index) : "";
}

/* A value beside its name, two columns apart; NULL for "no object". */
static void bind_value(struct store *store, int column, enum property property, uint64_t value) {
  const char *name = describe_value(store->engine->cluster, property, value);
  if (value == CLUSTER_NONE)
    (void)sqlite3_bind_null(store->event, column);
  else
    (void)sqlite3_bind_int64(store->event, column, (int64_t)value);
  if (name == NULL)
    (void)sqlite3_bind_null(store->event, column + 2);
  else
    (void)sqlite3_bind_text(store->event, column + 2, name, -1, SQLITE_TRANSIENT);
}

static void log_change(struct store *store, const struct record *record,
                       const struct change *change) {
  const struct effects *effects = record->effects;
  enum object_kind kind = property_owner(change->property);
  (void)sqlite3_bind_int64(store->event, 1, (int64_t)store->event_rows++);
  (void)sqlite3_bind_int64(store->event, 2, (int64_t)record->number);
  (void)sqlite3_bind_int64(store->event, 3, (int64_t)record->at);
  (void)sqlite3_bind_text(store->event, 4, event_name(record->event->kind), -1, SQLITE_STATIC);
  (void)sqlite3_bind_text(store->event, 5, store_kind_name(kind), -1, SQLITE_STATIC);
  (void)sqlite3_bind_text(
      store->event, 6,
      name_of(store->engine->cluster, kind, kind == OBJECT_CLUSTER ? 0 : change->subject), -1,
      SQLITE_TRANSIENT);
  (void)sqlite3_bind_text(store->event, 7, property_name(change->property), -1, SQLITE_STATIC);
  bind_value(store, 8, change->property, change->before);
  bind_value(store, 9, change->property, change->after);
  if (effects->migration_row != 0)
    (void)sqlite3_bind_text(store->event, 12, vm_migration_row_rule(effects->migration_row - 1), -1,
                            SQLITE_STATIC);
  else if (change->property == PROPERTY_VM_STATE &&
           disk_growth_has_paused(store->engine->cluster, change->subject))
    (void)sqlite3_bind_text(store->event, 12, STORE_RULE_FULL_VOLUME, -1, SQLITE_STATIC);
  else
    (void)sqlite3_bind_null(store->event, 12);
  (void)sqlite3_bind_int64(store->event, 13, change->subject);
  store_run(store, store->event);
}

static void on_record(void *context, const struct record *record) {
  struct store *store = context;
  const struct effects *effects = record->effects;
  if (!record->legal || store->failed)
    return;
  store_begin(store);
  if (!record->follow_up && effects->created_kind == OBJECT_KIND_COUNT &&
      record->event->kind != EVENT_EDIT_HARDWARE &&
      !event_concerns_a_role(store->engine->cluster, record->event))
    store->beyond_roles = true;
  if (effects->change_count >= HARDWARE_CHANGES_MAX) /* some rows may be unreported */
    store->beyond_roles = true;
  store_mark(store, event_subject(record->event->kind), record->event->subject);
  if (effects->created_kind != OBJECT_KIND_COUNT)
    store_mark(store, effects->created_kind, effects->created);
  if (effects->tied_vm != CLUSTER_NONE)
    store_mark(store, OBJECT_VM, effects->tied_vm);
  for (uint32_t i = 0; i < effects->change_count; i++) {
    enum object_kind kind = property_owner(effects->changes[i].property);
    store_mark(store, kind, kind == OBJECT_CLUSTER ? 0 : effects->changes[i].subject);
    if (record->view == 0 && kind < OBJECT_HARDWARE &&
        effects->changes[i].property != PROPERTY_RESOURCE_GOAL && /* nobody's but the model's */
        effects->changes[i].property != PROPERTY_STORED_VALUE)    /* told as its holder's */
      log_change(store, record, &effects->changes[i]);
  }
  /* An attempt that ends is written at once: the next one may begin before the next commit. */
  for (uint32_t i = 0; i < effects->order_count; i++)
    if (effects->orders[i].kind == ORDER_END_MIGRATION)
      store_write_row(store, TABLE_migration, effects->orders[i].subject);
}

static void on_instant(void *context) {
  struct store *store = context;
  char error[STORE_ERROR_ROOM];
  if (!store->between_commands || store->restores || store->share_ms == STORE_WAITS)
    return;
  int64_t waited = store->open_transaction ? milliseconds_now() - store->opened : 0;
  if (waited >= store->share_ms || waited < 0) /* the clock was set back */
    (void)store_commit(store, error, sizeof error);
}

static void name_columns(struct store *store) {
  const struct state_field *columns[STORE_COLUMNS_MAX];
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++) {
    uint32_t count = store_table_columns((enum store_table)table, columns);
    for (uint32_t i = 0; i < count; i++)
      store->column_key[table][i] = digest_text(DIGEST_START, columns[i]->column);
  }
}

bool store_attach(struct store *store, struct engine *engine) {
  store->engine = engine;
  store->rows_per_commit = STORE_ROWS_PER_COMMIT;
  name_columns(store);
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++) {
    uint32_t limit = store_row_limit(engine, (enum store_table)i);
    store->row_hash[i] = calloc(limit + 1u, sizeof(uint64_t));
    if (!touch_list_allocate(&store->touched[i], limit) || store->row_hash[i] == NULL)
      return false;
  }
  return true;
}

void store_watch(struct store *store) {
  engine_observe(
      store->engine,
      &(struct observer){.context = store, .on_record = on_record, .on_instant = on_instant});
}

/* --- bookmarks --- */

void store_set_bookmark(struct store *store, const char *name, int64_t value) {
  if (store == NULL)
    return;
  assert(strlen(name) < sizeof store->bookmarks[0].name);
  uint32_t i = 0;
  while (i < store->bookmark_count && strcmp(store->bookmarks[i].name, name) != 0)
    i++;
  assert(i < STORE_BOOKMARKS_MAX);
  if (i == store->bookmark_count)
    snprintf(store->bookmarks[store->bookmark_count++].name, sizeof store->bookmarks[0].name, "%s",
             name);
  store->bookmarks[i].value = value;
}

int64_t store_bookmark(const struct store *store, const char *name) {
  for (uint32_t i = 0; store != NULL && i < store->bookmark_count; i++)
    if (strcmp(store->bookmarks[i].name, name) == 0)
      return store->bookmarks[i].value;
  return 0;
}

void store_close(struct store *store) {
  if (store == NULL)
    return;
  for (unsigned i = 0; i < STORE_TABLE_COUNT; i++) {
    (void)sqlite3_finalize(store->upsert[i]);
    touch_list_free(&store->touched[i]);
    free(store->row_hash[i]);
    for (uint32_t view = 0; view < VIEWS_MAX; view++) {
      free(store->shadows[view][i].bytes);
      free(store->other_hash[view][i]);
    }
  }
  sqlite3_stmt *others[] = {store->forget_timer,  store->set,
                            store->point,         store->round,
                            store->forget_rounds, store->event,
                            store->value,         store->other_object,
                            store->other_timer,   store->forget_other_timer};
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    (void)sqlite3_finalize(others[i]);
  store_close_file(store);
  free(store->path);
  free(store);
}
