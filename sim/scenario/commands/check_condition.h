#ifndef SIM_SCENARIO_COMMANDS_CHECK_CONDITION_H
#define SIM_SCENARIO_COMMANDS_CHECK_CONDITION_H
/* A clause such as `while role web* State Online`, which a check reads after every step.  A pattern
 * stands for the objects that match at that step, and each of them must have the value. */
#include "sim/requests/touched_objects.h"
#include "sim/scenario/commands/check_reading.h"
#include "sim/scenario/commands/sight_memory.h"

enum object_standing { STANDING_UNMATCHED, STANDING_HAS, STANDING_LACKS, STANDING_COUNT };

struct check_condition {
  bool is_unless;
  struct property_reading reading;
  struct touch_watch watch;
  uint8_t *standings; /* enum object_standing of each object; only if the name has wildcards */
  uint32_t end;       /* of those in use */
  uint32_t counts[STANDING_COUNT];
};

/* Parses the clause that begins at the word `at`.  Returns false with an error. */
bool check_condition_begin(struct scenario *scenario, const struct words *words, size_t at,
                           struct check_condition *condition);

void check_condition_lay_out(struct check_condition *condition, struct sight_memory *memory);

/* Whether the clause lets the check apply now.  `present` is that of past_names.h. */
bool check_condition_step(struct check_condition *condition, struct scenario *past,
                          const struct cluster *present);

#endif
