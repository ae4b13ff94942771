#ifndef SIM_SCENARIO_COMMANDS_DEED_CHECK_H
#define SIM_SCENARIO_COMMANDS_DEED_CHECK_H
/* check ever|never DEED KIND NAMES [PROPERTY] */
#include "sim/scenario/commands/deed.h"
#include "sim/scenario/commands/new_objects.h"
#include "sim/scenario/commands/sight_memory.h"
#include "sim/scenario/language/scenario_state.h"

enum { DEED_NAMES_MAX = 32 };

/* What the check looks for, and what it has seen. */
struct deed_sight {
  enum deed deed;
  enum object_kind kind;
  struct word names; /* a list with commas, unless it is quoted */
  const char *property;
  const struct cluster *present; /* see past_names.h */
  const struct new_objects
      *created; /* NULL: a line that creates an object can start or change it */
  bool forbidden, begun;
  bool has_occurred;          /* to any object of its kind; the caller clears this */
  bool counts, was_excused;   /* the clauses apply now; the deed was done while they did not */
  uint32_t known, done;       /* a bit for each name: an object had it; the deed was done to one */
  uint64_t validations;       /* when they were last looked at */
  char first[NAME_BYTES_MAX]; /* the first object that the deed was done to */
  struct change effect;     /* the first change that the deed would have made, whatever caused it */
  const char *effect_words; /* its property and value; NULL if there was no such change */
  uint32_t room;            /* of `objects`, where an object's index is its place */
  struct deed_object {
    uint32_t uses, names; /* those that it has matched; it may be renamed */
    bool is_target;       /* the deed was done to it */
  } * objects;
};

/* Whether a check is about a deed. */
bool deed_check_is(const struct words *check);

/* Reports that the word after `ever` or `never` is neither a kind of object nor a deed. */
bool deed_check_expected(struct scenario *scenario, const struct words *check);

/* Reports an error and returns false if the check is invalid.  Its texts must outlive `sight`. */
bool deed_check_begin(struct scenario *scenario, const struct words *check,
                      struct deed_sight *sight);

void deed_check_lay_out(struct deed_sight *sight, struct sight_memory *memory);

/* Call this at the task and after every step.  Unless `counts`, the step's deeds are ignored. */
void deed_check_step(struct deed_sight *sight, const struct world *world, bool counts);

/* The same for the validations since the last call, which are no steps. */
void deed_check_validations(struct deed_sight *sight, const struct world *world, bool counts);

/* Call this before a report, so that the names of new objects are known. */
void deed_check_catch_up(struct deed_sight *sight, const struct world *world);

/* Whether the deed was done for each name. */
bool deed_check_is_done(const struct deed_sight *sight);

/* Prints a message and returns true if no object has had one of the plain names.  A limit with a
 * misspelt name would be met whatever the trainee does. */
bool deed_check_lacks_object(const struct deed_sight *sight, const struct world *world,
                             struct text *output);

/* Copies a name with wildcards that no object has matched.  Returns false if there is none. */
bool deed_check_idle_pattern(const struct deed_sight *sight, char pattern[NAME_BYTES_MAX]);

/* Returns the name of an object that matches, and that the deed was not done to; or NULL. */
const char *deed_check_spared_object(const struct deed_sight *sight, const struct cluster *cluster);

/* Prints a message if the check failed. */
void deed_check_end(const struct deed_sight *sight, const struct world *world, struct text *output);

/* Appends what the check requires.  Returns false if the check is invalid. */
bool deed_check_sentence(const struct words *check, struct text *sentence);

#endif
