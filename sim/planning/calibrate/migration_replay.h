#ifndef SIM_PLANNING_CALIBRATE_MIGRATION_REPLAY_H
#define SIM_PLANNING_CALIBRATE_MIGRATION_REPLAY_H
/* Simulates one live migration with calibrated settings. */
#include "sim/planning/calibrate/calibration.h"

struct replayed {
  struct calibrated_machine machine;
  double total, blackout; /* durations in seconds */
};

/* Returns false if memory runs out or the migration does not end. */
bool replay(const struct calibration *calibration, struct replayed *one);

#endif
