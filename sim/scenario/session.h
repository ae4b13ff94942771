#ifndef SIM_SCENARIO_SESSION_H
#define SIM_SCENARIO_SESSION_H
/* A session: command lines as somebody types them, kept with what they printed, so that they can be
 * undone, gone back to, and saved as a scenario.
 *
 * An earlier state is reached at once, through the history of the world; the database follows in
 * one transaction, its event log included.  Where the session began with a database that held a
 * cluster, the beginning is what it held. */
#include "sim/scenario/language/transcript.h"
#include "sim/scenario/scenario.h"

struct session;

/* The session uses the database, the pace, the limits and the callbacks of the options; `resume`
 * says that the database holds a cluster already.  NULL with a sentence where that cannot be. */
struct session *session_open(const struct scenario_options *options, char *error, size_t room);
void session_close(struct session *session);

struct session_answer {
  bool ok;
  bool hurried;       /* Ctrl-C ended its waiting: the rest of it took no time */
  const char *output; /* what the command printed; valid until the next call */
  const char *error;  /* a sentence; NULL when ok */
  size_t column;      /* of the line, from 1; 0: the line as a whole */
  bool refused;       /* it is ok as a line, and the cluster refused it: the output says why */
  bool failed;        /* it is a `check` or `await` that does not hold: the output says why */
  const char *note;   /* of an assertion; the shell sets it. NULL or empty: none */
  bool excused; /* a saved line that is invalid: it changed nothing, and the output says why */
};

/* Runs one line.  A line that is no command changes nothing.  `with_previous`: it belongs to the
 * line before, and is undone with it. */
struct session_answer session_run(struct session *session, const char *line, bool with_previous);

struct world_line;

/* The same, and fills `typed` with the answer and its objects.  The caller frees it. */
struct session_answer session_run_typed(struct session *session, const char *line,
                                        bool with_previous, struct world_line *typed);

/* Runs a line that only reads.  It enters no transcript, and no observer hears of it. */
void session_read(struct session *session, const char *line, struct world_line *answer);

/* Records a gap that no line has met (docs/gaps.md). */
void session_note_gap(struct session *session, const char *kind, const char *name);

/* The lines that follow are kept in the database together, by session_keep(), or not at all: so a
 * new database never holds half of what it was to begin with.  False with a sentence when it
 * refuses. */
void session_hold(struct session *session);
bool session_keep(struct session *session, char *error, size_t room);

/* Takes back the last line; the last restore, where no line is left that followed it. */
struct session_answer session_undo(struct session *session);

/* Remembers this state by a name, and goes back to it. */
struct session_answer session_snapshot(struct session *session, const char *name);
struct session_answer session_restore(struct session *session, const char *name);

/* Why the database refused the last line, as a Win32 status; 0 where it did not. */
uint32_t session_refusal(const struct session *session);

/* The session as a scenario, with what its commands printed. */
struct session_answer session_save(struct session *session, struct text *text);

/* Lets the time pass that has passed on the wall clock since, between lines; only a paced session
 * has any.  It is kept as a line of its own. */
void session_keep_up(struct session *session);

/* Whether the session has ended, so that it refuses every line. */
bool session_has_failed(const struct session *session);

/* Whether the process was asked to end (SIGTERM, SIGHUP); only a paced session notices. */
bool session_terminated(const struct session *session);

/* Takes back all lines. The session must have no observer. */
struct session_answer session_clear(struct session *session);

/* The lines so far; valid until the next call. */
const struct transcript *session_transcript(const struct session *session);

/* The states that a session can return to without running the lines that led there. */
enum session_point { SESSION_START, SESSION_REPLAY_POINT, SESSION_COMMITTED, SESSION_POINTS };

/* Follows a session's world. It sees the steps and lines again that undo and restore repeat. */
struct session_observer {
  void *context;
  /* Returns NULL, or why a new line may not run. */
  const char *(*objection)(void *context, const char *line);
  void (*on_line)(void *context, const char *line); /* before it runs */
  void (*on_step)(void *context);
  /* The observer keeps its own state for each point, and returns to it with the world. */
  void (*remember)(void *context, enum session_point point);
  void (*recall)(void *context, enum session_point point);
};

/* Makes the present state the start, which undo does not go beyond, and forgets the snapshots. The
 * session must have a world. Returns false if out of memory. NULL removes the observer. */
bool session_observe(struct session *session, const struct session_observer *observer);

/* NULL before the first command of the world. */
const struct world *session_world(const struct session *session);

/* The same for an observer, whose readers need a world that is not const. */
struct world *session_observed_world(struct session *session);

#endif
