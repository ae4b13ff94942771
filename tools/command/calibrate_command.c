/* wsfcsim calibrate: settings that reproduce the live migrations somebody measured. */
#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/calibrate/prediction.h"
#include "sim/planning/calibrate/shared_rows.h"
#include "sim/planning/calibrate/slow_migration.h"
#include "sim/scenario/language/saved_lines.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

enum { ERROR_ROOM = 1024 };

static void print_notes(const struct text *notes) {
  for (const char *line = text_get(notes); *line != '\0';) {
    size_t length = strcspn(line, "\n");
    (void)complain("%.*s", (int)length, line);
    line += length + (line[length] == '\n');
  }
}

/* An assumed memory size matters if the scenario is later used for capacity questions. */
static void explain_memory(const struct calibration *calibration, struct text *out) {
  size_t unknown = 0, untimed = 0;
  for (size_t i = 0; i < calibration->machine_count; i++) {
    unknown += calibration->machines[i].memory < 0;
    untimed += !calibration->machines[i].timed;
  }
  if (untimed > 0)
    text_format(
        out,
        "# Only the blackouts of %zu VM%s were measured, so their durations are not calibrated.\n",
        untimed, untimed == 1 ? "" : "s");
  if (unknown > 0)
    text_format(out,
                "# The memory size of %zu VM%s is not in the files; it is assumed to be slightly "
                "above the memory in use.\n",
                unknown, unknown == 1 ? "" : "s");
}

/* Explains the origin of the values in scenario comments. */
static void explain(const struct calibration *calibration, const struct prediction_error *error,
                    struct text *out) {
  static const char *const sources[] = {
      [RATE_FROM_COUNTERS] = "estimated from the bytes sent, according to the performance counters",
      [RATE_FROM_BLACKOUTS] = "estimated from the pages sent during the blackouts",
      [RATE_FROM_MEMORY] =
          "estimated from the VMs' memory, assuming that the fullest VM uses all of it",
      [RATE_ASSUMED] =
          "assumed. An estimate needs durations, and a table with the columns machine and memory"};
  text_format(out, "# Fitted to %zu live migration%s of %zu VM%s.\n", calibration->migrations,
              calibration->migrations == 1 ? "" : "s", calibration->machine_count,
              calibration->machine_count == 1 ? "" : "s");
  text_format(out, "# The bandwidth is %s.\n", sources[calibration->rate_source]);
  text_add(out, calibration->compressed
                    ? "# Memory was compressed; a compression ratio of 2:1 is assumed.\n"
                    : "# It includes any gain from compression; idle-cores=0 prevents counting "
                      "that gain twice.\n");
  if (!calibration->setup_known)
    text_format(out, "# The setup time is assumed: the files have only total durations, %s.\n",
                calibration->lacks_sizes ? "for too few migrations or memory sizes"
                                         : "which do not follow the memory sizes closely");
  if (calibration->rate_source == RATE_FROM_MEMORY && calibration->fill < 0.9)
    text_format(out,
                "# The median VM then uses %.0f %% of its memory. If the VMs are fuller, the "
                "bandwidth is too low.\n",
                100 * calibration->fill);
  if (calibration->migrations == 1)
    text_add(out, "# A single migration calibrates only this VM: it cannot separate setup time, "
                  "memory in use\n"
                  "# and memory write rate.\n");
  else if (error->count > 0)
    text_format(out,
                "# Prediction error for migrations that were excluded from the fit:\n"
                "# median %.1f %%, %.1f %% at most (%s, %s:%zu).\n"
                "# It covers only the VMs in these files; that of other VMs can be larger.\n",
                error->median * 100, error->most * 100, error->worst->machine, error->worst->file,
                error->worst->line);
  explain_memory(calibration, out);
}

static void print_scenario(const struct calibration *calibration, struct text *out) {
  double needed = 0; /* either host must be able to run all VMs */
  for (size_t i = 0; i < calibration->machine_count; i++)
    needed += calibration->machines[i].memory > 0 ? calibration->machines[i].memory
                                                  : calibration->machines[i].used + (1 << 30);
  unsigned tebibytes = 1 + (unsigned)(needed / 0x1p40);
  for (int host = 1; host <= 2; host++)
    text_format(out, "host HOST%d memory=%uTiB idle-cores=%u\n", host, tebibytes,
                calibration_idle_cores(calibration));
  calibration_print_world(calibration, out);
  for (size_t i = 0; i < calibration->machine_count; i++)
    calibration_print_machine(&calibration->machines[i], "HOST1", out);
}

static int refuse_slow_migration(const struct calibration *calibration,
                                 const struct slow_migration *slow) {
  const struct measurement *one = slow->measured;
  return complain("%s:%zu: %s: this migration alone lowers the bandwidth from %.3g to %.3g Gbit/s. "
                  "Measure %s again, and give both migrations",
                  one->file, one->line, one->machine, slow->speed_without / 1e9,
                  calibration_speed(calibration) / 1e9, one->machine);
}

static int calibrate(const struct measurements *measurements) {
  struct calibration calibration;
  struct prediction_error error = {0};
  struct slow_migration slow = {0};
  struct text out = {0};
  int result = EXIT_AS_EXPECTED;
  bool good = calibration_make(measurements, NULL, NULL, &calibration);
  if (good && calibration.migrations == 0)
    result = complain("calibrate: the files contain no usable migration");
  else if (!good || !slow_migration_find(measurements, &calibration, &slow) ||
           !prediction_try(measurements, &error))
    result = complain("calibrate: out of memory");
  else if (slow.measured != NULL)
    result = refuse_slow_migration(&calibration, &slow);
  if (result == EXIT_AS_EXPECTED) {
    saved_lines_name_writer(&out);
    explain(&calibration, &error, &out);
    print_scenario(&calibration, &out);
    print_text(stdout, text_get(&out));
  }
  calibration_free(&calibration);
  text_free(&out);
  return result;
}

static int calibrate_command(const struct command_line *line) {
  struct measurements measurements = {0};
  char error[ERROR_ROOM];
  int result = EXIT_AS_EXPECTED;
  if (line->operand_count == 0)
    return complain("calibrate: expected files with measured migrations");
  for (size_t i = 0; i < line->operand_count && result == EXIT_AS_EXPECTED; i++)
    if (!measured_file_read(line->operands[i], &measurements, error, sizeof error))
      result = complain("%s", error);
  if (result == EXIT_AS_EXPECTED && !shared_rows_drop(&measurements))
    result = complain("calibrate: out of memory");
  if (result == EXIT_AS_EXPECTED) {
    print_notes(&measurements.notes);
    measurements_sort(&measurements);
    result = calibrate(&measurements);
  }
  measurements_free(&measurements);
  return result;
}

const struct subcommand calibrate_subcommand = {
    .name = "calibrate",
    .summary = "Fit migration times to your own measurements",
    .usages = {"FILE..."},
    .description =
        "Prints a scenario that reproduces measured live migrations. It reads the inventory of "
        "Export-WsfcsimInventory.ps1, and CSV files: Hyper-V events (20413, 20415, 20417, 22507 to "
        "22509), the performance "
        "counters \"Hyper-V VM Live Migration\", or a table with "
        "the columns machine, memory, started, seconds and blackout.",
    .examples = {{"calibrate migrations.csv >measured.scn",
                  "Fits the settings to a table of migrations."},
                 {"calibrate events.csv counters.csv >measured.scn",
                  "Combines events and performance counters."}},
    .operands = OPERANDS_FILES,
    .run = calibrate_command};
