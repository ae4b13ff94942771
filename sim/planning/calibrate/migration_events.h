#ifndef SIM_PLANNING_CALIBRATE_MIGRATION_EVENTS_H
#define SIM_PLANNING_CALIBRATE_MIGRATION_EVENTS_H
/* Turns Hyper-V's events into measured migrations, whatever file they come from.
 *
 * VMMS logs 20413 at the start of a live migration, and 20415 or 20417 with the blackout at its
 * end.  Some versions also have Worker events: 22508 with the brownout, 22509 with the blackout
 * and its dirty pages, and 22507 with the total time. */
#include "sim/planning/calibrate/measurement.h"

/* A migration has at most one event of each kind. */
enum migration_event_kind {
  MIGRATION_EVENT_START,
  MIGRATION_EVENT_BROWNOUT,
  MIGRATION_EVENT_BLACKOUT,
  MIGRATION_EVENT_SUMMARY,
  MIGRATION_EVENT_END,
  MIGRATION_EVENT_OTHER
};

struct migration_event {
  enum migration_event_kind kind;
  size_t line;
  double at; /* seconds since 1970 */
  const char *host;
  char machine[MEASURED_NAME_ROOM];
  double seconds, count; /* UNKNOWN if absent */
};

enum migration_event_kind migration_event_kind(double id);

/* Takes the VM and the blackout from the first and third field of a VMMS event.  Returns false if
 * they are missing, and for Worker events, whose fields are not documented. */
bool migration_event_from_fields(struct migration_event *event, const char *first,
                                 const char *third);

/* The same from the message, for all events. */
bool migration_event_from_message(struct migration_event *event, const char *message);

/* Sorts the events and adds their migrations.  Returns false if memory runs out. */
bool migration_events_measure(struct migration_event *events, size_t count, const char *path,
                              struct measurements *measurements);

#endif
