#include "sim/testing/rehearsal/rehearsal_polling.h"
#include "model/state/object_name.h"
#include <string.h>

/* A round is about the work of reading every object once, counted in calls. */
enum { WORK_OF_LINE = 10, WORK_OF_OBJECT = 10, ROUNDS_BEFORE_TIME_PASSES = 50 };

/* Each step is a share of the time that has passed, so that a loop sees the short states of a
 * restart, and still reaches hours in about a hundred rounds. */
enum { FIRST_POLLING_STEP = 1000000, POLLING_STEP_SHARE = 16 };

uint64_t polling_hear(struct polling *polling, const char *line, uint32_t objects) {
  if (line[0] == '#')
    polling->reports = strcmp(line, "#reports yes") == 0;
  if (polling->reports)
    return 0;
  uint32_t hash = object_name_hash(line) % POLLING_HASHES;
  uint8_t bit = (uint8_t)(1U << hash % 8);
  if ((polling->seen[hash / 8] & bit) == 0)
    polling->work = polling->rounds = polling->passed = 0;
  polling->seen[hash / 8] |= bit;
  polling->work += line[0] != '\0' ? WORK_OF_LINE : 1;
  if (polling->work < (uint64_t)objects * WORK_OF_OBJECT)
    return 0;
  polling->work = 0;
  if (++polling->rounds <= ROUNDS_BEFORE_TIME_PASSES)
    return 0;
  uint64_t step = FIRST_POLLING_STEP + polling->passed / POLLING_STEP_SHARE;
  polling->passed += step;
  return step;
}
