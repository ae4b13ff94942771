/* wsfcsim bench: takes every measurement several times and says what came out. */
#include "sim/text/json_writer.h"
#include "tools/command/bench/bench.h"
#include "tools/command/common/options.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { REPEATS = 5 };

static const struct row {
  const char *name, *unit;
  bench_function *function;
  uint32_t first, second;
  const char *yardstick, *target;
} rows[] = {
#define BENCH(name, unit, function, first, second, yardstick, target)                              \
  {name, unit, function, first, second, yardstick, target},
#include "tools/command/bench/bench_rows.def"
#undef BENCH
};

enum { ROW_COUNT = sizeof rows / sizeof rows[0] };

struct result {
  double least, median, most; /* of the value */
  double yardstick;           /* its median; 0: none */
  double slower;              /* median of yardstick/value: how many times the yardstick's time */
  bool has_target, met;
};

static double duration = 0.2;
static int repeats = REPEATS;

double bench_clock(void) {
  return (double)uv_hrtime() / 1e9;
}

double bench_processor_time(void) {
  uv_rusage_t usage;
  (void)uv_getrusage(&usage);
  return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
         (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

double bench_duration(void) {
  return duration;
}

static int by_value(const void *a, const void *b) {
  double left = *(const double *)a, right = *(const double *)b;
  return (left > right) - (left < right);
}

static double median(double *values) {
  qsort(values, (size_t)repeats, sizeof *values, by_value);
  return values[repeats / 2];
}

/* "2x" is a bound on the ratio, "< 1", ">= 3000000" and "= 0" are bounds on the value. */
static void judge(const struct row *row, struct result *result) {
  const char *target = row->target;
  result->has_target = target[0] != '\0';
  if (strchr(target, 'x') != NULL)
    result->met = result->slower <= strtod(target, NULL);
  else if (target[0] == '<')
    result->met = result->median < strtod(target + 1, NULL);
  else if (target[0] == '=')
    result->met = result->most <= strtod(target + 1, NULL) && result->least >= 0;
  else if (target[0] == '>')
    result->met = result->median >= strtod(target + 2, NULL);
}

static bool measure(const struct row *row, struct result *result) {
  double values[REPEATS], yardsticks[REPEATS], slower[REPEATS];
  *result = (struct result){0};
  for (int i = 0; i < repeats; i++) {
    struct bench_sample sample = {0};
    if (!row->function(row->first, row->second, &sample))
      return false;
    values[i] = sample.value;
    yardsticks[i] = sample.yardstick;
    slower[i] = sample.value > 0 ? sample.yardstick / sample.value : 0;
  }
  result->median = median(values);
  result->least = values[0];
  result->most = values[repeats - 1];
  result->yardstick = median(yardsticks);
  result->slower = median(slower);
  judge(row, result);
  return true;
}

/* --- output --- */

static void put_number(char out[32], double number) {
  if (number >= 1000 || number == (double)(long)number)
    snprintf(out, 32, "%.0f", number);
  else
    snprintf(out, 32, "%.3f", number);
}

static void print_row(const struct row *row, const struct result *result) {
  char value[32], least[32], most[32], yardstick[32];
  put_number(value, result->median);
  put_number(least, result->least);
  put_number(most, result->most);
  put_number(yardstick, result->yardstick);
  printf("%-56s %12s %-13s %s to %s", row->name, value, row->unit, least, most);
  if (row->yardstick[0] != '\0')
    printf("; %s: %s, %.2f times its time", row->yardstick, yardstick, result->slower);
  if (result->has_target)
    printf("; %s %s", result->met ? "meets" : "MISSES", row->target);
  printf("\n");
  (void)fflush(stdout);
}

static void add_json_row(struct text *json, const struct row *row, const struct result *result) {
  json_begin_object(json, NULL);
  json_put_string(json, "name", row->name);
  json_put_string(json, "unit", row->unit);
  json_put_real(json, "median", result->median);
  json_put_real(json, "min", result->least);
  json_put_real(json, "max", result->most);
  if (row->yardstick[0] != '\0') {
    json_put_string(json, "yardstick", row->yardstick);
    json_put_real(json, "yardstick_median", result->yardstick);
    json_put_real(json, "times_the_yardstick", result->slower);
  }
  if (result->has_target) {
    json_put_string(json, "target", row->target);
    json_put_bool(json, "met", result->met);
  }
  json_end_object(json);
}

/* Frees `measured`. */
static int print_json(struct text *measured, size_t missed) {
  struct text json = {0}, out = {0};
  json_begin_object(&json, NULL);
  json_put_string(&json, "version", WSFCSIM_VERSION);
  json_put_string(&json, "build", WSFCSIM_BUILD);
  json_put_number(&json, "repeats", (uint64_t)repeats);
  json_put_sequence(&json, "rows", measured);
  json_put_number(&json, "targets_missed", missed);
  json_end_object(&json);
  json_lay_out(&json, 1, &out);
  bool ok = !out.failed;
  fputs(ok ? text_get(&out) : "", stdout);
  text_free(measured);
  text_free(&json);
  text_free(&out);
  return ok ? EXIT_AS_EXPECTED : complain("bench: out of memory");
}

/* The next row from `i` on whose name contains the text; ROW_COUNT where there is none. */
static size_t next_row(size_t i, const char *text) {
  while (i < ROW_COUNT && strstr(rows[i].name, text) == NULL)
    i++;
  return i;
}

/* WSFCSIM_BUILD comes from tools/build/optimisation.cmake. */
static void print_heading(void) {
  printf("Measuring the %s build of wsfcsim %s.\n", WSFCSIM_BUILD, WSFCSIM_VERSION);
  if (strcmp(WSFCSIM_BUILD, "profiled") != 0)
    printf("The targets are for the profiled build, which needs gcc on Linux.\n");
}

struct bench_settings {
  bool json, quick;
  const char *only;
};

static int bench_command(const struct command_line *line) {
  struct bench_settings settings = {.only = ""};
  int end = command_line_store(line, &settings);
  if (end != EXIT_AS_EXPECTED)
    return end;
  bool json = settings.json;
  const char *only = settings.only;
  size_t missed = 0;
  if (settings.quick) {
    duration = 0.01;
    repeats = 1;
  }
  if (next_row(0, only) == ROW_COUNT)
    return complain("bench: no measurement has '%s' in its name", only);
  struct text measured = {0};
  if (!json)
    print_heading();
  for (size_t i = next_row(0, only); i < ROW_COUNT; i = next_row(i + 1, only)) {
    struct result result;
    if (!measure(&rows[i], &result)) {
      text_free(&measured);
      return EXIT_UNUSABLE;
    }
    missed += result.has_target && !result.met;
    if (json)
      add_json_row(&measured, &rows[i], &result);
    else
      print_row(&rows[i], &result);
  }
  if (json)
    return print_json(&measured, missed);
  printf("medians of %d, with minimum and maximum; %zu target%s missed\n", repeats, missed,
         missed == 1 ? "" : "s");
  return EXIT_AS_EXPECTED;
}

static const struct command_option option_table[] = {
    {"--json", OPTION_FLAG(struct bench_settings, json), .help = "Prints JSON."},
    {"--quick", OPTION_FLAG(struct bench_settings, quick),
     .help = "Takes less time and is less precise."},
    {"--only", OPTION_TEXT("TEXT", struct bench_settings, only),
     .expected = "a part of a measurement's name",
     .help = "Runs only the measurements with this text in their name."},
    {0}};

const struct subcommand bench_subcommand = {
    .name = "bench",
    .summary = "Measure the speed of this build",
    .usages = {"[OPTIONS]"},
    .description = "Measures the speed of this build on this computer, and compares the results "
                   "with their targets.",
    .groups = {{"Options", option_table, 0}},
    .examples = {{"bench --quick", "Gives a rough result of every measurement."},
                 {"bench --only migrations --json", "Measures live migrations only."}},
    .operands = OPERANDS_NONE,
    .run = bench_command};
