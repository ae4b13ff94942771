/* Whether ten times the measured migrations, of ten times the VMs, take ten times as long. */
#include "sim/planning/calibrate/calibration.h"
#include "sim/planning/calibrate/prediction.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"
#include <stdio.h>

/* Each VM has migrated twice, at about 0.8 s for each GiB. */
static bool add_measured_rows(uint32_t rows, struct measurements *measurements) {
  char name[MEASURED_NAME_ROOM];
  for (unsigned row = 0; row < rows; row++) {
    unsigned vm = row / 2, gibibytes = 2U << vm % 5;
    (void)snprintf(name, sizeof name, "v%u", vm);
    struct measurement *one = measurements_add(measurements, "measured.csv", row + 2, name);
    if (one == NULL)
      return false;
    one->memory = gibibytes * 0x1p30;
    one->total = 3.5 + gibibytes * (0.7 + row * 7 % 20 / 100.0);
  }
  measurements_check(measurements, 0);
  measurements_sort(measurements);
  return true;
}

/* Returns the rows of a second, or 0 with a message on standard error. */
static double calibrate_rows(uint32_t rows) {
  struct measurements measurements = {.items = NULL};
  struct calibration calibration = {.machines = NULL};
  struct prediction_error error;
  double began = bench_processor_time();
  bool ok = add_measured_rows(rows, &measurements) &&
            calibration_make(&measurements, NULL, NULL, &calibration) &&
            prediction_try(&measurements, &error);
  double took = bench_processor_time() - began;
  calibration_free(&calibration);
  measurements_free(&measurements);
  if (!ok)
    (void)complain("bench: out of memory");
  return ok ? rows / took : 0;
}

bool bench_calibration(uint32_t rows, uint32_t unused, struct bench_sample *sample) {
  (void)unused;
  rows = bench_duration() < 0.1 ? rows / 50 : rows; /* --quick */
  sample->yardstick = calibrate_rows(rows / 10);
  sample->value = calibrate_rows(rows);
  return sample->yardstick > 0 && sample->value > 0;
}
