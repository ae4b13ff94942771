#include "sim/planning/calibrate/prediction.h"
#include "sim/planning/calibrate/migration_replay.h"
#include "sim/planning/calibrate/statistics.h"
#include <math.h>
#include <stdlib.h>

enum { TURNS = 10 };

struct turn {
  size_t out, turns;
};

static bool stays(const void *context, size_t index) {
  const struct turn *turn = context;
  return index % turn->turns != turn->out;
}

/* The total duration, or else the sum of the measured phases. */
static double time_as_measured(const struct measurement *one) {
  return one->total >= 0 ? one->total : one->copy + fmax(one->blackout, 0);
}

static double replayed_time(const struct calibration *calibration, const struct measurement *one,
                            const struct replayed *replayed) {
  double time = replayed->total;
  if (one->total < 0)
    time -= calibration->setup + calibration->group_move;
  if (one->total < 0 && one->blackout < 0)
    time -= replayed->blackout;
  return time;
}

/* Finds the settings of the VM.  For an unmeasured VM, scales those of the others to its memory
 * size.  Returns false if that size is unknown. */
static bool machine_for(const struct calibration *calibration, const struct measurement *one,
                        struct calibrated_machine *machine) {
  const struct calibrated_machine *known = calibration_machine(calibration, one->machine);
  *machine = (struct calibrated_machine){.memory = one->memory,
                                         .used = one->memory * calibration->fill,
                                         .dirty_factor = calibration->dirty_factor,
                                         .dirty_power = calibration->dirty_power};
  if (known != NULL)
    *machine = *known;
  return known != NULL || one->memory > 0;
}

/* The relative error of a prediction, or UNKNOWN.  The migration is simulated alone with its
 * measured share of the bandwidth, so that errors do not accumulate through a drain. */
static double miss_of(const struct calibration *calibration, const struct measurement *one) {
  struct calibration shared = *calibration;
  struct replayed again;
  shared.rate *= one->share;
  if (!measurement_is_timed(one) || time_as_measured(one) <= 0 ||
      !machine_for(calibration, one, &again.machine) || !replay(&shared, &again))
    return UNKNOWN;
  return fabs(replayed_time(calibration, one, &again) / time_as_measured(one) - 1);
}

static bool take_turn(const struct measurements *measurements, const struct turn *turn,
                      double *misses, struct prediction_error *error) {
  struct calibration calibration;
  bool good = calibration_make(measurements, stays, turn, &calibration);
  for (size_t i = turn->out; good && i < measurements->count; i += turn->turns) {
    double miss =
        calibration.migrations == 0 ? UNKNOWN : miss_of(&calibration, &measurements->items[i]);
    if (miss < 0)
      continue;
    if (miss > error->most || error->worst == NULL)
      error->worst = &measurements->items[i];
    error->most = fmax(error->most, miss);
    misses[error->count++] = miss;
  }
  calibration_free(&calibration);
  return good;
}

bool prediction_try(const struct measurements *measurements, struct prediction_error *error) {
  struct turn turn = {0, measurements->count < TURNS ? measurements->count : TURNS};
  double *misses = calloc(measurements->count + 1, sizeof *misses);
  bool good = misses != NULL;
  *error = (struct prediction_error){0};
  for (; good && turn.out < turn.turns; turn.out++)
    good = take_turn(measurements, &turn, misses, error);
  error->median = good ? statistics_median(misses, error->count) : 0;
  free(misses);
  return good;
}
