#include "sim/scenario/commands/value_sight.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/past_names.h"
#include "sim/scenario/reading/reading_sources.h"
#include <stdio.h>

/* Stands in if a pattern has selected nothing. */
static const struct watched_value no_watched_value = {.is_selected = false};

bool value_sight_begin(struct scenario *scenario, const struct words *words,
                       struct value_sight *value) {
  size_t end = check_claim_count(words);
  enum object_kind kind = property_reading_kind(words->word[end - 4].text);
  const struct word *name = &words->word[end - 3];
  value->is_pattern = check_is_pattern(scenario, kind, name);
  value->count = value->end = value->is_pattern ? 0 : 1;
  if ((value->is_pattern && !check_pattern_matches(scenario, kind, name, true, &(uint32_t){0})) ||
      !check_parse_reading_before(scenario, words, end, &value->reading))
    return false;
  value->watch = (struct touch_watch){.kind = kind, .depends_on = reading_sources(&value->reading)};
  return true;
}

void value_sight_lay_out(struct value_sight *value, struct sight_memory *memory) {
  uint32_t room = value->is_pattern ? sight_memory_room(memory, value->reading.kind) : value->end;
  value->objects = sight_memory_take(memory, room, sizeof *value->objects);
  if (!value->is_pattern && value->objects != NULL && room > 0)
    value->objects->is_selected = true;
}

void value_sight_select(struct value_sight *value, const struct cluster *cluster) {
  enum object_kind kind = value->reading.kind;
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    if (check_selects(cluster, kind, i, value->reading.name)) {
      value->objects[i] =
          (struct watched_value){.is_selected = true, .uses = cluster_uses(cluster, kind, i)};
      value->count++;
      value->end = i + 1;
    }
}

static void count_taken_value(struct value_sight *value, struct watched_value *object,
                              const char *name) {
  if (object->took)
    return;
  object->took = true;
  if (value->taken++ > 0)
    return;
  value->at = object->since;
  (void)snprintf(value->shown, sizeof value->shown, "%s", name);
}

/* Without a task, `never` also counts the value that an object appeared with.  It must have lasted:
 * a new role is Offline for no time before it starts. */
static void end_first_values(struct value_sight *value, const struct world *world,
                             bool have_lasted) {
  const struct cluster *cluster = world_view(world, 0);
  for (uint32_t i = value->young.first; i < value->young.end; i++) {
    struct watched_value *object = &value->objects[i];
    bool counts = object->began_so && have_lasted;
    object->began_so = false;
    value->had_at_first = value->had_at_first || counts;
    if (counts && value->is_forbidden)
      count_taken_value(value, object,
                        value->is_pattern ? cluster_name(cluster, value->reading.kind, i) : "");
  }
  value->young.first = value->young.end = 0;
}

static void note_first_value(struct value_sight *value, uint32_t place) {
  if (value->young.end == 0 || place < value->young.first)
    value->young.first = place;
  if (place >= value->young.end)
    value->young.end = place + 1;
  value->young.since = value->objects[place].since;
  value->objects[place].began_so = true;
}

/* Only a change to the value counts, not the value at the time of the task. */
static void look_at_value(struct value_sight *value, struct scenario *past, uint32_t place,
                          bool counts) {
  const struct cluster *cluster = world_view(past->world, 0);
  struct watched_value *object = &value->objects[place];
  struct property_reading now = value->reading;
  now.scenario = past;
  if (!value->is_pattern)
    now.index = check_follow_name(&value->named, cluster, now.kind, now.name);
  else
    now.index = check_object_exists(cluster, now.kind, place, object->uses) ? place : CLUSTER_NONE;
  bool had = object->has, is_first = value->from_start ? !object->existed : !value->begun;
  object->has = now.index != CLUSTER_NONE && check_has_value(&now);
  object->existed = object->existed || now.index != CLUSTER_NONE;
  object->began_so = object->began_so && object->has;
  value->having = value->having - had + object->has;
  if (had || !object->has)
    return;
  object->since = world_now(past->world);
  if (is_first && counts)
    note_first_value(value, place);
  if (is_first || !counts || object->took)
    return;
  bool is_new = new_objects_have(value->created, now.kind, now.index);
  value->took_when_new = value->took_when_new || is_new;
  if (!is_new || !value->skips_creation)
    count_taken_value(value, object, cluster_name(cluster, now.kind, now.index));
}

void value_sight_step(struct value_sight *value, struct scenario *past, bool counts) {
  struct touched_objects touched;
  bool has_time_passed = world_now(past->world) > value->young.since;
  if (value->is_pattern && !value->begun && !value->from_start)
    value_sight_select(value, world_view(past->world, 0));
  if (has_time_passed || !counts)
    end_first_values(value, past->world, has_time_passed);
  touched_objects_clear(&touched);
  if (value->is_pattern)
    touched_objects_add(&touched, past->world, &value->watch);
  else
    touched.is_all = true;
  for (uint32_t at = 0, place = 0; touched_objects_next(&touched, value->end, &at, &place);)
    if (value->objects[place].is_selected)
      look_at_value(value, past, place, counts);
  value->begun = true;
}

void value_sight_catch_up(struct value_sight *value, const struct world *world) {
  end_first_values(value, world, true);
}

const struct watched_value *value_sight_last_to_have(const struct value_sight *value) {
  const struct watched_value *last = &no_watched_value;
  for (uint32_t i = 0; i < value->end && (last->has || !last->is_selected); i++) {
    const struct watched_value *object = &value->objects[i];
    if (object->is_selected && (!last->is_selected || !object->has || object->since > last->since))
      last = object;
  }
  return last;
}

const struct watched_value *value_sight_first_not_to_take(const struct value_sight *value) {
  for (uint32_t i = 0; i < value->end; i++)
    if (value->objects[i].is_selected && (!value->objects[i].took || i + 1 == value->end))
      return &value->objects[i];
  return &no_watched_value;
}

void value_sight_show(struct value_sight *value, const struct watched_value *object,
                      const struct world *world) {
  const struct cluster *cluster = world_view(world, 0);
  enum object_kind kind = value->reading.kind;
  uint32_t index = object->is_selected ? (uint32_t)(object - value->objects) : CLUSTER_NONE;
  bool exists = value->is_pattern && check_object_exists(cluster, kind, index, object->uses);
  (void)snprintf(value->shown, sizeof value->shown, "%s",
                 exists ? cluster_name(cluster, kind, index) : value->reading.name);
}

const char *value_sight_name(const struct value_sight *value) {
  return value->is_pattern ? value->shown : value->reading.name;
}
