#include "sim/scenario/commands/check_reading.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/past_names.h"
#include "sim/text/amount_text.h"
#include <string.h>

void check_print_time(struct text *output, uint64_t microseconds, bool is_rounded) {
  enum { SECOND = 1000000, MINUTE = 60 * SECOND };
  if (!is_rounded)
    text_format(output, "%llu.%06llu s", (unsigned long long)(microseconds / SECOND),
                (unsigned long long)(microseconds % SECOND));
  else if (microseconds < MINUTE)
    text_add(output, amount_of_time(microseconds).text);
  else
    text_add(output, amount_of_seconds(microseconds / SECOND).text);
}

bool check_read_duration(struct scenario *scenario, const struct word *word, uint64_t *duration) {
  return quantity_parse(word->text, QUANTITY_DURATION, duration) ||
         scenario_bad(scenario, word->column, "'%s': expected %s", word->text,
                      quantity_expected(QUANTITY_DURATION));
}

static bool fits_pattern(const char *value, const char *text) {
  return name_pattern_is(value) && object_text_is_utf8(value) && object_text_is_utf8(text) &&
         name_pattern_matches(value, text);
}

bool check_has_value(const struct property_reading *reading) {
  return property_reading_matches(reading, fits_pattern);
}

bool check_is_pattern(const struct scenario *scenario, enum object_kind kind,
                      const struct word *name) {
  return scenario->world != NULL && kind != OBJECT_KIND_COUNT && name_pattern_is(name->text) &&
         cluster_find(world_cluster(scenario->world), kind, name->text) == CLUSTER_NONE;
}

bool check_pattern_matches(struct scenario *scenario, enum object_kind kind,
                           const struct word *pattern, bool is_watched, uint32_t *last) {
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t matches = 0;
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    if (check_selects(cluster, kind, i, pattern->text)) {
      matches++;
      *last = i;
    }
  if (!is_watched)
    return matches > 0 || scenario_find(scenario, pattern, kind, last);
  return matches > 0 ||
         scenario_bad(scenario, pattern->column, "'%s' matches 0 %s: expected at least 1",
                      pattern->text, kind == OBJECT_VM ? "virtual machines" : "objects");
}

/* With a pattern, one of its objects shows whether the property exists. */
bool check_parse_reading(struct scenario *scenario, const struct words *words,
                         struct property_reading *reading) {
  enum object_kind kind = property_reading_kind(words->word[1].text);
  uint32_t example = 0;
  if (!check_is_pattern(scenario, kind, &words->word[2]))
    return property_reading_parse(scenario, words, reading);
  if (!check_pattern_matches(scenario, kind, &words->word[2], false, &example))
    return false;
  struct words plain = {.count = 5};
  memcpy(plain.word, words->word, plain.count * sizeof plain.word[0]);
  plain.word[2].text = cluster_name(world_cluster(scenario->world), kind, example);
  bool ok = property_reading_parse(scenario, &plain, reading);
  reading->name = words->word[2].text;
  return ok;
}

bool check_parse_reading_before(struct scenario *scenario, const struct words *words, size_t end,
                                struct property_reading *reading) {
  struct words plain = {.count = 5};
  memcpy(&plain.word[0], &words->word[end - plain.count], plain.count * sizeof plain.word[0]);
  return check_parse_reading(scenario, &plain, reading);
}

bool check_finds_value(struct property_reading *reading, bool negated) {
  const struct world *world = reading->scenario->world;
  if (world == NULL)
    return negated ? property_reading_differs(reading, fits_pattern) : check_has_value(reading);
  const struct cluster *cluster = world_view(world, 0);
  if (!name_pattern_is(reading->name) ||
      cluster_find(cluster, reading->kind, reading->name) != CLUSTER_NONE)
    return reading->index != CLUSTER_NONE && check_has_value(reading) != negated;
  bool found = false;
  for (uint32_t i = 0; i < cluster->count[reading->kind]; i++) {
    if (!check_selects(cluster, reading->kind, i, reading->name))
      continue;
    reading->index = i;
    found = check_has_value(reading) != negated;
    if (!found) {
      reading->name = cluster_name(cluster, reading->kind, reading->index);
      break;
    }
  }
  return found;
}

/* Follows a renamed object, which could otherwise do unseen what the check forbids. */
uint32_t check_follow_name(struct followed_name *named, const struct cluster *cluster,
                           enum object_kind kind, const char *name) {
  if (named->has_name_now && check_object_exists(cluster, kind, named->index, named->uses))
    return named->index;
  uint32_t index = past_names_find(named->present, cluster, kind, name);
  if (index != CLUSTER_NONE) {
    named->found = true;
    named->index = index;
    named->uses = cluster_uses(cluster, kind, index);
    named->has_name_now =
        named->present != NULL && check_object_exists(named->present, kind, index, named->uses);
    return index;
  }
  return named->found && check_object_exists(cluster, kind, named->index, named->uses)
             ? named->index
             : CLUSTER_NONE;
}
