/* Connects a world to its database: create, open, commit and roll back. */
#include "sim/requests/world_history.h"
#include "sim/requests/world_state.h"
#include "sim/requests/world_steps.h"
#include <stdio.h>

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
  struct world *world = world_around(engine);
  if (world == NULL)
    store_close(store);
  else
    world->store = store;
  return world;
}

struct world *world_read(const char *path, char *error, size_t room) {
  struct engine *engine = store_read(path, error, room);
  struct world *world = engine == NULL ? NULL : world_around(engine);
  if (engine != NULL && world == NULL)
    snprintf(error, room, "out of memory");
  return world;
}

void world_close_database(struct world *world) {
  if (world->store == NULL)
    return;
  store_complete_last_commit(world->store);
  engine_forget_observer(world->engine, world->store);
  store_close(world->store);
  world->store = NULL;
  world->refusal = WIN32_SUCCESS;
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
  world_history_end(world);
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
