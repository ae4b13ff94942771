/* Decides what each file lists and in which units, and explains that in the notes. */
#include "sim/estate/estate_rows.h"
#include "sim/estate/host_names.h"
#include "sim/tables/header.h"
#include "sim/text/json_writer.h"
#include <stdlib.h>
#include <string.h>

static const char *const rows_are[] = {"VM", "host", "group"};

/* --- VMs or hosts --- */

/* Whether another file names one of the first rows as a host of its VMs or roles. */
static bool names_hosts(struct estate_reading *reading, const struct estate_source *source,
                        const struct estate_columns *as_hosts) {
  enum { ROWS_TRIED = 8 };
  static const enum estate_rows kinds[] = {ROWS_MACHINES, ROWS_GROUPS};
  char name[PLANNER_VALUE_ROOM], host[PLANNER_VALUE_ROOM];
  for (size_t index = 0; index < source->file->row_count && index < ROWS_TRIED; index++) {
    planner_file_value(source->file, index, as_hosts->field[FIELD_NAME].column, name);
    for (size_t i = 0; name[0] != '\0' && i < sizeof kinds / sizeof kinds[0]; i++)
      for (struct estate_row row = {.reading = reading}; estate_next_row(&row, kinds[i]);) {
        estate_field(&row, FIELD_HOST, host);
        if (host_name_resembles(name, host))
          return true;
      }
  }
  return false;
}

/* What the name of a file or sheet suggests, such as hosts.csv; else ROWS_COUNT. */
static enum estate_rows rows_by_path(const char *path) {
  const char *name = path;
  for (; *path != '\0'; path++)
    if (strchr("/\\[", *path) != NULL)
      name = path + 1;
  const struct header words = header_letters(name);
  if (strstr(words.letters, "host") != NULL || strstr(words.letters, "node") != NULL)
    return ROWS_HOSTS;
  return strstr(words.letters, "vm") != NULL || strstr(words.letters, "machine") != NULL
             ? ROWS_MACHINES
             : ROWS_COUNT;
}

static bool is_listed(const struct estate_reading *reading, enum estate_rows rows) {
  for (size_t i = 0; i < reading->estate->file_count; i++)
    if (reading->sources[i].columns.rows == rows)
      return true;
  return false;
}

/* A file with only names and memory supplies what the other files lack. */
static enum estate_rows rows_by_others(const struct estate_reading *reading) {
  if (!is_listed(reading, ROWS_MACHINES))
    return ROWS_MACHINES;
  return is_listed(reading, ROWS_HOSTS) ? ROWS_COUNT : ROWS_HOSTS;
}

static void take_columns(struct estate_source *source, const struct estate_header *header,
                         enum estate_rows rows) {
  source->columns = header->as[rows == ROWS_COUNT ? ROWS_MACHINES : rows];
  source->columns.rows = rows;
}

/* Headers can mislead.  Where the files would lack VMs to place, a list of servers supplies them.
 * Where they would lack hosts, a list of names, states and memory that is called "hosts" does. */
static void supply_missing_kind(struct estate_reading *reading, struct estate_header *headers) {
  struct estate *estate = reading->estate;
  bool lacks_machines = estate_places(estate->options) && !is_listed(reading, ROWS_MACHINES);
  bool lacks_hosts = !is_listed(reading, ROWS_HOSTS), other_machines = false;
  for (size_t i = 0; i < estate->file_count; i++)
    other_machines = other_machines || (reading->sources[i].columns.rows == ROWS_MACHINES &&
                                        rows_by_path(estate->files[i].path) != ROWS_HOSTS);
  for (size_t i = 0; i < estate->file_count; i++) {
    struct estate_source *source = &reading->sources[i];
    bool called_hosts = rows_by_path(source->file->path) == ROWS_HOSTS;
    if (lacks_hosts && other_machines && called_hosts && headers[i].machines_or_hosts) {
      take_columns(source, &headers[i], ROWS_HOSTS);
    } else if (lacks_machines && !called_hosts && source->columns.rows == ROWS_HOSTS) {
      estate_header_borrow(&headers[i]);
      take_columns(source, &headers[i], ROWS_MACHINES);
      text_format(&estate->notes, "%s: taken for a list of VMs, because no other file has VMs\n",
                  source->file->path);
      estate->guesses[GUESSED_KIND_OF_LIST]++;
    }
  }
}

static bool find_kinds(struct estate_reading *reading, struct estate_header *headers) {
  struct estate *estate = reading->estate;
  struct estate_source *sources = reading->sources;
  size_t undecided = 0;
  for (size_t i = 0; i < estate->file_count; i++) {
    if (!estate_header_read(sources[i].file, &headers[i])) {
      text_format(&estate->error,
                  "%s: expected a name column (VM or Host) and a memory column, or the Name and "
                  "OwnerNode columns of Get-ClusterGroup; name other columns with --column "
                  "HEADER=name and --column HEADER=memory",
                  sources[i].file->path);
      estate->needs = "--column";
      return false;
    }
    take_columns(&sources[i], &headers[i], headers[i].rows);
  }
  for (size_t i = 0; i < estate->file_count; i++) {
    if (headers[i].machines_or_hosts &&
        names_hosts(reading, &sources[i], &headers[i].as[ROWS_HOSTS]))
      take_columns(&sources[i], &headers[i], ROWS_HOSTS);
    else if (headers[i].rows == ROWS_COUNT)
      take_columns(&sources[i], &headers[i], rows_by_path(sources[i].file->path));
    undecided += sources[i].columns.rows == ROWS_COUNT;
  }
  for (size_t i = 0; i < estate->file_count; i++) {
    if (sources[i].columns.rows == ROWS_COUNT && undecided == 1)
      take_columns(&sources[i], &headers[i], rows_by_others(reading));
    if (sources[i].columns.rows != ROWS_COUNT)
      continue;
    text_format(&estate->error,
                "%s: the rows could be VMs or hosts: call the name column VM or Host",
                sources[i].file->path);
    return false;
  }
  supply_missing_kind(reading, headers);
  return true;
}

/* --- notes --- */

static const char *column_name(const struct estate_source *source, enum estate_field field) {
  return source->file->format->column(source->file, source->columns.field[field].column);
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
  size_t count = 0;
  for (size_t row = 0; row < file->row_count; row++)
    count += !source->skipped[row];
  for (size_t column = 0; column < file->column_count; column++)
    if (file->format->column(file, column)[0] != '\0')
      string_list_add(estate_columns_use(&source->columns, column) ? &used : &ignored,
                      file->format->column(file, column));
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

static void warn_of_meanings(struct estate *estate) {
  const struct given_names *meanings = &estate->options->columns;
  for (size_t i = 0; i < meanings->count; i++) {
    bool found = false;
    for (const struct planner_file *file = estate->files; file < estate->files + estate->file_count;
         file++)
      for (size_t column = 0; column < file->column_count; column++)
        found =
            found || estate_meaning_applies(meanings->name[i], file->format->column(file, column));
    if (!found)
      text_format(&estate->notes,
                  "warning: --column %s has no effect, because no file has that column\n",
                  meanings->name[i]);
  }
}

void estate_list_tables(struct estate *estate, const struct estate_source *sources) {
  struct text *json = &estate->tables;
  for (size_t i = 0; i < estate->file_count; i++) {
    const struct planner_file *file = &estate->files[i];
    size_t count = 0;
    for (size_t row = 0; file->element != NULL && row < file->row_count; row++)
      count += !sources[i].skipped[row];
    json_begin_object(json, NULL);
    json_put_string(json, "name", file->path);
    json_put_string(json, "element", file->element);
    json_put_number(json, "rows", count);
    json_begin_array(json, "columns");
    for (size_t column = 0; column < file->column_count; column++) {
      char example[PLANNER_VALUE_ROOM] = "";
      if (file->row_count > 0)
        planner_file_value(file, 0, column, example);
      json_begin_object(json, NULL);
      json_put_string(json, "header", file->format->column(file, column));
      json_put_string(json, "example", example);
      json_put_bool(json, "used",
                    file->element != NULL && estate_columns_use(&sources[i].columns, column));
      json_end_object(json);
    }
    json_end_array(json);
    json_end_object(json);
  }
}

/* --- rows and units --- */

static void skip_templates(struct estate_reading *reading, struct estate_source *source) {
  struct string_list names = {0};
  for (size_t index = 0; index < source->file->row_count; index++) {
    const struct estate_row row = {reading, source, index};
    char name[PLANNER_VALUE_ROOM];
    bool is_template = false;
    if (source->skipped[index] || !estate_boolean(&row, FIELD_TEMPLATE, &is_template) ||
        !is_template)
      continue;
    estate_field(&row, FIELD_NAME, name);
    string_list_add(&names, name);
    source->skipped[index] = true;
  }
  estate_note_names(reading->estate, "skipped templates", &names);
  string_list_free(&names);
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
      text_format(&estate->error, "%s%s", estate->error.used > 0 ? "\n" : "", text_get(&problem));
      ok = false;
    }
    text_free(&problem);
  }
  return ok;
}

bool estate_understand_files(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct estate_header *headers = calloc(estate->file_count + 1, sizeof *headers);
  bool ok = headers != NULL ? find_kinds(reading, headers) : estate_fail(estate, "out of memory");
  free(headers);
  warn_of_meanings(estate);
  if (!ok)
    return false;
  for (size_t i = 0; i < estate->file_count; i++) {
    struct estate_source *source = &reading->sources[i];
    estate->files[i].element = rows_are[source->columns.rows];
    if (source->columns.rows != ROWS_GROUPS)
      estate_skip_summaries(reading, source);
    skip_templates(reading, source);
    note_columns(estate, source);
    ok = find_units(estate, source) && ok;
  }
  return ok;
}
