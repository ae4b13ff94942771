#include "sim/scenario/commands/history_note.h"
#include "sim/scenario/language/quoting.h"
#include <stdio.h>

/* An object has changed as the deed would have changed it, but without a command. */
static void note_effect(const struct deed_sight *sight, struct scenario *scenario) {
  const struct cluster *cluster = world_view(scenario->world, 0);
  const struct change *change = &sight->effect;
  enum object_kind kind = property_owner(change->property);
  const char *name = cluster_name(cluster, kind, change->subject);
  bool is_move = change->property == PROPERTY_GROUP_OWNER;
  (void)snprintf(scenario->warning, sizeof scenario->warning,
                 "the %s of %s has changed, but `%s` counts only commands that name it; to forbid "
                 "the change, use `check never %s %s %s%s`",
                 is_move ? "owner" : "state", name, deed_word(sight->deed),
                 property_reading_kind_word(kind), AS_NAME(name), sight->effect_words,
                 is_move ? cluster_name(cluster, OBJECT_NODE, (uint32_t)change->after) : "");
}

void history_note(struct scenario *scenario, const struct words *check,
                  const struct course_sight *sight) {
  const struct value_sight *value = &sight->event.value;
  const struct deed_sight *deed = &sight->event.deed;
  if (scenario->failed && value->had_at_first &&
      (words_is(check, 1, "ever") || value->is_forbidden))
    (void)snprintf(scenario->warning, sizeof scenario->warning,
                   "%s of %s was %s from the start; `ever` needs a change to the value%s",
                   value->reading.property, value->reading.name, value->reading.value,
                   value->is_forbidden ? ", but `never` also counts the first one" : "");
  else if (!scenario->failed && deed->forbidden && deed->effect_words != NULL &&
           !course_has_task(scenario))
    note_effect(deed, scenario);
}
