#ifndef SIM_TRAINING_CONSOLE_CONSOLE_H
#define SIM_TRAINING_CONSOLE_CONSOLE_H
/* The console of the shell and the lab page (docs/training/console.md).  It turns typed PowerShell
 * into single lines of the scenario language, which its front end runs and keeps in the transcript.
 * It never blocks, so that a page can return to its event loop while a line waits:
 *
 *   console_begin(console, text);
 *   while ((step = console_step(console)) != CONSOLE_DONE && step != CONSOLE_FAILED)
 *     if (step == CONSOLE_LINE)
 *       ... run console_line(console)->text, for as long as it takes, then call console_answer()
 */
#include "sim/scenario/world_line.h"

struct console;
struct ps_session;

struct console_error {
  /* The cluster refused a request, or a cmdlet failed.  A scenario has this as output, and the text
   * goes on.  Otherwise the text or one of its statements was invalid. */
  bool is_refusal;
  size_t line, column; /* in the typed text, from 1; column 0: the line as a whole */
  const char *message; /* without a line end; a refusal begins with "CMDLET : " */
};

/* What the console needs from its front end.  None of the functions may wait. */
struct console_host {
  void *context;

  /* Receives output as it arises, including the refusals that a line has printed. */
  void (*write)(void *context, const char *text);

  /* Receives the errors that write() has not. */
  void (*report)(void *context, const struct console_error *error);

  /* Runs a line that only reads and takes no time, and keeps it out of the transcript.  The console
   * frees the answer.  See session_read() and world_line_read(). */
  void (*read)(void *context, const char *line, struct world_line *answer);

  /* Records a gap that no line has met (docs/gaps.md). */
  void (*note_gap)(void *context, const char *kind, const char *name);

  /* Optional.  False if a submission of the running lab could not hold another line. */
  bool (*has_room)(void *context);

  /* Optional.  Whether a lab is running. */
  bool (*is_in_lab)(void *context);

  /* Optional.  Clears the screen. */
  void (*clear)(void *context);

  /* Optional.  The front end's own commands, such as "undo", ending with NULL.  A typed line that
   * begins with one is handed back unchanged, with `is_own` set. */
  const char *const *own_words;

  /* Optional.  What the user types to list the commands; NULL: "help". */
  const char *list_command;
};

/* Copies `host`.  Returns NULL if memory runs out. */
struct console *console_open(const struct console_host *host);
void console_close(struct console *console);

/* Whether more lines must be typed before the text can run, as after "foreach ($n in 1,2) {". */
bool console_is_incomplete(const struct console *console, const char *text);

/* Stops a text that still runs, and prepares this one.  It may have several lines.  If it is
 * incomplete, console_step() reports that. */
void console_begin(struct console *console, const char *text);

enum console_step {
  CONSOLE_DONE,   /* errors that did not end the text may have been reported */
  CONSOLE_FAILED, /* a reported error has ended the text */
  CONSOLE_BUSY,   /* it has computed for a moment: call console_step() again, or console_stop() */
  CONSOLE_LINE,   /* run console_line(), and call console_answer() or console_stop() */
};

enum console_step console_step(struct console *console);

struct console_line {
  const char *text;
  bool is_own;         /* see console_host.own_words */
  bool is_first;       /* of the typed text.  All its lines are to be undone together. */
  bool follows_change; /* an earlier line of the typed text has done more than read */
};

/* Valid until the next call of another function. */
const struct console_line *console_line(const struct console *console);

/* Takes the result of console_line().  `answer->typed` must be filled in, unless the line is the
 * front end's own: see session_run_typed(), and `answer` in struct scenario.  A line that is not ok
 * ends the text.  The console writes the output and reports the error; the caller frees the answer.
 */
void console_answer(struct console *console, const struct world_line *answer);

/* Abandons the text, like Ctrl-C.  The lines that have run stay, and so do the variables. */
void console_stop(struct console *console);

/* Whether the cluster has refused something since console_begin(). */
bool console_was_refused(const struct console *console);

/* For completion, which needs the variables and their properties. */
struct ps_session *console_language(struct console *console);

#endif
