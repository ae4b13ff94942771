#ifndef SIM_PLANNING_PLANNER_REPORT_HTML_H
#define SIM_PLANNING_PLANNER_REPORT_HTML_H
/* The elements of the report.  All text is escaped here. */
#include "sim/planning/whatif/verdict.h"

/* Appends an element with this text.  `tag` may have attributes: "p class=note". */
void report_element(struct text *html, const char *tag, const char *text);

/* Appends an element for each line. */
void report_elements(struct text *html, const char *tag, const struct string_list *lines);

/* Appends lines like those of a verdict's advice or actions; sentences get `tag`. */
void report_advice(struct text *html, const char *tag, const struct string_list *advice);

void report_table(struct text *html, const struct verdict *verdict);

/* Whether a line of the notes on the files is a warning. */
bool report_is_warning(const char *note);

/* Adds the lines of `text` to `lines`. */
void report_split_lines(const char *text, struct string_list *lines);

#endif
