/* How long an import takes, and whether ten times the machines take ten times as long. */
#include "sim/planning/import/estate.h"
#include "sim/planning/import/planner_file.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>

enum { IMPORTED_HOSTS = 64 };

/* --- files that are made up while they are read: parsing them is the libraries' work --- */

static const char *host_column(const struct planner_file *file, size_t column) {
  static const char *const columns[] = {"Host", "MemoryGB"};
  (void)file;
  return columns[column];
}

static const char *host_value(const struct planner_file *file, size_t row, size_t column,
                              char room[PLANNER_VALUE_ROOM]) {
  (void)file;
  (void)snprintf(room, PLANNER_VALUE_ROOM, column == 0 ? "HV%zu" : "1024", row);
  return room;
}

static const char *machine_column(const struct planner_file *file, size_t column) {
  static const char *const columns[] = {"VM", "Host", "MemoryGB"};
  (void)file;
  return columns[column];
}

static const char *machine_value(const struct planner_file *file, size_t row, size_t column,
                                 char room[PLANNER_VALUE_ROOM]) {
  (void)file;
  if (column == 0)
    (void)snprintf(room, PLANNER_VALUE_ROOM, "VM%zu", row);
  else if (column == 1)
    (void)snprintf(room, PLANNER_VALUE_ROOM, "HV%zu", row % IMPORTED_HOSTS);
  else
    (void)snprintf(room, PLANNER_VALUE_ROOM, "%u", 4u + (unsigned)(row % 3) * 2);
  return room;
}

static const struct planner_format hosts = {host_column, host_value, NULL, NULL};
static const struct planner_format machines = {machine_column, machine_value, NULL, NULL};

/* Machines a second; 0 with a sentence on standard error. */
static double import(uint32_t count) {
  static const struct estate_options options = {.bandwidth = "10Gbit"};
  struct estate *estate = calloc(1, sizeof *estate);
  struct planner_file *files = calloc(2, sizeof *files);
  struct text scenario = {0};
  double began = bench_clock();
  if (estate == NULL || files == NULL) {
    free(estate);
    free(files);
    (void)complain("bench: out of memory");
    return 0;
  }
  files[0] = (struct planner_file){
      .path = "hosts", .format = &hosts, .column_count = 2, .row_count = IMPORTED_HOSTS};
  files[1] = (struct planner_file){
      .path = "machines", .format = &machines, .column_count = 3, .row_count = count};
  bool ok = estate_take(estate, files, 2, &options) && estate_write_scenario(estate, &scenario);
  double took = bench_clock() - began;
  if (!ok)
    (void)complain("bench: %s", text_get(&estate->error));
  text_free(&scenario);
  estate_free(estate);
  free(estate);
  return ok ? count / took : 0;
}

bool bench_import(uint32_t many, uint32_t few, struct bench_sample *sample) {
  sample->yardstick = import(few);
  sample->value = import(many);
  return sample->yardstick > 0 && sample->value > 0;
}
