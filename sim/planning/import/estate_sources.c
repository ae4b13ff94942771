/* Decides in which units each file is read, and explains in the notes what is read. */
#include "sim/planning/import/list_questions.h"
#include <string.h>

/* Of a table that is read.  It may list many clusters, or each disk of a VM. */
enum { ESTATE_ROWS_MAX = 200000 };

static const char *const rows_are[] = {"VM", "host", "group"};

/* --- notes --- */

static const char *column_name(const struct estate_source *source, enum estate_field field) {
  return planner_header(source->file, source->columns.field[field].column);
}

static void note_sizes(struct estate *estate, const struct estate_source *source,
                       enum estate_field field) {
  const struct size_reading *reading = &source->sizes[field];
  if (reading->most == 0)
    return;
  text_format(&estate->notes, "%s: %s read as %s: ", source->file->path, column_name(source, field),
              reading->unit == UNIT_NONE ? "sizes with units" : size_unit_name(reading->unit));
  size_write_range(reading->least, reading->most, &estate->notes);
  if (reading->rounded > 0)
    text_format(&estate->notes, "; %zu rounded, because a spreadsheet has dropped digits",
                reading->rounded);
  text_add(&estate->notes, "\n");
}

static void note_columns(struct estate *estate, const struct estate_source *source) {
  const struct planner_file *file = source->file;
  struct string_list used = {0}, ignored = {0};
  size_t count = source->listed_rows;
  for (size_t column = 0; column < file->column_count; column++)
    if (planner_header(file, column)[0] != '\0')
      string_list_add(estate_field_in(source, column) != FIELD_NONE ? &used : &ignored,
                      planner_header(file, column));
  text_format(&estate->notes, "%s: %zu %s%s from ", file->path, count,
              rows_are[source->columns.rows], count == 1 ? "" : "s");
  string_list_join(&used, &estate->notes);
  if (ignored.items.used > 0) {
    text_format(&estate->notes, "\n%s: ignored columns: ", file->path);
    string_list_join(&ignored, &estate->notes);
  }
  text_add(&estate->notes, "\n");
  string_list_free(&used);
  string_list_free(&ignored);
}

/* The sheets of a workbook follow each other, and share a note. */
static void note_ignored(struct estate *estate) {
  const char *workbook = NULL;
  for (size_t i = 0; i < estate->file_count; i++) {
    const struct planner_file *file = &estate->files[i];
    if (file->ignored == NULL)
      continue;
    bool continues = workbook != NULL && workbook == file->origin;
    text_add(&estate->notes, continues ? ", " : workbook != NULL ? "\n" : "");
    workbook = file->origin;
    if (workbook == NULL) {
      text_format(&estate->notes, "%s: ignored, because %s\n", file->path, file->ignored);
      continue;
    }
    if (!continues)
      text_format(&estate->notes, "%s: ignored sheets: ", workbook);
    const char *sheet = file->path + strlen(workbook) + strlen("[");
    text_add_n(&estate->notes, sheet, strlen(sheet) - strlen("]"));
  }
  text_add(&estate->notes, workbook != NULL ? "\n" : "");
}

/* --- rows and units --- */

static void skip_templates(struct estate_reading *reading, struct estate_source *source) {
  for (size_t index = 0; index < source->file->row_count; index++) {
    const struct estate_row row = {reading, source, index};
    bool is_template = false;
    if (source->skipped[index] || !estate_boolean(&row, FIELD_TEMPLATE, &is_template) ||
        !is_template)
      continue;
    string_list_add(&reading->estate->noted[NOTED_TEMPLATES], estate_text(&row, FIELD_NAME).text);
    source->skipped[index] = true;
  }
}

/* The plausible sizes of a field, from which a missing unit is inferred. */
static struct size_column plausible_sizes(const struct estate_source *source,
                                          enum estate_field field) {
  const uint64_t mib = UINT64_C(1) << 20, gib = UINT64_C(1) << 30, tib = UINT64_C(1) << 40;
  struct size_column sizes = {source->file,    &source->columns.field[field],
                              source->skipped, 32 * mib /* Hyper-V's minimum */,
                              2 * tib,         NULL};
  if (field == FIELD_DEMAND)
    sizes.least = mib;
  else if (field == FIELD_DISK) /* any size is plausible, so the unit must be stated */
    sizes.least = 0;
  else if (field == FIELD_RESERVE)
    sizes.most = 256 * gib;
  else if (source->columns.rows == ROWS_HOSTS || field == FIELD_HOST_MEMORY)
    sizes = (struct size_column){sizes.file, sizes.column, sizes.skipped, 4 * gib, 24 * tib, NULL};
  return sizes;
}

static void refuse_sizes(struct estate *estate, const struct estate_source *source,
                         enum estate_field field, const char *problem) {
  const enum size_unit *units = source->sizes[field].possible;
  struct list_question question = {estate, units[0] != UNIT_NONE ? TOPIC_UNIT : TOPIC_ERROR,
                                   .table = source->file};
  text_add(&question.text, problem);
  text_format(&question.title, "Which unit has the column '%s'?", column_name(source, field));
  for (size_t i = 0; i < 2 && units[0] != UNIT_NONE; i++)
    list_offer_column(&question, i == 0 ? ", or use " : " or ",
                      (enum list_answer)(LIST_BYTES + units[i]),
                      source->columns.field[field].column);
  list_ask(&question);
}

static bool find_units(struct estate *estate, struct estate_source *source) {
  bool ok = true;
  for (unsigned i = FIELD_MEMORY; i <= FIELD_RESERVE; i++) {
    enum estate_field field = (enum estate_field)i;
    struct estate_column *column = &source->columns.field[field];
    struct size_column sizes = plausible_sizes(source, field);
    struct text problem = {0};
    if (column->column == COLUMN_NONE)
      continue;
    if (field > FIELD_DEMAND && field != FIELD_HOST_MEMORY && field != FIELD_DISK &&
        estate_columns_have(&source->columns, FIELD_MEMORY))
      column->tool = source->sizes[FIELD_MEMORY].unit;
    sizes.error = &problem;
    if (size_reading_find(&sizes, &source->sizes[field])) {
      note_sizes(estate, source, field);
    } else if (field == FIELD_DISK) {
      column->column = COLUMN_NONE;
    } else if (field == FIELD_MINIMUM || field == FIELD_MAXIMUM || field == FIELD_HOST_MEMORY) {
      /* No failover depends on the first two, and another file may describe the hosts. */
      text_format(&estate->notes, "%s; the column is ignored\n", text_get(&problem));
      column->column = COLUMN_NONE;
    } else {
      refuse_sizes(estate, source, field, text_get(&problem));
      ok = false;
    }
    text_free(&problem);
  }
  return ok;
}

static bool refuse_long_table(struct estate *estate, const struct planner_file *file) {
  struct text problem = {0};
  planner_file_place(file, ESTATE_ROWS_MAX, &problem);
  text_format(&problem, ": expected at most 200,000 rows in a list; a cluster has at most %d VMs",
              VMS_MAX);
  estate_blame(estate, file, text_get(&problem));
  text_free(&problem);
  return false;
}

static bool understand_table(struct estate_reading *reading, struct estate_source *source) {
  if (!estate_find_rivals(source))
    return estate_fail(reading->estate, "out of memory");
  bool ok = !estate_columns_have(&source->columns, estate_size_field(source)) ||
            estate_skip_summaries(reading, source);
  if (ok)
    skip_templates(reading, source);
  for (size_t row = 0; row < source->file->row_count; row++)
    source->listed_rows += !source->skipped[row];
  note_columns(reading->estate, source);
  return ok && find_units(reading->estate, source);
}

bool estate_understand_files(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  size_t counts[ROWS_COUNT] = {0};
  bool ok = estate_find_kinds(reading);
  note_ignored(estate);
  given_warn_of_unused(&estate->options->columns, &estate->options->tables, estate->files,
                       estate->file_count, &estate->notes);
  for (size_t i = 0; i < estate->file_count; i++) {
    struct estate_source *source = &reading->sources[i];
    if (source->use != TABLE_READ)
      continue;
    if (source->file->row_count > ESTATE_ROWS_MAX)
      return refuse_long_table(estate, source->file);
    source->number = counts[source->columns.rows]++;
    estate->files[i].element = rows_are[source->columns.rows];
  }
  ok = estate_apply_given_rows(reading) && ok;
  for (size_t i = 0; i < estate->file_count; i++)
    if (reading->sources[i].use == TABLE_READ)
      ok = understand_table(reading, &reading->sources[i]) && ok;
  return ok;
}
