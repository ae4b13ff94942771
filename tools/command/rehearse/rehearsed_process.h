#ifndef TOOLS_COMMAND_REHEARSE_REHEARSED_PROCESS_H
#define TOOLS_COMMAND_REHEARSE_REHEARSED_PROCESS_H
/* The user's command during one run: a process group of its own, without a terminal. */
#include "sim/text/string_list.h"
#include "tools/command/sandbox/sandbox_init.h"
#include "tools/command/sandbox/script_sandbox.h"
#include <uv.h>

struct rehearsed_process {
  bool shows_output; /* set by the owner */
  /* Zero at first */
  bool runs;
  int exit_code;    /* 128 + the number of a signal that ended it */
  int signal;       /* that number, or 0 */
  struct text tail; /* the end of its output and errors */
  bool is_tail_complete;
  uv_process_t child;
  uv_pipe_t output;
  uv_file input[2];
  uv_file report; /* of the sandbox (sandbox_init.h) */
  char buffer[1 << 14];
};

/* Prepares the environment that all runs share, and returns an exit code. Appends the words of the
 * command to `words`; they are changed so that every pwsh among them starts with the modules. */
int rehearsed_process_prepare(const char *const *command, struct string_list *words);

/* `sandbox` may be NULL. Returns 0 or an error of libuv. Call rehearsed_process_end() in both
 * cases. */
int rehearsed_process_start(struct rehearsed_process *process, uv_loop_t *loop,
                            const struct script_sandbox *sandbox, char **command);

/* Whether the command has read from its standard input, where no answer will ever come. */
bool rehearsed_process_has_read(const struct rehearsed_process *process);

/* Forgets such a read, because the command went on without an answer. */
void rehearsed_process_forget_read(const struct rehearsed_process *process);

/* Call it before the command loses its server. Whether a command that still runs complains of that
 * before it is killed is a matter of chance, so `tail` takes no later output. */
void rehearsed_process_complete_tail(struct rehearsed_process *process);

/* Ends the command and all that it has started. `tail` and `exit_code` stay; free the first. */
void rehearsed_process_end(struct rehearsed_process *process, uv_loop_t *loop);

#endif
