/* What trials say of arms, where the outcomes are made up. */
#include "sim/planning/whatif/study_result.h"
#include "tests/support/test.h"
#include <math.h>
#include <stdlib.h>

enum { TRIALS = 100 };

#define HOUR UINT64_C(3600000000)

/* Trial i of the first arm has i hours of downtime, in one outage, and a long one from i = 40 on;
 * the second arm has half of it, and a long one from i = 90 on. */
static struct study_result made_up(const struct study *study) {
  struct study_result result;
  cr_assert(study_result_open(&result, study, TRIALS));
  for (uint64_t i = 0; i < TRIALS; i++) {
    result.outcomes[2 * i] = (struct outcome){
        .seed = i + 1, .outages_above = i >= 40, .down = i * HOUR, .longest = i * HOUR};
    result.outcomes[2 * i + 1] = (struct outcome){.seed = i + 1,
                                                  .outages_above = i >= 90,
                                                  .down = i * HOUR / 2,
                                                  .longest = i * HOUR / 2,
                                                  .unplaced = i == 7};
  }
  return result;
}

static bool is_near(const struct estimate *estimate, double value, double low, double high) {
  return fabs(estimate->value - value) < 1e-9 && fabs(estimate->low - low) < 0.005 &&
         fabs(estimate->high - high) < 0.005;
}

/* Intervals of shares: Wilson by hand.  A mean of 0 to 99 is 49.5 with a standard error of 2.9. */
Test(measure, arms) {
  struct study_arm arms[2] = {{.name = "A"}, {.name = "B"}};
  const struct study study = {.arms = arms, .arm_count = 2};
  struct study_result result = made_up(&study);
  struct estimate estimate;
  cr_assert(measure_arm(&result, 0, MEASURE_OUTAGES, &estimate));
  cr_assert(estimate.sure && is_near(&estimate, 0.6, 0.502, 0.691));
  cr_assert(measure_arm(&result, 1, MEASURE_UNPLACED, &estimate));
  cr_assert(estimate.sure && is_near(&estimate, 0.01, 0.0018, 0.0545));
  cr_assert(measure_arm(&result, 0, MEASURE_DOWNTIME, &estimate));
  cr_assert(estimate.sure && fabs(estimate.value - 49.5) < 1e-9);
  cr_assert(fabs(estimate.low - 43.8) < 0.7 && fabs(estimate.high - 55.2) < 0.7);
  cr_assert(measure_arm(&result, 1, MEASURE_DOWNTIME, &estimate));
  cr_assert(!estimate.sure, "ten long outages are no mean");
  cr_assert(measure_arm(&result, 0, MEASURE_LONGEST, &estimate));
  cr_assert(estimate.sure && fabs(estimate.value - 94) < 1e-9);
  cr_assert(estimate.low < 94 && estimate.high > 94);
  result.trials = 50;
  cr_assert(measure_arm(&result, 0, MEASURE_LONGEST, &estimate));
  cr_assert(!estimate.sure, "50 trials do not say where 95 %% of them are");
  study_result_free(&result);
}

/* 50 of 100 trials have a long outage in the first arm alone, none in the second alone. */
Test(measure, differences) {
  struct study_arm arms[2] = {{.name = "A"}, {.name = "B"}};
  const struct study study = {.arms = arms, .arm_count = 2};
  struct study_result result = made_up(&study);
  const struct measured_arm first = {&result, 0}, second = {&result, 1};
  struct estimate estimate;
  cr_assert(measure_difference(first, second, TRIALS, MEASURE_OUTAGES, &estimate));
  cr_assert(estimate.sure && is_near(&estimate, 0.5, 0.3905, 0.5899), "%f to %f", estimate.low,
            estimate.high);
  cr_assert(measure_difference(second, first, TRIALS, MEASURE_DOWNTIME, &estimate));
  cr_assert(estimate.sure && fabs(estimate.value + 24.75) < 1e-9);
  cr_assert(estimate.low > -29 && estimate.high < -20, "the trials are paired");
  cr_assert(measure_difference(first, first, TRIALS, MEASURE_LONGEST, &estimate));
  cr_assert(!estimate.sure && estimate.value == 0);
  study_result_free(&result);
}
