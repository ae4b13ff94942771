#include "sim/planning/planner/report_html.h"
#include "sim/text/characters.h"
#include "sim/text/quoted.h"
#include <string.h>

void report_element(struct text *html, const char *tag, const char *text) {
  text_format(html, "<%s>", tag);
  quoted_xml(html, text);
  text_format(html, "</%.*s>", (int)strcspn(tag, " "), tag);
}

void report_elements(struct text *html, const char *tag, const struct string_list *lines) {
  for (const char *line = NULL; (line = string_list_next(lines, line)) != NULL;) {
    report_element(html, tag, line);
    text_add(html, "\n");
  }
  html->failed = html->failed || lines->items.failed;
}

void report_advice(struct text *html, const char *tag, const struct string_list *advice) {
  bool in_commands = false;
  for (const char *line = NULL; (line = string_list_next(advice, line)) != NULL;) {
    if (line[0] == '\t') {
      text_add(html, in_commands ? "\n" : "<pre>");
      quoted_xml(html, line + 1);
    } else {
      text_add(html, in_commands ? "</pre>\n" : "");
      report_element(html, line[0] == ' ' ? "p" : tag, line + (line[0] == ' '));
      text_add(html, "\n");
    }
    in_commands = line[0] == '\t';
  }
  text_add(html, in_commands ? "</pre>\n" : "");
  html->failed = html->failed || advice->items.failed;
}

/* A narrow screen shows the header in each cell, because the columns do not fit side by side. */
static void write_cell(struct text *html, const char *header, const char *cell) {
  text_add(html, "<td data-label=\"");
  quoted_xml(html, header);
  text_add(html, "\">");
  quoted_xml(html, cell);
  text_add(html, "</td>");
}

void report_table(struct text *html, const struct verdict *verdict) {
  const struct string_list *rows =
      verdict->brief.items.used > 0 ? &verdict->brief : &verdict->cells;
  const char *cell = NULL, *header = NULL;
  size_t columns = verdict->columns;
  if (columns == 0 || wording_list_length(&verdict->cells) <= columns)
    return;
  text_add(html, "<table class=\"results\"><thead><tr>");
  for (size_t i = 0; i < columns; i++)
    report_element(html, "th", cell = string_list_next(&verdict->cells, cell));
  text_add(html, "</tr></thead>\n");
  cell = rows == &verdict->cells ? cell : NULL;
  for (size_t i = 0; (cell = string_list_next(rows, cell)) != NULL; i++) {
    text_add(html, i % columns == 0 ? "<tr>" : "");
    header = string_list_next(&verdict->cells, i % columns == 0 ? NULL : header);
    write_cell(html, header, cell);
    text_add(html, (i + 1) % columns == 0 ? "</tr>\n" : "");
  }
  text_add(html, "</table>\n");
}

bool report_is_warning(const char *note) {
  return utf8_after_prefix(note, "warning: ", true) != NULL;
}

void report_split_lines(const char *text, struct string_list *lines) {
  while (*text != '\0') {
    size_t length = strcspn(text, "\n");
    text_add_n(&lines->items, text, length);
    string_list_add(lines, "");
    text += length + (text[length] == '\n');
  }
}
