#include "sim/whatif/chart.h"
#include "sim/text/json_writer.h"

void chart_begin(struct text *charts, const char *title, const char *note, const char *axis) {
  json_begin_object(charts, NULL);
  json_put_string(charts, "title", title);
  json_put_string(charts, "note", note);
  json_put_string(charts, "axis", axis);
  json_begin_array(charts, "marks");
}

void chart_end(struct text *charts) {
  json_end_array(charts);
  json_end_object(charts);
}

static void begin_mark(struct text *charts, const char *type, const char *row, double from,
                       double to) {
  json_begin_object(charts, NULL);
  json_put_string(charts, "type", type);
  json_put_string(charts, "row", row);
  text_format(charts, ",\"from\":%.7g,\"to\":%.7g", from, to);
}

void chart_bar(struct text *charts, const char *row, struct chart_series series, double from,
               double to) {
  static const char *const colours[] = {"blue", "light", "red", "grey", "green", "orange"};
  begin_mark(charts, "bar", row, from, to);
  json_put_string(charts, "text", series.name);
  json_put_string(charts, "colour", colours[series.colour]);
  json_end_object(charts);
}

void chart_range(struct text *charts, const char *row, double from, double to) {
  begin_mark(charts, "range", row, from, to);
  json_end_object(charts);
}

void chart_label(struct text *charts, const char *row, const char *text) {
  begin_mark(charts, "label", row, 0, 0);
  json_put_string(charts, "text", text);
  json_end_object(charts);
}

double chart_gib(unsigned long long bytes) {
  return (double)bytes / 1073741824.0;
}
