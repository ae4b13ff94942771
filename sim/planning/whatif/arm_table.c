#include "sim/planning/whatif/arm_table.h"
#include "sim/planning/whatif/verdict.h"
#include <inttypes.h>
#include <stdlib.h>

struct arm_figures {
  uint64_t vms_down, downtime, outages, longest_outage, longest_blackout;
  uint64_t failed_migrations, longest_drain, longest_migration, duration;
};

/* In which tables a column stands.  Except for the first kind, some arm must have more than 0. */
enum figure_use { FIGURE_DECIDES_ONE_TRIAL, FIGURE_OF_ONE_TRIAL, FIGURE_OF_ANY_TRIALS };

static const struct figure_column {
  const char *title;
  size_t offset;
  bool is_duration;
  enum figure_use use;
} figure_columns[] = {
    {"VMs left down", offsetof(struct arm_figures, vms_down), false, FIGURE_DECIDES_ONE_TRIAL},
    {"VM downtime", offsetof(struct arm_figures, downtime), true, FIGURE_DECIDES_ONE_TRIAL},
    {"outages", offsetof(struct arm_figures, outages), false, FIGURE_OF_ONE_TRIAL},
    {"longest outage", offsetof(struct arm_figures, longest_outage), true, FIGURE_OF_ONE_TRIAL},
    {"longest blackout", offsetof(struct arm_figures, longest_blackout), true, FIGURE_OF_ONE_TRIAL},
    {"failed migrations", offsetof(struct arm_figures, failed_migrations), false,
     FIGURE_OF_ONE_TRIAL},
    {"longest drain", offsetof(struct arm_figures, longest_drain), true, FIGURE_OF_ANY_TRIALS},
    {"longest migration", offsetof(struct arm_figures, longest_migration), true,
     FIGURE_OF_ANY_TRIALS},
    {"duration", offsetof(struct arm_figures, duration), true, FIGURE_OF_ONE_TRIAL}};

enum { FIGURE_COLUMNS = sizeof figure_columns / sizeof figure_columns[0] };

static struct arm_figures figures_of_arm(const struct study_result *result, size_t arm) {
  struct outcome total = study_arm_total(result, arm);
  struct counted_outages counted = outage_list_count(&result->outages, arm);
  return (struct arm_figures){.vms_down = total.unplaced,
                              .downtime = counted.downtime,
                              .outages = counted.count,
                              .longest_outage = counted.longest,
                              .longest_blackout = total.worst_blackout,
                              .failed_migrations = total.migrations_failed,
                              .longest_drain = total.longest_drain,
                              .longest_migration = total.longest_migration,
                              .duration = total.lasted};
}

static uint64_t figure_in(const struct arm_figures *figures, const struct figure_column *column) {
  return *(const uint64_t *)((const char *)figures + column->offset);
}

struct arm_table {
  const struct study_result *result;
  bool has_many_trials;
  struct arm_figures *arms;
  bool shows[FIGURE_COLUMNS];
  struct verdict verdict; /* only its table */
};

static bool shows_column(const struct arm_table *table, const struct figure_column *column) {
  if (table->has_many_trials && column->use != FIGURE_OF_ANY_TRIALS)
    return false;
  for (size_t arm = 0; arm < table->result->study->arm_count; arm++)
    if (figure_in(&table->arms[arm], column) > 0)
      return true;
  return column->use == FIGURE_DECIDES_ONE_TRIAL;
}

static void add_measure_title(const struct study *study, enum measure measure, struct text *names) {
  if (measure == MEASURE_OUTAGES)
    text_format(names, "|trials with an outage above %s", wording_duration(study->above).text);
  else
    text_format(names, "|%s", measure_label(measure));
}

static void name_arm_columns(struct arm_table *table) {
  const struct study *study = table->result->study;
  struct text names = {0};
  text_add(&names, "arm");
  for (size_t i = 0; table->has_many_trials && i < study->measure_count; i++)
    add_measure_title(study, study->measures[i], &names);
  for (size_t i = 0; i < FIGURE_COLUMNS; i++) {
    table->shows[i] = shows_column(table, &figure_columns[i]);
    if (table->shows[i])
      text_format(&names, "|%s", figure_columns[i].title);
  }
  verdict_columns(&table->verdict, text_get(&names));
  table->verdict.cells.items.failed |= names.failed;
  text_free(&names);
}

static void add_measure_cell(struct arm_table *table, size_t arm, enum measure measure) {
  struct estimate estimate = {0};
  struct text cell = {0};
  cell.failed = !measure_arm(table->result, arm, measure, &estimate);
  struct measure_unit unit = measure_unit(measure, estimate.value);
  text_format(&cell, "%s %s", wording_figure(unit.factor * estimate.value, 1).text, unit.name);
  measure_print_interval(&estimate, unit, &cell);
  verdict_take(&table->verdict.cells, &cell);
}

static void add_arm_row(struct arm_table *table, size_t arm) {
  const struct study *study = table->result->study;
  struct string_list *cells = &table->verdict.cells;
  string_list_add(cells, study_arm_label(study, arm));
  if (study_arm_completed(table->result, arm) == 0) {
    for (size_t i = 1; i < table->verdict.columns; i++)
      string_list_add(cells, i == 1 ? "no result" : "-");
    return;
  }
  for (size_t i = 0; table->has_many_trials && i < study->measure_count; i++)
    add_measure_cell(table, arm, study->measures[i]);
  for (size_t i = 0; i < FIGURE_COLUMNS; i++) {
    uint64_t figure = figure_in(&table->arms[arm], &figure_columns[i]);
    if (table->shows[i] && figure_columns[i].is_duration)
      string_list_add(cells, figure > 0 ? wording_duration(figure).text : "none");
    else if (table->shows[i])
      verdict_add(cells, "%" PRIu64, figure);
  }
}

bool arm_table_print(const struct study_result *result, struct text *text) {
  size_t count = result->study->arm_count;
  struct arm_table table = {.result = result,
                            .has_many_trials = result->study->random || result->trials > 1,
                            .arms = calloc(count, sizeof *table.arms)};
  bool has_blackouts = false;
  if (table.arms == NULL)
    return false;
  for (size_t arm = 0; arm < count; arm++) {
    table.arms[arm] = figures_of_arm(result, arm);
    has_blackouts |= table.arms[arm].longest_blackout > 0;
  }
  name_arm_columns(&table);
  for (size_t arm = 0; arm < count; arm++)
    add_arm_row(&table, arm);
  bool ok = !verdict_is_incomplete(&table.verdict);
  if (ok)
    verdict_print_table(&table.verdict, text);
  if (has_blackouts && !table.has_many_trials)
    text_format(text, "Outages and downtime leave out live migration blackouts of up to %s.\n",
                wording_round_duration(HARMLESS_BLACKOUT).text);
  text_add(text, "\n");
  verdict_free(&table.verdict);
  free(table.arms);
  return ok;
}
