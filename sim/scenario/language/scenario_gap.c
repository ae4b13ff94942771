#include "sim/scenario/language/scenario_gap.h"
#include "sim/scenario/language/gap_record.h"
#include <stdarg.h>
#include <stdio.h>

void scenario_gap(struct scenario *scenario, const char *kind, const char *format, ...) {
  struct gap_record record = {0};
  char name[GAP_TEXT_ROOM];
  va_list arguments;
  if (scenario->answer == NULL)
    return;
  va_start(arguments, format);
  vsnprintf(name, sizeof name, format, arguments);
  va_end(arguments);
  gap_record_add(&record, kind, name, NULL, 1);
  gap_record_write(&record, &scenario->answer->gaps);
  gap_record_clear(&record);
}
