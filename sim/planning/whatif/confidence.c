#include "sim/planning/whatif/confidence.h"
#include "sim/engine/random_stream.h"
#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define Z 1.959963984540054 /* 97.5 % of a normal distribution */

struct interval confidence_share(size_t hits, size_t trials) {
  assert(hits <= trials && trials > 0);
  double n = (double)trials, p = (double)hits / n, z2 = Z * Z;
  double middle = (p + z2 / (2 * n)) / (1 + z2 / n);
  double half = Z / (1 + z2 / n) * sqrt(p * (1 - p) / n + z2 / (4 * n * n));
  return (struct interval){hits == 0 ? 0 : middle - half, hits == trials ? 1 : middle + half};
}

struct interval confidence_share_difference(size_t first_alone, size_t second_alone,
                                            size_t trials) {
  assert(first_alone + second_alone <= trials && trials > 0);
  double n = (double)trials + 2;
  double first = ((double)first_alone + 1) / n, second = ((double)second_alone + 1) / n;
  double difference = first - second;
  double half = Z * sqrt((first + second - difference * difference) / n);
  return (struct interval){fmax(difference - half, -1), fmin(difference + half, 1)};
}

static int by_sample_size(const void *a, const void *b) {
  const double *x = a, *y = b;
  return (*x > *y) - (*x < *y);
}

bool confidence_mean(const double *values, size_t count, struct interval *interval) {
  enum { SAMPLES = 2000, SEED = 1 };
  double *means = malloc(SAMPLES * sizeof *means);
  assert(count > 0);
  if (means == NULL)
    return false;
  for (size_t i = 0; i < SAMPLES; i++) {
    double sum = 0;
    for (size_t k = 0; k < count; k++)
      sum += values[random_stream_draw(SEED, RANDOM_SAMPLES, i, k) % count];
    means[i] = sum / (double)count;
  }
  qsort(means, SAMPLES, sizeof *means, by_sample_size);
  *interval = (struct interval){means[SAMPLES / 40], means[SAMPLES - SAMPLES / 40 - 1]};
  free(means);
  return true;
}

/* Value k (from 0) is above the quantile where at most k of the values lie below it. */
bool confidence_quantile(size_t count, double quantile, size_t *low, size_t *high) {
  double n = (double)count, likely = 0; /* the probability that at most k values lie below it */
  bool has_low = false, has_high = false;
  assert(quantile > 0 && quantile < 1);
  for (size_t i = 0; i < count && !has_high; i++) {
    double k = (double)i;
    likely += exp(lgamma(n + 1) - lgamma(k + 1) - lgamma(n - k + 1) + k * log(quantile) +
                  (n - k) * log1p(-quantile));
    if (likely <= 0.025) {
      has_low = true;
      *low = i;
    } else if (likely >= 0.975) {
      has_high = true;
      *high = i;
    }
  }
  return has_low && has_high;
}
