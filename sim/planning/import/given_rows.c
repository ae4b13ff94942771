/* Applies the option --row, and --table NAME=visible. */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/name_set.h"

enum given_row estate_given_name(struct estate_reading *reading, const char *name, bool is_host) {
  const struct given_names *options = &reading->estate->options->rows;
  enum given_row found = GIVEN_ROW_NONE; /* the last option about a name counts */
  for (size_t i = 0; i < options->count; i++)
    if ((is_host ? host_name_matches : object_name_equal)(given_subject(options->name[i]).text,
                                                          name)) {
      found = given_row_read(options->name[i]);
      *(is_host ? &reading->given_hosts : &reading->given_others) |= UINT64_C(1) << i;
    }
  return found;
}

enum given_row estate_given_row(const struct estate_row *row, enum estate_field field) {
  if (row->reading->estate->options->rows.count == 0)
    return GIVEN_ROW_NONE;
  struct cell name = estate_text(row, field);
  struct text place = {0};
  bool is_host = field == estate_host_field(row) && !cell_word_is(WORD_TOTAL, name.text);
  if (name.text[0] == '\0' && field == FIELD_NAME)
    planner_file_place(row->source->file, row->index, &place);
  else if (row->source->columns.rows == ROWS_GROUPS)
    estate_name_machine_of_role(name.text);
  enum given_row given = estate_given_name(
      row->reading, place.used > 0 ? text_get(&place) : name.text, is_host && place.used == 0);
  text_free(&place);
  return given;
}

/* `of_left_hosts` has the VMs whose roles are on a host that is left out. */
static void leave_out_rows(struct estate_reading *reading, enum estate_rows rows,
                           struct name_set *of_left_hosts) {
  const struct given_names *tables = &reading->estate->options->tables;
  for (struct estate_row row = {.reading = reading}; estate_next_row(&row, rows);) {
    const struct planner_file *file = row.source->file;
    struct cell name = estate_text(&row, FIELD_NAME);
    enum given_row given = estate_given_row(&row, FIELD_NAME);
    bool lacks_host = estate_has(&row, FIELD_HOST)
                          ? estate_given_row(&row, FIELD_HOST) == GIVEN_ROW_NOTHING
                          : name_set_has(of_left_hosts, name.text);
    if (rows == ROWS_GROUPS && lacks_host) {
      estate_name_machine_of_role(name.text);
      name_set_add(of_left_hosts, name.text);
    }
    if (given == GIVEN_ROW_DOWN && rows != ROWS_HOSTS)
      (void)estate_wrong(&row, FIELD_NAME, "expected a host for the meaning down");
    if (given == GIVEN_ROW_NOTHING || lacks_host ||
        (planner_file_hides(file, row.index) && given_table_has(tables, file, GIVEN_VISIBLE))) {
      row.source->skipped[row.index] = true;
      string_list_add(&reading->estate->noted[NOTED_GIVEN],
                      name.text[0] != '\0' ? name.text : "a row without a name");
    }
  }
}

bool estate_apply_given_rows(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  const struct given_names *options = &estate->options->rows;
  struct name_set of_left_hosts = {0};
  if (options->count == 0 && estate->options->tables.count == 0)
    return true;
  leave_out_rows(reading, ROWS_HOSTS, &of_left_hosts);
  leave_out_rows(reading, ROWS_GROUPS, &of_left_hosts);
  bool ok = name_set_finish(&of_left_hosts) || estate_fail(estate, "out of memory");
  leave_out_rows(reading, ROWS_MACHINES, &of_left_hosts);
  name_set_free(&of_left_hosts);
  for (size_t i = 0; ok && i < options->count; i++) {
    ok = ((reading->given_hosts & reading->given_others) >> i & 1) == 0;
    if (!ok)
      text_format(&estate->error, "%s--row %s: both a VM and a host have this name: rename one",
                  estate->error.used > 0 ? "\n" : "", options->name[i]);
  }
  return ok;
}

void estate_warn_of_unused_rows(struct estate_reading *reading) {
  const struct given_names *options = &reading->estate->options->rows;
  for (size_t i = 0; i < options->count; i++)
    if (((reading->given_hosts | reading->given_others) >> i & 1) == 0)
      text_format(&reading->estate->notes,
                  "warning: --row %s has no effect, because no row has that name\n",
                  options->name[i]);
}
