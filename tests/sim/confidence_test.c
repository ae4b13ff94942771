/* Intervals against published values. */
#include "sim/planning/whatif/confidence.h"
#include "tests/support/test.h"
#include <math.h>

static bool is_near(double a, double b, double by) {
  return fabs(a - b) <= by;
}

/* Newcombe 1998 (Statistics in Medicine 17, 857-872), table I, method 3. */
Test(confidence, share) {
  static const struct {
    size_t hits, trials;
    double low, high;
  } rows[] = {{81, 263, 0.2553, 0.3662},
              {15, 148, 0.0624, 0.1605},
              {0, 20, 0, 0.1611},
              {1, 29, 0.0061, 0.1718},
              {20, 20, 0.8389, 1}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct interval interval = confidence_share(rows[i].hits, rows[i].trials);
    check_row(i, is_near(interval.low, rows[i].low, 0.00006));
    check_row(i, is_near(interval.high, rows[i].high, 0.00006));
  }
}

/* Bonett and Price 2012: cells 12, 4, 26, 6. */
Test(confidence, difference_of_shares_in_the_same_trials) {
  struct interval interval = confidence_share_difference(26, 4, 12 + 4 + 26 + 6);
  cr_assert(is_near(interval.low, 0.2548, 0.00006), "%f", interval.low);
  cr_assert(is_near(interval.high, 0.6252, 0.00006), "%f", interval.high);
  struct interval same = confidence_share_difference(0, 0, 200);
  cr_assert(same.low < 0 && same.high > 0);
}

/* The mean of 1 to 100 is 50.5, its standard error 2.9. */
Test(confidence, mean) {
  double values[100];
  struct interval interval, again;
  for (int i = 0; i < 100; i++)
    values[i] = i + 1;
  cr_assert(confidence_mean(values, 100, &interval) && confidence_mean(values, 100, &again));
  cr_assert(is_near(interval.low, 50.5 - 1.96 * 2.887, 0.7), "%f", interval.low);
  cr_assert(is_near(interval.high, 50.5 + 1.96 * 2.887, 0.7), "%f", interval.high);
  cr_assert(interval.low == again.low && interval.high == again.high);
}

/* Ranks of the usual tables (Conover, Practical Nonparametric Statistics), less one. */
Test(confidence, quantile) {
  static const struct {
    size_t count;
    double quantile;
    bool enough;
    size_t low, high;
  } rows[] = {{5, 0.5, false, 0, 0},  {6, 0.5, true, 0, 5},       {10, 0.5, true, 1, 8},
              {20, 0.5, true, 5, 14}, {50, 0.99, false, 0, 0},    {100, 0.9, true, 83, 95},
              {0, 0.5, false, 0, 0},  {1000, 0.5, true, 468, 531}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    size_t low = 0, high = 0;
    bool enough = confidence_quantile(rows[i].count, rows[i].quantile, &low, &high);
    check_row(i, enough == rows[i].enough);
    check_row(i, !enough || (low == rows[i].low && high == rows[i].high));
  }
}
