#ifndef SIM_TRAINING_CONSOLE_SESSION_CONSOLE_H
#define SIM_TRAINING_CONSOLE_SESSION_CONSOLE_H
/* A console over a session, for callers that only want the result of a text: measurements and
 * tests.  Interactive front ends use console.h. */
#include "sim/scenario/session.h"
#include "sim/training/console/console.h"

struct session_console {
  struct session *session;
  struct console *console;
  struct text output; /* of the last text, with the cluster's refusals */
  struct text errors; /* its other errors, each as "LINE:COLUMN: message" on a line */
  size_t line_limit;  /* of the transcript; 0: none */
};

/* The structure must stay in its place, and does not own the session.  Returns false if memory runs
 * out.  Call session_console_close() in either case. */
bool session_console_open(struct session_console *console, struct session *session);
void session_console_close(struct session_console *console);

/* Runs a text to its end.  Returns false if there are `errors`. */
bool session_console_run(struct session_console *console, const char *text);

/* The parts of that: the beginning, and the answer to CONSOLE_LINE. */
void session_console_begin(struct session_console *console, const char *text);
void session_console_run_line(struct session_console *console);

#endif
