#include "model/switch.h"
#include "model/groups/group.h"
#include "model/groups/move_queue.h"
#include "model/properties/property_schema.h"
#include "model/state/sweep.h"

void switch_store(struct cluster *cluster, enum model_switch which, uint8_t value) {
  assert((unsigned)which < SWITCH_COUNT && value <= 1);
  if (cluster->switches[which] == value)
    return;
  cluster->switches[which] = value;
  if (which == SWITCH_PARALLEL_MIGRATIONS_2022 && cluster->level == LEVEL_WS2022)
    cluster->parallel_migrations =
        functional_level(value != 0 ? LEVEL_WS2025 : LEVEL_WS2022)->parallel;
}

bool switch_set(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (event->argument >= SWITCH_COUNT || event->value > 1)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  enum model_switch which = (enum model_switch)event->argument;
  uint32_t limit = cluster->parallel_migrations;
  effects_change(effects, PROPERTY_CLUSTER_SWITCH, which, cluster->switches[which], event->value);
  switch_store(cluster, which, (uint8_t)event->value);
  if (limit != cluster->parallel_migrations && cluster->created) {
    effects_change_of(effects, PROPERTY_CLUSTER_COMMON, 0,
                      property_which_of_row(SCHEMA_CLUSTER_MAXIMUM_PARALLEL_MIGRATIONS), limit,
                      cluster->parallel_migrations);
    move_queue_wake(cluster, effects);
  }
  if (which == SWITCH_GROUP_STATE)
    effects_follow_up(effects, EVENT_SWEEP_GROUP_STATES, 0, 0);
  return true;
}

static bool update_group_state(struct cluster *cluster, const struct event *event, uint32_t group,
                               struct effects *effects) {
  (void)event;
  group_derive_state(cluster, group, effects);
  return effects->change_count > 0;
}

bool switch_sweep_group_states(struct cluster *cluster, const struct event *event,
                               struct effects *effects) {
  (void)sweep(cluster, OBJECT_GROUP, event, update_group_state, effects);
  return true;
}
