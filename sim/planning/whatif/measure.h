#ifndef SIM_PLANNING_WHATIF_MEASURE_H
#define SIM_PLANNING_WHATIF_MEASURE_H
/* Estimates with confidence intervals, for one arm and for the difference between two.  Only
 * completed trials count. */
#include "sim/text/text.h"

enum measure {
#define MEASURE(id, word, form, label) MEASURE_##id,
#include "sim/planning/whatif/measure.def"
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

/* The measure of the arm `of`, without an interval, on the same trials as measure_difference(). */
struct figure {
  double value;
  size_t outages; /* the trials in which the measure is not zero */
};
bool measure_figure(struct measured_arm of, struct measured_arm with, size_t trials,
                    enum measure measure, struct figure *figure);

/* The unit in which a sentence gives a measure of about this size: "%", "h", "min" or "s". */
struct measure_unit {
  double factor;
  const char *name, *of_difference;
};
struct measure_unit measure_unit(enum measure measure, double value);

/* Appends " (1.2 to 3.4)" if the estimate has an interval. */
void measure_print_interval(const struct estimate *estimate, struct measure_unit unit,
                            struct text *text);

#endif
