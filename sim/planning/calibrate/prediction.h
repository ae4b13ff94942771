#ifndef SIM_PLANNING_CALIBRATE_PREDICTION_H
#define SIM_PLANNING_CALIBRATE_PREDICTION_H
/* Cross-validation: how well the settings predict migrations that were not used to fit them. */
#include "sim/planning/calibrate/calibration.h"

struct prediction_error {
  size_t count;        /* migrations that were predicted */
  double median, most; /* median and maximum relative error */
  const struct measurement *worst;
};

/* Runs a 10-fold cross-validation, or leave-one-out if there are few migrations.  Returns false
 * if memory runs out. */
bool prediction_try(const struct measurements *measurements, struct prediction_error *error);

#endif
