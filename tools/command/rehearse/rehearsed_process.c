#include "tools/command/rehearse/rehearsed_process.h"

#ifndef _WIN32
#include "tools/command/common/powershell_modules.h"
#include "tools/command/rehearse/rehearsal_guards.h"
#include "tools/command/remote/command_remains.h"
#include "tools/command/subcommands.h"
#include <assert.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TAIL_SIZE = 2000, GRACE_TURNS = 200, TURN_MILLISECONDS = 10 };

/* A pipe holds at most 1 MiB, and a command may never stop writing. */
enum { READS_OF_FULL_PIPE = 64 };

/* --- the environment --- */

static bool ends_with(const char *text, const char *end) {
  size_t length = strlen(text);
  return length >= strlen(end) && strcmp(text + length - strlen(end), end) == 0;
}

/* programs/rehearsal/pwsh starts the real one, which is named here or else the next in PATH. */
static int choose_pwsh(const char *program, struct string_list *words) {
  bool is_pwsh = ends_with(program, "/pwsh");
  if (is_pwsh || ends_with(program, ".ps1"))
    string_list_add(words, "pwsh");
  if (!is_pwsh)
    string_list_add(words, program);
  return is_pwsh ? uv_os_setenv("WSFCSIM_REHEARSAL_PWSH", program) : 0;
}

int rehearsed_process_prepare(const char *const *command, struct string_list *words) {
  static const char *const unset[] = {"WSFCSIM_SCENARIO", "WSFCSIM_DB", "WSFCSIM_SESSION"};
  char modules[FILE_PATH_SIZE];
  if (!powershell_modules_find(modules))
    return complain("rehearse: " POWERSHELL_MODULES_MISSING);
  if (rehearsal_guards_export(modules, command[0]) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  int result = uv_os_setenv("WSFCSIM_REHEARSAL", "1");
  if (result == 0)
    result = uv_os_setenv("WSFCSIM_SKIP_SLEEP", "1");
  if (result == 0)
    result = choose_pwsh(command[0], words);
  for (size_t i = 0; result == 0 && i < sizeof unset / sizeof unset[0]; i++)
    result = uv_os_unsetenv(unset[i]);
  for (const char *const *word = command + 1; *word != NULL; word++)
    string_list_add(words, *word);
#ifdef __linux__
  command_remains_begin(false);
#endif
  return result == 0 ? EXIT_AS_EXPECTED : complain("rehearse: %s", uv_strerror(result));
}

/* --- its streams --- */

static void lend_buffer(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer) {
  struct rehearsed_process *process = handle->data;
  (void)wanted;
  *buffer = uv_buf_init(process->buffer, sizeof process->buffer);
}

static void take_output(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer) {
  struct rehearsed_process *process = stream->data;
  if (size < 0)
    (void)uv_read_stop(stream);
  if (size <= 0)
    return;
  if (process->shows_output && fwrite(buffer->base, 1, (size_t)size, stdout) > 0)
    (void)fflush(stdout);
  if (process->is_tail_complete)
    return;
  text_add_n(&process->tail, buffer->base, (size_t)size);
  if (process->tail.used <= TAIL_SIZE)
    return;
  text_skip(&process->tail, process->tail.used - TAIL_SIZE);
  size_t part_of_line = strcspn(text_get(&process->tail), "\n") + 1;
  if (part_of_line < process->tail.used)
    text_skip(&process->tail, part_of_line);
}

void rehearsed_process_complete_tail(struct rehearsed_process *process) {
  const uv_buf_t buffer = uv_buf_init(process->buffer, sizeof process->buffer);
  uv_os_fd_t pipe = -1;
  if (!process->runs || uv_fileno((uv_handle_t *)&process->output, &pipe) != 0)
    return;
  for (int i = 0; i < READS_OF_FULL_PIPE; i++) {
    ssize_t size = read(pipe, buffer.base, buffer.len);
    if (size <= 0)
      break;
    take_output((uv_stream_t *)&process->output, size, &buffer);
  }
  process->is_tail_complete = true;
}

/* The standard input holds one blank and never a line end. A prompt therefore waits, instead of
 * looping on empty answers, and the missing blank shows that it does. */
bool rehearsed_process_has_read(const struct rehearsed_process *process) {
  struct pollfd input = {.fd = process->input[0], .events = POLLIN};
  return poll(&input, 1, 0) == 0;
}

void rehearsed_process_forget_read(const struct rehearsed_process *process) {
  if (rehearsed_process_has_read(process) && write(process->input[1], " ", 1) != 1)
    (void)complain("rehearse: the command's standard input cannot be written");
}

/* --- its life --- */

static void note_exit(uv_process_t *child, int64_t status, int number) {
  struct rehearsed_process *process = child->data;
  char report[2];
  if (number == 0 && read(process->report, report, sizeof report) == sizeof report)
    number = (unsigned char)report[1];
  process->exit_code = number != 0 ? SIGNAL_EXIT_CODE + number : (int)status;
  process->signal = number;
  process->runs = false;
}

int rehearsed_process_start(struct rehearsed_process *process, uv_loop_t *loop,
                            const struct script_sandbox *sandbox, char **command) {
  uv_file output[2];
  uv_file report[2];
  process->input[0] = process->input[1] = process->report = -1;
  (void)uv_pipe_init(loop, &process->output, 0);
  process->child.data = process->output.data = process;
  int result = uv_pipe(process->input, 0, 0);
  if (result == 0)
    result = uv_pipe(output, UV_NONBLOCK_PIPE, 0);
  if (result == 0)
    result = uv_pipe(report, UV_NONBLOCK_PIPE, 0);
  if (result != 0)
    return result;
  process->report = report[0];
  rehearsed_process_forget_read(process);
  uv_stdio_container_t streams[] = {{.flags = UV_INHERIT_FD, .data.fd = process->input[0]},
                                    {.flags = UV_INHERIT_FD, .data.fd = output[1]},
                                    {.flags = UV_INHERIT_FD, .data.fd = output[1]},
                                    {.flags = UV_INHERIT_FD, .data.fd = report[1]}};
  struct string_list words = {0};
  script_sandbox_wrap(sandbox, SANDBOX_REPORTING, command, &words);
  char **wrapped = string_list_vector(&words);
  const uv_process_options_t options = {.exit_cb = note_exit,
                                        .file = string_list_next(&words, NULL),
                                        .args = wrapped,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = sandbox != NULL ? 4 : 3,
                                        .stdio = streams};
  result = wrapped != NULL ? uv_spawn(loop, &process->child, &options) : UV_ENOMEM;
  free(wrapped);
  string_list_free(&words);
  process->runs = result == 0;
  (void)close(output[1]);
  (void)close(report[1]);
  if (uv_pipe_open(&process->output, output[0]) == 0)
    (void)uv_read_start((uv_stream_t *)&process->output, lend_buffer, take_output);
  return result;
}

/* SIGTERM comes first, so that programs such as `wsfcsim winrm` remove their files. */
static void end_group(struct rehearsed_process *process, uv_loop_t *loop) {
  pid_t group = process->child.pid;
  assert(group > 1);
  (void)kill(-group, SIGTERM);
  for (int turn = 0; process->runs && turn < GRACE_TURNS; turn++) {
    uv_sleep(TURN_MILLISECONDS);
    (void)uv_run(loop, UV_RUN_NOWAIT);
  }
  (void)kill(-group, SIGKILL);
  while (process->runs)
    (void)uv_run(loop, UV_RUN_ONCE);
#ifdef __linux__
  (void)command_remains_remove(0); /* those that have left the group */
#endif
  (void)uv_run(loop, UV_RUN_NOWAIT); /* for the rest of the output */
}

void rehearsed_process_end(struct rehearsed_process *process, uv_loop_t *loop) {
  if (process->child.pid > 0)
    end_group(process, loop);
  if (process->child.type == UV_PROCESS)
    uv_close((uv_handle_t *)&process->child, NULL);
  uv_close((uv_handle_t *)&process->output, NULL);
  for (size_t i = 0; i < 2; i++)
    if (process->input[i] >= 0)
      (void)close(process->input[i]);
  if (process->report >= 0)
    (void)close(process->report);
  if (process->tail.used == 0 || process->tail.bytes[process->tail.used - 1] == '\n')
    return;
  text_add(&process->tail, "\n"); /* after a prompt, so that the verdict starts a new line */
  if (process->shows_output)
    (void)putchar('\n');
}
#endif
