#ifndef SIM_TRAINING_DASHBOARD_EVENT_LIST_H
#define SIM_TRAINING_DASHBOARD_EVENT_LIST_H
/* The most recent events, with the names and causes that they had when they happened. */
#include "model/reports/event_log.h"
#include "sim/text/text.h"

enum { EVENT_LIST_MAX = 4096 };

struct shown_event {
  uint64_t time;
  uint64_t steps;  /* of the world, including the one that caused it */
  uint32_t number; /* Windows' event ID; 0 for an action that has none in the simulator */
  const struct logged *entry; /* NULL for such an action, and in the list */
  enum log_level level;
  uint64_t nodes; /* those that logged it; not empty */
  const char *text;
  const char *object_kind, *object_name; /* a constant, and a name; the kind may be NULL */
  const char *cause, *rule;              /* a text that may be empty, and a constant or NULL */
};

/* Initialize it with {0}. */
struct event_list {
  struct shown_event *events[EVENT_LIST_MAX]; /* a ring */
  uint64_t begin, end;
  bool failed; /* memory ran out */
  /* Optional.  It gets the events, and the list stays empty. */
  void (*on_event)(void *context, const struct shown_event *event);
  void *context;
};

void event_list_free(struct event_list *list);

/* Adds a copy.  A full list drops its oldest event. */
void event_list_add(struct event_list *list, const struct shown_event *event);

/* Drops what happened after this many steps. */
void event_list_go_back(struct event_list *list, uint64_t steps);

/* Writes the events from number `from` on as elements of an array. */
void event_list_put(const struct event_list *list, const struct cluster *cluster, uint64_t from,
                    bool hides_causes, struct text *json);

#endif
