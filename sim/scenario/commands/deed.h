#ifndef SIM_SCENARIO_COMMANDS_DEED_H
#define SIM_SCENARIO_COMMANDS_DEED_H
/* Recognises what commands and ClusAPI calls do to objects.  It looks at the steps of the model, so
 * the text of a command does not matter. */
#include "sim/requests/world_deeds.h"

enum deed {
#define DEED(id, word, kinds, phrase) DEED_##id,
#include "sim/scenario/commands/deeds.def"
  DEED_COUNT
};

/* Returns DEED_COUNT if the word names no deed. */
enum deed deed_named(const char *word);
const char *deed_word(enum deed deed);

/* What follows "is" in a sentence, such as "moved by hand". */
const char *deed_phrase(enum deed deed);

bool deed_applies_to(enum deed deed, enum object_kind kind);

/* Whether DEED_CHANGED can recognise a property of this name. */
bool deed_knows_property(const char *property);

/* If the deed would have made this change, returns its property and value as a check has them.
 * Otherwise NULL.  The name of a new owner is left to the caller. */
const char *deed_effect_words(enum deed deed, const struct change *change);

struct deed_search {
  enum deed deed;
  enum object_kind kind;
  const char *property; /* of DEED_CHANGED; NULL: any */
  void (*found)(void *context, const struct cluster *cluster, uint32_t index);
  void *context;
};

/* Calls `found` for each object of the kind that the step does the deed to.  DEED_VALIDATED is
 * never a step; see world_validated_since(). */
void deed_search_step(const struct deed_search *search, const struct heard_step *step);

#endif
