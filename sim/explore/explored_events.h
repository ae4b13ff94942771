#ifndef SIM_EXPLORE_EXPLORED_EVENTS_H
#define SIM_EXPLORE_EXPLORED_EVENTS_H
/* The events of an exploration: those that explored_event.def has words for, of every object of the
 * cluster, and the timers of explored_timer.def. */
#include "model/state/effects.h"
#include "sim/text/text.h"

/* What is to happen: a bit per word, in the order of the table. */
typedef uint32_t happenings;

/* The words that count where nobody names any, without those the cluster has no object for. */
happenings happenings_usual(const struct cluster *cluster);
happenings happenings_all(void);

/* Reads "host,witness".  False with a sentence where a word is none, or has no object. */
bool happenings_read(const char *words, const struct cluster *cluster, happenings *which,
                     char *error, size_t room);
void happenings_write(happenings which, struct text *text);

struct explored_events {
  struct event *events;
  uint16_t *rows; /* of the two tables, for each of them */
  uint32_t count, room;
};

/* False when memory is short. */
bool explored_events_list(const struct cluster *cluster, happenings which,
                          struct explored_events *events);
void explored_events_free(struct explored_events *events);

/* For struct state_walk: whether the event can happen here.  `context` is the list. */
bool explored_events_offer(const struct explored_events *events, const struct cluster *cluster,
                           uint32_t event);

/* A timer runs out by itself; any other event has a command of the scenario language. */
bool explored_event_is_timer(const struct explored_events *events, uint32_t event);

/* That command, or the name of the timer's event and its object. */
void explored_event_write(const struct explored_events *events, const struct cluster *cluster,
                          uint32_t event, struct text *text);

/* Reads such texts with "; " between them.  False with a sentence where one is no event of the
 * list; *path is for free(). */
bool explored_events_read_path(const struct explored_events *events, const struct cluster *cluster,
                               const char *texts, uint32_t **path, uint32_t *path_length,
                               char *error, size_t room);

#endif
