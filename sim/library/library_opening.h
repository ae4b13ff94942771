#ifndef SIM_LIBRARY_LIBRARY_OPENING_H
#define SIM_LIBRARY_LIBRARY_OPENING_H
/* The cluster of a process: what a database holds, what a scenario makes, or else a small lab
 * (docs/clusapi.md). */
#include "sim/text/text.h"
#include <stdbool.h>
#include <stdint.h>

struct session;
struct watched_lab;
struct world;

struct library_opened {
  struct session *session;
  struct world *world;     /* the session's */
  const char *database;    /* NULL: it is in memory */
  struct watched_lab *lab; /* NULL: the cluster is no exercise */
  bool later; /* there is none yet, and the next call tries again: it is about the database */
};

/* Files; NULL: none. */
struct library_choice {
  const char *scenario, *database;
  bool lab; /* the scenario is one: it runs up to its task */
};

/* What WSFCSIM_SCENARIO and WSFCSIM_DB name. */
struct library_choice library_choice_of_environment(void);

/* 0; or why there is no cluster, with library_say() of it. */
uint32_t library_open(const struct library_choice *choice, struct library_opened *opened);

/* The same for the cluster that the text of a scenario makes, in memory. */
uint32_t library_open_text(const char *scenario, struct library_opened *opened);

/* There is no cluster then. */
void library_close(struct library_opened *opened);

/* A line on stderr, unless it was the last one: a program may try again and again. */
void library_say(const char *sentence);

/* Prints a warning on stderr, once per process, unless the library was told to be silent. */
void library_warn_of_mixed_handles(const char *function);

/* From now on what is said is kept for library_said() instead. */
void library_say_nothing(void);

/* Moves the sentences so far, a line each, behind a text; returns the last one there ever was. */
const char *library_said(struct text *sentences);

#endif
