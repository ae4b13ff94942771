#include "sim/whatif/measure.h"
#include "sim/whatif/confidence.h"
#include "sim/whatif/study_result.h"
#include <assert.h>
#include <stdlib.h>

#define HOUR 3600e6 /* microseconds */

enum { OUTAGES_FOR_A_MEAN = 20 };

static const struct {
  const char *word, *label;
  enum measure_form form;
} measures[MEASURE_COUNT] = {
#define MEASURE(id, word, form, label) {word, label, MEASURE_##form},
#include "sim/whatif/measure.def"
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
