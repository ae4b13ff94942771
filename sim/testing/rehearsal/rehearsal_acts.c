#include "sim/testing/rehearsal/rehearsal_acts.h"
#include "sim/text/characters.h"

static const struct {
  const char *prefix; /* of its fact, before the place */
  const char *noun;
} act_table[ACT_COUNT] = {[ACT_DRAIN] = {"drain ", "drain"},
                          [ACT_INSTALL] = {"install ", "installation of updates"},
                          [ACT_STOP] = {"stop ", "stop of the Cluster service"},
                          [ACT_RESTART] = {"restart ", "restart"},
                          [ACT_SHUT_DOWN] = {"shutdown ", "shutdown"},
                          [ACT_RESUME] = {"resume ", "resume"}};

/* Returns NULL if the list has no such act. */
static const char *place_of_act(const struct string_list *acts, enum rehearsal_act act) {
  const char *place = NULL;
  for (const char *fact = NULL; place == NULL && (fact = string_list_next(acts, fact)) != NULL;)
    place = utf8_after_prefix(fact, act_table[act].prefix, true);
  return place;
}

void rehearsal_acts_list_missed(const bool has_done[ACT_COUNT], const struct script_facts *facts,
                                struct string_list *phrases) {
  for (enum rehearsal_act act = 0; act < ACT_COUNT; act++) {
    const char *place = place_of_act(&facts->lists[FACT_ACT], act);
    if (place == NULL || has_done[act])
      continue;
    text_format(&phrases->items, "the %s (%s)", act_table[act].noun, place);
    string_list_add(phrases, "");
  }
}
