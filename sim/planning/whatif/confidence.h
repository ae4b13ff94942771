#ifndef SIM_PLANNING_WHATIF_CONFIDENCE_H
#define SIM_PLANNING_WHATIF_CONFIDENCE_H
/* Two-sided 95 % confidence intervals. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct interval {
  double low, high;
};

/* The interval of a proportion (Wilson 1927).  Valid also if no trial or every trial is a hit. */
struct interval confidence_share(size_t hits, size_t trials);

/* The interval of the difference of paired proportions (Bonett and Price 2012), from the numbers
 * of trials with a hit only in the first arm and only in the second. */
struct interval confidence_share_difference(size_t first_alone, size_t second_alone, size_t trials);

/* The bootstrap interval of a mean; deterministic.  Returns false if memory runs out. */
bool confidence_mean(const double *values, size_t count, struct interval *interval);

/* Finds the indices that bound a quantile among `count` sorted values.  Returns false if there
 * are too few values. */
bool confidence_quantile(size_t count, double quantile, size_t *low, size_t *high);

#endif
