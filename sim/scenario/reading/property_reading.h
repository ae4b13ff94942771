#ifndef SIM_SCENARIO_READING_PROPERTY_READING_H
#define SIM_SCENARIO_READING_PROPERTY_READING_H
/* A property of an object and the value it is compared with: "vm SQL01 VmState Enabled", by word or
 * by number. */
#include "model/properties/property_list.h"
#include "sim/scenario/language/scenario_state.h"

/* The number of a property that has none.  A list has ", " between its items, and also has the
 * value of each of them. */
#define READING_TEXT UINT64_MAX
#define READING_LIST (UINT64_MAX - 1)

struct property_reading {
  struct scenario *scenario;
  enum object_kind kind;
  uint32_t index; /* in our own world */
  const char *name;
  const char *property, *value; /* of the command's words */
};

/* "node", "vm" and so on.  Returns OBJECT_KIND_COUNT if the word is no kind. */
enum object_kind property_reading_kind(const char *word);
const char *property_reading_kind_word(enum object_kind kind);

/* Writes the names of an object's properties into an empty list, with ", " between them.  Without
 * a cluster or such an object, its common and private properties are left out. */
void property_reading_list(const struct cluster *cluster, enum object_kind kind, const char *name,
                           struct text *list);

/* Converts a common or private property.  *word is valid until the next call.  Returns false
 * unless it is a number, a text or a list of texts. */
bool property_reading_of_item(const struct property_item *item, uint64_t *number,
                              const char **word);

/* The command's second to fifth word; false with an error. */
bool property_reading_parse(struct scenario *scenario, const struct words *words,
                            struct property_reading *reading);

/* Whether the second and third word name an object that the simulated world does not have. */
bool property_reading_lacks_object(const struct scenario *scenario, const struct words *words);

/* Whether the property has the value; false where it cannot be read.  A text or an item of a list
 * matches if `fits` says so. */
typedef bool text_comparison(const char *value, const char *text);
bool property_reading_matches(const struct property_reading *reading, text_comparison *fits);

/* Whether the property has another value.  One that cannot be read neither matches nor differs. */
bool property_reading_differs(const struct property_reading *reading, text_comparison *fits);

/* Whether the property is a text or a list now, or cannot be read.  Otherwise it is a number. */
bool property_reading_is_text(const struct property_reading *reading);

/* It has another value, and does not get this one whatever time passes: a drain that is over. */
bool property_reading_is_final(const struct property_reading *reading);

/* What it is now, as a word; the name of the status where it cannot be read. */
const char *property_reading_word(const struct property_reading *reading);

/* The end of a failure's message: the hint of resource_hint.h if a real cluster lacks the resource,
 * or "".  Call it before property_reading_word(), whose word it can overwrite. */
const char *property_reading_hint(const struct property_reading *reading);

/* Whether `check` or `await` names a property that only a simulated cluster can tell. */
bool property_reading_needs_world(const struct words *words);

#endif
