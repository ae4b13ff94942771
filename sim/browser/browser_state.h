#ifndef SIM_BROWSER_BROWSER_STATE_H
#define SIM_BROWSER_BROWSER_STATE_H
/* For the files of sim/browser only. */
#include "sim/browser/browser.h"
#include "sim/labs/lab_attempt.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/language/transcript.h"
#include "sim/scenario/sliced_line.h"

/* Microseconds of wall time after which a tick ends, so that frames and keys are answered. */
enum { BROWSER_TICK_BUDGET = 25000 };

struct browser {
  struct cluster_limits limits; /* see growing_limits.h */
  struct scenario_host host;
  struct scenario_options options;
  struct scenario *scenario; /* it always has a world */
  struct dashboard *dashboard;
  struct lab_attempt *attempt; /* NULL in a scenario */
  uint64_t source_digest;
  uint64_t (*wall_clock)(void);
  bool failed;

  /* The lines that have ended.  Undo takes back a line with those that are `with_previous`. */
  struct transcript transcript;
  size_t setup_count;
  bool is_set_up;
  uint64_t setup_ended_at;
  uint64_t noted_at, noted_records; /* the world after the transcript */

  struct sliced_line line;
  bool sliced;  /* `line` is executing */
  bool waits;   /* `line` has begun and not ended */
  bool hurries; /* it does not follow the clock */
  uint32_t ticket;
  struct text files, answers; /* sequences of JSON objects */

  enum browser_mode mode;
  uint64_t speed_percent;
  uint64_t owed; /* simulated microseconds that are less than a whole millisecond */
  bool settling; /* the cluster still reacts to the last changing command */
  uint64_t changed_at;
};

/* --- browser_transcript.c --- */

/* Runs a line in one piece and adds it.  On failure the scenario has the error. */
bool browser_play(struct browser *browser, const char *line, bool with_previous);

/* Adds a line that has ended, with the scenario's output. */
void browser_note_line(struct browser *browser, const char *line, bool with_previous);

/* Makes the lines so far the setup, which undo does not take back. */
bool browser_end_setup(struct browser *browser, char error[LAB_ERROR_SIZE]);

/* Call this after executing a line, before it is added.  If the world is getting full, a larger one
 * replays the transcript and this returns true: the line must then be executed again. */
bool browser_make_room(struct browser *browser);

/* Returns to the state after the first `count` lines of the transcript, and drops the others. */
void browser_go_back(struct browser *browser, size_t count);

/* --- browser_lines.c --- */

/* Answers the line that was executed, unless it still waits. */
void browser_end_slice(struct browser *browser, enum slice_end end);

/* Appends the line for what has happened since the transcript's last line: an interrupted command,
 * or `advance`.  Returns false if nothing has. */
bool browser_open_line(const struct browser *browser, struct text *line);

/* --- browser_clock.c --- */

/* With the mode `auto`, time passes from now on until the cluster has settled. */
void browser_begin_settling(struct browser *browser);

/* --- browser_work.c --- */

/* These take the result of browser_work().  They return false and append a sentence if it is
 * refused.  The first chooses the defaults before the setup; the second replays the work after it.
 */
bool browser_take_defaults(struct browser *browser, const char *work, struct text *error);
bool browser_resume(struct browser *browser, const char *work, struct text *error);

#endif
