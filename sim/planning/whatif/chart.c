#include "sim/planning/whatif/chart.h"
#include <string.h>

enum { MARK_STRINGS = 3 };

/* A mark is stored as its structure, followed by copies of its strings. */
static void add_mark(struct text *charts, struct chart_mark mark) {
  const char *strings[MARK_STRINGS] = {mark.row, mark.text, mark.axis};
  text_add_n(charts, (const char *)&mark, sizeof mark);
  for (size_t i = 0; i < MARK_STRINGS; i++) {
    const char *string = strings[i] != NULL ? strings[i] : "";
    text_add_n(charts, string, strlen(string) + 1);
  }
}

bool chart_read(const struct text *charts, size_t *at, struct chart_mark *mark) {
  const char **strings[MARK_STRINGS] = {&mark->row, &mark->text, &mark->axis};
  if (charts->failed || *at >= charts->used)
    return false;
  memcpy(mark, charts->bytes + *at, sizeof *mark);
  *at += sizeof *mark;
  for (size_t i = 0; i < MARK_STRINGS; i++) {
    *strings[i] = charts->bytes + *at;
    *at += strlen(*strings[i]) + 1;
  }
  return true;
}

void chart_begin(struct text *charts, const char *title, const char *note, const char *axis) {
  add_mark(charts,
           (struct chart_mark){.type = CHART_BEGIN, .row = title, .text = note, .axis = axis});
}

void chart_end(struct text *charts) {
  add_mark(charts, (struct chart_mark){.type = CHART_END});
}

void chart_bar(struct text *charts, const char *row, struct chart_series series, double from,
               double to) {
  add_mark(charts, (struct chart_mark){.type = CHART_BAR,
                                       .colour = series.colour,
                                       .from = from,
                                       .to = to,
                                       .row = row,
                                       .text = series.name});
}

void chart_range(struct text *charts, const char *row, double from, double to) {
  add_mark(charts, (struct chart_mark){.type = CHART_RANGE, .from = from, .to = to, .row = row});
}

void chart_label(struct text *charts, const char *row, const char *text) {
  add_mark(charts, (struct chart_mark){.type = CHART_LABEL, .row = row, .text = text});
}

double chart_gib(unsigned long long bytes) {
  return (double)bytes / 1073741824.0;
}
