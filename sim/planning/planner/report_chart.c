#include "sim/planning/planner/report_chart.h"
#include "sim/planning/planner/report_html.h"
#include "sim/planning/whatif/chart.h"
#include "sim/text/characters.h"
#include "sim/text/quoted.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Lengths are pixels.  No font is measured: CHARACTER is a generous mean width at 12 pixels. */
enum { WIDTH = 720, CHARACTER = 7, GAP = 8, LEGEND = 26, AXIS = 40 };
enum { NAME_CHARACTERS_MAX = 34, SERIES_MAX = 8, TICKS_MAX = 8 };

/* Okabe and Ito's colours, which the colour-blind can tell apart. */
static const char *const colours[] = {
    [CHART_BLUE] = "#0072B2", [CHART_LIGHT] = "#56B4E9", [CHART_RED] = "#D55E00",
    [CHART_GREY] = "#CCD2D9", [CHART_GREEN] = "#009E73", [CHART_ORANGE] = "#E69F00"};
#define PURPLE "#CC79A7"

struct row {
  const char *name, *label;
  double end; /* of its last bar or range */
};

struct drawing {
  enum chart_palette palette;
  struct chart_mark head;
  struct row *rows;
  size_t row_count, series_count;
  struct chart_series series[SERIES_MAX];
  double step; /* between two ticks, in the unit of the axis */
  unsigned ticks;
  double left, top, scale, row_height;
};

static const char *colour_of(const struct drawing *drawing, enum chart_colour colour) {
  return colour == CHART_GREEN && drawing->palette == PALETTE_WITHOUT_GREEN ? PURPLE
                                                                            : colours[colour];
}

static double width_of(const char *text) {
  size_t count = utf8_length(text);
  return (double)((count < NAME_CHARACTERS_MAX ? count : NAME_CHARACTERS_MAX) * CHARACTER + GAP);
}

static size_t find_row(const struct drawing *drawing, const char *name) {
  size_t row = 0;
  while (row < drawing->row_count && strcmp(drawing->rows[row].name, name) != 0)
    row++;
  return row;
}

static void collect(struct drawing *drawing, const struct chart_mark *mark) {
  size_t index = find_row(drawing, mark->row), series = 0;
  struct row *row = &drawing->rows[index];
  if (index == drawing->row_count)
    drawing->rows[drawing->row_count++] = (struct row){.name = mark->row, .label = ""};
  row->end = fmax(row->end, mark->to);
  if (mark->type == CHART_LABEL)
    row->label = mark->text;
  while (series < drawing->series_count && strcmp(drawing->series[series].name, mark->text) != 0)
    series++;
  if (mark->type == CHART_BAR && series == drawing->series_count && series < SERIES_MAX)
    drawing->series[drawing->series_count++] = (struct chart_series){mark->text, mark->colour};
}

/* The smallest step of 1, 2 or 5 times a power of ten with which few ticks reach `end`. */
static double tick_step(double end, bool whole) {
  static const double factors[] = {2, 2.5, 2};
  double step = whole ? 1 : 0.01;
  for (size_t i = 0; step * TICKS_MAX < end; i++)
    step *= factors[i % 3];
  return step;
}

static void lay_out(struct drawing *drawing) {
  double end = 0;
  for (size_t i = 0; i < drawing->row_count; i++) {
    end = fmax(end, drawing->rows[i].end);
    drawing->left = fmax(drawing->left, width_of(drawing->rows[i].name) + GAP);
  }
  end = end > 0 ? end : 1;
  drawing->step = tick_step(end, strcmp(drawing->head.axis, "VMs") == 0);
  drawing->ticks = (unsigned)ceil(end / drawing->step);
  drawing->scale = (WIDTH - drawing->left - 3 * GAP) / (drawing->ticks * drawing->step);
  for (const struct row *row = drawing->rows; row < drawing->rows + drawing->row_count; row++)
    if (row->end > 0) /* its label must fit to the right of it */
      drawing->scale =
          fmin(drawing->scale, (WIDTH - drawing->left - width_of(row->label)) / row->end);
  drawing->top = drawing->series_count > 1 ? LEGEND : 4;
  drawing->row_height = drawing->row_count > 24 ? 14 : drawing->row_count > 8 ? 18 : 24;
}

static double x_of(const struct drawing *drawing, double value) {
  return drawing->left + value * drawing->scale;
}

static double y_of(const struct drawing *drawing, size_t row) {
  return drawing->top + (double)row * drawing->row_height;
}

/* `y` is the middle of the line.  A long text is shortened. */
static void draw_text(struct text *svg, double x, double y, const char *anchor, const char *text) {
  struct text shown = {0};
  if (utf8_length(text) <= NAME_CHARACTERS_MAX) {
    text_add(&shown, text);
  } else {
    text_add_n(&shown, text, (size_t)(utf8_skip(text, NAME_CHARACTERS_MAX - 1) - text));
    text_add(&shown, "\xE2\x80\xA6");
  }
  text_format(svg, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">", x, y + 4, anchor);
  quoted_xml(svg, text_get(&shown));
  text_add(svg, "</text>");
  svg->failed = svg->failed || shown.failed;
  text_free(&shown);
}

static void draw_frame(const struct drawing *drawing, struct text *svg) {
  double bottom = y_of(drawing, drawing->row_count), x = drawing->left;
  for (size_t i = 0; drawing->series_count > 1 && i < drawing->series_count; i++) {
    text_format(svg, "<rect x=\"%.1f\" y=\"5\" width=\"10\" height=\"10\" fill=\"%s\"/>", x,
                colour_of(drawing, drawing->series[i].colour));
    draw_text(svg, x + 14, 10, "start", drawing->series[i].name);
    x += 14 + width_of(drawing->series[i].name);
  }
  for (unsigned i = 0; i <= drawing->ticks; i++) {
    x = x_of(drawing, i * drawing->step);
    text_format(svg,
                "<path d=\"M%.1f %.1fV%.1f\" stroke=\"#E3E7EC\"/>"
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"middle\">%.10g</text>",
                x, drawing->top, bottom + 4, x, bottom + 17, i * drawing->step);
  }
  draw_text(svg, (drawing->left + x) / 2, bottom + AXIS - 10, "middle", drawing->head.axis);
  for (size_t i = 0; i < drawing->row_count; i++) {
    const struct row *row = &drawing->rows[i];
    double middle = y_of(drawing, i) + drawing->row_height / 2;
    draw_text(svg, drawing->left - GAP, middle, "end", row->name);
    if (row->label[0] != '\0')
      draw_text(svg, x_of(drawing, row->end) + 5, middle, "start", row->label);
  }
}

static void draw_mark(const struct drawing *drawing, const struct chart_mark *mark,
                      struct text *svg) {
  double y = y_of(drawing, find_row(drawing, mark->row)), height = drawing->row_height;
  if (mark->type == CHART_BAR && mark->to > mark->from)
    text_format(svg, "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>",
                x_of(drawing, mark->from), y + height / 8, (mark->to - mark->from) * drawing->scale,
                height * 3 / 4, colour_of(drawing, mark->colour));
  else if (mark->type == CHART_RANGE)
    text_format(svg, "<path d=\"M%.1f %.1fH%.1f\" stroke=\"#000\" stroke-width=\"2\"/>",
                x_of(drawing, mark->from), y + height / 2, x_of(drawing, mark->to));
}

/* `at` is the offset of the first mark. */
static void draw(const struct drawing *drawing, const struct text *charts, size_t at,
                 struct text *html) {
  struct chart_mark mark;
  double height = y_of(drawing, drawing->row_count) + AXIS;
  text_add(html, "<figure><figcaption>");
  report_element(html, "b", drawing->head.row);
  text_add(html, " ");
  report_element(html, "span", drawing->head.text);
  text_format(
      html,
      "</figcaption>\n<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%.0f\" "
      "viewBox=\"0 0 %d %.0f\" font-family=\"Segoe UI, Open Sans, Helvetica, Arial, sans-serif\" "
      "font-size=\"12\" fill=\"#18202B\" role=\"img\">",
      WIDTH, height, WIDTH, height);
  report_element(html, "title", drawing->head.row);
  text_add(html, "<rect width=\"100%\" height=\"100%\" fill=\"#FFF\"/>");
  draw_frame(drawing, html);
  while (chart_read(charts, &at, &mark) && mark.type != CHART_END)
    draw_mark(drawing, &mark, html);
  text_add(html, "</svg>\n</figure>\n");
}

bool report_chart_write(const struct text *charts, size_t *at, enum chart_palette palette,
                        struct text *html) {
  struct chart_mark mark;
  size_t count = 0;
  if (!chart_read(charts, at, &mark))
    return false;
  struct drawing drawing = {.palette = palette, .head = mark};
  size_t first = *at;
  while (chart_read(charts, at, &mark) && mark.type != CHART_END)
    count++;
  drawing.rows = calloc(count + 1, sizeof *drawing.rows);
  if (drawing.rows == NULL) {
    html->failed = true;
    return false;
  }
  for (size_t next = first; chart_read(charts, &next, &mark) && mark.type != CHART_END;)
    collect(&drawing, &mark);
  lay_out(&drawing);
  draw(&drawing, charts, first, html);
  free(drawing.rows);
  return true;
}
