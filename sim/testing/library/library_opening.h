#ifndef SIM_TESTING_LIBRARY_LIBRARY_OPENING_H
#define SIM_TESTING_LIBRARY_LIBRARY_OPENING_H
/* Opens the library's cluster from a database, a scenario or the built-in default
 * (docs/testing/clusapi.md). */
#include "sim/text/text.h"
#include <stdbool.h>
#include <stdint.h>

struct session;
struct watched_lab;
struct world;

struct library_opened {
  struct session *session;
  struct world *world;      /* the session's */
  const char *database;     /* NULL: it is in memory */
  struct watched_lab *lab;  /* NULL unless a lab is running */
  struct text failed_lines; /* of the set-up; they are recorded after the next call, unlocked */
  bool later;               /* the database could not be used; the next call retries */
};

/* The files to open. Either may be NULL. */
struct library_choice {
  const char *scenario, *database;
  bool lab; /* the scenario is a lab: run it up to its task */
};

/* What WSFCSIM_SCENARIO and WSFCSIM_DB name. */
struct library_choice library_choice_of_environment(void);

/* Copies the texts too.  Returns false if memory runs out. */
bool library_choice_copy(const struct library_choice *choice, struct library_choice *own);
void library_choice_free(struct library_choice *choice);

/* Returns 0, or a Win32 error after reporting the cause with library_say(). */
uint32_t library_open(const struct library_choice *choice, struct library_opened *opened);

/* The same for the cluster that the text of a scenario makes, in memory. */
uint32_t library_open_text(const char *scenario, struct library_opened *opened);

/* Closes the cluster and resets `opened`, except for `later`. */
void library_close(struct library_opened *opened);

/* Prints a message on stderr, unless it repeats the previous one: programs may retry in a loop. */
void library_say(const char *sentence);

/* Prints a warning on stderr, once per process, unless the library was told to be silent. */
void library_warn_of_mixed_handles(const char *function);

/* Collects further messages for library_said() instead of printing them. */
void library_say_nothing(void);

/* Appends the collected messages to `sentences`, one per line, and clears them. Returns the most
 * recent message. */
const char *library_said(struct text *sentences);

#endif
