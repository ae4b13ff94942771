#include "sim/scenario/commands/history_note.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/quoting.h"

/* An object has changed as the deed would have changed it, but without a command. */
static void note_effect(const struct deed_sight *sight, struct scenario *scenario) {
  const struct cluster *cluster = world_view(scenario->world, 0);
  const struct change *change = &sight->effect;
  enum object_kind kind = property_owner(change->property);
  const char *name = cluster_name(cluster, kind, change->subject);
  bool is_move = change->property == PROPERTY_GROUP_OWNER;
  text_format(scenario_note(scenario),
              "the %s of %s has changed, but `%s` counts only commands that name it; to forbid "
              "the change, use `check never %s %s %s%s`",
              is_move ? "owner" : "state", name, deed_word(sight->deed),
              property_reading_kind_word(kind), AS_NAME(name), sight->effect_words,
              is_move ? cluster_name(cluster, OBJECT_NODE, (uint32_t)change->after) : "");
}

/* Begins a note with "State of web was Online". */
static struct text *note_value(struct scenario *scenario, const struct property_reading *reading) {
  text_format(scenario_note(scenario), "%s of %s was %s", reading->property, reading->name,
              reading->value);
  return &scenario->note;
}

static void note_need_of_all(struct scenario *scenario, const char *clause,
                             const struct property_reading *reading) {
  text_format(scenario_note(scenario),
              "`%s` has never applied, because it needs the %s %s of every %s that matches %s",
              clause, reading->property, reading->value, property_reading_kind_word(reading->kind),
              reading->name);
}

/* Returns whether it has added a note. */
static bool note_wildcard_of_deed(struct scenario *scenario, const struct deed_sight *deed) {
  char pattern[NAME_BYTES_MAX];
  const char *spared = !deed->forbidden && deed_check_is_done(deed)
                           ? deed_check_spared_object(deed, world_view(scenario->world, 0))
                           : NULL;
  if (deed_check_idle_pattern(deed, pattern))
    text_format(scenario_note(scenario), "no %s matches %s", property_reading_kind_word(deed->kind),
                pattern);
  else if (spared != NULL)
    text_format(scenario_note(scenario),
                "%s was not %s; a deed needs only one object for each name of %s", spared,
                deed_phrase(deed->deed), deed->names.text);
  else
    return false;
  return true;
}

/* For a check that has passed. */
static void note_clauses(struct scenario *scenario, const struct course_sight *sight) {
  const struct value_sight *value = &sight->other.value;
  const struct deed_sight *deed = &sight->other.deed;
  bool is_deed = sight->other.is_deed;
  for (size_t i = 0; sight->met.now == CONDITIONS_NEVER_MET && i < sight->condition_count; i++)
    if (name_pattern_is(sight->conditions[i].reading.name) && !sight->conditions[i].is_unless)
      note_need_of_all(scenario, "while", &sight->conditions[i].reading);
  if (sight->order != ONLY_AFTER || (is_deed && note_wildcard_of_deed(scenario, deed)) ||
      (is_deed ? deed_check_is_done(deed) : value->taken == value->count))
    return;
  if (value->is_pattern)
    note_need_of_all(scenario, "after", &value->reading);
  else
    text_format(scenario_note(scenario),
                "nothing was checked: the event after `after`, on %s %s, has not happened",
                property_reading_kind_word(is_deed ? deed->kind : value->reading.kind),
                is_deed ? deed->names.text : value->reading.name);
}

void history_note(struct scenario *scenario, const struct words *check,
                  const struct course_sight *sight) {
  const struct value_sight *value = &sight->event.value;
  const struct deed_sight *deed = &sight->event.deed;
  if (scenario->failed && (value->had_at_first || value->took_when_new) &&
      (words_is(check, 1, "ever") || value->is_forbidden))
    text_format(note_value(scenario, &value->reading),
                " %s; `ever` needs a %schange to the value%s",
                value->had_at_first ? "from the start" : "in the line that created it",
                value->had_at_first ? "" : "later ",
                value->is_forbidden ? ", but `never` also counts the first one" : "");
  if (course_has_task(scenario))
    return;
  /* `never ... after` is the usual way to leave out the set-up. */
  if (sight->other.value.took_when_new &&
      (scenario->failed || !value->is_forbidden || sight->order == ONLY_BEFORE))
    text_format(note_value(scenario, &sight->other.value.reading),
                " in the line that created it, and `%s` sees only the first time",
                sight->order == ONLY_AFTER ? "after" : "before");
  if (scenario->failed)
    return;
  if (deed->forbidden && deed->effect_words != NULL && !deed->was_excused)
    note_effect(deed, scenario);
  if (sight->event.is_deed)
    (void)note_wildcard_of_deed(scenario, deed);
  if (value->is_forbidden && sight->test.is_passed)
    text_add(note_value(scenario, &value->reading),
             " already when the clauses began to apply, and `never` counts only a change; to "
             "forbid the combination, check both orders");
  note_clauses(scenario, sight);
}
