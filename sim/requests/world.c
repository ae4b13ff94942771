#include "sim/requests/world.h"
#include "model/state/digest.h"
#include "model/state/node_set.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_state.h"
#include <stdlib.h>

struct world *world_around(struct engine *engine) {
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
  return world_around(engine_create(&cluster));
}

void world_destroy(struct world *world) {
  if (world == NULL)
    return;
  store_complete_last_commit(world->store);
  store_close(world->store);
  world_history_end(world);
  pace_destroy(world->pace);
  engine_destroy(world->engine);
  free(world->default_folder_vms);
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

uint32_t world_apply(struct world *world, const struct event *event, uint32_t *created) {
  struct effects effects;
  bool legal = world_do_event(world, event, &effects);
  assert(legal || effects.status != WIN32_SUCCESS); /* 997 is legal, too */
  (void)legal;
  world->limit = effects.limit;
  *created = effects.created;
  return effects.status;
}

bool world_restore(struct world *world, const struct world *from) {
  assert(world != from);
  if (!engine_copy(world->engine, from->engine))
    return false;
  if (!world->muted)
    world_history_end(world);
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
