#include "sim/planning/calibrate/statistics.h"
#include <math.h>
#include <stdlib.h>

enum { POINTS_MAX = 300 };

static int by_size(const void *left, const void *right) {
  double a = *(const double *)left, b = *(const double *)right;
  return (a > b) - (a < b);
}

double statistics_median(double *values, size_t count) {
  if (count == 0)
    return 0;
  qsort(values, count, sizeof *values, by_size);
  return (values[(count - 1) / 2] + values[count / 2]) / 2;
}

struct line statistics_line(const struct point *all, size_t count) {
  struct point points[POINTS_MAX];
  struct line line = {0, 0, 0};
  size_t used = count < POINTS_MAX ? count : POINTS_MAX, slopes = 0;
  double *values = calloc(used * (used + 1) / 2 + 1, sizeof *values);
  if (values == NULL)
    return line;
  for (size_t i = 0; i < used; i++)
    points[i] = all[i * count / used];
  for (size_t i = 0; i < used; i++)
    for (size_t k = 0; k < i; k++)
      if (points[i].x != points[k].x)
        values[slopes++] = (points[i].y - points[k].y) / (points[i].x - points[k].x);
  line.slope = statistics_median(values, slopes);
  for (size_t i = 0; i < used; i++)
    values[i] = points[i].y - line.slope * points[i].x;
  line.intercept = statistics_median(values, used);
  for (size_t i = 0; i < used; i++)
    values[i] = fabs(points[i].y - line.slope * points[i].x - line.intercept);
  line.misses = statistics_median(values, used);
  free(values);
  return line;
}
