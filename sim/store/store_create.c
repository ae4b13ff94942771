/* A new database, in a file of its own or in the place of an old one. */
#include "model/state/status.h"
#include "sim/store/store_format.h"
#include "sim/store/store_schema.h"
#include "sim/store/store_state.h"
#include <stdio.h>
#include <stdlib.h>

#define NOT_OURS "the file is not a wsfcsim database, or is damaged; it was not changed"
#define HOLDS_CLUSTER                                                                              \
  "the file already contains a cluster; continue it with --continue, or start over with --replace"

static bool write_schema(struct store *store) {
  char *tables = store_schema_tables(), *views = store_schema_views(), pragmas[128];
  snprintf(pragmas, sizeof pragmas, "PRAGMA application_id = %d; PRAGMA user_version = %d",
           STORE_APPLICATION_ID, STORE_FORMAT);
  bool ok = tables != NULL && views != NULL &&
            sqlite3_exec(store->db, pragmas, NULL, NULL, NULL) == SQLITE_OK &&
            sqlite3_exec(store->db, tables, NULL, NULL, NULL) == SQLITE_OK &&
            sqlite3_exec(store->db, views, NULL, NULL, NULL) == SQLITE_OK;
  free(tables);
  free(views);
  if (!ok)
    store_fail(store, "the tables could not be created");
  return ok;
}

static bool write_limits(struct store *store) {
  const struct cluster_limits *limits = &store->engine->cluster->limits;
  store_write_setting(store, "limit.nodes", limits->nodes);
  store_write_setting(store, "limit.networks", limits->networks);
  store_write_setting(store, "limit.groups", limits->groups);
  store_write_setting(store, "limit.resources", limits->resources);
  store_write_setting(store, "limit.vms", limits->vms);
  store_write_setting(store, "limit.properties", limits->properties);
  store_write_setting(store, "limit.group_sets", limits->group_sets);
  store_write_setting(store, "limit.affinity_rules", limits->affinity_rules);
  store_format_write(store);
  return !store->failed;
}

enum store_content store_content_of(sqlite3 *db) {
  sqlite3_stmt *statement = NULL;
  enum store_content is = STORE_FOREIGN;
  int id = 0, objects = 0;
  if (sqlite3_prepare_v2(db,
                         "SELECT application_id, (SELECT count(*) FROM sqlite_schema) FROM"
                         " pragma_application_id",
                         -1, &statement, NULL) == SQLITE_OK &&
      sqlite3_step(statement) == SQLITE_ROW) {
    id = sqlite3_column_int(statement, 0);
    objects = sqlite3_column_int(statement, 1);
    is = id == STORE_APPLICATION_ID ? STORE_OURS
         : objects == 0 && id == 0  ? STORE_EMPTY
                                    : STORE_FOREIGN;
  } else if (store_was_refused(db))
    is = STORE_UNREADABLE;
  (void)sqlite3_finalize(statement);
  return is;
}

enum store_content store_look(const char *path) {
  sqlite3 *probe = NULL;
  int opened = sqlite3_open_v2(path, &probe, SQLITE_OPEN_READONLY, NULL);
  enum store_content is = opened == SQLITE_NOMEM ? STORE_UNREADABLE : STORE_EMPTY;
  if (opened == SQLITE_OK) {
    (void)sqlite3_busy_timeout(probe, STORE_BUSY_MS);
    is = store_content_of(probe);
  }
  (void)sqlite3_close(probe);
  return is;
}

bool store_exists(const char *path) {
  return store_name_problem(path) == NULL && store_look(path) != STORE_EMPTY;
}

/* The next thing of the old content that goes, the last one made first: what refers to others was
 * made after them. */
static bool next_old(struct store *store, char drop[256]) {
  sqlite3_stmt *statement = NULL;
  bool more =
      sqlite3_prepare_v2(
          store->db,
          "SELECT printf('DROP %s \"%w\"', type, name) FROM sqlite_schema"
          " WHERE type IN ('table', 'view') AND name <> 'sqlite_sequence' ORDER BY rowid DESC",
          -1, &statement, NULL) == SQLITE_OK &&
      sqlite3_step(statement) == SQLITE_ROW;
  if (more)
    snprintf(drop, 256, "%s", (const char *)sqlite3_column_text(statement, 0));
  (void)sqlite3_finalize(statement);
  return more;
}

/* Takes the old cluster out in the transaction that brings the new one: when that is refused, the
 * old one is still there.  The file keeps its readers and its owner. */
static bool take_out_old(struct store *store) {
  char drop[256];
  store->replaces = true;
  while (next_old(store, drop))
    if (sqlite3_exec(store->db, drop, NULL, NULL, NULL) != SQLITE_OK)
      return false;
  return true;
}

/* What is too damaged to be taken out is reset. */
static bool reset(struct store *store) {
  (void)sqlite3_exec(store->db, "ROLLBACK", NULL, NULL, NULL);
  (void)sqlite3_db_config(store->db, SQLITE_DBCONFIG_RESET_DATABASE, 1, (int *)NULL);
  int result = sqlite3_exec(store->db, "VACUUM", NULL, NULL, NULL);
  (void)sqlite3_db_config(store->db, SQLITE_DBCONFIG_RESET_DATABASE, 0, (int *)NULL);
  if (result != SQLITE_OK)
    store_fail(store, "the old content could not be removed");
  store->open_transaction = false;
  return result == SQLITE_OK;
}

/* Begins the transaction that makes the new content, without the old one. */
static bool make_place(struct store *store, bool replace) {
  enum store_content is = store_content_of(store->db);
  if (is == STORE_UNREADABLE)
    store_fail(store, "the database cannot be read");
  if (store->failed)
    return false;
  if (is == STORE_FOREIGN || (is == STORE_OURS && !replace)) {
    snprintf(store->error, sizeof store->error, "%s", is == STORE_OURS ? HOLDS_CLUSTER : NOT_OURS);
    store->failed = true;
    return false;
  }
  store_begin(store);
  if (store->failed || is == STORE_EMPTY || take_out_old(store))
    return !store->failed;
  int code = sqlite3_errcode(store->db);
  if (code != SQLITE_CORRUPT && code != SQLITE_ERROR && code != SQLITE_CONSTRAINT)
    store_fail(store, "the old content could not be removed");
  else if (reset(store) && store_lock_file(store, store->error, sizeof store->error))
    store_begin(store);
  return !store->failed;
}

struct store *store_create(struct engine *engine, const char *path, bool replace, bool durable,
                           uint32_t *refusal, char *error, size_t room) {
  const char *problem = store_name_problem(path);
  assert(engine != NULL);
  if (problem != NULL) {
    *refusal = WIN32_INVALID_PARAMETER;
    snprintf(error, room, "%s", problem);
    return NULL;
  }
  *refusal = WIN32_SHARING_VIOLATION;
  if (store_look(path) == STORE_FOREIGN) { /* before anything is put beside it */
    snprintf(error, room, "%s: %s", path, NOT_OURS);
    return NULL;
  }
  struct store *store = store_connect(path, true, durable, refusal, error, room);
  if (store == NULL)
    return NULL;
  if (!store_attach(store, engine)) {
    snprintf(store->error, sizeof store->error, "out of memory");
    store->refusal = WIN32_NOT_ENOUGH_MEMORY;
    store->failed = true;
  }
  if (!store->failed && make_place(store, replace) && write_schema(store) && store_prepare(store) &&
      write_limits(store)) {
    store_touch_all(store);
    store_watch(store);
    return store;
  }
  snprintf(error, room, "%s: %s", path, store->error);
  if (store->refusal != 0)
    *refusal = store->refusal;
  store_close(store);
  return NULL;
}
