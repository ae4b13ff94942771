/* Which timer is whose. */
#include "sim/engine/engine.h"

uint32_t engine_migration_timer(uint32_t vm) {
  return vm;
}

uint32_t engine_guest_timer(const struct engine *engine, uint32_t vm) {
  return engine->cluster->limits.vms + vm;
}

uint32_t engine_watch_timer(const struct engine *engine, uint32_t node) {
  return 2 * engine->cluster->limits.vms + node;
}

/* Databases know timers by their numbers, so the timers of faults lie in three ranges.  The first
 * is among the others, the second before that of links, and the third at the very end. */
enum { FIRST_FAULTS = 64 };

static uint32_t second_range_of_faults(const struct engine *engine) {
  return engine_shutdown_timer(engine, engine->cluster->limits.nodes);
}

static uint32_t third_range_of_faults(const struct engine *engine) {
  return engine_volume_timer(engine, engine->cluster->limits.groups);
}

uint32_t engine_fault_timer(const struct engine *engine, uint32_t fault) {
  const struct cluster_limits *limits = &engine->cluster->limits;
  if (fault < FIRST_FAULTS)
    return 2 * limits->vms + limits->nodes + fault;
  assert(fault < cluster_fault_limit(limits));
  return fault < FAULTS_BESIDE_VMS ? second_range_of_faults(engine) + fault - FIRST_FAULTS
                                   : third_range_of_faults(engine) + fault - FAULTS_BESIDE_VMS;
}

uint32_t engine_fault_of_timer(const struct engine *engine, uint32_t timer) {
  uint32_t first = engine_fault_timer(engine, 0), second = second_range_of_faults(engine);
  if (timer < second)
    return timer >= first && timer < first + FIRST_FAULTS ? timer - first : CLUSTER_NONE;
  if (timer < engine_links_timer(engine))
    return timer - second + FIRST_FAULTS;
  uint32_t third = third_range_of_faults(engine);
  return timer >= third ? timer - third + FAULTS_BESIDE_VMS : CLUSTER_NONE;
}

uint32_t engine_resource_timer(const struct engine *engine, uint32_t resource) {
  return engine_fault_timer(engine, 0) + FIRST_FAULTS + resource;
}

uint32_t engine_restart_period_timer(const struct engine *engine, uint32_t resource) {
  return engine_resource_timer(engine, engine->cluster->limits.resources) + resource;
}

uint32_t engine_failover_period_timer(const struct engine *engine, uint32_t group) {
  return engine_restart_period_timer(engine, engine->cluster->limits.resources) + group;
}

uint32_t engine_exits_timer(const struct engine *engine, uint32_t node) {
  return engine_failover_period_timer(engine, engine->cluster->limits.groups) + node;
}

uint32_t engine_failback_timer(const struct engine *engine, uint32_t group) {
  return engine_exits_timer(engine, engine->cluster->limits.nodes) + group;
}

uint32_t engine_providers_timer(const struct engine *engine, uint32_t group) {
  return engine_failback_timer(engine, engine->cluster->limits.groups) + group;
}

uint32_t engine_group_set_timer(const struct engine *engine, uint32_t set) {
  return engine_providers_timer(engine, engine->cluster->limits.groups) + set;
}

uint32_t engine_preferred_timer(const struct engine *engine) {
  return engine_group_set_timer(engine, engine->cluster->limits.group_sets);
}

uint32_t engine_balance_timer(const struct engine *engine) {
  return engine_preferred_timer(engine) + 1;
}

uint32_t engine_shutdown_timer(const struct engine *engine, uint32_t node) {
  return engine_balance_timer(engine) + 1 + node;
}

uint32_t engine_links_timer(const struct engine *engine) {
  return second_range_of_faults(engine) + FAULTS_BESIDE_VMS - FIRST_FAULTS;
}

uint32_t engine_updating_timer(const struct engine *engine) {
  return engine_links_timer(engine) + 1;
}

uint32_t engine_pool_timer(const struct engine *engine) {
  return engine_updating_timer(engine) + 1;
}

uint32_t engine_volume_timer(const struct engine *engine, uint32_t group) {
  return engine_pool_timer(engine) + 1 + group;
}

void engine_arm(struct engine *engine, uint32_t timer, uint64_t at, enum event_kind kind,
                uint32_t subject) {
  assert(at >= engine->now);
  event_queue_arm(&engine->queue, timer, at, engine->sequence++,
                  &(struct event){.kind = kind, .subject = subject});
}
