#ifndef SIM_WHATIF_MEASURE_H
#define SIM_WHATIF_MEASURE_H
/* What trials say about an arm, and about the difference between two: a number, and how sure it is.
 */
#include <stdbool.h>
#include <stddef.h>

enum measure {
#define MEASURE(id, word, form, label) MEASURE_##id,
#include "sim/whatif/measure.def"
  MEASURE_COUNT
};

/* Shares are parts of 1, durations hours. */
enum measure_form { MEASURE_SHARE, MEASURE_HOURS, MEASURE_DURATION };

struct estimate {
  double value, low, high;
  bool sure;      /* there were enough samples for the confidence interval, `low` to `high` */
  size_t samples; /* completed trials; if 0, `value` is meaningless */
};

struct study_result;

const char *measure_word(enum measure measure);
const char *measure_label(enum measure measure);
enum measure_form measure_form(enum measure measure);

/* False when memory is short. */
bool measure_arm(const struct study_result *result, size_t arm, enum measure measure,
                 struct estimate *estimate);

/* How much more an arm has than another one, of the same or of another result, in the first
 * `trials` trials of both: these share their fate. */
struct measured_arm {
  const struct study_result *result;
  size_t arm;
};
bool measure_difference(struct measured_arm more, struct measured_arm than, size_t trials,
                        enum measure measure, struct estimate *estimate);

#endif
