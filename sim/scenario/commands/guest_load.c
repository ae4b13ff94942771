#include "sim/scenario/commands/guest_load.h"
#include "model/state/fixed_point.h"
#include <string.h>

enum { SECOND = 1000000, MEGABYTE = 1000000 };

/* Guests rewrite the same pages, so dirty memory grows as a power of time. The curves are fitted
 * from 1 s to 25 s to database servers with few and many clients (docs/fidelity.md, loads). Below a
 * second, growth is almost linear. */
static const struct {
  const char *name;
  uint32_t megabytes, percent; /* dirty after a second, and the exponent */
} loads[] = {{"light", 50, 65}, {"heavy", 123, 68}, {"idle", 1, 50}};

enum { PERCENT_WITHIN_A_SECOND = 92 };

/* Between two points of the curve the straight line is less than 1 % off. */
static const uint64_t windows_below[] = {10000, 30000, 100000, 300000};
static const uint64_t steps[] = {10, 15, 22, 33, 47, 68}; /* tenths, in every decade from 1 s on */
enum { DECADES = 4 };

static void add_point(struct world_vm *vm, size_t load, uint64_t window) {
  int64_t percent = window < SECOND ? PERCENT_WITHIN_A_SECOND : loads[load].percent;
  uint64_t seconds = fixed_point_multiply_divide(window, (uint64_t)FIXED_ONE, SECOND);
  uint64_t power = fixed_point_exp2(fixed_point_log2(seconds) * percent / 100);
  vm->points[vm->point_count].window = window;
  vm->points[vm->point_count++].bytes = fixed_point_multiply_divide(
      (uint64_t)loads[load].megabytes * MEGABYTE, power, (uint64_t)FIXED_ONE);
}

bool guest_load_set(struct world_vm *vm, const char *name) {
  size_t load = 0;
  while (load < sizeof loads / sizeof loads[0] && strcmp(loads[load].name, name) != 0)
    load++;
  if (load == sizeof loads / sizeof loads[0])
    return false;
  vm->point_count = 0;
  for (size_t i = 0; i < sizeof windows_below / sizeof windows_below[0]; i++)
    add_point(vm, load, windows_below[i]);
  uint64_t decade = SECOND / 10;
  for (unsigned i = 0; i < DECADES; i++, decade *= 10)
    for (size_t k = 0; k < sizeof steps / sizeof steps[0]; k++)
      add_point(vm, load, steps[k] * decade);
  add_point(vm, load, 10 * decade);
  return true;
}
