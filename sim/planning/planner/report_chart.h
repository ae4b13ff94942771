#ifndef SIM_PLANNING_PLANNER_REPORT_CHART_H
#define SIM_PLANNING_PLANNER_REPORT_CHART_H
/* Draws the charts of a verdict (sim/planning/whatif/chart.h) as SVG. */
#include "sim/text/text.h"

/* Green only tells two series apart, but a reader can take it for a pass. */
enum chart_palette { PALETTE_WITH_GREEN, PALETTE_WITHOUT_GREEN };

/* Appends the chart at offset `*at` as a figure, and advances `*at`.  Returns false if there is no
 * further chart. */
bool report_chart_write(const struct text *charts, size_t *at, enum chart_palette palette,
                        struct text *html);

#endif
