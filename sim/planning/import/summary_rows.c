/* Recognizes rows that are not VMs or hosts: totals, footers and repeated headers. */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/import/host_names.h"
#include "sim/planning/tables/header.h"
#include <string.h>

/* Whether a word of the text means "total", as in "Grand total" or "HV01 Total". */
static bool mentions_total(const char *text) {
  return cell_mentions(WORD_TOTAL, text, " (:");
}

/* What a row has besides its name and numbers. */
struct labels {
  bool total; /* a word for "total" */
  bool other; /* a host, state or the like, which a total does not have */
};

static struct labels labels_of(const struct estate_row *row) {
  static const enum estate_field fields[] = {FIELD_HOST, FIELD_STATE, FIELD_CLUSTER,
                                             FIELD_CLUSTERED, FIELD_TEMPLATE};
  struct labels labels = {false, false};
  for (size_t i = 0; i < sizeof fields / sizeof fields[0] && !labels.other; i++) {
    char value[PLANNER_VALUE_ROOM];
    estate_field(row, fields[i], value);
    if (mentions_total(value))
      labels.total = true;
    else
      labels.other = value[0] != '\0';
  }
  return labels;
}

static bool has_memory(const struct estate_row *row) {
  char memory[PLANNER_VALUE_ROOM], assigned[PLANNER_VALUE_ROOM];
  estate_field(row, FIELD_MEMORY, memory);
  estate_field(row, FIELD_ASSIGNED, assigned);
  return memory[0] != '\0' || assigned[0] != '\0';
}

/* A total either leaves the processors out or adds them up too. */
static bool processors_can_be_a_sum(const struct estate_row *row) {
  enum estate_field field = estate_has(row, FIELD_PROCESSORS) ? FIELD_PROCESSORS : FIELD_CORES;
  uint64_t sum = 0, count = 0;
  for (struct estate_row above = {row->reading, row->source, 0}; above.index <= row->index;
       above.index++) {
    char value[PLANNER_VALUE_ROOM];
    estate_field(&above, field, value);
    sum += count;
    if (row->source->skipped[above.index] || !count_read(value, &count))
      count = 0;
  }
  return count == 0 || count == sum;
}

static bool is_sum(const struct estate_row *row) {
  const struct estate_source *source = row->source;
  enum estate_field field = estate_has(row, FIELD_MEMORY) ? FIELD_MEMORY : FIELD_ASSIGNED;
  const struct size_column sizes = {
      .file = source->file, .column = &source->columns.field[field], .skipped = source->skipped};
  return size_is_sum(&sizes, row->index) && processors_can_be_a_sum(row);
}

static bool hosts_a_machine(const struct estate_row *row, const char *name) {
  char host[PLANNER_VALUE_ROOM];
  for (struct estate_row machine = {.reading = row->reading};
       row->source->columns.rows == ROWS_HOSTS && estate_next_row(&machine, ROWS_MACHINES);) {
    estate_field(&machine, FIELD_HOST, host);
    if (host_name_matches(host, name))
      return true;
  }
  return false;
}

/* A host of 128 GiB can follow two of 64 GiB.  Its name then has a digit or a domain, is a single
 * letter, or begins like the one above. */
static bool looks_like_a_name(const struct estate_row *row, const char *name) {
  const struct estate_row above = {row->reading, row->source, row->index - 1};
  char other[PLANNER_VALUE_ROOM];
  estate_field(&above, FIELD_NAME, other);
  if (name[0] == '\0' || strchr(name, ' ') != NULL)
    return name[0] != '\0' && strncmp(name, other, 3) == 0;
  return strpbrk(name, "0123456789.-_") != NULL || strlen(name) == 1 ||
         strncmp(name, other, 3) == 0;
}

static const char unlabelled_sum[] = "the sum of the rows above it";

/* Returns what the row is, or NULL for a VM or host.  Only summaries follow a `last` row. */
static const char *summary_kind(const struct estate_row *row, bool last) {
  const struct planner_file *file = row->source->file;
  char name[PLANNER_VALUE_ROOM], memory[PLANNER_VALUE_ROOM];
  enum estate_field size = estate_has(row, FIELD_MEMORY) ? FIELD_MEMORY : FIELD_ASSIGNED;
  estate_field(row, FIELD_NAME, name);
  estate_field(row, size, memory);
  if (strcmp(memory, file->format->column(file, row->source->columns.field[size].column)) == 0)
    return "a repeated header";
  const struct labels labels = labels_of(row);
  bool unnamed = name[strspn(name, "0123456789")] == '\0'; /* or a count of the rows */
  bool machines_have_hosts = estate_has(row, FIELD_HOST);
  if (labels.other && !(((last && unnamed) || cell_word_is(WORD_TOTAL, name)) && is_sum(row)))
    return NULL;
  if (!has_memory(row))
    return name[0] == '\0' || strpbrk(name, " :#") != NULL ? "a remark" : NULL;
  if ((labels.total && unnamed) || cell_word_is(WORD_TOTAL, name) ||
      ((last || machines_have_hosts) && mentions_total(name)))
    return hosts_a_machine(row, name) ? NULL : "a total";
  if (last && is_sum(row) && (unnamed || machines_have_hosts || !looks_like_a_name(row, name)))
    return name[0] != '\0' && hosts_a_machine(row, name) ? NULL : unlabelled_sum;
  return NULL;
}

static bool skip(struct estate_reading *reading, struct estate_source *source, size_t index,
                 bool last) {
  const struct estate_row row = {reading, source, index};
  char name[PLANNER_VALUE_ROOM];
  const char *kind = source->skipped[index] ? NULL : summary_kind(&row, last);
  if (kind != NULL) {
    estate_field(&row, FIELD_NAME, name);
    planner_file_place(source->file, index, &reading->estate->notes);
    text_format(&reading->estate->notes, ": '%s' is %s; skipped\n", name, kind);
    source->skipped[index] = true;
    if (kind == unlabelled_sum && name[strspn(name, "0123456789")] != '\0')
      estate_guess_about(reading->estate, GUESSED_SUM, "%s", name);
  }
  return kind != NULL;
}

/* Some reports have the units in a second line of the header. */
static void take_units_row(struct estate_reading *reading, struct estate_source *source) {
  for (unsigned field = FIELD_MEMORY; field <= FIELD_RESERVE && source->file->row_count > 0;
       field++) {
    char value[PLANNER_VALUE_ROOM], name[PLANNER_VALUE_ROOM];
    const struct estate_row row = {reading, source, 0};
    estate_field(&row, FIELD_NAME, name);
    estate_field(&row, (enum estate_field)field, value);
    uint64_t unit = header_unit(value, HEADER_BYTES);
    if (unit == 0 || !cell_is_missing(name))
      continue;
    source->columns.field[field].said = size_unit_of(unit);
    source->skipped[0] = true;
  }
}

/* A remark between two hosts, such as "Standalone hosts" or "Site B", sets those below it apart.
 * Between VMs, most are about applications. */
static void doubt_heading(struct estate_reading *reading, const struct estate_source *source) {
  char name[PLANNER_VALUE_ROOM], heading[PLANNER_VALUE_ROOM] = "";
  bool has_begun = false;
  for (struct estate_row row = {reading, source, 0}; row.index < source->file->row_count;
       row.index++) {
    if (!source->skipped[row.index] && heading[0] != '\0') {
      estate_guess_about(reading->estate, GUESSED_HEADING, "%s", heading);
      return;
    }
    has_begun = has_begun || !source->skipped[row.index];
    if (!has_begun || !source->skipped[row.index] || has_memory(&row))
      continue;
    estate_field(&row, FIELD_NAME, name);
    if (name[0] != '\0' &&
        (source->columns.rows == ROWS_HOSTS || header_contains(name, "cluster standalone")))
      memcpy(heading, name, sizeof heading);
  }
}

void estate_skip_summaries(struct estate_reading *reading, struct estate_source *source) {
  size_t end = source->file->row_count;
  bool has_total = false;
  take_units_row(reading, source);
  for (size_t index = 0; index < end; index++)
    (void)skip(reading, source, index, false);
  /* Above a total, a row that happens to be a sum is real. */
  for (; end > 0 && source->skipped[end - 1]; end--)
    has_total = has_total || has_memory(&(struct estate_row){reading, source, end - 1});
  if (end > 1 && !has_total)
    (void)skip(reading, source, end - 1, true);
  if (!estate_places(reading->estate->options) || source->columns.rows == ROWS_HOSTS)
    doubt_heading(reading, source);
}
