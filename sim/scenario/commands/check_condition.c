#include "sim/scenario/commands/check_condition.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/past_names.h"
#include "sim/scenario/reading/reading_sources.h"

bool check_condition_begin(struct scenario *scenario, const struct words *words, size_t at,
                           struct check_condition *condition) {
  struct property_reading *reading = &condition->reading;
  condition->is_unless = words_is(words, at, "unless");
  if (!check_parse_reading_before(scenario, words, at + CHECK_CONDITION_WORDS, reading))
    return false;
  condition->watch =
      (struct touch_watch){.kind = reading->kind, .depends_on = reading_sources(reading)};
  return true;
}

/* Objects that appear after a lab's task can match too. */
void check_condition_lay_out(struct check_condition *condition, struct sight_memory *memory) {
  if (name_pattern_is(condition->reading.name))
    condition->standings = sight_memory_take(memory, sight_memory_most(condition->reading.kind),
                                             sizeof *condition->standings);
}

static enum object_standing standing_of_object(const struct property_reading *now,
                                               const struct cluster *present) {
  const struct cluster *cluster = world_view(now->scenario->world, 0);
  if (now->index >= cluster->count[now->kind] ||
      cluster_is_deleted(cluster, now->kind, now->index) ||
      !past_names_match(present, cluster, now->kind, now->index, now->name))
    return STANDING_UNMATCHED;
  return check_has_value(now) ? STANDING_HAS : STANDING_LACKS;
}

static bool all_matches_have_value(struct check_condition *condition, struct property_reading *now,
                                   const struct cluster *present) {
  const struct world *world = now->scenario->world;
  struct touched_objects touched;
  for (; condition->end < world_view(world, 0)->count[now->kind]; condition->end++)
    condition->counts[STANDING_UNMATCHED]++;
  touched_objects_clear(&touched);
  touched_objects_add(&touched, world, &condition->watch);
  for (uint32_t at = 0; touched_objects_next(&touched, condition->end, &at, &now->index);) {
    uint8_t *standing = &condition->standings[now->index];
    condition->counts[*standing]--;
    *standing = (uint8_t)standing_of_object(now, present);
    condition->counts[*standing]++;
  }
  return condition->counts[STANDING_HAS] > 0 && condition->counts[STANDING_LACKS] == 0;
}

bool check_condition_step(struct check_condition *condition, struct scenario *past,
                          const struct cluster *present) {
  const struct cluster *cluster = world_view(past->world, 0);
  struct property_reading now = condition->reading;
  now.scenario = past;
  if (condition->standings != NULL &&
      cluster_find(present != NULL ? present : cluster, now.kind, now.name) == CLUSTER_NONE)
    return all_matches_have_value(condition, &now, present) != condition->is_unless;
  now.index = past_names_find(present, cluster, now.kind, now.name);
  return (now.index != CLUSTER_NONE && check_has_value(&now)) != condition->is_unless;
}
