#include "sim/testing/story/vm_chart.h"
#include "sim/text/amount_text.h"
#include "sim/text/terminal_safety.h"
#include <inttypes.h>
#include <string.h>

enum {
  CHART_ROWS_MAX = 20,
  CHART_NAME_MAX = 22,
  CHART_ENDING_MAX = 24,
  CHART_BAR_MAX = 64,
  CHART_DOWNTIME_COLUMNS = 8,
  CHART_GAPS = 3 * 2,
};

/* Where several states share a character, the one that comes last in enum mark_state is drawn. */
static const struct {
  char symbol;
  const char *meaning;
} chart_symbols[MARK_REMOVED] = {
    [MARK_UP] = {'-', "running"},          [MARK_SETTING_UP] = {'s', "set-up"},
    [MARK_COPYING] = {'=', "memory copy"}, [MARK_PAUSED] = {'p', "paused"},
    [MARK_BLACKOUT] = {'#', "blackout"},   [MARK_DOWN] = {'X', "down"}};

struct chart_row {
  const struct vm_track *track;
  uint64_t downtime;
};

struct vm_chart {
  struct chart_row rows[CHART_ROWS_MAX];
  size_t count;
  size_t others, others_changed; /* the tracks that have no row */
  char (*nodes)[NAME_BYTES_MAX];
  uint64_t from, to, end;
  size_t name_width, bar_width;
  bool is_drawn[MARK_REMOVED];
};

/* --- which rows, and which time --- */

static bool has_lasted(const struct vm_track *track, uint64_t end) {
  return track->span_count > 0 && track->spans[0].time < end;
}

static bool has_changed(const struct vm_track *track) {
  return track->span_count > 1 || track->spans[0].state != MARK_UP;
}

static bool matters_more(struct chart_row a, struct chart_row b) {
  return a.downtime != b.downtime ? a.downtime > b.downtime
                                  : a.track->span_count > b.track->span_count;
}

/* The rows stay in the order in which the VMs were created. */
static void offer_row(struct vm_chart *chart, struct chart_row row) {
  if (chart->count == CHART_ROWS_MAX) {
    size_t least = 0;
    for (size_t i = 1; i < chart->count; i++)
      least = matters_more(chart->rows[i], chart->rows[least]) ? least : i;
    if (!matters_more(row, chart->rows[least]))
      return;
    chart->count--;
    memmove(&chart->rows[least], &chart->rows[least + 1], (chart->count - least) * sizeof row);
  }
  chart->rows[chart->count++] = row;
}

static void choose_rows(struct vm_chart *chart, const struct vm_tracks *tracks) {
  size_t lasting = 0, changed = 0;
  for (size_t i = 0; i < tracks->count; i++)
    lasting += has_lasted(tracks->all[i], chart->end);
  for (size_t i = 0; i < tracks->count; i++) {
    const struct vm_track *track = tracks->all[i];
    if (!has_lasted(track, chart->end))
      continue;
    changed += has_changed(track);
    if (lasting <= CHART_ROWS_MAX || has_changed(track))
      offer_row(chart, (struct chart_row){track, vm_track_downtime(track, 0, chart->end)});
  }
  chart->others = lasting - chart->count;
  chart->others_changed = changed > chart->count ? changed - chart->count : 0;
}

/* A migration of seconds would vanish on an axis of hours, so quiet time before the first change
 * and after the last one is mostly left out. */
static void choose_time(struct vm_chart *chart) {
  uint64_t start = chart->end, first = chart->end, last = 0;
  for (size_t i = 0; i < chart->count; i++) {
    const struct vm_track *track = chart->rows[i].track;
    const struct track_span *final = &track->spans[track->span_count - 1];
    start = track->spans[0].time < start ? track->spans[0].time : start;
    if (!has_changed(track))
      continue;
    uint64_t begins = track->spans[track->spans[0].state == MARK_UP ? 1 : 0].time;
    uint64_t ends =
        final->state == MARK_UP || final->state == MARK_REMOVED ? final->time : chart->end;
    first = begins < first ? begins : first;
    last = ends > last ? ends : last;
  }
  uint64_t margin = first < last ? (last - first) / 10 : chart->end;
  chart->from = first - start > margin ? first - margin : start;
  chart->to = chart->end - last > margin ? last + margin : chart->end;
}

/* --- drawing --- */

static size_t column_of_time(const struct vm_chart *chart, uint64_t time) {
  /* A double is exact enough for a column, and cannot overflow in ten thousand years. */
  return (size_t)((double)(time - chart->from) * (double)chart->bar_width /
                  (double)(chart->to - chart->from));
}

static void add_bar(struct text *out, struct vm_chart *chart, const struct vm_track *track) {
  uint8_t cells[CHART_BAR_MAX] = {0}; /* 1 + the state */
  for (size_t i = 0; i < track->span_count; i++) {
    struct track_span span = track->spans[i];
    uint64_t ends = i + 1 < track->span_count ? track->spans[i + 1].time : chart->end;
    if (span.state == MARK_REMOVED || ends <= chart->from || span.time > chart->to)
      continue;
    size_t first = span.time > chart->from ? column_of_time(chart, span.time) : 0;
    size_t after = ends < chart->to ? column_of_time(chart, ends) : chart->bar_width;
    first = first < chart->bar_width ? first : chart->bar_width - 1;
    for (size_t at = first; at == first || at < after; at++) /* even a short span is drawn */
      cells[at] = cells[at] > span.state ? cells[at] : (uint8_t)(span.state + 1);
  }
  for (size_t at = 0; at < chart->bar_width; at++) {
    text_add_n(out, cells[at] == 0 ? " " : &chart_symbols[cells[at] - 1].symbol, 1);
    if (cells[at] != 0)
      chart->is_drawn[cells[at] - 1] = true;
  }
}

/* A round time that leaves room for a label. */
static uint64_t tick_distance(const struct vm_chart *chart) {
  static const uint64_t seconds[] = {1,   2,   5,    10,   15,   30,    60,    120,
                                     300, 600, 1200, 1800, 3600, 10800, 21600, 43200};
  uint64_t least = (chart->to - chart->from) / chart->bar_width * 12;
  for (size_t i = 0; i < sizeof seconds / sizeof seconds[0]; i++)
    if (seconds[i] * 1000000 >= least)
      return seconds[i] * 1000000;
  return (least / STORY_DAY + 1) * STORY_DAY;
}

static void add_tick_label(struct text *label, uint64_t time, bool with_day, uint64_t distance) {
  text_clear(label);
  text_add(label, "|");
  if (with_day)
    text_format(label, "day %" PRIu64 "%s", time / STORY_DAY + 1, distance < STORY_DAY ? " " : "");
  if (distance < STORY_DAY)
    story_add_clock(label, time, distance == 0);
}

static void add_axis(struct text *out, const struct vm_chart *chart) {
  uint64_t distance = tick_distance(chart), day = 0;
  struct text label = {0};
  size_t used = 0;
  for (uint64_t time = (chart->from + distance - 1) / distance * distance; time < chart->to;
       time += distance) {
    size_t at = column_of_time(chart, time);
    add_tick_label(&label, time, time / STORY_DAY != day || distance >= STORY_DAY, distance);
    if ((used > 0 && at <= used) || at + label.used > chart->bar_width)
      continue;
    text_pad(out, ' ', at - used);
    text_add(out, text_get(&label));
    used = at + label.used;
    day = time / STORY_DAY;
  }
  if (used == 0) { /* the chart covers less than a second */
    add_tick_label(&label, chart->from, chart->from >= STORY_DAY, 0);
    text_add(out, text_get(&label));
    used = label.used;
  }
  text_pad(out, ' ', chart->bar_width - used);
  out->failed |= label.failed;
  text_free(&label);
}

static void write_ending(struct text *ending, const struct vm_chart *chart,
                         const struct vm_track *track) {
  text_clear(ending);
  text_add(ending, track->now.state == MARK_REMOVED ? "Removed" : track->now.text);
  if (track->now.state != MARK_REMOVED && track->now.node != CLUSTER_NONE)
    text_format(ending, " on %s", chart->nodes[track->now.node]);
}

static size_t widen(size_t width, const char *text, size_t most) {
  size_t own = story_width(text) < most ? story_width(text) : most;
  return own > width ? own : width;
}

static void add_table(struct text *out, struct vm_chart *chart) {
  static const char ending_title[] = "At the end";
  struct text ending = {0};
  const char *title = "VM";
  size_t ending_width = strlen(ending_title);
  for (size_t i = 0; i < chart->count; i++) {
    const struct vm_track *track = chart->rows[i].track;
    title = track->vm == CLUSTER_NONE ? "Role" : title;
    write_ending(&ending, chart, track);
    ending_width = widen(ending_width, text_get(&ending), CHART_ENDING_MAX);
    chart->name_width = widen(chart->name_width, track->name, CHART_NAME_MAX);
  }
  chart->name_width = widen(chart->name_width, title, CHART_NAME_MAX);
  size_t left =
      STORY_COLUMNS - chart->name_width - CHART_DOWNTIME_COLUMNS - ending_width - CHART_GAPS;
  chart->bar_width = left < CHART_BAR_MAX ? left : CHART_BAR_MAX;
  story_add_cell(out, title, chart->name_width + 2);
  add_axis(out, chart);
  text_format(out, "  %*s  %s\n", CHART_DOWNTIME_COLUMNS, "Downtime", ending_title);
  for (size_t i = 0; i < chart->count; i++) {
    struct chart_row row = chart->rows[i];
    story_add_cell(out, row.track->name, chart->name_width);
    text_add(out, "  ");
    add_bar(out, chart, row.track);
    text_add(out, "  ");
    text_format(out, "%*s  ", CHART_DOWNTIME_COLUMNS,
                row.downtime == 0 ? "none" : amount_of_time(row.downtime).text);
    write_ending(&ending, chart, row.track);
    story_add_cell(out, text_get(&ending), ending_width);
    text_add(out, "\n");
  }
  out->failed |= ending.failed;
  text_free(&ending);
}

static void add_legend(struct text *out, const struct vm_chart *chart, bool copies_disks) {
  text_add(out, "Key: ");
  for (int state = 0; state < MARK_REMOVED; state++)
    if (chart->is_drawn[state])
      text_format(out, "%c %s%s   ", chart_symbols[state].symbol,
                  state == MARK_COPYING && copies_disks ? "disk or " : "",
                  chart_symbols[state].meaning);
  text_add(out, "\n");
}

void vm_chart_print(struct story_lines *lines, const struct vm_tracks *tracks,
                    char nodes[][NAME_BYTES_MAX], uint64_t end) {
  struct vm_chart chart = {.nodes = nodes, .end = end};
  struct text out = {0};
  choose_rows(&chart, tracks);
  if (chart.count > 0) {
    choose_time(&chart);
    add_table(&out, &chart);
    add_legend(&out, &chart, tracks->copies_disks);
    text_trim_lines(&out);
    terminal_write_safely(stdout, text_get(&out));
    lines->failed |= out.failed;
    text_clear(&out);
  }
  if (chart.others_changed > 0)
    text_format(&out,
                "The chart shows the %d with the most downtime, of %zu VMs and roles that "
                "moved or stopped. ",
                CHART_ROWS_MAX, chart.others_changed + chart.count);
  if (chart.others > chart.others_changed)
    text_format(&out, "VMs and roles that ran without a change: %zu.",
                chart.others - chart.others_changed);
  text_trim_lines(&out);
  story_paragraph(lines, &out);
}
