/* Looks through what is not read for VMs that the lists lack, and for hosts with less memory. */
#include "sim/estate/estate_rows.h"
#include "sim/estate/given_meanings.h"
#include "sim/estate/table_signs.h"
#include "sim/tables/header.h"
#include <string.h>

/* Parts of headers, as for header_contains(). */
#define HEADERS_OF_USE   "% percent usage used util peak average avg cost price sumof summevon"
#define HEADERS_OF_DISKS "disk drive volume vhd storage datastore ^lun backup laufwerk platte"
#define HEADERS_OF_REST  "free frei avail verfug remain headroom demand assigned allocated vm"

/* --- sheets --- */

static bool has_number(const struct planner_file *file, size_t column) {
  for (size_t row = 0; row < file->row_count; row++) {
    char cell[PLANNER_VALUE_ROOM];
    planner_file_value(file, row, column, cell);
    if (strspn(cell, "123456789") > 0)
      return true;
  }
  return false;
}

static bool is_host(const struct estate *estate, const struct planner_file *file, size_t row,
                    size_t column) {
  char cell[PLANNER_VALUE_ROOM];
  planner_file_value(file, row, column, cell);
  return estate_find_host(estate, cell) != NAME_INDEX_NONE;
}

static bool names_a_host(const struct estate *estate, const struct planner_file *file) {
  for (size_t row = 0; row < file->row_count; row++)
    for (size_t column = 0; column < file->column_count; column++)
      if (is_host(estate, file, row, column))
        return true;
  return false;
}

/* No list has all words for memory.  But "Size (GB)" beside a host is memory, unless the sheet is
 * about disks. */
static void doubt_sheet(struct estate *estate, const struct planner_file *file) {
  bool has_memory = false, has_size = false;
  for (size_t column = 0; column < file->column_count; column++) {
    const char *header = file->format->column(file, column);
    const struct header letters = header_letters(header);
    bool is_memory = table_header_suggests_memory(header);
    bool is_size = header_last_unit(&letters) != 0 || header_unit(header, HEADER_BYTES) != 0;
    if ((is_memory || is_size) && !header_contains(header, HEADERS_OF_USE) &&
        has_number(file, column))
      *(is_memory ? &has_memory : &has_size) = true;
  }
  if (has_memory || (has_size && !table_has_header(file, HEADERS_OF_DISKS) &&
                     !header_contains(file->path + strlen(file->origin), HEADERS_OF_DISKS) &&
                     names_a_host(estate, file)))
    estate_guess_about(estate, GUESSED_UNREAD_SIZES, "%s", file->path);
}

/* --- lists of resources --- */

/* Returns the VM of a resource with Windows' default name, or NULL. */
static const char *machine_of_resource(const char *name) {
  static const char before[] = "Virtual Machine ";
  if (strncmp(name, before, sizeof before - 1) != 0)
    return NULL;
  name += sizeof before - 1;
  return header_contains(name, "^configuration ^clusterwmi$ ^replicationbroker") ? NULL : name;
}

/* A resource on another host belongs to another cluster. */
static void find_unlisted(const struct estate_reading *reading, const struct estate_source *source,
                          struct string_list *unlisted) {
  size_t names = source->columns.field[FIELD_NAME].column;
  size_t owners = source->columns.field[FIELD_HOST].column;
  for (size_t row = 0; names != COLUMN_NONE && row < source->file->row_count; row++) {
    char name[PLANNER_VALUE_ROOM];
    planner_file_value(source->file, row, names, name);
    const char *machine = machine_of_resource(name);
    if (machine != NULL && name_index_find(&reading->machine_names, machine) == NAME_INDEX_NONE &&
        (owners == COLUMN_NONE || is_host(reading->estate, source->file, row, owners)))
      string_list_add(unlisted, machine);
  }
}

/* --- columns of hosts --- */

/* A column with most of some host's memory gives capacities, whatever it is called. */
static void doubt_capacities(struct estate_reading *reading, const struct estate_source *source,
                             size_t column) {
  const char *header = source->file->format->column(source->file, column);
  const struct header letters = header_letters(header);
  struct size_reading sizes = source->sizes[FIELD_MEMORY];
  bool is_capacity = header_contains(header, "usable useable nutzbar effective"), has_less = false;
  if (header_last_unit(&letters) != 0)
    sizes.unit = size_unit_of(header_last_unit(&letters));
  for (struct estate_row row = {reading, source, 0}; row.index < source->file->row_count;
       row.index++) {
    char cell[PLANNER_VALUE_ROOM];
    uint64_t memory = estate_optional_size(&row, FIELD_MEMORY, 0), stated = 0;
    planner_file_value(source->file, row.index, column, cell);
    if (source->skipped[row.index] || memory == 0 || size_read(cell, &sizes, &stated) != NULL ||
        stated == 0)
      continue;
    uint64_t reserve =
        estate_optional_size(&row, FIELD_RESERVE, estate_reserve(reading->estate->options, memory));
    is_capacity = is_capacity || (stated <= memory && stated >= memory - memory / 8);
    has_less = has_less || stated + reserve + memory / 50 < memory;
  }
  if (is_capacity && has_less)
    estate_guess_about(reading->estate, GUESSED_SMALLER, "%s", header);
}

static void doubt_host_columns(struct estate_reading *reading, const struct estate_source *source) {
  for (size_t column = 0; column < source->file->column_count; column++) {
    const char *header = source->file->format->column(source->file, column);
    if (estate_field_in(source, column) == FIELD_NONE &&
        !given_meaning_exists(source->file, column) &&
        (table_header_suggests_memory(header) || header_contains(header, "ram$ mem$")) &&
        !header_contains(header, HEADERS_OF_USE " " HEADERS_OF_REST))
      doubt_capacities(reading, source, column);
  }
}

void estate_doubt_unread_sizes(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct string_list unlisted = {0};
  for (const struct estate_source *source = reading->sources;
       source < reading->sources + estate->file_count; source++) {
    if (source->use == TABLE_UNKNOWN)
      doubt_sheet(estate, source->file);
    if (source->use == TABLE_OF_OTHERS)
      find_unlisted(reading, source, &unlisted);
    if (source->columns.rows == ROWS_HOSTS && estate_columns_have(&source->columns, FIELD_MEMORY))
      doubt_host_columns(reading, source);
  }
  estate_guess_about_names(estate, GUESSED_RESOURCE, &unlisted);
  string_list_free(&unlisted);
}
