/* Finds the columns that are not read, although they may change the number or size of VMs. */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/import/given_meanings.h"
#include "sim/planning/tables/header.h"

/* Parts of headers, as for header_contains(). */
#define QUANTITY                                                                                   \
  "quantit qty instances instancecount replicas copies menge stuck cantidad aantal vmcount "       \
  "servercount ofvm vms$ servers$ ^count$ ^anzahl$ ^amount$ ^number$ ^units$"
#define MEMORY     "mem ram arbeitsspeicher"
#define PROCESSORS "cpu ^core cores processor"
#define NO_SIZE                                                                                    \
  "% percent usage util load peak average avg hz speed read host node cluster numa share weight "  \
  "priority reserv limit cpumax mapped video active consumed cost price member"

/* Whether a cell is over a tenth above what its VM has in `field`, or for FIELD_NONE above 1. */
static bool exceeds(const struct estate *estate, const struct estate_source *source, size_t column,
                    enum estate_field field) {
  const struct header header = header_letters(source->file->format->column(source->file, column));
  struct size_reading sizes =
      source->sizes[estate_columns_have(&source->columns, FIELD_MEMORY) ? FIELD_MEMORY
                                                                        : FIELD_ASSIGNED];
  if (header_last_unit(&header) != 0)
    sizes.unit = size_unit_of(header_last_unit(&header));
  for (size_t i = 0; i < estate->machine_count; i++) {
    const struct estate_machine *machine = &estate->machines[i];
    char value[PLANNER_VALUE_ROOM];
    uint64_t number = 0,
             processors = machine->processors == ESTATE_UNSAID ? 1 : machine->processors;
    if (&estate->files[machine->file] != source->file)
      continue;
    planner_file_value(source->file, machine->row, column, value);
    if (field == FIELD_MEMORY ? size_read(value, &sizes, &number) != NULL
                              : value[0] == '0' || !count_read(value, &number))
      continue; /* 0.125 is a load, and not 125 */
    uint64_t read = field == FIELD_MEMORY ? machine->memory : field == FIELD_NONE ? 1 : processors;
    if (number > read + read / 10)
      return true;
  }
  return false;
}

void estate_doubt_unused_columns(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  for (size_t i = 0; i < estate->file_count; i++) {
    const struct estate_source *source = &reading->sources[i];
    const struct estate_columns *columns = &source->columns;
    /* Without a sign of Dynamic Memory, a maximum has no effect. */
    bool is_static = !columns->has_startup && !estate_columns_have(columns, FIELD_DYNAMIC);
    for (size_t column = 0; source->use == TABLE_READ && column < source->file->column_count;
         column++) {
      const char *header = source->file->format->column(source->file, column);
      bool is_settled = estate_columns_field(columns, column) != FIELD_NONE &&
                        !(is_static && column == columns->field[FIELD_MAXIMUM].column);
      is_settled = is_settled || given_meaning_exists(source->file, column);
      if (is_settled || !header_contains(header, QUANTITY " " MEMORY " " PROCESSORS) ||
          header_contains(header, NO_SIZE))
        continue;
      enum estate_field field = header_contains(header, MEMORY)       ? FIELD_MEMORY
                                : header_contains(header, PROCESSORS) ? FIELD_PROCESSORS
                                                                      : FIELD_NONE;
      if (exceeds(estate, source, column, field))
        estate_guess_about(estate, field == FIELD_NONE ? GUESSED_QUANTITY : GUESSED_LARGER, "%s",
                           header);
    }
  }
}
