#ifndef SIM_SCENARIO_COMMANDS_CHECK_READING_H
#define SIM_SCENARIO_COMMANDS_CHECK_READING_H
/* The names, values and durations in the words of a check. */
#include "sim/scenario/reading/property_reading.h"

/* The object that a name without wildcards last meant. */
struct followed_name {
  bool found;
  bool has_name_now; /* in `present`, so the name means this object as long as it exists */
  uint32_t index, uses;
  const struct cluster *present; /* see past_names.h */
};

void check_print_time(struct text *output, uint64_t microseconds, bool is_rounded);
bool check_read_duration(struct scenario *scenario, const struct word *word, uint64_t *duration);

/* Whether the name has wildcards, and is not the name of an object. */
bool check_is_pattern(const struct scenario *scenario, enum object_kind kind,
                      const struct word *name);

/* `last` receives one of the objects that match.  Returns false with an error if none does. */
bool check_pattern_matches(struct scenario *scenario, enum object_kind kind,
                           const struct word *pattern, bool is_watched, uint32_t *last);

/* Whether the one object of the reading has the value. */
bool check_has_value(const struct property_reading *reading);

/* Parses words as "check KIND NAME PROPERTY VALUE", whose name may have wildcards. */
bool check_parse_reading(struct scenario *scenario, const struct words *words,
                         struct property_reading *reading);

/* The same for the four words before `end`. */
bool check_parse_reading_before(struct scenario *scenario, const struct words *words, size_t end,
                                struct property_reading *reading);

/* Whether the property has the value, which may have wildcards if the property is a text.  With
 * `negated`, whether it has another one.  If the name is a pattern, that must hold for each object
 * that matches now, and `reading` receives the first one for which it does not. */
bool check_finds_value(struct property_reading *reading, bool negated);

/* Returns the object that the name means in `cluster`, or CLUSTER_NONE. */
uint32_t check_follow_name(struct followed_name *named, const struct cluster *cluster,
                           enum object_kind kind, const char *name);

#endif
