#ifndef SIM_PLANNING_PLANNER_REPORT_PAGE_H
#define SIM_PLANNING_PLANNER_REPORT_PAGE_H
/* The report on one or several questions: HTML without scripts, which refers to no other file. */
#include "sim/planning/planner/cluster_report.h"

/* How the title of every what-if report ends. */
#define REPORT_TITLE_END "What-if study</title>"

struct report {
  const char *date;    /* "2026-03-31" */
  const char *version; /* of wsfcsim */
  const char *const *files;
  size_t file_count;

  const char *options; /* as they are typed after the files */
  const char *entries; /* in place of the command: what was entered in the planner page; or NULL */
  const struct cluster_report *clusters;
  size_t cluster_count;
  size_t answer_count; /* of each cluster: 1 or QUESTION_COUNT */
};

/* Appends the report as one element, for a page that has the rules of report.css. */
void report_write_article(const struct report *report, struct text *html);

/* Appends a whole document. */
void report_write_document(const struct report *report, struct text *html);

/* The text of report.css, which tools/build/report_style.cmake generates. */
extern const unsigned char report_style[];

#endif
