/* Takes the place of sim/store, which needs SQLite.  No store can be created or opened, so the
 * other functions only ever get NULL, which stands for a world in memory. */
#include "sim/store/store.h"
#include <stdio.h>

static const char no_database[] = "there is no database in this build";

static void *refuse(char *error, size_t room) {
  (void)snprintf(error, room, "%s", no_database);
  return NULL;
}

const char *store_name_problem(const char *path) {
  (void)path;
  return no_database;
}

struct store *store_create(struct engine *engine, const char *path, bool replace, bool durable,
                           uint32_t *refusal, char *error, size_t room) {
  (void)engine, (void)path, (void)replace, (void)durable;
  *refusal = WIN32_CALL_NOT_IMPLEMENTED;
  return refuse(error, room);
}

struct store *store_open(const char *path, bool durable, struct engine **engine, char *error,
                         size_t room) {
  (void)path, (void)durable, (void)engine;
  return refuse(error, room);
}

struct engine *store_read(const char *path, char *error, size_t room) {
  (void)path;
  return refuse(error, room);
}

bool store_read_cautions(const char *path, struct kept_cautions *cautions, char *error,
                         size_t room) {
  (void)path, (void)cautions;
  return refuse(error, room) != NULL;
}

bool store_commit(struct store *store, char *error, size_t room) {
  (void)store;
  return refuse(error, room) != NULL;
}

bool store_go_back(struct store *store, char *error, size_t room) {
  return store_commit(store, error, room);
}

uint32_t store_refusal(const struct store *store) {
  assert(store == NULL);
  return WIN32_SUCCESS;
}

void store_let_pass(struct store *store, bool passing) {
  (void)passing;
  assert(store == NULL);
}

void store_complete_last_commit(struct store *store) {
  assert(store == NULL);
}

void store_close(struct store *store) {
  assert(store == NULL);
}

void store_mark(struct store *store, enum object_kind kind, uint32_t index) {
  (void)kind, (void)index;
  assert(store == NULL);
}

void store_restored(struct store *store) {
  assert(store == NULL);
}

void store_set_bookmark(struct store *store, const char *name, int64_t value) {
  (void)name, (void)value;
  assert(store == NULL);
}

int64_t store_bookmark(const struct store *store, const char *name) {
  (void)name;
  assert(store == NULL);
  return 0; /* as store.h says for NULL */
}
