#include "sim/planning/whatif/outage_list.h"
#include "sim/text/growing_array.h"
#include "sim/text/quoted.h"
#include "sim/text/text.h"
#include <inttypes.h>
#include <stdlib.h>

const char *outage_cause_word(enum outage_cause cause) {
  static const char *const words[OUTAGE_CAUSES] = {[OUTAGE_FAILOVER] = "failure",
                                                   [OUTAGE_NO_ROOM] = "no room",
                                                   [OUTAGE_BLACKOUT] = "blackout",
                                                   [OUTAGE_PLANNED] = "planned"};
  return words[cause];
}

static void free_row(struct listed_outage *row) {
  free(row->lost);
  free(row->name);
}

void outage_list_add(struct outage_list *list, const struct listed_outage *outage) {
  struct listed_outage *grown = array_with_one_more(list->rows, list->count, sizeof *grown);
  if (grown == NULL) {
    list->failed = true;
    return;
  }
  list->rows = grown;
  struct listed_outage row = *outage;
  row.lost = outage->lost == NULL ? NULL : text_duplicate(outage->lost);
  row.name = text_duplicate(outage->name);
  if (row.name == NULL || (row.lost == NULL) != (outage->lost == NULL)) {
    free_row(&row);
    list->failed = true;
    return;
  }
  list->rows[list->count++] = row;
}

struct counted_outages outage_list_count(const struct outage_list *list, size_t arm) {
  struct counted_outages counted = {0};
  for (size_t i = 0; i < list->count; i++) {
    const struct outage *outage = &list->rows[i].outage;
    uint64_t lasted = outage->until - outage->since;
    if (list->rows[i].arm != arm || !outage_is_downtime(outage))
      continue;
    counted.count++;
    counted.downtime += lasted;
    counted.longest = lasted > counted.longest ? lasted : counted.longest;
  }
  return counted;
}

void outage_list_free(struct outage_list *list) {
  for (size_t i = 0; i < list->count; i++)
    free_row(&list->rows[i]);
  free(list->rows);
  *list = (struct outage_list){0};
}

void outage_list_csv_header(struct text *text) {
  text_add(text, "arm,trial,lost_host,name,is_host,cause,since,until,lasting\n");
}

void outage_list_csv(const struct outage_list *list, const struct study *study, struct text *text) {
  for (size_t i = 0; i < list->count; i++) {
    const struct listed_outage *row = &list->rows[i];
    quoted_csv(text, study->arms[row->arm].name);
    text_format(text, ",%zu,", row->trial);
    quoted_csv(text, row->lost == NULL ? "" : row->lost);
    text_add(text, ",");
    quoted_csv(text, row->name);
    text_format(text, ",%d,%s,%" PRIu64 ",%" PRIu64 ",%d\n", row->outage.of_host,
                outage_cause_word(row->outage.cause), row->outage.since, row->outage.until,
                row->outage.lasting);
  }
}
