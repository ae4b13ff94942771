#ifndef SIM_PLANNING_CALIBRATE_CALIBRATION_H
#define SIM_PLANNING_CALIBRATE_CALIBRATION_H
/* Fits the simulator's settings to measured migrations.  Units are seconds and bytes. */
#include "sim/planning/calibrate/measurement.h"
#include "sim/scenario/language/name_index.h"

/* How the bandwidth was estimated. */
enum rate_source {
  RATE_FROM_COUNTERS,  /* from the bytes sent per second */
  RATE_FROM_BLACKOUTS, /* from blackout duration against pages sent */
  RATE_FROM_MEMORY,    /* by assuming that the fullest VM uses all its memory */
  RATE_ASSUMED,        /* a default; the durations are still reproduced */
};

struct calibrated_machine {
  char name[MEASURED_NAME_ROOM];
  size_t migrations;
  bool timed;    /* if false, only blackouts were measured, and `used` is assumed */
  double memory; /* may be UNKNOWN */
  double used;
  /* Dirty after t seconds: factor * t^power; 1 is a constant rate. */
  double dirty_factor, dirty_power;
};

struct calibration {
  double rate;       /* bytes of VM memory transferred per second */
  double least_rate; /* what is left of `rate` if the usual noise of the times has raised it */
  bool compressed;   /* if so, the network carries half of `rate` */
  unsigned passes;   /* maximum number of pre-copy passes */
  enum rate_source rate_source;
  double setup, group_move;              /* before the copy, and after the blackout */
  double device_state, storage_handover; /* the fixed parts of the blackout */
  double blackout_goal;
  bool setup_known; /* if false, `setup` is the default */
  bool lacks_sizes; /* that is because too few migrations or sizes were measured */
  size_t migrations;
  struct calibrated_machine *machines;
  size_t machine_count;
  struct name_index machine_names;
  const struct calibrated_machine *fullest; /* the VM that gave RATE_FROM_MEMORY, or NULL */
  /* For a VM that was not measured: medians of the others. */
  double fill, dirty_factor, dirty_power;
};

/* Selects the migrations to use.  Without a filter, all are used. */
typedef bool measurement_filter(const void *context, size_t index);

/* The filter must accept at least one migration.  Returns false if memory runs out. */
bool calibration_make(const struct measurements *measurements, measurement_filter *wanted,
                      const void *context, struct calibration *calibration);
void calibration_free(struct calibration *calibration);

/* Finds a VM by name, ignoring case.  Returns NULL if there is none. */
const struct calibrated_machine *calibration_machine(const struct calibration *calibration,
                                                     const char *name);

/* The nominal speed of the network, in bits a second. */
double calibration_speed(const struct calibration *calibration);

/* The idle cores that a host needs to compress at the fitted rate.  0 without compression, so
 * that a study that turns compression on keeps the measured durations. */
unsigned calibration_idle_cores(const struct calibration *calibration);

/* Append the `network`, `migration` and `timing` commands, and the `vm` command of one VM. */
void calibration_print_world(const struct calibration *calibration, struct text *out);
void calibration_print_machine(const struct calibrated_machine *machine, const char *host,
                               struct text *out);

#endif
