/* Cautions from the columns, mostly of RVTools, that are not simulated, but can refute a verdict.
 */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/tables/header.h"

/* Headers and cells are as for header_contains().  The cell NULL stands for True. */
static const struct refuting_column {
  enum estate_rows rows;
  enum estate_guess guess;
  const char *header, *cell;
} refuting_columns[] = {
    {ROWS_MACHINES, GUESSED_FAULT_TOLERANCE, "^ftstate$ faulttolerancestate$",
     "^running$ ^starting$ ^needsecondary$"},
    {ROWS_MACHINES, GUESSED_LATENCY, "latencysensitivity$", "^high$"},
    {ROWS_MACHINES, GUESSED_PASSTHROUGH, "fixedpassthruhotplug", NULL},
    {ROWS_MACHINES, GUESSED_DISCONNECTED, "^connectionstate$ ^vinfoconnectionstate$",
     "^disconnected$"},
    {ROWS_MACHINES, GUESSED_TIED, "^possibleowner", "^"},
    {ROWS_MACHINES, GUESSED_TIED, "^storage$ ^storagetype$ ^speicherort$", "^local ^lokal"},
    {ROWS_HOSTS, GUESSED_NO_VOTE, "^nodeweight$ ^assignedvote$", "^0$"},
    {ROWS_HOSTS, GUESSED_QUARANTINE, "inquarantinemode$", NULL},
    {ROWS_HOSTS, GUESSED_TIERED_MEMORY, "memorytieringtype$", "software nvme"},
    {ROWS_HOSTS, GUESSED_VSAN_DOMAINS, "vsanfaultdomainname$", "^"},
};

static bool other_row_has(const struct estate_source *source, size_t column, size_t own,
                          const char *wanted) {
  for (size_t row = 0; row < source->file->row_count; row++)
    if (row != own && !source->skipped[row] &&
        object_name_is(planner_cell(source->file, row, column).text, wanted))
      return true;
  return false;
}

static size_t count_refuting(const struct estate_source *source, size_t column,
                             const struct refuting_column *rule) {
  const char *cell = rule->cell;
  size_t count = 0;
  for (size_t row = 0; row < source->file->row_count; row++) {
    uint64_t flag = 0;
    if (source->skipped[row])
      continue;
    const struct cell value = planner_cell(source->file, row, column);
    /* The loss of a domain with one host is checked as the loss of that host. */
    if (rule->guess == GUESSED_VSAN_DOMAINS && !other_row_has(source, column, row, value.text))
      continue;
    count += cell == NULL ? cell_word_find(WORD_BOOLEAN, value.text, &flag) && flag == 1
                          : header_contains(value.text, cell) && !cell_is_missing(value.text);
  }
  return count;
}

void estate_doubt_refuting_columns(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  for (const struct estate_source *source = reading->sources;
       source < reading->sources + estate->file_count; source++)
    for (size_t i = 0; i < sizeof refuting_columns / sizeof refuting_columns[0]; i++) {
      const struct refuting_column *rule = &refuting_columns[i];
      if (rule->rows != source->columns.rows ||
          (rule->rows == ROWS_HOSTS && estate->options->vms_only))
        continue;
      for (size_t column = 0; column < source->file->column_count; column++) {
        const char *header = planner_header(source->file, column);
        if (header_contains(header, rule->header) && !given_meaning_exists(source->file, column))
          estate->guesses[rule->guess] += count_refuting(source, column, rule);
      }
    }
}
