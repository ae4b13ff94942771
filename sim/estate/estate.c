#include "sim/estate/estate.h"
#include "sim/estate/estate_rows.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Plausible memory sizes of a VM and a host, used to infer a missing unit. */
static const struct {
  uint64_t least, most;
} sizes[ROWS_COUNT] = {
    [ROWS_MACHINES] = {UINT64_C(32) << 20, UINT64_C(2) << 40}, /* Hyper-V's minimum is 32 MB */
    [ROWS_HOSTS] = {UINT64_C(4) << 30, UINT64_C(24) << 40},
};

static const char *const rows_are[] = {"VM", "host", "group"};

/* --- import notes --- */

static void note_sizes(struct estate *estate, const struct estate_source *source,
                       enum estate_field field) {
  const struct size_reading *reading = &source->sizes[field];
  if (reading->most == 0)
    return;
  text_format(&estate->notes, "%s: %s read as %s: ", source->file->path,
              source->file->format->column(source->file, source->columns.field[field].column),
              reading->unit == UNIT_NONE ? "sizes with units" : size_unit_name(reading->unit));
  size_write_range(reading->least, reading->most, &estate->notes);
  text_add(&estate->notes, "\n");
}

static void note_columns(struct estate *estate, const struct estate_source *source) {
  const struct planner_file *file = source->file;
  for (int used = 1; used >= 0; used--) {
    const char *before = used ? " from " : ": ignored columns: ";
    for (size_t column = 0; column < file->column_count; column++) {
      const char *name = file->format->column(file, column);
      if (estate_columns_use(&source->columns, column) != (used == 1) || name[0] == '\0')
        continue;
      if (before[0] != ',')
        text_format(&estate->notes, "%s", file->path);
      if (used == 1 && before[0] != ',')
        text_format(&estate->notes, ": %zu %s%s", file->row_count, rows_are[source->columns.rows],
                    file->row_count == 1 ? "" : "s");
      text_format(&estate->notes, "%s%s", before, name);
      before = ", ";
    }
    if (before[0] == ',')
      text_add(&estate->notes, "\n");
  }
}

/* --- files --- */

static bool understand(struct estate *estate, struct estate_source *source) {
  static const enum estate_field fields[] = {FIELD_ASSIGNED, FIELD_MEMORY, FIELD_DEMAND};
  if (!estate_columns_find(source->file, &source->columns, &estate->error))
    return false;
  enum estate_rows rows = source->columns.rows;
  estate->files[source->number].element = rows_are[rows];
  note_columns(estate, source);
  for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
    const struct estate_column *column = &source->columns.field[fields[i]];
    if (column->column == COLUMN_NONE)
      continue;
    /* Memory demand can be far below the minimum size of a VM. */
    uint64_t least = fields[i] == FIELD_DEMAND ? UINT64_C(1) << 20 : sizes[rows].least;
    if (!size_reading_find(source->file, column, least, sizes[rows].most, &source->sizes[fields[i]],
                           &estate->error))
      return false;
    note_sizes(estate, source, fields[i]);
  }
  return true;
}

static bool take_rows(struct estate *estate, const struct estate_source *sources,
                      enum estate_rows rows) {
  static bool (*const take[])(struct estate * estate, const struct estate_source *source) = {
      estate_take_machines, estate_take_hosts, estate_take_groups};
  for (size_t i = 0; i < estate->file_count; i++)
    if (sources[i].columns.rows == rows && !take[rows](estate, &sources[i]))
      return false;
  return true;
}

/* Where there is a list of roles, a VM that is not in it is not clustered. */
static void forget_roles(struct estate *estate, const struct estate_source *sources) {
  bool listed = false;
  for (size_t i = 0; i < estate->file_count; i++)
    listed = listed || sources[i].columns.rows == ROWS_GROUPS;
  for (size_t i = 0; listed && i < estate->machine_count; i++)
    estate->machines[i].clustered = false;
}

static bool nothing(struct estate *estate, const char *what) {
  text_add(&estate->error, what);
  return false;
}

static bool take_all(struct estate *estate, struct estate_source *sources) {
  size_t rows = 0;
  for (size_t i = 0; i < estate->file_count; i++) {
    sources[i].file = &estate->files[i];
    sources[i].number = i;
    rows += estate->files[i].row_count;
    if (!understand(estate, &sources[i]))
      return false;
  }
  estate->machines = calloc(rows + 1, sizeof *estate->machines);
  if (estate->machines == NULL)
    return nothing(estate, "out of memory");
  if (!take_rows(estate, sources, ROWS_HOSTS) || !take_rows(estate, sources, ROWS_MACHINES))
    return false;
  if (estate->host_count == 0)
    return nothing(
        estate, "the files list no host: add an export of Get-VMHost with Name and MemoryCapacity");
  forget_roles(estate, sources);
  if (!take_rows(estate, sources, ROWS_GROUPS) || !estate_fit(estate))
    return false;
  size_t alone = 0;
  for (size_t i = 0; i < estate->machine_count; i++)
    alone += !estate->machines[i].clustered;
  if (alone > 0)
    text_format(&estate->notes, "VMs that are not clustered: %zu\n", alone);
  return true;
}

bool estate_take(struct estate *estate, struct planner_file *files, size_t count,
                 const struct estate_options *options) {
  assert(files != NULL && options != NULL);
  *estate = (struct estate){.options = options, .files = files, .file_count = count};
  struct estate_source *sources = calloc(count + 1, sizeof *sources);
  bool ok = sources != NULL ? take_all(estate, sources) : nothing(estate, "out of memory");
  free(sources);
  return ok;
}

bool estate_read(struct estate *estate, const char *const *paths, size_t count,
                 const struct estate_options *options) {
  struct planner_file *files = calloc(count + 1, sizeof *files);
  struct text error = {0};
  size_t opened = 0;
  while (files != NULL && opened < count &&
         planner_file_open(paths[opened], &files[opened], &error))
    opened++;
  if (files != NULL && opened == count)
    return estate_take(estate, files, count, options);
  if (files == NULL)
    text_add(&error, "out of memory");
  *estate =
      (struct estate){.options = options, .files = files, .file_count = opened, .error = error};
  return false;
}

void estate_free(struct estate *estate) {
  for (size_t i = 0; i < estate->file_count; i++)
    planner_file_close(&estate->files[i]);
  free(estate->files);
  free(estate->machines);
  name_index_free(&estate->host_names);
  name_index_free(&estate->machine_names);
  text_free(&estate->notes);
  text_free(&estate->error);
  *estate = (struct estate){0};
}
