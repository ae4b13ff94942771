#ifndef TESTS_DASHBOARD_WATCHED_SCENARIO_H
#define TESTS_DASHBOARD_WATCHED_SCENARIO_H
/* A scenario with a dashboard, read as the page reads it.  Failures of the machinery abort. */
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/language/scenario_state.h"
#include "sim/training/dashboard/dashboard.h"
#include <jansson.h>

struct watched {
  struct scenario_options options;
  struct scenario_host host;
  struct scenario *scenario;
  struct dashboard *dashboard;
  struct dashboard_query query; /* its cursor follows the snapshots */
  json_t *events, *marks;       /* all that the snapshots have brought */
  uint64_t requests;            /* a digest of the events that were applied from outside */
  struct text played;           /* the lines of watched_play() */
  /* Optional.  Called after each instant while a line waits. */
  void (*on_instant)(struct watched *watched);
};

/* `limits` may be NULL. */
void watched_open(struct watched *watched, const struct cluster_limits *limits);
void watched_close(struct watched *watched);

/* Makes the world of `to` a copy of that of `from`. */
void watched_copy(struct watched *to, const struct watched *from);

/* Returns false for an invalid line. */
bool watched_run(struct watched *watched, const char *line);

/* Runs lines that are separated by line ends.  Each must be valid and must not be refused. */
void watched_play(struct watched *watched, const char *lines);

/* Returns the next snapshot, for json_decref().  `kind` and `name` may be NULL. */
json_t *watched_read(struct watched *watched, const char *kind, const char *name);

/* A string member, or one of a member; "" if there is none. */
const char *text_at(const json_t *object, const char *key);
const char *text_in(const json_t *object, const char *member, const char *key);
json_int_t number_at(const json_t *object, const char *key);

/* The last element of an array whose `key` is `value`, or NULL. */
json_t *last_with(const json_t *array, const char *key, const char *value);

/* Returns a form of an object, for json_decref(), or NULL if the object has no menu entry or
 * property with this label.  `values` are the user's: lines of KEY=VALUE.  A value that begins with
 * @ stands for the option whose label begins with the rest. */
json_t *watched_form(struct watched *watched, const char *kind, const char *name, const char *label,
                     const char *values);

/* Runs the commands of such a form, which must be ready and must succeed. */
void watched_fill_in(struct watched *watched, const char *kind, const char *name, const char *label,
                     const char *values);

/* Only the menu entries that restart or shut down a host may wait. */
bool watched_line_may_wait(const char *line);

/* The actions and edit lines of all objects, as objects with `menu`, `label`, `line`, and the
 * `kind` and `name` of their object.  An edit has the menu "edit". */
json_t *watched_commands(struct watched *watched);

#endif
