#include "sim/planning/calibrate/copy_time.h"
#include <math.h>
#include <stdbool.h>

/* 1 + x + ... + x^(n-1) */
static double sum_of_powers(double x, unsigned n) {
  double sum = 0;
  for (unsigned i = 0; i < n; i++)
    sum = sum * x + 1;
  return sum;
}

/* Pass k sends used * x^k.  The ratio of the remainder to the whole copy grows with x, so
 * bisection finds x. */
static struct copied_memory of_passes(double copy, double rest, unsigned passes) {
  double low = 0, high = 1;
  while (pow(high, passes) / sum_of_powers(high, passes) < rest / copy)
    high *= 2;
  for (int i = 0; i < 60; i++) {
    double x = (low + high) / 2;
    if (pow(x, passes) / sum_of_powers(x, passes) < rest / copy)
      low = x;
    else
      high = x;
  }
  return (struct copied_memory){copy / sum_of_powers(low, passes), low, passes};
}

/* Whether the copy really needs this many passes to reach the goal. */
static bool goes_on_so_long(const struct copied_memory *memory, double goal) {
  return memory->passes == 1 || memory->used * pow(memory->dirtying, memory->passes - 1) > goal;
}

struct copied_memory copy_time_explain(double copy, double rest, unsigned passes, double goal,
                                       unsigned most) {
  if (passes > 0 || rest <= 0 || copy <= 0)
    return of_passes(copy > 0 ? copy : 1e-3, rest > 0 ? rest : 0, passes > 0 ? passes : 1);
  struct copied_memory memory = of_passes(copy, rest, most);
  /* The remainder can exceed the goal only when the pass limit is reached. */
  return rest > goal && goes_on_so_long(&memory, goal) ? memory : of_passes(copy, rest, 1);
}
