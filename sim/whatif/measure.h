#ifndef SIM_WHATIF_MEASURE_H
#define SIM_WHATIF_MEASURE_H
/* Estimates with confidence intervals, for one arm and for the difference between two.  Only
 * completed trials count. */
#include <stdbool.h>
#include <stddef.h>

enum measure {
#define MEASURE(id, word, form, label) MEASURE_##id,
#include "sim/whatif/measure.def"
  MEASURE_COUNT
};

/* Shares range from 0 to 1; durations are in hours. */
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

/* Returns false if memory runs out. */
bool measure_arm(const struct study_result *result, size_t arm, enum measure measure,
                 struct estimate *estimate);

/* measure_difference() estimates `more` minus `than` over their first `trials` trials, paired by
 * seed.  The arms may belong to different results. */
struct measured_arm {
  const struct study_result *result;
  size_t arm;
};
bool measure_difference(struct measured_arm more, struct measured_arm than, size_t trials,
                        enum measure measure, struct estimate *estimate);

#endif
