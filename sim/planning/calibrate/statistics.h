#ifndef SIM_PLANNING_CALIBRATE_STATISTICS_H
#define SIM_PLANNING_CALIBRATE_STATISTICS_H
/* Median-based statistics, which are robust against outliers. */
#include <stddef.h>

/* Sorts the values; 0 where there are none. */
double statistics_median(double *values, size_t count);

struct point {
  double x, y;
};

struct line {
  double slope, intercept;
  double misses; /* median distance of a point from the line, along y */
};

/* Fits a Theil-Sen line to at most 300 points, taken at even steps.  The slope is 0 if all have the
 * same x, or if memory runs out. */
struct line statistics_line(const struct point *all, size_t count);

#endif
