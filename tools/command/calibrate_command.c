/* wsfcsim calibrate: settings that reproduce the live migrations somebody measured. */
#include "sim/calibrate/measured_file.h"
#include "sim/calibrate/prediction.h"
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

/* Whoever wants to run out of memory has to know it. */
static void explain_memory(const struct calibration *calibration, struct text *out) {
  size_t unknown = 0;
  for (size_t i = 0; i < calibration->machine_count; i++)
    unknown += calibration->machines[i].memory < 0;
  if (unknown > 0)
    text_format(out,
                "# The memory of %zu machine%s is not in the files; it is assumed to be little "
                "more than what is used.\n",
                unknown, unknown == 1 ? "" : "s");
}

/* How the values came about, as comments of the scenario. */
static void explain(const struct calibration *calibration, const struct prediction_error *error,
                    struct text *out) {
  static const char *const sources[] = {
      [RATE_FROM_COUNTERS] = "the bytes that the counters show",
      [RATE_FROM_BLACKOUTS] = "the pages sent in the blackouts",
      [RATE_FROM_MEMORY] = "the machines' memory; the fullest one is taken to be full",
      [RATE_ASSUMED] =
          "nothing: it is assumed. A table with the columns machine and memory tells it"};
  text_format(out, "# From %zu live migration%s of %zu machine%s.\n", calibration->migrations,
              calibration->migrations == 1 ? "" : "s", calibration->machine_count,
              calibration->machine_count == 1 ? "" : "s");
  text_format(out, "# The bandwidth comes from %s.\n", sources[calibration->rate_source]);
  text_add(out, calibration->compressed
                    ? "# Memory was compressed; it is taken to have shrunk to a half.\n"
                    : "# It includes what compression gained, if any; idle-cores=0 keeps that from "
                      "counting twice.\n");
  if (!calibration->setup_known)
    text_add(out, "# The set-up is assumed: only the time of whole migrations is known, and not of "
                  "enough sizes.\n");
  if (calibration->migrations == 1)
    text_add(out, "# One migration tells how long this machine takes, and nothing of others: its "
                  "time may be set-up,\n# memory or dirty pages.\n");
  else if (error->count > 0)
    text_format(
        out,
        "# Left out and predicted by the others, a migration takes %.1f %% more or less than "
        "measured in the\n# median, %.1f %% at most (%s, %s:%zu).\n",
        error->median * 100, error->most * 100, error->worst->machine, error->worst->file,
        error->worst->line);
  explain_memory(calibration, out);
}

static void print_scenario(const struct calibration *calibration, struct text *out) {
  double needed = 0; /* each of the hosts can have all of them */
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

static int calibrate(const struct measurements *measurements) {
  struct calibration calibration;
  struct prediction_error error = {0};
  struct text out = {0};
  int result = EXIT_AS_EXPECTED;
  bool good = calibration_make(measurements, NULL, NULL, &calibration);
  if (good && calibration.migrations == 0)
    result = complain("calibrate: no migration is left to calibrate with");
  else if (!good || !prediction_try(measurements, &error))
    result = complain("calibrate: out of memory");
  if (result == EXIT_AS_EXPECTED) {
    explain(&calibration, &error, &out);
    print_scenario(&calibration, &out);
    print_format(stdout, "%s", text_get(&out));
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
  if (result == EXIT_AS_EXPECTED) {
    print_notes(&measurements.notes);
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
        "Prints a scenario that reproduces measured live migrations. It reads CSV files: Hyper-V "
        "events (Get-WinEvent | Export-Csv; 22507 to 22509, 20415, 20417), the performance "
        "counters \"Hyper-V VM Live Migration\" (PerfMon, typeperf, Get-Counter), or a table with "
        "the columns machine, memory, started, seconds and blackout.",
    .examples = {{"calibrate migrations.csv >measured.scn",
                  "Fits the settings to a table of migrations."},
                 {"calibrate events.csv counters.csv >measured.scn",
                  "Combines events and performance counters."}},
    .operands = OPERANDS_FILES,
    .run = calibrate_command};
