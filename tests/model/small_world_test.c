/* Small worlds, state by state: what state_walk.h checks holds, the state counts are known, and
 * every row of every table is taken. */
#include "model/machines/vm_migration.h"
#include "model/placement/affinity_rule.h"
#include "tests/support/explore.h"
#include "tests/support/sample.h"
#include "tests/support/test.h"
#include <stdlib.h>
#include <string.h>

static struct coverage coverage;

/* The walk of an open world ends after STATES_MAX states.  Of a world outside the sample, only the
 * first states are visited, which is enough to take every row. */
enum { OPEN = 0, FIRST_STATES = 13000, STATES_MAX = 150000 };

static const struct small_world {
  uint64_t states;
  int line;
  struct world_shape shape;
} worlds[] = {
#define WORLD(states, ...) {states, __LINE__, {__VA_ARGS__}},
#include "tests/model/small_worlds.def"
#undef WORLD
};

enum { WORLD_COUNT = sizeof worlds / sizeof worlds[0] };

static struct walk_result walk_up_to(struct world_shape shape, uint8_t switches, uint32_t depth,
                                     uint64_t states) {
  return explore(explore_world(&shape, switches, &coverage), &shape, depth, states, &coverage);
}

static struct walk_result walk(struct world_shape shape, uint8_t switches, uint32_t depth) {
  return walk_up_to(shape, switches, depth, UINT64_C(1) << 23);
}

static bool is_walked_whole(const struct small_world *world) {
  return (world->states != OPEN && world->states <= FIRST_STATES) ||
         is_sampled((uint64_t)(world - worlds), one_in(7));
}

/* renew_small_worlds.sh reads the message. */
static void expect_states(const struct small_world *world, uint64_t most) {
  struct walk_result result = walk_up_to(world->shape, 0, 1000, most);
  cr_assert(result.end == WALK_CLOSED || result.end == WALK_TOO_MANY);
  uint64_t found = result.end == WALK_CLOSED ? result.found.states : OPEN;
  cr_expect(world->states == OPEN || found == world->states,
            "small_worlds.def:%d: found %lu states (0: open); tools/renew writes this number",
            world->line, (unsigned long)found);
}

/* A stored database can have a VM that has failed over, and whose state is still Unknown. */
static void walk_from_an_unknown_vm(void) {
  struct world_shape shape = {.nodes = 2, .vms = 1, .networks = 1};
  struct cluster *c = explore_world(&shape, 0, NULL);
  struct effects effects;
  cr_assert(explore_apply(c, (struct event){.kind = EVENT_GUEST_TURN_OFF}, &effects, NULL));
  cluster_vm(c, 0)->state = VM_UNKNOWN;
  cr_expect_eq(explore(c, &shape, 4, STATES_MAX, &coverage).found.depth, 4);
}

static void every_row_was_taken(void) {
  static const struct {
    enum property property;
    uint64_t before, after;
  } rows[] = {
#define RESOURCE(id, from, trigger, to) {PROPERTY_RESOURCE_STATE, RESOURCE_##from, RESOURCE_##to},
#include "model/resources/resource_state.def"
#undef RESOURCE
#define VM(from, event, to, order) {PROPERTY_VM_STATE, VM_##from, VM_##to},
#include "model/machines/vm_state.def"
#undef VM
#define NODE(from, event, to) {PROPERTY_NODE_STATE, NODE_##from, NODE_##to},
#include "model/nodes/node_state.def"
#undef NODE
  };
  for (size_t i = 0; i < vm_migration_row_count(); i++)
    cr_expect(coverage.rows[i] > 0, "nothing takes the row %s", vm_migration_row_text(i));
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    cr_expect(rows[i].before == rows[i].after ||
                  coverage_has(&coverage, rows[i].property, rows[i].before, rows[i].after),
              "nothing takes row %zu", i);
}

Test(small_world, closed_worlds_have_their_states) {
  for (const struct small_world *world = worlds; world < worlds + WORLD_COUNT; world++)
    if (world->states != OPEN && is_walked_whole(world))
      expect_states(world, STATES_MAX);
}

Test(small_world, open_worlds_hold_and_every_row_is_taken) {
  for (const struct small_world *world = worlds; world < worlds + WORLD_COUNT; world++)
    if (world->states == OPEN)
      expect_states(world, is_walked_whole(world) ? STATES_MAX : FIRST_STATES);
    else
      (void)walk_up_to(world->shape, 0, 1000, FIRST_STATES);

  /* The other readings of the documentation, all at once. */
  struct world_shape others = {.nodes = 2, .vms = 1, .networks = 1};
  cr_expect(walk(others, 0xFF, 7).found.states > 1000);
  walk_from_an_unknown_vm();
  every_row_was_taken();
}

Test(small_world, larger_world_with_everything) {
  struct walk_result larger = walk((struct world_shape){.nodes = 3, .vms = 2, .networks = 1}, 0, 5);
  cr_expect_eq(larger.found.depth, 5);
}

/* Everything that can happen to hosts, services, storage and guests together. */
Test(small_world, hosts_and_guests_together) {
  struct world_shape shape = {.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .returns = true,
                              .services = true,
                              .storage = true,
                              .moves = true};
  cr_expect_eq(walk(shape, 0, 6).found.depth, 6);
}

Test(small_world, the_same_twice) {
  struct world_shape shape = {.nodes = 2, .vms = 1, .networks = 2, .migrations_only = true};
  cr_assert_eq(walk(shape, 0, 1000).digest, walk(shape, 0, 1000).digest);
}
