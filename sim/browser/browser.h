#ifndef SIM_BROWSER_BROWSER_H
#define SIM_BROWSER_BROWSER_H
/* The simulator behind the lab page's Connection (clients/web/source/connection.ts).  No call waits
 * for the wall clock: the caller lets time pass with browser_tick().  Like ClusAPI, it serves one
 * cluster at a time. */
#include "sim/training/dashboard/dashboard.h"

struct browser;

struct browser_source {
  bool is_lab;
  const char *name, *text;
  const char *work; /* from browser_work(), or NULL */
  /* Wall time in microseconds.  It only limits how long a tick computes, and may be NULL. */
  uint64_t (*wall_clock)(void);
};

/* Runs a lab up to its task, or a whole scenario.  Returns NULL and appends a sentence to `message`
 * on failure.  On success, there is a message only if another version saved the work. */
struct browser *browser_open(const struct browser_source *source, struct text *message);
void browser_close(struct browser *browser);

/* True after memory ran out.  Only browser_close() may be called then. */
bool browser_has_failed(const struct browser *browser);

const struct world *browser_world(const struct browser *browser);

/* Appends a Frame. */
void browser_frame(struct browser *browser, const struct dashboard_query *query, struct text *json);

/* --- commands --- */

/* Starts typed PowerShell.  Before its Answer, others with the result "running" may bring the
 * output so far. */
void browser_type(struct browser *browser, uint32_t ticket, const char *source);

/* Whether more lines must be typed before the text can run. */
bool browser_is_incomplete(const struct browser *browser, const char *source);

/* Starts a line of the scenario language.  Its Answer has the member "ticket", and comes now or
 * after later ticks. */
void browser_run(struct browser *browser, uint32_t ticket, const char *line);

/* The same for a further command of a dialog.  One undo takes them all back. */
void browser_run_next(struct browser *browser, uint32_t ticket, const char *line);

void browser_interrupt(struct browser *browser);
void browser_skip_wait(struct browser *browser);

/* Appends an array of the Answers since the last call. */
void browser_take_answers(struct browser *browser, struct text *json);

/* Appends a Completion whose "from" counts bytes. */
void browser_complete(struct browser *browser, const char *line, struct text *json);

/* --- the clock --- */

enum browser_mode { BROWSER_AUTO, BROWSER_RUNNING, BROWSER_PAUSED };

enum browser_pace {
  BROWSER_STANDS,
  BROWSER_FOLLOWS_CLOCK,
  BROWSER_HURRIES, /* the next tick should come at once */
};

/* The speed is limited to 1 to 1,000,000 percent of the wall clock. */
void browser_set_clock(struct browser *browser, enum browser_mode mode, uint64_t speed_percent);
enum browser_pace browser_pace(const struct browser *browser);

/* Tells that so many microseconds of wall time have passed. */
void browser_tick(struct browser *browser, uint64_t elapsed);
void browser_step(struct browser *browser);

/* --- what the trainee takes away --- */

/* These append the result, or return false and append a sentence.  A command that waits goes on
 * waiting.  A scenario has it as if it were interrupted now.  In a submission it runs to its end,
 * and the cluster settles, unless the lab is solved already. */
bool browser_scenario(struct browser *browser, struct text *text);
bool browser_submission(struct browser *browser, const char *trainee, struct text *text);

/* The submission of saved work, from a browser that was opened for this call without work.  It is
 * not replayed if it has `solved` the lab, or if another version saved it. */
bool browser_submission_of(struct browser *browser, const char *work, bool solved,
                           const char *trainee, struct text *text);

/* The same for work in a lab or a version that the page does not have. */
bool browser_submission_without_lab(const char *lab, const char *work, bool solved,
                                    const char *trainee, struct text *text);

void browser_work(struct browser *browser, struct text *text);

/* Counts the help in an earlier attempt at the open lab.  Damaged work has none. */
void browser_count_earlier_help(struct browser *browser, const char *work, bool solved);

#endif
