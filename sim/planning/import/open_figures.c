/* Rule 5: finds the figures that are not read, and may contradict a positive verdict. */
#include "sim/planning/import/host_rows.h"
#include "sim/planning/import/list_questions.h"
#include "sim/planning/import/table_signs.h"
#include "sim/planning/tables/header.h"
#include <string.h>

/* Parts of headers, as for header_contains(). */
#define HEADERS_OF_QUANTITY                                                                        \
  "quantit qty instances instancecount replicas copies menge stuck cantidad aantal vmcount "       \
  "servercount ofvm vms$ servers$ ^count$ ^anzahl$ ^amount$ ^number$ ^units$"
#define HEADERS_OF_USABLE "usable useable nutzbar utilisable effective forvm furvm"
#define HEADERS_OF_USE    "usage used belegt utilise"
#define HEADERS_OF_FREE   "free frei avail verfug disponible libre remain"
#define HEADERS_OF_NO_SIZE                                                                         \
  "% percent slot speed hz type peak average avg min " HEADERS_OF_USE " " HEADERS_OF_FREE

/* --- roles and resources without their VM --- */

void estate_doubt_unlisted(const struct estate_row *row, struct string_list *names) {
  struct list_question question = {row->reading->estate, TOPIC_FIGURE, .table = row->source->file};
  bool is_one = estate_write_names(names, ESTATE_NAMES_USUAL, &question.text) == 1;
  const char *first = string_list_next(names, NULL);
  if (first == NULL)
    return;
  text_format(&question.title, "Is %s a VM that the lists lack?", first);
  text_format(&question.text,
              " %s among the roles or resources but in no list of VMs, and so not counted",
              is_one ? "is" : "are");
  list_offer_row(&question, " (", LIST_NO_FIGURE, 0, first);
  list_advise(&question, is_one ? " ignores it)" : " ignores one)");
  list_ask(&question);
}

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
static void doubt_resources(struct estate_row row) {
  struct estate_reading *reading = row.reading;
  struct string_list unlisted = {0};
  for (; row.index < row.source->file->row_count; row.index++) {
    struct cell name = estate_text(&row, FIELD_NAME);
    const char *machine = machine_of_resource(name.text);
    if (machine != NULL && name_index_find(&reading->machine_names, machine) == NAME_INDEX_NONE &&
        estate_given_name(reading, machine, false) != GIVEN_ROW_NOTHING &&
        (!estate_has(&row, FIELD_HOST) ||
         estate_find_host(reading->estate, estate_text(&row, FIELD_HOST).text) != NAME_INDEX_NONE))
      string_list_add(&unlisted, machine);
  }
  estate_doubt_unlisted(&row, &unlisted);
  string_list_free(&unlisted);
}

/* --- totals --- */

static void doubt_total(const struct estate_row *row) {
  struct list_question question = {row->reading->estate, TOPIC_FIGURE, .table = row->source->file};
  text_add(&question.title, "Does the list lack VMs that its total has?");
  text_format(&question.text, "the total in %s exceeds the sum of its rows, so VMs may be missing",
              question.table->path);
  list_offer_row(&question, " (", LIST_NO_FIGURE, row->index, estate_text(row, FIELD_NAME).text);
  list_advise(&question, " ignores it)");
  list_ask(&question);
}

/* Spreadsheets keep the total of a list that was filtered or cut.  The rows of a total are those
 * directly above it, or else all. */
static void doubt_totals(struct estate_row row) {
  const enum row_kind *kinds = row.source->kinds;
  enum estate_field field = estate_size_field(row.source);
  uint64_t all = 0, above = 0;
  size_t end = row.source->file->row_count;
  while (end > 0 && kinds[end - 1] != ROW_TOTAL)
    end--;
  for (row.index = 0; end > 0 && row.index < row.source->file->row_count; row.index++)
    all += kinds[row.index] <= ROW_BARE ? estate_optional_size(&row, field, 0) : 0;
  for (row.index = 0; row.index < end; row.index++) {
    uint64_t size = estate_optional_size(&row, field, 0), sum = above > 0 ? above : all;
    if (kinds[row.index] == ROW_TOTAL && size > sum + sum / 50 && !facts_sizes_agree(size, all) &&
        estate_given_row(&row, FIELD_NAME) != GIVEN_ROW_NOTHING) {
      doubt_total(&row);
      return;
    }
    above = kinds[row.index] >= ROW_SUBTOTAL ? 0 : above + size;
  }
}

/* --- what hosts report --- */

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

static void doubt_report(struct estate *estate, struct estate_cell cell) {
  const struct planner_file *file = cell.source->file;
  struct list_question question = {estate, TOPIC_FIGURE, .table = file};
  text_add(&question.title, "Does the list lack VMs that the hosts have?");
  text_format(
      &question.text,
      "the hosts' column '%s' shows more than the listed VMs explain, so VMs may be missing",
      planner_header(file, cell.column));
  list_offer_column(&question, " (", LIST_NO_COLUMN, cell.column);
  list_advise(&question, " ignores it)");
  list_ask(&question);
}

/* The number of VMs, or their MiB, that a host's row shows in this field. */
static double reported(const struct estate_row *row, enum estate_field field) {
  double percent = 0;
  if (field != FIELD_DEMAND_PERCENT)
    return (double)estate_optional_number(row, field);
  return percent_read(estate_text(row, field).text, 100, &percent)
             ? mebibytes_of_machines(estate_optional_size(row, FIELD_MEMORY, 0), percent / 100)
             : 0;
}

/* Returns the sum for all hosts, and adds a doubt if it exceeds `most`. */
static double doubt_sum(struct estate_reading *reading, enum estate_field field, double most) {
  const struct estate_row *last = NULL;
  double sum = 0;
  for (const struct listed_host *host = reading->hosts; host < reading->hosts + reading->host_count;
       host++)
    if (host->row.source->columns.rows == ROWS_HOSTS && estate_has(&host->row, field))
      sum += reported(last = &host->row, field);
  if (last != NULL && sum > most)
    doubt_report(reading->estate, estate_cell_of(last, field));
  return sum;
}

/* Whether a column of used or free memory shows more than the listed VMs explain. */
static bool shows_more_use(struct estate_row row, size_t column, bool is_free) {
  const struct estate_source *source = row.source;
  const struct header header = header_letters(planner_header(source->file, column));
  struct size_reading sizes = source->sizes[FIELD_MEMORY];
  double used = 0;
  if (header_last_unit(&header) != 0)
    sizes.unit = size_unit_of(header_last_unit(&header));
  else if (sizes.unit == UNIT_BYTES && strcmp(header.letters, "availablememory") == 0)
    sizes.unit = UNIT_MIB; /* SCVMM */
  for (; row.index < source->file->row_count; row.index++) {
    uint64_t memory = estate_optional_size(&row, FIELD_MEMORY, 0), stated = 0;
    if (!source->skipped[row.index] &&
        size_read(planner_cell(source->file, row.index, column).text, &sizes, &stated) == NULL &&
        stated > 0 && stated <= memory)
      used += mebibytes_of_machines(memory,
                                    (double)(is_free ? memory - stated : stated) / (double)memory);
  }
  return used > listed_mebibytes(row.reading->estate);
}

/* --- columns --- */

enum figure { FIGURE_NONE, FIGURE_OTHER, FIGURE_MEMORY, FIGURE_USE, FIGURE_SETTLED };

static enum figure figure_of_header(const struct estate_row *row, const char *header) {
  const struct estate_options *options = row->reading->estate->options;
  bool is_memory = header_contains(header, HEADERS_OF_MEMORY);
  bool is_size =
      is_memory && !row->source->is_export && !header_contains(header, HEADERS_OF_NO_SIZE);
  bool is_chosen =
      estate_has(row, FIELD_MEMORY) && row->source->columns.field[FIELD_MEMORY].rank == 0;
  enum figure of_size = is_chosen ? FIGURE_SETTLED : FIGURE_MEMORY; /* by --column NAME=memory */
  if (row->source->columns.rows == ROWS_MACHINES) {
    if (header_contains(header, HEADERS_OF_QUANTITY))
      return FIGURE_OTHER;
    return is_size && !header_contains(header, "host node reserv") ? of_size : FIGURE_NONE;
  }
  if (header_contains(header, "max " HEADERS_OF_LABELS " " HEADERS_OF_PROCESSORS))
    return is_memory ? FIGURE_SETTLED : FIGURE_NONE;
  if (header_contains(header, "reserv") && !estate_has(row, FIELD_RESERVE))
    return options->reserve != NULL || estate_has_new_hosts(options) ? FIGURE_SETTLED
                                                                     : FIGURE_OTHER;
  if (is_size || header_contains(header, HEADERS_OF_USABLE))
    return estate_has_new_hosts(options) ? FIGURE_SETTLED : of_size;
  bool is_use = is_memory && header_contains(header, HEADERS_OF_USE " " HEADERS_OF_FREE);
  return is_use && !header_contains(header, "% percent") ? FIGURE_USE : FIGURE_NONE;
}

bool estate_doubt_column(const struct estate_row *row, size_t column) {
  const struct planner_file *file = row->source->file;
  const char *header = planner_header(file, column);
  enum figure figure = figure_of_header(row, header);
  if (figure == FIGURE_NONE || !estate_look_at_cells(row->source, column).has_figure)
    return false;
  if (figure == FIGURE_USE &&
      shows_more_use(*row, column, header_contains(header, HEADERS_OF_FREE)))
    doubt_report(row->reading->estate, (struct estate_cell){row->source, 0, column});
  if (figure == FIGURE_USE || figure == FIGURE_SETTLED)
    return true;
  struct list_question question = {row->reading->estate, TOPIC_FIGURE, .table = file};
  text_format(&question.title, "Does the column '%s' matter?", header);
  text_format(&question.text, "the figures in the column '%s' are not counted", header);
  list_offer_column(&question, " (", LIST_NO_COLUMN, column);
  list_advise(&question, " ignores them");
  if (figure == FIGURE_MEMORY)
    list_offer_column(&question, ", and ", LIST_MEMORY, column);
  list_advise(&question, figure == FIGURE_MEMORY ? " uses them)" : ")");
  list_ask(&question);
  return true;
}

void estate_doubt_missing_vms(struct estate_reading *reading) {
  for (size_t i = 0; i < reading->estate->file_count; i++) {
    const struct estate_row row = {reading, &reading->sources[i], 0};
    if (row.source->use == TABLE_OF_OTHERS)
      doubt_resources(row);
    else if (row.source->columns.rows == ROWS_MACHINES)
      doubt_totals(row);
  }
  /* The margins allow for VMs that were created during the export. */
  double listed = listed_mebibytes(reading->estate);
  double assigned = doubt_sum(reading, FIELD_VM_MEBIBYTES, 1.1 * listed);
  if (assigned <= 1.1 * listed && doubt_sum(reading, FIELD_DEMAND_PERCENT, listed) <= listed &&
      assigned <= 0)
    (void)doubt_sum(reading, FIELD_VM_COUNT, 1.1 * (double)reading->estate->machine_count);
}
