#include "tools/command/whatif/question_report.h"
#include "sim/planning/planner/report_page.h"
#include "sim/scenario/language/quoting.h"
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { DATE_SIZE = 32 };

/* SOURCE_DATE_EPOCH is the usual way to ask for output that is the same on every day. */
static void write_date(char date[DATE_SIZE]) {
  const char *epoch = getenv("SOURCE_DATE_EPOCH");
  time_t now = epoch != NULL ? (time_t)strtoll(epoch, NULL, 10) : time(NULL);
  const struct tm *day = epoch != NULL ? gmtime(&now) : localtime(&now);
  if (day == NULL || strftime(date, DATE_SIZE, "%Y-%m-%d", day) == 0)
    date[0] = '\0';
}

void question_report_write(const struct study_order *order, const char *version,
                           const struct cluster_report *clusters, size_t cluster_count,
                           size_t answer_count, struct text *html) {
  char date[DATE_SIZE];
  struct text options = {0};
  write_date(date);
  for (size_t i = order->file_count; i < (size_t)order->passed_on_count; i++) {
    const char *word = order->passed_on[i];
    text_format(&options, " %s", strncmp(word, "--", 2) == 0 ? word : AS_SHELL(word));
  }
  if (order->trials > 0)
    text_format(&options, " --trials %" PRIu64, order->trials);
  if (order->seed != 1)
    text_format(&options, " --seed %" PRIu64, order->seed);
  report_write_document(&(struct report){.date = date,
                                         .version = version,
                                         .files = order->files,
                                         .file_count = order->file_count,

                                         .options = text_get(&options),
                                         .clusters = clusters,
                                         .cluster_count = cluster_count,
                                         .answer_count = answer_count},
                        html);
  html->failed = html->failed || options.failed;
  text_free(&options);
}
