#ifndef SIM_TESTING_WINRM_WINRM_PROCESS_H
#define SIM_TESTING_WINRM_WINRM_PROCESS_H
/* One `wsfcsim remote`, with bounded buffers for its streams. */
#include "sim/text/string_list.h"
#include <uv.h>

struct winrm_launcher {
  uv_loop_t *loop;
  const char *program; /* the path of wsfcsim */
  bool unconfined, keeps_powershell;
  uv_file lifeline; /* the reading end of a pipe; commands end when its other end is closed */
  void (*on_change)(void *context); /* a process has printed, taken input or ended; may be NULL */
  void *context;
};

enum winrm_state {
  WINRM_RUNNING, /* until all its output is in the buffers */
  WINRM_EXITED,
  WINRM_REFUSED, /* the reason is in its error output */
  WINRM_LOST     /* the host is off, or has stopped meanwhile */
};

enum { WINRM_OUTPUT_COUNT = 2 }; /* standard output and standard error */

/* What a client has set for the commands of a shell. */
struct winrm_setting {
  struct text folder;           /* may be empty */
  struct string_list variables; /* NAME=VALUE */
};

struct winrm_process;

/* Returns NULL if the process cannot be started. `launcher` must outlive it. */
struct winrm_process *winrm_process_start(const struct winrm_launcher *launcher, const char *host,
                                          const struct winrm_setting *setting, const char *line);

enum winrm_state winrm_process_state(const struct winrm_process *process);
long winrm_process_exit_code(const struct winrm_process *process);

/* Returns false, and takes nothing, while too much earlier input is unread. Input for a process
 * that reads no more is dropped. */
bool winrm_process_send(struct winrm_process *process, const struct text *input, bool is_last);

const struct text *winrm_process_output(const struct winrm_process *process, int stream);
void winrm_process_consume(struct winrm_process *process, int stream, size_t count);

/* Ends the process, and drops the output that is not in the buffers yet. */
void winrm_process_stop(struct winrm_process *process);

/* Stops the process. The loop runs until it has ended, and then frees it. */
void winrm_process_release(struct winrm_process *process);

#endif
