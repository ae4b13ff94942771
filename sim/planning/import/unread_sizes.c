/* Looks through what is not read for VMs that the lists lack, and for hosts with less memory. */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/import/given_meanings.h"
#include "sim/planning/import/host_rows.h"
#include "sim/planning/import/table_signs.h"
#include "sim/planning/tables/header.h"
#include <string.h>

/* Parts of headers, as for header_contains(). */
#define HEADERS_OF_USE    "% percent usage used util peak average avg cost price sumof summevon"
#define HEADERS_OF_DISKS  "disk drive volume vhd storage datastore ^lun backup laufwerk platte"
#define HEADERS_OF_FREE   "free frei avail verfug disponible libre remain"
#define HEADERS_OF_USABLE "usable useable nutzbar utilisable effective forvm furvm"
#define HEADERS_OF_VMS    "headroom demand assigned allocated vm"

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

/* Returns the VM of a resource with the default name of Windows or SCVMM, or NULL. */
static const char *machine_of_resource(const char *name) {
  static const char *const beginnings[] = {"Virtual Machine ", "SCVMM "};
  for (size_t i = 0; i < sizeof beginnings / sizeof beginnings[0]; i++) {
    size_t length = strlen(beginnings[i]);
    if (strncmp(name, beginnings[i], length) == 0 &&
        !header_contains(name + length,
                         "^configuration configuration$ ^clusterwmi$ ^replicationbroker"))
      return name + length;
  }
  return NULL;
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

/* --- totals --- */

/* Spreadsheets keep the total of a list that was filtered or cut. */
static void doubt_total(struct estate_reading *reading, const struct estate_source *source) {
  enum estate_field field =
      estate_columns_have(&source->columns, FIELD_MEMORY) ? FIELD_MEMORY : FIELD_ASSIGNED;
  struct size_reading sizes = source->sizes[field];
  uint64_t sum = 0, total = 0; /* MiB */
  sizes.most = UINT64_C(1) << 56;
  for (struct estate_row row = {reading, source, 0}; row.index < source->file->row_count;
       row.index++) {
    char name[PLANNER_VALUE_ROOM] = "", cell[PLANNER_VALUE_ROOM];
    uint64_t bytes = 0;
    estate_field(&row, field, cell);
    if (size_read(cell, &sizes, &bytes) != NULL)
      continue;
    if (source->skipped[row.index])
      estate_field(&row, FIELD_NAME, name);
    if (!cell_word_is(WORD_TOTAL, name))
      sum += bytes >> 20;
    else if (bytes >> 20 > total)
      total = bytes >> 20;
  }
  if (total > sum + sum / 50)
    estate_guess_about(reading->estate, GUESSED_TOTAL, "%s", source->file->path);
}

/* --- columns of hosts --- */

static double listed_mebibytes(const struct estate *estate) {
  double listed = 0;
  for (size_t i = 0; i < estate->machine_count; i++)
    listed += (double)(estate->machines[i].memory >> 20);
  return listed;
}

/* The MiB of VMs that a host's use proves.  ESXi and vSAN themselves can use a quarter. */
static double mebibytes_of_machines(uint64_t memory, double used_share) {
  return (used_share - 0.25) * (double)(memory >> 20);
}

/* A filtered list of VMs has less than the hosts report.  The margins allow for VMs that were
 * created during the export.  Returns the header that shows this, or NULL. */
static const char *find_sign_of_missing_vms(struct estate_reading *reading) {
  const struct estate *estate = reading->estate;
  double listed = listed_mebibytes(estate), assigned = 0, used = 0, vms = 0, percent = 0;
  for (size_t i = 0; i < reading->host_count; i++) {
    const struct estate_row row = reading->hosts[i].row;
    char value[PLANNER_VALUE_ROOM];
    uint64_t memory = 0;
    if (row.source->columns.rows != ROWS_HOSTS)
      continue;
    vms += (double)estate_optional_number(&row, FIELD_VM_COUNT);
    assigned += (double)estate_optional_number(&row, FIELD_VM_MEBIBYTES);
    estate_field(&row, FIELD_DEMAND_PERCENT, value);
    if (percent_read(value, 100, &percent) && estate_size(&row, FIELD_MEMORY, &memory))
      used += mebibytes_of_machines(memory, percent / 100);
  }
  return assigned > 1.1 * listed                                      ? "vRAM"
         : used > listed                                              ? "Memory usage %"
         : assigned <= 0 && vms > 1.1 * (double)estate->machine_count ? "# VMs"
                                                                      : NULL;
}

/* What a column of sizes says about the hosts, by each meaning that it could have. */
struct host_sizes {
  bool has_most;           /* of some host's memory */
  bool has_less;           /* than some host leaves to its VMs */
  double if_used, if_free; /* MiB of VMs */
};

static struct host_sizes read_host_sizes(struct estate_reading *reading,
                                         const struct estate_source *source, size_t column) {
  const struct header header = header_letters(source->file->format->column(source->file, column));
  struct size_reading sizes = source->sizes[FIELD_MEMORY];
  struct host_sizes found = {0};
  sizes.least = 0;
  if (header_last_unit(&header) != 0)
    sizes.unit = size_unit_of(header_last_unit(&header));
  else if (sizes.unit == UNIT_BYTES && strcmp(header.letters, "availablememory") == 0)
    sizes.unit = UNIT_MIB; /* SCVMM */
  for (struct estate_row row = {reading, source, 0}; row.index < source->file->row_count;
       row.index++) {
    char cell[PLANNER_VALUE_ROOM];
    uint64_t memory = estate_optional_size(&row, FIELD_MEMORY, 0), stated = 0;
    planner_file_value(source->file, row.index, column, cell);
    if (source->skipped[row.index] || size_read(cell, &sizes, &stated) != NULL || stated == 0 ||
        stated > memory)
      continue;
    uint64_t reserve =
        estate_optional_size(&row, FIELD_RESERVE, estate_reserve(reading->estate->options, memory));
    found.has_most = found.has_most || stated >= memory - memory / 8;
    found.has_less = found.has_less || stated + reserve + memory / 50 < memory;
    found.if_used += mebibytes_of_machines(memory, (double)stated / (double)memory);
    found.if_free += mebibytes_of_machines(memory, 1 - (double)stated / (double)memory);
  }
  return found;
}

static bool is_unread_reserve(const struct estate_reading *reading,
                              const struct estate_source *source, size_t column) {
  const char *header = source->file->format->column(source->file, column);
  return header_contains(header, "reserv") && !header_contains(header, "cpu processor network") &&
         !estate_columns_have(&source->columns, FIELD_RESERVE) &&
         reading->estate->options->reserve == NULL && has_number(source->file, column);
}

/* A column with most of some host's memory gives capacities, whatever it is called.  Returns true
 * if the column shows that VMs are missing. */
static bool doubt_host_column(struct estate_reading *reading, const struct estate_source *source,
                              size_t column) {
  const char *header = source->file->format->column(source->file, column);
  bool is_usable = header_contains(header, HEADERS_OF_USABLE);
  if (estate_field_in(source, column) != FIELD_NONE || given_meaning_exists(source->file, column) ||
      header_contains(header, HEADERS_OF_DISKS))
    return false;
  if (is_unread_reserve(reading, source, column)) {
    estate_guess_about(reading->estate, GUESSED_SMALLER, "%s", header);
    return false;
  }
  if (header_contains(header, "% percent") ||
      !(is_usable || table_header_suggests_memory(header) || header_contains(header, "ram$ mem$")))
    return false;
  const struct host_sizes sizes = read_host_sizes(reading, source, column);
  if (!is_usable && header_contains(header, HEADERS_OF_FREE))
    return sizes.if_free > listed_mebibytes(reading->estate);
  if (header_contains(header, "usage used belegt utilise"))
    return sizes.if_used > listed_mebibytes(reading->estate);
  if (sizes.has_less && (is_usable || (sizes.has_most && !header_contains(header, HEADERS_OF_USE
                                                                          " " HEADERS_OF_VMS))))
    estate_guess_about(reading->estate, GUESSED_SMALLER, "%s", header);
  return false;
}

void estate_doubt_unread_sizes(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  struct string_list unlisted = {0};
  const char *sign = reading->bad_count == 0 ? find_sign_of_missing_vms(reading) : NULL;
  for (const struct estate_source *source = reading->sources;
       source < reading->sources + estate->file_count; source++) {
    bool has_host_memory =
        source->columns.rows == ROWS_HOSTS && estate_columns_have(&source->columns, FIELD_MEMORY);
    if (source->use == TABLE_UNKNOWN)
      doubt_sheet(estate, source->file);
    if (source->use == TABLE_OF_OTHERS)
      find_unlisted(reading, source, &unlisted);
    if (source->columns.rows == ROWS_MACHINES)
      doubt_total(reading, source);
    for (size_t column = 0; has_host_memory && column < source->file->column_count; column++)
      if (doubt_host_column(reading, source, column) && sign == NULL)
        sign = source->file->format->column(source->file, column);
  }
  if (sign != NULL)
    estate_guess_about(estate, GUESSED_MISSING_VMS, "%s", sign);
  estate_guess_about_names(estate, GUESSED_UNLISTED, &unlisted);
  string_list_free(&unlisted);
}
