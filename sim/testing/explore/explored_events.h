#ifndef SIM_TESTING_EXPLORE_EXPLORED_EVENTS_H
#define SIM_TESTING_EXPLORE_EXPLORED_EVENTS_H
/* Lists the events to explore: those of explored_event.def for each object of the cluster, and the
 * timers of explored_timer.def. */
#include "model/state/effects.h"
#include "sim/text/text.h"

/* A set of event classes, with one bit per HAPPENING row. */
typedef uint32_t happenings;

/* The default classes, except those for which the cluster has no object. */
happenings happenings_usual(const struct cluster *cluster);
happenings happenings_all(void);

/* Parses a list such as "host,witness". Returns false and sets `error` if a class is unknown or has
 * no object. */
bool happenings_read(const char *words, const struct cluster *cluster, happenings *which,
                     char *error, size_t room);

/* Whether the classes include live migrations, but the cluster's level refuses that event. */
bool happenings_lack_migrations(happenings which, const struct cluster *cluster);
void happenings_write(happenings which, struct text *text);

struct explored_events {
  struct event *events;
  uint16_t *rows; /* each event's row in the two tables */
  uint32_t count;
};

/* False if out of memory. */
bool explored_events_list(const struct cluster *cluster, happenings which,
                          struct explored_events *events);
void explored_events_free(struct explored_events *events);

/* Whether the event is enabled in this state. */
bool explored_events_offer(const struct explored_events *events, const struct cluster *cluster,
                           uint32_t event);

/* A timer runs out by itself; any other event has a command of the scenario language. */
bool explored_event_is_timer(const struct explored_events *events, uint32_t event);

/* Writes the event's command or, for a timer, the names of the event and its object. */
void explored_event_write(const struct explored_events *events, const struct cluster *cluster,
                          uint32_t event, struct text *text);

/* Parses such descriptions, separated by "; ". Returns false and sets `error` for an unknown event.
 * The caller frees *path. */
bool explored_events_read_path(const struct explored_events *events, const struct cluster *cluster,
                               const char *texts, uint32_t **path, uint32_t *path_length,
                               char *error, size_t room);

#endif
