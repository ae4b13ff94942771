#include "sim/planning/calibrate/migration_events.h"
#include "sim/planning/calibrate/event_text.h"
#include "sim/planning/calibrate/measured_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const double PAGE = 4096;

/* A start that is more seconds before the next event belongs to a migration that failed. */
static const double LONGEST_MIGRATION = 6 * 3600;

enum migration_event_kind migration_event_kind(double id) {
  static const struct {
    double id;
    enum migration_event_kind kind;
  } kinds[] = {{20413, MIGRATION_EVENT_START},    {22508, MIGRATION_EVENT_BROWNOUT},
               {22509, MIGRATION_EVENT_BLACKOUT}, {22507, MIGRATION_EVENT_SUMMARY},
               {20415, MIGRATION_EVENT_END},      {20417, MIGRATION_EVENT_END}};
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (id == kinds[i].id)
      return kinds[i].kind;
  return MIGRATION_EVENT_OTHER;
}

static bool is_complete(const struct migration_event *event) {
  return measured_is_name(event->machine) &&
         (event->seconds >= 0 || event->kind == MIGRATION_EVENT_START);
}

bool migration_event_from_fields(struct migration_event *event, const char *first,
                                 const char *third) {
  bool is_end = event->kind == MIGRATION_EVENT_END;
  (void)snprintf(event->machine, sizeof event->machine, "%s", measured_is_name(first) ? first : "");
  event->seconds = is_end ? event_text_decimal(third) : UNKNOWN;
  event->count = UNKNOWN;
  return is_complete(event);
}

bool migration_event_from_message(struct migration_event *event, const char *message) {
  struct event_text text = event_text_read(message);
  memcpy(event->machine, text.machine, sizeof event->machine);
  event->seconds = text.seconds;
  event->count = text.count;
  if (event->kind == MIGRATION_EVENT_END && text.seconds < 0) /* its only number is in seconds */
    event->seconds = text.lone;
  return is_complete(event);
}

static int by_machine_and_time(const void *left, const void *right) {
  const struct migration_event *a = left, *b = right;
  int names = strcmp(a->machine, b->machine);
  if (names != 0)
    return names;
  if (a->at != b->at)
    return a->at < b->at ? -1 : 1;
  /* A migration takes longer than a second, so a start in the same second is that of the next. */
  if ((a->kind == MIGRATION_EVENT_START) != (b->kind == MIGRATION_EVENT_START))
    return a->kind == MIGRATION_EVENT_START ? 1 : -1;
  return a->line < b->line ? -1 : a->line > b->line;
}

static void take_in(struct measurement *one, const struct migration_event *event) {
  one->ended_at = event->at;
  if (event->kind == MIGRATION_EVENT_SUMMARY) {
    one->total = event->seconds;
  } else if (event->kind == MIGRATION_EVENT_BROWNOUT) {
    one->copy = event->seconds;
    one->passes = event->count > 0 && event->count < 1e6 ? (unsigned)event->count : 0;
  } else if (event->kind == MIGRATION_EVENT_BLACKOUT) {
    one->blackout = event->seconds;
    one->rest = event->count < 0 ? UNKNOWN : event->count * PAGE;
  } else if (event->kind == MIGRATION_EVENT_END && one->blackout < 0) {
    one->blackout = event->seconds;
  }
}

/* The events of a VM follow each other.  A start, or a kind that comes again, belongs to the next
 * migration. */
static size_t length_of_migration(const struct migration_event *events, size_t count) {
  bool seen[MIGRATION_EVENT_OTHER] = {[MIGRATION_EVENT_START] = true};
  size_t length = 1;
  seen[events[0].kind] = true;
  while (length < count && !seen[events[length].kind] &&
         strcmp(events[length].machine, events[0].machine) == 0 &&
         events[length].at - events[0].at < LONGEST_MIGRATION)
    seen[events[length++].kind] = true;
  return length;
}

bool migration_events_measure(struct migration_event *events, size_t count, const char *path,
                              struct measurements *measurements) {
  qsort(events, count, sizeof *events, by_machine_and_time);
  for (size_t i = 0, length = 0; i < count; i += length) {
    const struct migration_event *first = &events[i];
    bool has_start = first->kind == MIGRATION_EVENT_START;
    length = length_of_migration(first, count - i);
    if (has_start && length == 1) {
      text_format(&measurements->notes,
                  "%s:%zu: %s: this migration has no event of its end, so it failed or a node's "
                  "log is missing; skipped\n",
                  path, first->line, first->machine);
      continue;
    }
    struct measurement *one = measurements_add(measurements, path, first->line, first->machine);
    if (one == NULL)
      return false;
    (void)snprintf(one->host, sizeof one->host, "%s", first->host);
    for (size_t k = 0; k < length; k++)
      take_in(one, &first[k]);
    if (has_start && one->total < 0)
      one->total = one->ended_at - first->at;
  }
  return true;
}
