/* Compares the columns of one table that have the same meaning, such as "RAM" and "Memory". */
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/stated_facts.h"
#include "sim/text/growing_array.h"

/* Columns with different names must agree about these.  About others they need not: "CPUs" can
 * count sockets beside "Cores", and "Computer name" can be the guest's beside "Host". */
static bool decides_verdict(enum estate_field field) {
  return field == FIELD_MEMORY || field == FIELD_ASSIGNED || field == FIELD_HOST_MEMORY ||
         field == FIELD_DEMAND || field == FIELD_STATE || field == FIELD_CLUSTERED;
}

/* Between columns of one name, only their order could choose. */
static bool is_twin(const struct estate_source *source, const struct rival_column *rival) {
  return rival->column.rank == source->columns.field[rival->field].rank;
}

static bool matters(const struct estate_source *source, const struct rival_column *rival) {
  static const enum estate_field among_twins[] = {
      FIELD_NAME,    FIELD_HOST,     FIELD_CLUSTER,  FIELD_RESERVE, FIELD_PROCESSORS,
      FIELD_DYNAMIC, FIELD_PRIORITY, FIELD_TEMPLATE, FIELD_SITE,    FIELD_RACK};
  for (size_t i = 0; i < sizeof among_twins / sizeof among_twins[0]; i++)
    if (rival->field == among_twins[i])
      return is_twin(source, rival);
  return decides_verdict(rival->field) ||
         estate_field_is_host_state(source->columns.rows, rival->field);
}

bool estate_find_rivals(struct estate_source *source) {
  for (size_t column = 0; column < source->file->column_count; column++) {
    struct rival_column rival;
    if (estate_columns_field(&source->columns, column) != FIELD_NONE ||
        !estate_columns_find_rival(source->file, &source->columns, column, &rival) ||
        !matters(source, &rival))
      continue;
    struct rival_column *rivals =
        array_with_one_more(source->rivals, source->rival_count, sizeof *rivals);
    if (rivals == NULL)
      return false;
    source->rivals = rivals;
    rivals[source->rival_count++] = rival;
  }
  return true;
}

/* Without a unit that it states or its values show, a column has that of the other. */
static struct size_reading sizes_of_rival(const struct estate_source *source,
                                          const struct rival_column *rival) {
  const struct size_reading *read = &source->sizes[rival->field];
  struct size_reading reading = *read;
  struct estate_column column = rival->column;
  struct text problem = {0};
  column.tool = column.tool != UNIT_NONE ? column.tool : read->unit;
  const struct size_column sizes = {source->file,    &column,        source->skipped,
                                    read->least / 8, read->most * 8, &problem};
  if (!size_reading_find(&sizes, &reading)) {
    reading = *read;
    reading.unit = column.said != UNIT_NONE ? column.said : column.tool;
  }
  text_free(&problem);
  return reading;
}

/* Returns ESTATE_UNSAID for a cell that is empty or not understood. */
static uint64_t value_in_cell(const char *text, enum estate_field field,
                              const struct size_reading *sizes) {
  uint64_t value = ESTATE_UNSAID;
  if (estate_field_is_size(field))
    return size_read(text, sizes, &value) == NULL ? value : ESTATE_UNSAID;
  if (field == FIELD_STATE || field == FIELD_CLUSTERED)
    (void)cell_word_find(field == FIELD_STATE ? WORD_STATE : WORD_BOOLEAN, text, &value);
  return value;
}

static bool cells_agree(const struct estate_row *row, const struct rival_column *rival,
                        const struct size_reading *rival_sizes) {
  const uint64_t half_gib = UINT64_C(1) << 29;
  const struct size_reading *sizes = &row->source->sizes[rival->field];
  const struct planner_file *file = row->source->file;
  const struct cell own = planner_cell(file, row->index, estate_cell_of(row, rival->field).column);
  const struct cell second = planner_cell(file, row->index, rival->column.column);
  uint64_t value = value_in_cell(own.text, rival->field, sizes);
  uint64_t other = value_in_cell(second.text, rival->field, rival_sizes);
  if (value == ESTATE_UNSAID || other == ESTATE_UNSAID)
    return !is_twin(row->source, rival) || host_name_matches(own.text, second.text) ||
           (cell_is_missing(own.text) && cell_is_missing(second.text));
  if (!estate_field_is_size(rival->field))
    return value == other;
  bool is_rounded = (sizes->unit == UNIT_GIB) != (rival_sizes->unit == UNIT_GIB);
  return facts_sizes_agree(value, other) ||
         (is_rounded && (value > other ? value - other : other - value) <= half_gib);
}

/* The states of a host are aspects, such as its power and its connection: see host_state.c. */
static void compare_rival(struct estate_reading *reading, const struct estate_source *source,
                          const struct rival_column *rival) {
  bool is_size = estate_field_is_size(rival->field);
  if (!estate_columns_have(&source->columns, rival->field) ||
      estate_field_is_host_state(source->columns.rows, rival->field))
    return;
  const struct size_reading sizes =
      is_size ? sizes_of_rival(source, rival) : (struct size_reading){0};
  for (struct estate_row row = {reading, source, 0}; row.index < source->file->row_count;
       row.index++)
    if (!source->skipped[row.index] && !cells_agree(&row, rival, &sizes))
      estate_disagree(reading, estate_cell_of(&row, rival->field),
                      (struct estate_cell){source, row.index, rival->column.column},
                      estate_text(&row, FIELD_NAME).text);
}

void estate_compare_rivals(struct estate_reading *reading) {
  for (size_t i = 0; i < reading->estate->file_count; i++)
    for (size_t k = 0; k < reading->sources[i].rival_count; k++)
      compare_rival(reading, &reading->sources[i], &reading->sources[i].rivals[k]);
}
