#include "sim/scenario/language/scenario_gaps.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/language/gap_record.h"
#include <stdarg.h>
#include <stdio.h>

void scenario_note_gap(struct scenario *scenario, const char *kind, const char *format, ...) {
  char name[2 * GAP_TEXT_ROOM]; /* the record cuts it between two characters */
  struct gap_record one = {.gaps = NULL};
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(name, sizeof name, format, arguments);
  va_end(arguments);
  gap_record_add(&scenario->gaps, kind, name, NULL, 1);
  gap_record_add(&one, kind, name, NULL, 1);
  if (scenario->answer != NULL)
    gap_record_write(&one, &scenario->answer->gaps);
  gap_record_clear(&one);
}

void gap_lines_of_differences(struct world *world, struct text *lines) {
  char name[DIFFERENCE_NAME_SIZE];
  for (enum difference met; (met = world_take_difference(world)) != DIFFERENCE_COUNT;) {
    struct gap_record one = {.gaps = NULL};
    if (met == DIFFERENCE_MIGRATION_CODE)
      one.has_migration_code = true;
    else
      gap_record_add(&one, "behaviour", difference_name(met, name), NULL, 1);
    gap_record_write(&one, lines);
    gap_record_clear(&one);
  }
}

static void note_migration_code(struct scenario *scenario) {
  scenario->gaps.has_migration_code = true;
  if (scenario->answer != NULL)
    text_add(&scenario->answer->gaps, GAP_LINE_MIGRATION_CODE);
}

void scenario_note_differences(struct scenario *scenario) {
  char name[DIFFERENCE_NAME_SIZE];
  for (enum difference met; (met = world_take_difference(scenario->world)) != DIFFERENCE_COUNT;)
    if (met == DIFFERENCE_MIGRATION_CODE)
      note_migration_code(scenario);
    else
      scenario_note_gap(scenario, "behaviour", "%s", difference_name(met, name));
}
