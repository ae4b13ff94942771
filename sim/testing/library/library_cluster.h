#ifndef SIM_TESTING_LIBRARY_LIBRARY_CLUSTER_H
#define SIM_TESTING_LIBRARY_LIBRARY_CLUSTER_H
/* The cluster behind libclusapi.so.  The first call of a process makes it: from the scenario that
 * WSFCSIM_SCENARIO names, from the database WSFCSIM_DB names, or else a small lab
 * (docs/testing/clusapi.md); or library_choose() does.  One lock keeps the threads of the program
 * apart.
 *
 * Time: WSFCSIM_CLOCK=slept (the default), virtual, real, or Nx for N times as fast as real.
 * Virtual time passes where a call waits, and WSFCSIM_CALL milliseconds (1) with every call, so
 * that a program that polls comes to an end; with slept also while the program sleeps
 * (slept_time.h) or listens (port_listeners.h).  The same calls in the same order, without sleep,
 * see the same cluster. */
#include "sim/clusapi/clusapi_table.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/world_line.h"
#include "sim/testing/library/library_opening.h"
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Before a call: the lock is taken, and time has passed.  Returns 0, or without the lock why there
 * is no cluster; one line on stderr has said more. */
uint32_t library_enter(void);

/* The same before a call that closes a handle: it comes in while the database refuses, too. */
uint32_t library_enter_to_close(void);

/* During a call of ClusAPI.  See world_history_set_unwatched(). */
void library_note_call(void);

/* After a call: what it changed is in the database, and who waits looks again.  Returns 0; or why
 * it could not be kept: then the call has done nothing, and must say so. */
uint32_t library_leave(void);

const struct clusapi_table *library_table(void);

/* Tells the story, if there is one, of a call that fails before it reaches the cluster, such as a
 * staged failure.  Call it without the lock.  `code` is the control code, or 0.  `why` ends the
 * line, as in "the function is not modelled". */
void library_tell_stopped_call(const char *function, uint32_t code, uint32_t status,
                               const char *why);

/* Another cluster instead, made by a scenario's text; 0, or why there is none now. */
uint32_t library_start(const char *scenario);

/* Another cluster instead, of files, and another clock unless that is NULL; 0, or why the cluster
 * so far goes on. */
uint32_t library_choose(const struct library_choice *choice, const char *clock);

/* Nothing is said on stderr from now on; library_sentences() has it: those since the last time, a
 * line each, and the last one there ever was. */
void library_be_silent(void);
void library_sentences(struct text *sentences, struct text *last);

/* library_say() and library_warn_of_mixed_handles() for a caller that does not hold the lock. */
void library_tell(const char *sentence);
void library_tell_of_mixed_handles(const char *function);

/* Between enter and leave: a line of the scenario language, and the time in microseconds.
 * `watcher` may be NULL. */
void library_command(const char *line, const struct line_watcher *watcher,
                     struct world_line *answer);
uint64_t library_time(void);

/* For a line that lets others use the cluster while it waits.  The first function releases the lock
 * as after a call.  The second needs the lock again, and returns 0 or why the line must end. */
struct paused_line {
  uint32_t status; /* 0, or why the line's changes could not be kept */
  uint32_t standpoint;
  struct line_place place;
};
struct paused_line library_pause_line(void);
uint32_t library_resume_line(struct paused_line paused);

/* While nobody calls: time goes on for those who wait for an event.  False after library_end(). */
bool library_idle(void);

/* Without the lock: brings the hosts' clock up to date with a clock such as 20x. */
void library_note_fast_clock(void);

/* Without the lock: see WsfcsimJumpToEvent(). */
bool library_jump_to_event(HANDLE event, uint32_t milliseconds);

/* Closes the database.  If the process exits, the cluster stays in memory for the threads and
 * destructors that still run.  Otherwise the library is being unloaded, and frees it. */
void library_end(bool process_exits);

/* A call that waits lets others in.  Begin with the call's own time-out; before every try enter and
 * ask for the time the try may take; after it `again` leaves, waits, and says whether to try once
 * more. */
struct library_wait {
  uint32_t milliseconds; /* INFINITE: for ever */
  uint64_t began;        /* on the wall clock, nanoseconds */
  uint64_t deadline;     /* in the cluster's time; 0 before the first try */
};
struct library_wait library_wait_begin(uint32_t milliseconds);
uint32_t library_wait_slice(struct library_wait *wait);
bool library_wait_again(const struct library_wait *wait, uint32_t *status);

#endif
