/* Writes calibrated settings as scenario commands. */
#include "sim/engine/migration_bandwidth.h"
#include "sim/planning/calibrate/calibration.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/words.h"
#include <math.h>
#include <stdio.h>

struct unit {
  const char *name;
  double value;
};

static const struct unit sizes[] = {{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {0}};
static const struct unit rates[] = {
    {"GiB/s", 1 << 30}, {"MiB/s", 1 << 20}, {"KiB/s", 1 << 10}, {0}};
static const struct unit speeds[] = {{"Gbit", 1e9}, {"Mbit", 1e6}, {"kbit", 1e3}, {0}};

/* Writes the value in the largest unit that does not exceed it, with at least four digits. */
static void put(struct text *out, const char *key, double value, const struct unit *units) {
  while (units->value > value && units[1].name != NULL)
    units++;
  double number = value / units->value;
  text_format(out, " %s=%.*f%s", key,
              number < 10     ? 3
              : number < 100  ? 2
              : number < 1000 ? 1
                              : 0,
              number, units->name);
}

unsigned calibration_idle_cores(const struct calibration *calibration) {
  double cores = fmax(ceil(calibration->rate / (double)CORE_COMPRESSES), WORLD_IDLE_CORES);
  return calibration->compressed ? (unsigned)fmin(cores, WORLD_IDLE_CORES_MAX) : 0;
}

double calibration_speed(const struct calibration *calibration) {
  double carried = calibration->compressed ? calibration->rate / 2 : calibration->rate;
  return carried * 8 / 0.94;
}

void calibration_print_world(const struct calibration *calibration, struct text *out) {
  text_add(out, "network Migration");
  put(out, "bandwidth", calibration_speed(calibration), speeds);
  text_format(out, "\nmigration performance=%s rounds=%u",
              calibration->compressed ? "compression" : "tcp", calibration->passes);
  text_format(out,
              "\ntiming setup=%.0fms group-move=%.0fms device-state=%.0fms storage-handover=%.0fms",
              calibration->setup * 1000, calibration->group_move * 1000,
              calibration->device_state * 1000, calibration->storage_handover * 1000);
  text_format(out, " blackout-goal=%.0fms\n", ceil(calibration->blackout_goal * 1000));
}

/* Within a second nearly every page is dirtied for the first time: the curve is steeper there. */
static double dirtied(const struct calibrated_machine *machine, double seconds) {
  double power = seconds < 1 ? fmax(machine->dirty_power, 0.92) : machine->dirty_power;
  return fmin(machine->dirty_factor * pow(seconds, power), machine->used);
}

static void put_curve(struct text *out, const struct calibrated_machine *machine) {
  text_add(out, " dirty-curve=");
  for (int i = -3; i <= 7; i++) { /* from an eighth of a second to two minutes */
    double seconds = ldexp(1, i);
    text_format(out, "%s%.0fms:%.0fKiB", i > -3 ? "," : "", seconds * 1000,
                dirtied(machine, seconds) / 1024);
  }
}

void calibration_print_machine(const struct calibrated_machine *machine, const char *host,
                               struct text *out) {
  double used = machine->memory > 0 ? fmin(machine->used, machine->memory) : machine->used;
  text_format(out, "vm %s on %s", AS_NAME(machine->name), AS_NAME(host));
  if (machine->memory > 0)
    put(out, "memory", machine->memory, sizes);
  else
    text_format(out, " memory=%.0fGiB", ceil(used / (1 << 30)));
  put(out, "used", used, sizes);
  if (machine->dirty_power < 1)
    put_curve(out, machine);
  else if (machine->dirty_factor >= 1024)
    put(out, "dirty-rate", machine->dirty_factor, rates);
  text_add(out, "\n");
}
