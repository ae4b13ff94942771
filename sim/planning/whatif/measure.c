#include "sim/planning/whatif/measure.h"
#include "sim/planning/whatif/confidence.h"
#include "sim/planning/whatif/study_result.h"
#include "sim/planning/whatif/wording.h"
#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define HOUR 3600e6 /* microseconds */

enum { OUTAGES_FOR_A_MEAN = 20 };

static const struct {
  const char *word, *label;
  enum measure_form form;
} measures[MEASURE_COUNT] = {
#define MEASURE(id, word, form, label) {word, label, MEASURE_##form},
#include "sim/planning/whatif/measure.def"
};

const char *measure_word(enum measure measure) {
  return measures[measure].word;
}

const char *measure_label(enum measure measure) {
  return measures[measure].label;
}

enum measure_form measure_form(enum measure measure) {
  return measures[measure].form;
}

static bool is_hit(const struct outcome *outcome, enum measure measure) {
  return (measure == MEASURE_UNPLACED ? outcome->unplaced : outcome->outages_above) > 0;
}

static double hours(const struct outcome *outcome, enum measure measure) {
  return (double)(measure == MEASURE_LONGEST ? outcome->longest : outcome->down) / HOUR;
}

static size_t count_hits(const struct study_result *result, size_t arm, size_t trials,
                         enum measure measure) {
  size_t hits = 0;
  for (size_t i = 0; i < trials; i++)
    hits += is_hit(study_outcome(result, arm, i), measure);
  return hits;
}

static int by_size(const void *a, const void *b) {
  const double *x = a, *y = b;
  return (*x > *y) - (*x < *y);
}

/* Estimates the 95th percentile. */
static void take_quantile(double *values, size_t count, struct estimate *estimate) {
  size_t low = 0, high = 0, place = (count * 95 + 99) / 100;
  qsort(values, count, sizeof *values, by_size);
  estimate->value = values[place > 0 ? place - 1 : 0];
  estimate->sure = confidence_quantile(count, 0.95, &low, &high);
  if (estimate->sure) {
    estimate->low = values[low];
    estimate->high = values[high];
  }
}

/* Gives an interval only if there were `enough` long outages for a reliable bootstrap. */
static bool take_mean(const double *values, size_t count, bool enough, struct estimate *estimate) {
  struct interval interval = {0};
  for (size_t i = 0; i < count; i++)
    estimate->value += values[i] / (double)count;
  estimate->sure = enough;
  if (enough && !confidence_mean(values, count, &interval))
    return false;
  estimate->low = interval.low;
  estimate->high = interval.high;
  return true;
}

bool measure_arm(const struct study_result *result, size_t arm, enum measure measure,
                 struct estimate *estimate) {
  size_t trials = result->trials, samples = study_arm_completed(result, arm);
  *estimate = (struct estimate){.samples = samples};
  if (samples == 0)
    return true;
  if (measure_form(measure) == MEASURE_SHARE) {
    size_t hits = count_hits(result, arm, trials, measure);
    struct interval interval = confidence_share(hits, samples);
    *estimate = (struct estimate){(double)hits / (double)samples, interval.low, interval.high, true,
                                  samples};
    return true;
  }
  double *values = calloc(trials, sizeof *values);
  bool ok = values != NULL;
  for (size_t i = 0, used = 0; ok && i < trials; i++)
    if (study_trial_completed(result, arm, i))
      values[used++] = hours(study_outcome(result, arm, i), measure);
  if (ok && measure == MEASURE_LONGEST)
    take_quantile(values, samples, estimate);
  else if (ok)
    ok =
        take_mean(values, samples,
                  count_hits(result, arm, trials, MEASURE_OUTAGES) >= OUTAGES_FOR_A_MEAN, estimate);
  free(values);
  return ok;
}

static bool both_completed(struct measured_arm a, struct measured_arm b, size_t trial) {
  return study_trial_completed(a.result, a.arm, trial) &&
         study_trial_completed(b.result, b.arm, trial);
}

static void compare_shares(struct measured_arm more, struct measured_arm than, size_t trials,
                           enum measure measure, struct estimate *estimate) {
  size_t first = 0, second = 0, pairs = estimate->samples;
  for (size_t i = 0; i < trials; i++) {
    if (!both_completed(more, than, i))
      continue;
    bool a = is_hit(study_outcome(more.result, more.arm, i), measure);
    bool b = is_hit(study_outcome(than.result, than.arm, i), measure);
    first += a && !b;
    second += b && !a;
  }
  struct interval interval = confidence_share_difference(first, second, pairs);
  *estimate = (struct estimate){((double)first - (double)second) / (double)pairs, interval.low,
                                interval.high, true, pairs};
}

bool measure_difference(struct measured_arm more, struct measured_arm than, size_t trials,
                        enum measure measure, struct estimate *estimate) {
  *estimate = (struct estimate){0};
  assert(trials > 0 && trials <= more.result->trials && trials <= than.result->trials);
  for (size_t i = 0; i < trials; i++)
    estimate->samples += both_completed(more, than, i);
  if (estimate->samples == 0)
    return true;
  if (measure_form(measure) == MEASURE_SHARE) {
    compare_shares(more, than, trials, measure, estimate);
    return true;
  }
  if (measure == MEASURE_LONGEST) { /* a difference of percentiles has no interval */
    struct estimate a, b;
    struct study_result first = *more.result, second = *than.result;
    first.trials = second.trials = trials;
    bool ok =
        measure_arm(&first, more.arm, measure, &a) && measure_arm(&second, than.arm, measure, &b);
    estimate->value = ok ? a.value - b.value : 0;
    return ok;
  }
  double *values = calloc(trials, sizeof *values);
  if (values == NULL)
    return false;
  for (size_t i = 0, used = 0; i < trials; i++)
    if (both_completed(more, than, i))
      values[used++] = hours(study_outcome(more.result, more.arm, i), measure) -
                       hours(study_outcome(than.result, than.arm, i), measure);
  bool enough = count_hits(more.result, more.arm, trials, MEASURE_OUTAGES) >= OUTAGES_FOR_A_MEAN ||
                count_hits(than.result, than.arm, trials, MEASURE_OUTAGES) >= OUTAGES_FOR_A_MEAN;
  bool ok = take_mean(values, estimate->samples, enough, estimate);
  free(values);
  return ok;
}

bool measure_figure(struct measured_arm of, struct measured_arm with, size_t trials,
                    enum measure measure, struct figure *figure) {
  double *values = calloc(trials, sizeof *values);
  struct estimate estimate = {0};
  *figure = (struct figure){0};
  if (values == NULL)
    return false;
  for (size_t i = 0; i < trials; i++) {
    const struct outcome *outcome = study_outcome(of.result, of.arm, i);
    if (!both_completed(of, with, i))
      continue;
    double value =
        measure_form(measure) == MEASURE_SHARE ? is_hit(outcome, measure) : hours(outcome, measure);
    figure->outages += value > 0;
    values[estimate.samples++] = value;
  }
  if (estimate.samples > 0 && measure == MEASURE_LONGEST)
    take_quantile(values, estimate.samples, &estimate);
  else
    (void)take_mean(values, estimate.samples, false, &estimate);
  figure->value = estimate.value;
  free(values);
  return true;
}

struct measure_unit measure_unit(enum measure measure, double value) {
  double seconds = 3600 * fabs(value);
  if (measure_form(measure) == MEASURE_SHARE)
    return (struct measure_unit){100, "%", "percentage points"};
  return seconds >= 3600 || seconds < 1e-9 ? (struct measure_unit){1, "h", "h"}
         : seconds >= 60                   ? (struct measure_unit){60, "min", "min"}
                                           : (struct measure_unit){3600, "s", "s"};
}

void measure_print_interval(const struct estimate *estimate, struct measure_unit unit,
                            struct text *text) {
  if (estimate->sure)
    text_format(text, " (%s to %s)", wording_figure(unit.factor * estimate->low, 1).text,
                wording_figure(unit.factor * estimate->high, 1).text);
}
