/* The table `caution`, which has a row for each line of sim/engine/kept_cautions.h. */
#include "sim/store/store_copy.h"
#include "sim/store/store_format.h"
#include "sim/store/store_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void note_stored_cautions(struct store *store, size_t size, uint64_t digest) {
  store->checksum += digest - store->cautions_hash;
  store->cautions_hash = digest;
  store->cautions_size = size;
}

void store_write_cautions(struct store *store) {
  const struct kept_cautions *cautions = &store->engine->cautions;
  sqlite3_stmt *insert = NULL;
  assert(store->cautions_size <= cautions->size);
  if (store->cautions_size == cautions->size || store->failed)
    return;
  if (sqlite3_prepare_v2(store->db, "INSERT INTO caution(line) VALUES(?1)", -1, &insert, NULL) !=
      SQLITE_OK)
    store_fail(store, "the cautions could not be stored");
  for (size_t at = store->cautions_size; !store->failed && at < cautions->size;
       at += strlen(cautions->lines + at) + 1) {
    (void)sqlite3_bind_text(insert, 1, cautions->lines + at, -1, SQLITE_STATIC);
    store_run(store, insert);
  }
  (void)sqlite3_finalize(insert);
  note_stored_cautions(store, cautions->size, cautions->digest);
}

void store_take_out_cautions(struct store *store) {
  if (store->cautions_hash == store->engine->cautions.digest || store->failed)
    return;
  if (sqlite3_exec(store->db, "DELETE FROM caution", NULL, NULL, NULL) != SQLITE_OK)
    store_fail(store, "the cautions could not be replaced");
  note_stored_cautions(store, 0, 0);
}

/* Returns NULL, or an error message. */
static const char *select_cautions(sqlite3 *db, struct kept_cautions *cautions) {
  sqlite3_stmt *select = NULL;
  int result = sqlite3_prepare_v2(db, "SELECT line FROM caution ORDER BY id", -1, &select, NULL);
  while (result == SQLITE_OK && (result = sqlite3_step(select)) == SQLITE_ROW) {
    const char *line = (const char *)sqlite3_column_text(select, 0);
    result = line != NULL && kept_cautions_add(cautions, line) ? SQLITE_OK : SQLITE_NOMEM;
  }
  (void)sqlite3_finalize(select);
  return result == SQLITE_DONE ? NULL : store_problem_text(result);
}

const char *store_load_cautions(struct store *store) {
  struct kept_cautions *cautions = &store->engine->cautions;
  const char *problem = select_cautions(store->db, cautions);
  store->cautions_size = cautions->size;
  store->cautions_hash = cautions->digest;
  return problem;
}

/* An older database has no such table.  A foreign one is refused when its cluster is read. */
static const char *select_cautions_if_any(sqlite3 *db, struct kept_cautions *cautions) {
  int64_t tables = 0;
  if (!store_query_number(db, "SELECT count(*) FROM sqlite_schema WHERE name = 'caution'", &tables))
    return store_problem_text(sqlite3_errcode(db));
  return tables > 0 && store_content_of(db) != STORE_FOREIGN ? select_cautions(db, cautions) : NULL;
}

bool store_read_cautions(const char *path, struct kept_cautions *cautions, char *error,
                         size_t room) {
  struct store *store = calloc(1, sizeof *store);
  const char *problem = "out of memory";
  if (store != NULL && (store->path = malloc(strlen(path) + 1)) != NULL) {
    memcpy(store->path, path, strlen(path) + 1);
    problem = store_copy_to_memory(store);
    if (problem == NULL)
      problem = select_cautions_if_any(store->db, cautions);
  }
  if (problem != NULL)
    snprintf(error, room, "%s: %s", path, problem);
  store_close(store);
  return problem == NULL;
}
