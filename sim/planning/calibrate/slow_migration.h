#ifndef SIM_PLANNING_CALIBRATE_SLOW_MIGRATION_H
#define SIM_PLANNING_CALIBRATE_SLOW_MIGRATION_H
/* Finds the migration that alone has halved the fitted bandwidth. */
#include "sim/planning/calibrate/calibration.h"

struct slow_migration {
  const struct measurement *measured; /* NULL if there is none */
  double speed_without;               /* calibration_speed() of the fit without it */
};

/* `calibration` is the fit to all measurements.  Returns false if memory runs out. */
bool slow_migration_find(const struct measurements *measurements,
                         const struct calibration *calibration, struct slow_migration *slow);

#endif
