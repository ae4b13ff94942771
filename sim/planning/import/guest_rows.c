#include "sim/planning/import/guest_rows.h"
#include "sim/planning/import/given_meanings.h"
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/host_rows.h"
#include "sim/planning/import/table_signs.h"
#include "sim/planning/tables/header.h"

/* Whole cells, as for header_contains(). */
#define WORDS_FOR_GUESTS                                                                           \
  "^vm$ ^virtual$ ^virtualmachine$ ^virtualserver$ ^guest$ ^virtuell$ "                            \
  "^virtuellemaschine$ ^virtuel$ ^machinevirtuelle$"

static bool is_listed_machine(const struct estate_reading *reading,
                              const struct listed_host *listed) {
  return name_index_find(&reading->machine_names, listed->host.listed) != NAME_INDEX_NONE ||
         name_index_find(&reading->machine_names, listed->host.name) != NAME_INDEX_NONE;
}

/* Returns an unread column such as "Type" that calls the row a VM, or COLUMN_NONE. */
static size_t find_guest_mark(const struct estate_row *row) {
  const struct planner_file *file = row->source->file;
  for (size_t column = 0; column < file->column_count; column++) {
    char cell[PLANNER_VALUE_ROOM];
    uint64_t flag = 0;
    if (estate_field_in(row->source, column) != FIELD_NONE || given_meaning_exists(file, column))
      continue;
    planner_file_value(file, row->index, column, cell);
    if (header_contains(cell, WORDS_FOR_GUESTS) ||
        (header_contains(file->format->column(file, column), "^isvm$ ^virtual$ ^isvirtual$") &&
         cell_word_find(WORD_BOOLEAN, cell, &flag) && flag != 0))
      return column;
  }
  return COLUMN_NONE;
}

static bool is_unlike_and_smaller(const struct estate_host *host, const struct estate_host *other) {
  return host->memory < other->memory && !facts_sizes_agree(host->memory, other->memory) &&
         !host_name_differs_in_number(host->name, other->name);
}

/* Whether the table has only idle rows of its own, which all other hosts exceed. */
static bool lists_only_small_strangers(const struct estate_reading *reading, uint64_t table) {
  const struct listed_host *hosts = reading->hosts, *end = hosts + reading->host_count;
  bool has_others = false;
  for (const struct listed_host *own = hosts; own < end; own++) {
    if ((own->tables & table) == 0)
      continue;
    if (own->is_in_use || own->tables != table)
      return false;
    for (const struct listed_host *other = hosts; other < end; other++) {
      bool is_compared = (other->tables & table) == 0 && other->host.memory > 0 &&
                         (other->is_in_use || !is_listed_machine(reading, other));
      if (is_compared && !is_unlike_and_smaller(&own->host, &other->host))
        return false;
      has_others = has_others || is_compared;
    }
  }
  return has_others;
}

static bool is_said_to_list_hosts(const struct estate_row *row) {
  enum estate_rows given = ROWS_COUNT;
  return given_kind_find(&row->reading->estate->options->tables, row->source->file, &given) ||
         table_rows_by_path(row->source->file->path) == ROWS_HOSTS;
}

/* Appends why the row is a VM, with the advice that depends on it. */
static void explain_guest(const struct listed_host *listed, bool is_first, struct text *reason) {
  const struct estate_row *row = &listed->row;
  const struct planner_file *file = row->source->file;
  size_t mark = find_guest_mark(row);
  if (is_listed_machine(row->reading, listed)) {
    text_add(reason, "a list of VMs has this name; remove the row");
  } else if (mark != COLUMN_NONE) {
    text_format(reason, "its %s calls it a VM; give VMs a list of their own, or for a host, use ",
                file->format->column(file, mark));
    given_advise_column(file, mark, "nothing", reason);
  } else if (is_first && !is_said_to_list_hosts(row) &&
             lists_only_small_strangers(row->reading, estate_table_bit(row))) {
    text_add(reason, "the rows have no VMs, and are smaller than all other hosts; for hosts, use ");
    given_advise_table(file->path, "hosts", reason);
  }
}

bool guest_rows_refuse(struct estate_reading *reading) {
  uint64_t seen = 0, refused = 0;
  for (const struct listed_host *listed = reading->hosts;
       listed < reading->hosts + reading->host_count; listed++) {
    uint64_t table = estate_table_bit(&listed->row);
    struct text reason = {0};
    if (!listed->is_in_use && listed->row.source->columns.rows == ROWS_HOSTS &&
        (refused & table) == 0)
      explain_guest(listed, (seen & table) == 0, &reason);
    seen |= table;
    if (reason.used > 0) {
      text_add(&reason, "; if all rows are VMs, use ");
      given_advise_table(listed->row.source->file->path, "vms", &reason);
      (void)estate_wrong(&listed->row, FIELD_NAME, "expected a host, but %s", text_get(&reason));
      refused |= table;
    }
    text_free(&reason);
  }
  return refused != 0;
}
