#include "sim/planning/calibrate/calibration.h"
#include "sim/engine/engine.h"
#include "sim/planning/calibrate/copy_time.h"
#include "sim/planning/calibrate/statistics.h"
#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PASSES_MOST = 5 }; /* of Hyper-V from 2012 R2 on */

/* The simulator's default timings. */
static const double timings[TIMING_COUNT] = {
#define TIMING(id, name, microseconds) [TIMING_##id] = (microseconds) / 1e6,
#include "sim/engine/timing.def"
#undef TIMING
};

/* 94 % of 10 Gbit/s */
#define ASSUMED_RATE 1.175e9

/* Of a VM whose size is in none of the files, and whose migrations have no duration. */
#define ASSUMED_MEMORY 0x1p32

/* Seconds by which the set-up of a migration varies.  Without this margin, a small VM would often
 * seem the fullest. */
#define SETUP_NOISE 1.5

/* Seconds by which the fixed part of a blackout is assumed to vary. */
#define BLACKOUT_NOISE 0.1

/* Working data of one migration during the fit. */
struct explained {
  const struct measurement *measured;
  double alone; /* seconds that the copy would take with the whole bandwidth */
  double rest;  /* seconds of sending */
  struct copied_memory memory;
  bool is_outlier;
  struct explained *next; /* the next migration of the same VM */
};

struct making {
  struct calibration *calibration;
  struct explained *items;
  size_t count;
  struct explained **first; /* the first migration of each VM */
  double *values;           /* scratch space: two values per migration */
  struct point *points;
};

static double median_of(struct making *making, size_t count) {
  return statistics_median(making->values, count);
}

/* --- what is the same for all VMs --- */

/* Only performance counters show compression.  The majority of the migrations decides. */
static void find_transport(struct making *making) {
  struct calibration *calibration = making->calibration;
  size_t counted = 0, compressed = 0;
  unsigned passes = PASSES_MOST;
  for (size_t i = 0; i < making->count; i++) {
    const struct measurement *one = making->items[i].measured;
    counted += one->rate > 0;
    compressed += one->compressed;
    passes = one->passes > passes ? one->passes : passes;
  }
  calibration->compressed = 2 * compressed > counted;
  calibration->passes = passes < TRANSFER_ROUNDS_MAX ? passes : TRANSFER_ROUNDS_MAX;
}

/* Estimates the setup time from total durations, as the part that does not grow with memory
 * size. */
static void find_setup_by_memory(struct making *making) {
  struct calibration *calibration = making->calibration;
  size_t count = 0;
  double least = INFINITY;
  for (size_t i = 0; i < making->count; i++) {
    const struct measurement *one = making->items[i].measured;
    double moving = one->total - fmax(one->blackout, 0);
    if (one->total < 0)
      continue;
    least = fmin(least, moving);
    if (one->memory > 0)
      making->points[count++] = (struct point){one->memory / one->share, moving};
  }
  struct line line = statistics_line(making->points, count);
  double mean = 0;
  bool has_two_sizes = false;
  for (size_t i = 0; i < count; i++) {
    mean += making->points[i].y / (double)count;
    has_two_sizes = has_two_sizes || making->points[i].x != making->points[0].x;
  }
  calibration->lacks_sizes = count < 4 || !has_two_sizes;
  calibration->setup_known = !calibration->lacks_sizes && line.slope > 0 &&
                             line.intercept > calibration->group_move && line.misses < 0.05 * mean;
  if (calibration->setup_known)
    calibration->setup = line.intercept - calibration->group_move;
  else if (calibration->setup + calibration->group_move > least / 2) /* something was copied, too */
    calibration->setup = fmax(least / 2 - calibration->group_move, 0);
}

static void find_setup(struct making *making) {
  struct calibration *calibration = making->calibration;
  size_t count = 0;
  for (size_t i = 0; i < making->count; i++) {
    const struct measurement *one = making->items[i].measured;
    if (one->total >= 0 && one->copy >= 0 && one->blackout >= 0)
      making->values[count++] = one->total - one->copy - one->blackout;
  }
  if (count == 0) {
    find_setup_by_memory(making);
    return;
  }
  double around = fmax(median_of(making, count), 0);
  calibration->setup_known = true;
  calibration->group_move = fmin(calibration->group_move, around);
  calibration->setup = around - calibration->group_move;
}

/* Whether durations were rounded to tenths. */
static double resolution(const struct point *points, size_t count) {
  for (size_t i = 0; i < count; i++)
    if (fabs(points[i].y * 10 - round(points[i].y * 10)) > 1e-6)
      return 0.001;
  return 0.1;
}

/* Estimates the bandwidth.  A blackout grows linearly with the number of pages sent during it. */
static void find_rate(struct making *making) {
  struct calibration *calibration = making->calibration;
  size_t counted = 0, count = 0;
  double least = INFINITY, most = 0;
  for (size_t i = 0; i < making->count; i++) {
    const struct measurement *one = making->items[i].measured;
    if (one->rate > 0)
      making->values[counted++] = one->rate / one->share;
    if (one->rest < 0 || one->blackout < 0)
      continue;
    making->points[count++] = (struct point){one->rest / one->rest_share, one->blackout};
    least = fmin(least, one->rest / one->rest_share);
    most = fmax(most, one->rest / one->rest_share);
  }
  struct line line = statistics_line(making->points, count);
  calibration->rate_source = RATE_ASSUMED;
  calibration->rate = calibration->least_rate = ASSUMED_RATE;
  if (counted > 0) {
    calibration->rate_source = RATE_FROM_COUNTERS;
    calibration->rate = calibration->least_rate = median_of(making, counted);
  } else if (count > 1 && line.slope * (most - least) > 20 * resolution(making->points, count) &&
             line.misses < 0.05 * line.slope * (most - least)) {
    calibration->rate_source = RATE_FROM_BLACKOUTS;
    calibration->rate = 1 / line.slope;
    calibration->least_rate = 1 / (line.slope + BLACKOUT_NOISE / (most - least));
  }
}

/* Estimates the fixed part of the blackout, without the time to send pages. */
static void find_device_state(struct making *making) {
  struct calibration *calibration = making->calibration;
  double usual = calibration->device_state + calibration->storage_handover, least = INFINITY;
  size_t count = 0;
  for (size_t i = 0; i < making->count; i++) {
    const struct measurement *one = making->items[i].measured;
    if (one->blackout < 0)
      continue;
    least = fmin(least, one->blackout);
    if (one->rest >= 0 && calibration->rate_source != RATE_ASSUMED)
      making->values[count++] = one->blackout - one->rest / one->rest_share / calibration->rate;
  }
  double found = count > 0 ? fmax(median_of(making, count), 0) : fmin(usual, least);
  calibration->storage_handover = fmin(calibration->storage_handover, found);
  calibration->device_state = found - calibration->storage_handover;
}

/* --- each migration --- */

static void explain(const struct calibration *calibration, struct explained *one) {
  const struct measurement *measured = one->measured;
  double still = calibration->device_state + calibration->storage_handover;
  double copy = measured->copy;
  if (copy < 0)
    copy = measured->total - calibration->setup - calibration->group_move -
           fmax(measured->blackout, still);
  one->alone = fmax(copy, 1e-3) * measured->share;
  one->rest = fmax(measured->blackout - still, 0) * measured->rest_share;
  if (measured->rest >= 0 && calibration->rate_source != RATE_ASSUMED)
    one->rest = measured->rest / calibration->rate;
  one->memory =
      copy_time_explain(one->alone, one->rest, measured->passes,
                        calibration->blackout_goal * measured->share, calibration->passes);
}

/* Raises the blackout goal if measured copies ended with more dirty memory than the default
 * allows. */
static void find_blackout_goal(struct making *making) {
  struct calibration *calibration = making->calibration;
  for (size_t i = 0; i < making->count; i++) {
    const struct explained *one = &making->items[i];
    if (one->measured->passes > 0 && one->measured->passes < calibration->passes)
      calibration->blackout_goal = fmax(calibration->blackout_goal, one->rest * 1.01);
  }
}

/* Without a duration, the VM is assumed to use its memory, and the blackout tells how fast it
 * writes to it. */
static void explain_blackout(const struct calibration *calibration, struct explained *one) {
  const struct measurement *measured = one->measured;
  double memory = calibration_machine(calibration, measured->machine)->memory;
  double bytes = measured->used > 0 ? measured->used : memory > 0 ? memory : ASSUMED_MEMORY;
  double used = bytes / calibration->rate;
  double still = calibration->device_state + calibration->storage_handover;
  double rest = fmin(fmax(measured->blackout - still, 0), used);
  unsigned passes = rest > calibration->blackout_goal ? calibration->passes : 1;
  one->memory = (struct copied_memory){used, pow(rest / used, 1.0 / passes), passes};
}

/* --- each VM --- */

static bool same_name(const char *a, const char *b) {
  while (*a != '\0' && tolower((unsigned char)*a) == tolower((unsigned char)*b)) {
    a++;
    b++;
  }
  return *a == *b;
}

const struct calibrated_machine *calibration_machine(const struct calibration *calibration,
                                                     const char *name) {
  size_t index = name_index_find(&calibration->machine_names, name);
  return index == NAME_INDEX_NONE ? NULL : &calibration->machines[index];
}

static struct explained *first_migration(const struct making *making,
                                         const struct calibrated_machine *machine) {
  return making->first[machine - making->calibration->machines];
}

/* Scales a time of the migration to the largest memory size that its VM has had. */
static double at_largest_size(const struct explained *one, const struct calibrated_machine *machine,
                              double seconds) {
  return one->measured->memory > 0 ? seconds * machine->memory / one->measured->memory : seconds;
}

/* The median of two migrations does not resist a slow one, so that is left out. */
static void find_outlier(struct making *making, const struct calibrated_machine *machine) {
  struct explained *own[2];
  double seconds[2];
  size_t count = 0;
  for (struct explained *one = first_migration(making, machine); one != NULL; one = one->next) {
    if (!measurement_is_timed(one->measured))
      continue;
    if (count == 2)
      return;
    own[count] = one;
    seconds[count++] = at_largest_size(one, machine, one->alone + one->rest);
  }
  for (size_t i = 0; count == 2 && i < 2; i++)
    own[i]->is_outlier = seconds[i] > 1.25 * seconds[1 - i];
}

/* Fits factor * t^power to the dirty memory that the counters show for different intervals. */
static void find_dirtying(struct making *making, struct calibrated_machine *machine) {
  size_t count = 0, most = making->count;
  for (const struct explained *item = first_migration(making, machine); item != NULL;
       item = item->next) {
    const struct measurement *one = item->measured;
    for (unsigned k = 0; k < one->window_count; k++)
      if (count < most * 2 && one->windows[k].bytes > 0)
        making->points[count++] =
            (struct point){log(one->windows[k].seconds), log(one->windows[k].bytes)};
  }
  if (count == 0)
    return;
  struct line line = statistics_line(making->points, count);
  bool known = line.slope > 0 && line.slope < 0.97;
  machine->dirty_power = known ? line.slope : 1;
  for (size_t i = 0; i < count; i++)
    making->values[i] = making->points[i].y - machine->dirty_power * making->points[i].x;
  machine->dirty_factor = exp(median_of(making, count));
}

static void find_machine(struct making *making, struct calibrated_machine *machine) {
  double rate = making->calibration->rate;
  double *used = making->values, *dirtying = making->values + making->count;
  size_t count = 0;
  for (const struct explained *one = first_migration(making, machine); one != NULL; one = one->next)
    machine->timed = machine->timed || measurement_is_timed(one->measured);
  for (const struct explained *one = first_migration(making, machine); one != NULL;
       one = one->next) {
    if (one->is_outlier || measurement_is_timed(one->measured) != machine->timed)
      continue;
    used[count] = one->measured->used > 0 ? one->measured->used
                                          : at_largest_size(one, machine, one->memory.used) * rate;
    dirtying[count++] = one->memory.dirtying * rate * one->measured->share;
  }
  machine->migrations = count;
  machine->dirty_factor = statistics_median(dirtying, count);
  machine->dirty_power = 1;
  machine->used = statistics_median(used, count);
  find_dirtying(making, machine);
}

/* Lists the VMs in the order of their first migrations, and links the migrations of each. */
static bool list_machines(struct making *making) {
  struct calibration *calibration = making->calibration;
  struct name_index *names = &calibration->machine_names;
  *names = (struct name_index){.equal = same_name};
  calibration->machines = calloc(making->count + 1, sizeof *calibration->machines);
  if (calibration->machines == NULL)
    return false;
  for (size_t i = 0; i < making->count; i++) {
    const char *name = making->items[i].measured->machine;
    if (name_index_find(names, name) != NAME_INDEX_NONE)
      continue;
    struct calibrated_machine *machine = &calibration->machines[calibration->machine_count];
    machine->memory = UNKNOWN;
    snprintf(machine->name, sizeof machine->name, "%s", name);
    if (!name_index_add(names, machine->name, calibration->machine_count++))
      return false;
  }
  for (size_t i = making->count; i-- > 0;) {
    struct explained *one = &making->items[i];
    size_t machine = name_index_find(names, one->measured->machine);
    one->next = making->first[machine];
    making->first[machine] = one;
  }
  return true;
}

/* The memory size of a VM may come from any of the files. */
static void find_memory_sizes(const struct measurements *measurements,
                              struct calibration *calibration) {
  for (size_t i = 0; i < measurements->count; i++) {
    const struct measurement *one = &measurements->items[i];
    size_t index = name_index_find(&calibration->machine_names, one->machine);
    if (one->memory > 0 && index != NAME_INDEX_NONE)
      calibration->machines[index].memory = fmax(calibration->machines[index].memory, one->memory);
  }
}

/* The seconds in which the VM's memory is usually sent once.  0 if durations do not tell that. */
static double usual_copy_time(struct making *making, const struct calibrated_machine *machine) {
  size_t count = 0;
  for (const struct explained *one = first_migration(making, machine); one != NULL; one = one->next)
    if (one->measured->used < 0 && measurement_is_timed(one->measured) && !one->is_outlier)
      making->values[count++] = at_largest_size(one, machine, one->memory.used);
  return median_of(making, count);
}

/* Caps an uncertain bandwidth estimate, so that the fullest VM uses no more memory than it has. */
static void limit_rate(struct making *making) {
  struct calibration *calibration = making->calibration;
  const struct calibrated_machine *machine = NULL;
  double most = INFINITY, fullest = -INFINITY;
  for (size_t i = 0; i < calibration->machine_count; i++) {
    double memory = calibration->machines[i].memory;
    double seconds = usual_copy_time(making, &calibration->machines[i]);
    if (memory > 0 && seconds > 0 && (seconds - SETUP_NOISE) / memory > fullest) {
      fullest = (seconds - SETUP_NOISE) / memory;
      most = memory / seconds;
      machine = &calibration->machines[i];
    }
  }
  bool guessed = calibration->rate_source == RATE_ASSUMED;
  if (machine == NULL || (!guessed && most >= calibration->rate))
    return;
  calibration->rate = most;
  calibration->least_rate = 1 / (1 / most + SETUP_NOISE / machine->memory);
  calibration->fullest = machine;
  calibration->rate_source = RATE_FROM_MEMORY;
}

static void find_medians(struct making *making) {
  struct calibration *calibration = making->calibration;
  size_t count = 0;
  for (size_t i = 0; i < calibration->machine_count; i++)
    if (calibration->machines[i].memory > 0)
      making->values[count++] = calibration->machines[i].used / calibration->machines[i].memory;
  calibration->fill = count > 0 ? fmin(median_of(making, count), 1) : 1;
  for (size_t i = 0; i < calibration->machine_count; i++)
    making->values[i] = calibration->machines[i].dirty_factor;
  calibration->dirty_factor = median_of(making, calibration->machine_count);
  for (size_t i = 0; i < calibration->machine_count; i++)
    making->values[i] = calibration->machines[i].dirty_power;
  calibration->dirty_power = median_of(making, calibration->machine_count);
}

/* --- all of it --- */

static void make(struct making *making) {
  struct calibration *calibration = making->calibration;
  find_transport(making);
  find_setup(making);
  find_rate(making);
  find_device_state(making);
  for (size_t i = 0; i < making->count; i++)
    explain(calibration, &making->items[i]);
  find_blackout_goal(making);
  for (size_t i = 0; i < calibration->machine_count; i++)
    find_outlier(making, &calibration->machines[i]);
  limit_rate(making);
  for (size_t i = 0; i < making->count; i++)
    if (!measurement_is_timed(making->items[i].measured))
      explain_blackout(calibration, &making->items[i]);
  for (size_t i = 0; i < calibration->machine_count; i++)
    find_machine(making, &calibration->machines[i]);
  find_medians(making);
}

bool calibration_make(const struct measurements *measurements, measurement_filter *wanted,
                      const void *context, struct calibration *calibration) {
  size_t room = measurements->count * 2 + MEASURED_WINDOWS_MAX;
  struct making making = {.calibration = calibration,
                          .items = calloc(room, sizeof *making.items),
                          .first = calloc(room, sizeof(struct explained *)),
                          .values = calloc(room, sizeof *making.values),
                          .points = calloc(room, sizeof *making.points)};
  *calibration = (struct calibration){.setup = timings[TIMING_SETUP],
                                      .group_move = timings[TIMING_GROUP_MOVE],
                                      .device_state = timings[TIMING_DEVICE_STATE],
                                      .storage_handover = timings[TIMING_STORAGE_HANDOVER],
                                      .blackout_goal = timings[TIMING_BLACKOUT_GOAL]};
  bool good = making.items != NULL && making.first != NULL && making.values != NULL &&
              making.points != NULL;
  for (size_t i = 0; good && i < measurements->count; i++) {
    const struct measurement *one = &measurements->items[i];
    if ((measurement_is_timed(one) || one->blackout >= 0) &&
        (context == NULL || wanted(context, i)))
      making.items[making.count++].measured = one;
  }
  calibration->migrations = making.count;
  good = good && list_machines(&making);
  if (good && making.count > 0) {
    find_memory_sizes(measurements, calibration);
    make(&making);
  }
  free(making.first);
  free(making.items);
  free(making.values);
  free(making.points);
  return good;
}

void calibration_free(struct calibration *calibration) {
  free(calibration->machines);
  name_index_free(&calibration->machine_names);
  *calibration = (struct calibration){0};
}
