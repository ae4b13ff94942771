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

/* The worlds that have more than LARGE states are sampled by their number of states, so the size of
 * a sample should be an odd prime.  Of those outside the sample, only the first states are visited,
 * which is enough to take every row. */
enum { LARGE = 50000, FIRST_STATES = 20000 };

static struct walk_result walk_up_to(struct world_shape shape, uint8_t switches, uint32_t depth,
                                     uint64_t states) {
  /* DefaultOwner alone multiplies the states by up to six, which the large worlds cannot afford. */
  shape.rules_of_0_3 = !shape.default_rules;
  return explore(explore_world(&shape, switches, &coverage), &shape, depth, states, &coverage);
}

static struct walk_result walk(struct world_shape shape, uint8_t switches, uint32_t depth) {
  return walk_up_to(shape, switches, depth, UINT64_C(1) << 23);
}

/* Every state can be listed, and there are so many. */
static void closes(struct world_shape shape, uint64_t states) {
  if (states > LARGE && !is_sampled(states, one_in(13, 7))) {
    cr_expect_eq(walk_up_to(shape, 0, 1000, FIRST_STATES).end, WALK_TOO_MANY);
    return;
  }
  struct walk_result result = walk(shape, 0, 1000);
  unsigned long found = (unsigned long)result.found.states;
  cr_assert(result.end == WALK_CLOSED, "%lu states expected, more than %lu found",
            (unsigned long)states, found);
  cr_expect_eq(result.found.states, states, "%lu states expected, %lu found", (unsigned long)states,
               found);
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

Test(small_world, closes_and_takes_every_row) {
  /* Everything that can happen to two nodes and one machine. */
  closes((struct world_shape){.nodes = 2, .vms = 1, .networks = 1, .storage = true}, 1106688);

  /* With the default rules: losses after the owner has changed, and starts that fail. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .moves = true,
                              .storage = true,
                              .default_rules = true},
         16640);

  /* Two networks: a migration changes from one to the other. */
  closes((struct world_shape){.nodes = 2, .vms = 1, .networks = 2, .migrations_only = true}, 1424);

  /* A machine that needs the service beside it. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .companion = COMPANION_NEEDED},
         4096);

  /* The network of a machine fails on its host, and the machine goes where it is. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 2,
                              .migrations_only = true,
                              .returns = true,
                              .adapters = true},
         73656);

  /* Cluster services that hang, until somebody does something about it. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .drains = true,
                              .hangs = true},
         316396);

  /* Guests that are not heard any more, and again. */
  closes((struct world_shape){.nodes = 1, .vms = 1, .networks = 1, .heartbeats = true}, 4992);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .heartbeats = true},
         22364);

  /* The other readings of the documentation, all at once. */
  struct walk_result others =
      walk((struct world_shape){.nodes = 2, .vms = 1, .networks = 1}, 0xFF, 7);
  cr_expect(others.found.states > 1000);

  /* Three nodes and two machines that compete for slots: every migration and every crash. */
  closes((struct world_shape){.nodes = 3, .vms = 2, .networks = 1, .migrations_only = true},
         223410);

  /* Nodes that are drained and resumed while machines migrate, wait and crash. */
  closes(
      (struct world_shape){
          .nodes = 3, .vms = 1, .networks = 1, .migrations_only = true, .drains = true},
      153396);
  closes(
      (struct world_shape){
          .nodes = 2, .vms = 2, .networks = 1, .migrations_only = true, .drains = true},
      230380);

  /* Hosts that crash and return, while machines migrate and nodes are drained. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .drains = true,
                              .returns = true},
         79416);

  /* Cluster services that stop and start, hosts that crash and return, storage that goes: the rest
   * of what befalls nodes, under every migration. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .drains = true,
                              .returns = true,
                              .services = true,
                              .moves = true,
                              .stops = true},
         1079808);
  /* Resources with dependencies: everything that is asked of them and becomes of them. */
  closes((struct world_shape){.nodes = 1, .resources = 4, .migrations_only = true}, 7212);

  /* A resource and what needs it, with restarts, failovers and the retry. */
  closes(
      (struct world_shape){.nodes = 2, .resources = 2, .migrations_only = true, .policies = true},
      20908);

  /* A machine that is restarted and fails over while it migrates and nodes come and go. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .policies = true,
                              .returns = true,
                              .moves = true},
         468096);

  /* Resources and groups are deleted whatever goes on. */
  closes(
      (struct world_shape){
          .nodes = 2, .resources = 2, .migrations_only = true, .policies = true, .deletions = true},
      21996);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .moves = true,
                              .deletions = true},
         9950);
  closes(
      (struct world_shape){.nodes = 1, .resources = 4, .migrations_only = true, .deletions = true},
      8364);

  /* Nodes leave and come back until they are quarantined. */
  closes((struct world_shape){.nodes = 2,
                              .resources = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .flaps = true},
         10992);

  /* Groups are destroyed, resources restarted and put into other groups. */
  closes((struct world_shape){.nodes = 2,
                              .resources = 2,
                              .migrations_only = true,
                              .policies = true,
                              .rearranged = true},
         50152);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .resources = 1,
                              .migrations_only = true,
                              .rearranged = true},
         68388);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .drains = true,
                              .moves = true,
                              .rearranged = true},
         268676);

  /* Nodes are evicted and added whatever goes on. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .moves = true,
                              .members = true},
         44864);
  closes((struct world_shape){.nodes = 3,
                              .resources = 1,
                              .migrations_only = true,
                              .returns = true,
                              .flaps = true,
                              .members = true},
         155328);

  /* A cluster that starts again, and machines that wait for the node they prefer. */
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .moves = true,
                              .preferred = true},
         93423);
  closes((struct world_shape){.nodes = 3,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .preferred = true},
         299343);

  /* Machines that take the memory of others, on one host and where two come and go. */
  closes((struct world_shape){.nodes = 1,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .priorities = true,
                              .rearranged = true},
         2692);
  closes(
      (struct world_shape){
          .nodes = 1, .vms = 3, .networks = 1, .migrations_only = true, .priorities = true},
      9032);
  closes((struct world_shape){.nodes = 2,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .priorities = true,
                              .moves = true},
         187096);
  closes((struct world_shape){.nodes = 2,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .priorities = true,
                              .returns = true},
         2613540);
  every_row_was_taken();
}

/* The newest rules: guests that are stopped and started, drains that wait for pending roles,
 * default owners, and roles that are destroyed while their VM runs. */
Test(small_world, corrected_rules) {
  closes((struct world_shape){.nodes = 1, .vms = 1, .networks = 1, .default_rules = true}, 7424);
  closes((struct world_shape){.nodes = 2,
                              .resources = 2,
                              .migrations_only = true,
                              .drains = true,
                              .default_rules = true},
         8374);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .drains = true,
                              .moves = true,
                              .default_rules = true},
         29920);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .rearranged = true,
                              .default_rules = true},
         68412);
}

/* Machines that an affinity rule keeps apart, where it may be ignored, or together, as long as they
 * are in it. */
Test(small_world, affinity_rules) {
  closes((struct world_shape){.nodes = 2,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .rule = AFFINITY_RULE_DIFFERENT_NODE},
         196880);
  closes((struct world_shape){.nodes = 2,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .rule = AFFINITY_RULE_SAME_NODE},
         523920);
}

/* A machine and a service in one group. */
Test(small_world, companions) {
  static const struct {
    enum companion companion;
    uint64_t states;
  } worlds[] = {
      {COMPANION_BESIDE, 177816}, {COMPANION_NEEDED, 297748}, {COMPANION_DEPENDENT, 199188}};
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .drains = true,
                              .companion = COMPANION_CHANGING},
         438120);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .services = true,
                              .companion = COMPANION_CHAIN},
         1159356);
  for (size_t i = 0; i < sizeof worlds / sizeof worlds[0]; i++)
    closes((struct world_shape){.nodes = 2,
                                .vms = 1,
                                .networks = 1,
                                .migrations_only = true,
                                .returns = true,
                                .services = true,
                                .moves = true,
                                .companion = worlds[i].companion},
           worlds[i].states);
}

/* A machine on a shared volume, whose disk is restarted and fails over, on hosts that lose the
 * storage, the network and each other. */
Test(small_world, shared_volumes) {
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .resources = 1,
                              .migrations_only = true,
                              .volumes = true,
                              .storage = true},
         25782);
  closes((struct world_shape){.nodes = 3,
                              .vms = 1,
                              .networks = 1,
                              .resources = 1,
                              .migrations_only = true,
                              .volumes = true,
                              .storage = true},
         657768);
}

/* A node with a VM is isolated, quarantined and drained, and loses its shared volume meanwhile. */
Test(small_world, isolation_and_quarantine) {
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .flaps = true},
         482472);
  closes((struct world_shape){.nodes = 2,
                              .vms = 1,
                              .networks = 1,
                              .resources = 1,
                              .migrations_only = true,
                              .returns = true,
                              .services = true,
                              .volumes = true},
         187936);
}

/* Loads that are looked at whatever goes on, with one machine too many on the first node: it moves
 * as an administrator could move it, so that no state is new. */
Test(small_world, balancer) {
  closes((struct world_shape){.nodes = 2,
                              .vms = 2,
                              .networks = 1,
                              .migrations_only = true,
                              .drains = true,
                              .balances = true},
         230380);
  closes(
      (struct world_shape){
          .nodes = 3, .vms = 2, .networks = 1, .migrations_only = true, .balances = true},
      223410);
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
