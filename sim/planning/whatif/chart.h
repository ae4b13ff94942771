#ifndef SIM_PLANNING_WHATIF_CHART_H
#define SIM_PLANNING_WHATIF_CHART_H
/* The charts of a question's report: rows of horizontal bars, which sim/planning/planner draws.
 * They are written from the values that the printed answer uses. */
#include "sim/text/text.h"

enum chart_colour { CHART_BLUE, CHART_LIGHT, CHART_RED, CHART_GREY, CHART_GREEN, CHART_ORANGE };

/* An entry of the legend. */
struct chart_series {
  const char *name;
  enum chart_colour colour;
};

/* `charts` holds marks for chart_read().  Rows appear in the order of their first use. */
void chart_begin(struct text *charts, const char *title, const char *note, const char *axis);
void chart_end(struct text *charts);

void chart_bar(struct text *charts, const char *row, struct chart_series series, double from,
               double to);

/* A line from `from` to `to` over the bars of a row. */
void chart_range(struct text *charts, const char *row, double from, double to);

/* A text to the right of everything else in the row. */
void chart_label(struct text *charts, const char *row, const char *text);

double chart_gib(unsigned long long bytes);

struct chart_mark {
  enum { CHART_BEGIN, CHART_BAR, CHART_RANGE, CHART_LABEL, CHART_END } type;
  enum chart_colour colour;
  double from, to;
  const char *row;  /* of CHART_BEGIN: the title */
  const char *text; /* the series of a bar, or the text of a label; of CHART_BEGIN: the note */
  const char *axis; /* of CHART_BEGIN */
};

/* Reads the mark at offset `*at`, and advances that.  Returns false after the last mark. */
bool chart_read(const struct text *charts, size_t *at, struct chart_mark *mark);

#endif
