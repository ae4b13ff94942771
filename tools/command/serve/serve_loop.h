#ifndef TOOLS_COMMAND_SERVE_SERVE_LOOP_H
#define TOOLS_COMMAND_SERVE_SERVE_LOOP_H
/* Runs a server until its command ends or a signal arrives. */
#include "sim/testing/http/http_listener.h"
#include "sim/testing/server/server.h"
#include <uv.h>

struct serve_loop {
  uv_loop_t *loop;
  struct server *server;
  const char **command;       /* ends with NULL; may be empty */
  struct http_listener *http; /* or NULL */
  bool confines_command;      /* it runs in the sandbox */
  /* Zero at first */
  uv_signal_t signals[3];
  uv_timer_t timer;
  uv_process_t child;
  bool child_runs, over;
  int exit_code;
};

/* Catches the signals.  Call it before anybody is told that the server is ready. */
void serve_loop_begin(struct serve_loop *serving);

/* Serves until no resource DLL has work.  Returns false after a failure or a signal. */
bool serve_loop_await_dlls(struct serve_loop *serving);

/* For an owner that has a loop of its own: serves until something has happened. */
void serve_loop_take_turn(struct serve_loop *serving);

/* Returns the exit code. */
int serve_loop_run(struct serve_loop *serving);

/* The same for a subcommand that has a command, but no `server` of its own. */
int serve_loop_run_command(struct serve_loop *serving, const char *subcommand);

/* Closes the loop's own handles, and waits until all others are closed too. */
void serve_loop_end(struct serve_loop *serving);

/* Raises the limit on open files, and returns it. */
size_t serve_open_files_limit(void);

#endif
