#include "sim/planning/calibrate/slow_migration.h"

/* The estimates are medians.  One of more migrations than this does not move them far. */
enum { DECIDING_MIGRATIONS_MAX = 8 };

static bool is_another(const void *left_out, size_t index) {
  return index != *(const size_t *)left_out;
}

static bool decides_rate(const struct calibration *calibration, const struct measurement *one) {
  if (calibration->rate_source == RATE_FROM_MEMORY)
    return measurement_is_timed(one) &&
           calibration_machine(calibration, one->machine) == calibration->fullest;
  if (calibration->rate_source == RATE_FROM_BLACKOUTS)
    return one->rest >= 0 && one->blackout >= 0;
  return calibration->rate_source == RATE_FROM_COUNTERS && one->rate > 0;
}

/* Memory sizes give only an upper limit, so they cannot refute a rate that was measured.  A small
 * VM or a few pages give a rate that is mostly noise, so its lower bound must be higher too. */
static bool doubles_rate(const struct calibration *all, const struct calibration *without) {
  bool is_comparable =
      without->rate_source == all->rate_source ||
      (all->rate_source == RATE_FROM_MEMORY && without->rate_source != RATE_ASSUMED);
  return without->migrations > 0 && is_comparable && without->rate >= 2 * all->rate &&
         without->least_rate >= 1.5 * all->rate;
}

bool slow_migration_find(const struct measurements *measurements,
                         const struct calibration *calibration, struct slow_migration *slow) {
  size_t deciding = 0, found = 0;
  bool ok = true;
  for (size_t i = 0; i < measurements->count; i++)
    deciding += decides_rate(calibration, &measurements->items[i]);
  for (size_t i = 0; ok && deciding <= DECIDING_MIGRATIONS_MAX && i < measurements->count; i++) {
    struct calibration without;
    if (!decides_rate(calibration, &measurements->items[i]))
      continue;
    ok = calibration_make(measurements, is_another, &i, &without);
    if (ok && doubles_rate(calibration, &without)) {
      *slow = (struct slow_migration){&measurements->items[i], calibration_speed(&without)};
      found++;
    }
    calibration_free(&without);
  }
  if (found != 1) /* several slow migrations confirm each other */
    *slow = (struct slow_migration){0};
  return ok;
}
