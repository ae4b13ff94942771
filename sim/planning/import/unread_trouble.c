/* Looks through the columns, remarks and sheets that are not read, for what calls a host down. */
#include "sim/planning/import/estate_rows.h"
#include "sim/planning/import/given_meanings.h"
#include "sim/planning/import/host_state.h"
#include "sim/planning/import/table_signs.h"
#include "sim/planning/tables/header.h"
#include <stdio.h>
#include <string.h>

#define BETWEEN_WORDS " \t\r\n,;:!?()[]/\"'"

/* Parts of headers, as for header_contains(): about a host as a whole, or about something on it. */
#define HEADERS_OF_STATES   "state$ status$ health condition zustand ^ping ^power$ lifecycle clussvc"
#define HEADERS_OF_PURPOSES "^role ^rolle purpose zweck ^function ^funktion ^parent$"
#define HEADERS_OF_PARTS                                                                           \
  "job backup patch update licen warranty garantie certificate compliance ntp agent adapter ^nic " \
  "interface linkspeed ^port switch ^service$ servicename ^dienst scenario szenario"

struct trouble_search {
  struct estate_reading *reading;
  const struct estate_source *source;
  bool is_doubted[NODES_MAX];
};

/* Headers are as for header_contains(). */
static bool calls_down(const char *header, const char *cell) {
  enum estate_host_state state = ESTATE_HOST_UP;
  uint64_t flag = 0;
  if (cell_word_find(WORD_BOOLEAN, cell, &flag) &&
      header_contains(header, flag == 0 ? "online reachable respond inservice ^available$ "
                                          "^isavailable availableforplacement healthy ^enabled$ "
                                          "^running$ ^isrunning working operational ^alive ^ok$"
                                        : "offline ^down isdown broken failed ^faulty ^defe "
                                          "inmaintenance maintenancemode drained decommission "
                                          "retired"))
    return true;
  if (strspn(cell, "123456789") > 0 &&
      header_contains(header, "^retired ^decommissioned ^stillgelegt"))
    return true; /* the date */
  if (cell_is_missing(cell) || cell[strspn(cell, "-0123456789")] == '\0')
    return false;
  if (header_contains(header, HEADERS_OF_STATES) && host_state_of_word(cell, &state))
    return state != ESTATE_HOST_UP;
  return (cell_mentions(WORD_TROUBLE, cell, BETWEEN_WORDS ".") ||
          header_contains(cell, "notresponding poweredoff switchedoff turnedoff outofservice "
                                "auserbetrieb ausserbetrieb notincluster notinthecluster "
                                "notclustered unclustered nonclustered nichtimcluster notacluster "
                                "notclustermember keincluster")) &&
         !cell_mentions(WORD_SUPPOSING, cell, BETWEEN_WORDS);
}

/* Returns the first host that is a word of the text, or NAME_INDEX_NONE. */
static size_t host_in_text(const struct estate *estate, const char *text) {
  size_t host = NAME_INDEX_NONE;
  while (host == NAME_INDEX_NONE && *text != '\0') {
    char word[PLANNER_VALUE_ROOM];
    size_t length = strcspn(text, BETWEEN_WORDS);
    (void)snprintf(word, sizeof word, "%.*s", (int)length, text);
    host = length == 0 ? NAME_INDEX_NONE : estate_find_host(estate, word);
    text += length + (text[length] != '\0');
  }
  return host;
}

static size_t host_in_cell(const struct trouble_search *search, size_t row, size_t column) {
  char cell[PLANNER_VALUE_ROOM] = "";
  if (column != COLUMN_NONE)
    planner_file_value(search->source->file, row, column, cell);
  return host_in_text(search->reading->estate, cell);
}

/* The host that a row is about, or NAME_INDEX_NONE.  A volume that is offline has an owner, but
 * says nothing about it. */
static size_t host_of_row(const struct trouble_search *search, size_t row, const char *header) {
  const struct estate_source *source = search->source;
  size_t host = NAME_INDEX_NONE;
  if (source->use == TABLE_OF_OTHERS || source->columns.rows == ROWS_HOSTS)
    return host_in_cell(search, row, source->columns.field[FIELD_NAME].column);
  if (source->use == TABLE_READ)
    return header_contains(header, "host node")
               ? host_in_cell(search, row, source->columns.field[FIELD_HOST].column)
               : NAME_INDEX_NONE;
  for (size_t column = 0; column < source->file->column_count && host == NAME_INDEX_NONE; column++)
    host = host_in_cell(search, row, column);
  return host;
}

/* Returns false unless this is the first doubt about a host that counts as up. */
static bool begin_doubt(struct trouble_search *search, size_t host) {
  if (host == NAME_INDEX_NONE || search->is_doubted[host] ||
      search->reading->estate->hosts[host].state != ESTATE_HOST_UP)
    return false;
  search->is_doubted[host] = true;
  return true;
}

/* `header` is NULL for a remark. */
static void doubt_host(struct trouble_search *search, size_t host, const char *header) {
  struct estate *estate = search->reading->estate;
  const struct planner_file *file = search->source->file;
  if (!begin_doubt(search, host))
    return;
  const char *name = estate->hosts[host].listed;
  if (search->source->use != TABLE_READ)
    estate_guess_about(estate, GUESSED_UNREAD_STATE, "%s calls %s", file->path, name);
  else if (header != NULL)
    estate_guess_about(estate, GUESSED_UNREAD_STATE, "the column '%s' calls %s", header, name);
  else
    estate_guess_about(estate, GUESSED_UNREAD_STATE, "a remark in %s calls %s", file->path, name);
}

/* Returns HV3 for "Note: HV3 has only 48 GB", but no host for "Exported from HV3" or "HV3 (2 VMs)".
 */
static size_t subject_of_sentence(const struct estate *estate, const char *text) {
  size_t host = NAME_INDEX_NONE;
  do {
    char word[PLANNER_VALUE_ROOM];
    text += strspn(text, "*#-" BETWEEN_WORDS);
    size_t length = strcspn(text, BETWEEN_WORDS);
    (void)snprintf(word, sizeof word, "%.*s", (int)length, text);
    host = estate_find_host(estate, word);
    text += length;
  } while (host == NAME_INDEX_NONE && *text == ':');
  const char *rest = text + strspn(text, ":- ");
  bool is_sentence = strchr(rest, ' ') != NULL && strchr(BETWEEN_WORDS, *rest) == NULL;
  return is_sentence && host_in_text(estate, rest) == NAME_INDEX_NONE ? host : NAME_INDEX_NONE;
}

/* No list has all words for trouble.  But people seldom write a remark about a healthy host. */
static void search_sentence(struct trouble_search *search, const char *text) {
  struct estate *estate = search->reading->estate;
  size_t host = subject_of_sentence(estate, text);
  if (begin_doubt(search, host))
    estate_guess_about(estate, GUESSED_REMARK, "%s in %s", estate->hosts[host].listed,
                       search->source->file->path);
}

static void search_text(struct trouble_search *search, const char *text) {
  if (calls_down("", text))
    doubt_host(search, host_in_text(search->reading->estate, text), NULL);
  search_sentence(search, text);
}

/* Under a header or in a sheet such as "Broken hosts", a name is enough. */
static void search_column(struct trouble_search *search, size_t column) {
  const struct estate_source *source = search->source;
  const struct planner_file *file = source->file;
  const struct estate *estate = search->reading->estate;
  const char *header = file->format->column(file, column);
  bool lists_trouble =
      calls_down("", header) ||
      (source->use == TABLE_UNKNOWN && calls_down("", file->path + strlen(file->origin)));
  search_text(search, header); /* the first line of free text */
  for (size_t row = 0; row < file->row_count; row++) {
    char cell[PLANNER_VALUE_ROOM];
    planner_file_value(file, row, column, cell);
    if (lists_trouble && !source->skipped[row])
      doubt_host(search, host_in_text(estate, cell), header);
    if (!source->skipped[row] && calls_down(header, cell)) {
      doubt_host(search, host_in_text(estate, cell), header);
      doubt_host(search, host_in_text(estate, header), header);
      doubt_host(search, host_of_row(search, row, header), header);
    }
    if (source->use == TABLE_UNKNOWN && file->column_count == 1)
      search_sentence(search, cell);
  }
}

static size_t count_rows_with(const struct estate_source *source, size_t column,
                              const char *wanted) {
  size_t count = 0;
  for (size_t row = 0; row < source->file->row_count; row++) {
    char cell[PLANNER_VALUE_ROOM] = "";
    if (!source->skipped[row])
      planner_file_value(source->file, row, column, cell);
    count += !source->skipped[row] && object_name_equal(cell, wanted);
  }
  return count;
}

/* A host in trouble has another state than most hosts, and one outside the cluster another role. */
static void search_odd_states(struct trouble_search *search, size_t column) {
  const struct estate_source *source = search->source;
  struct estate *estate = search->reading->estate;
  const char *header = source->file->format->column(source->file, column);
  /* PowerCLI's Parent is the cluster, and half of the hosts can be in another one. */
  size_t rows = estate_rows_read(source) + header_contains(header, "^parent$");
  for (size_t row = 0; row < source->file->row_count; row++) {
    char cell[PLANNER_VALUE_ROOM];
    enum estate_host_state state = ESTATE_HOST_UP;
    size_t host = source->skipped[row] ? NAME_INDEX_NONE : host_of_row(search, row, header);
    planner_file_value(source->file, row, column, cell);
    if (host == NAME_INDEX_NONE || search->is_doubted[host] || cell_is_missing(cell) ||
        estate->hosts[host].state != ESTATE_HOST_UP || host_state_of_word(cell, &state) ||
        2 * count_rows_with(source, column, cell) >= rows)
      continue;
    search->is_doubted[host] = true;
    estate_guess_about(estate, GUESSED_ODD_STATE, "the '%s' of %s is '%s',", header,
                       estate->hosts[host].listed, cell);
  }
}

static void search_remarks(struct trouble_search *search) {
  const struct estate_source *source = search->source;
  for (struct estate_row row = {search->reading, source, 0}; row.index < source->file->row_count;
       row.index++) {
    char remark[PLANNER_VALUE_ROOM] = "";
    if (source->skipped[row.index])
      estate_field(&row, FIELD_NAME, remark);
    if (strchr(remark, ' ') != NULL)
      search_text(search, remark);
  }
  for (const char *title = NULL; (title = string_list_next(&source->file->title, title)) != NULL;)
    search_text(search, title);
}

/* Lists of VMs are long and wide, and most of their columns are about the VM. */
static bool is_searched(const struct estate_source *source, size_t column) {
  const char *header = source->file->format->column(source->file, column);
  if (source->use != TABLE_READ)
    return true;
  return estate_field_in(source, column) == FIELD_NONE &&
         !given_meaning_exists(source->file, column) &&
         !header_contains(header, HEADERS_OF_PARTS) &&
         (source->columns.rows == ROWS_HOSTS ||
          header_contains(header, "host node " HEADERS_OF_NOTES));
}

/* A sheet "Standalone" beside the nodes.  The only list of hosts is the cluster, by any name. */
static void search_name_of_list(struct trouble_search *search) {
  const struct estate_source *source = search->source;
  struct estate *estate = search->reading->estate;
  if (source->columns.rows != ROWS_HOSTS || estate_rows_read(source) >= estate->host_count ||
      !header_contains(table_last_name(source->file->path),
                       "standalone einzel retired decommission"))
    return;
  for (size_t row = 0; row < source->file->row_count; row++) {
    size_t host = source->skipped[row] ? NAME_INDEX_NONE : host_of_row(search, row, "");
    if (begin_doubt(search, host))
      estate_guess_about(estate, GUESSED_UNREAD_STATE, "the name of %s calls %s",
                         source->file->path, estate->hosts[host].listed);
  }
}

/* The import assumes a witness that works. */
static void search_witness(struct trouble_search *search) {
  const struct estate_source *source = search->source;
  for (struct estate_row row = {search->reading, source, 0};
       source->use == TABLE_OF_OTHERS && row.index < source->file->row_count; row.index++) {
    char name[PLANNER_VALUE_ROOM], state[PLANNER_VALUE_ROOM];
    estate_field(&row, FIELD_NAME, name);
    estate_field(&row, FIELD_STATE, state);
    if (header_contains(name, "witness zeuge temoin quorum") && calls_down("", state))
      estate_guess_about(search->reading->estate, GUESSED_UNHEALTHY,
                         "the witness '%s' had the state %s", name, state);
  }
}

static void search_table(struct trouble_search *search) {
  const struct estate_source *source = search->source;
  const struct planner_file *file = source->file;
  if (source->use != TABLE_READ && table_has_header(file, HEADERS_OF_PARTS))
    return;
  for (size_t column = 0; column < file->column_count; column++) {
    if (!is_searched(source, column))
      continue;
    search_column(search, column);
    if (source->columns.rows == ROWS_HOSTS &&
        header_contains(file->format->column(file, column),
                        HEADERS_OF_STATES " " HEADERS_OF_PURPOSES))
      search_odd_states(search, column);
  }
  search_remarks(search);
  search_name_of_list(search);
  search_witness(search);
}

void estate_doubt_unread_trouble(struct estate_reading *reading) {
  struct trouble_search search = {.reading = reading};
  for (search.source = reading->sources;
       search.source < reading->sources + reading->estate->file_count; search.source++)
    if (search.source->use != TABLE_UNSEEN && !reading->estate->options->vms_only)
      search_table(&search);
}
