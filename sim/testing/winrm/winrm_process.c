#include "sim/testing/winrm/winrm_process.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* The descriptors of the process. */
enum { PROCESS_INPUT, FIRST_OUTPUT, STATUS = FIRST_OUTPUT + WINRM_OUTPUT_COUNT, PIPE_COUNT };
enum { LIFELINE = PIPE_COUNT };

/* A buffer takes nothing more once it has this much. */
enum { INPUT_BYTES = 1 << 20, OUTPUT_BYTES = 1 << 17 };

enum { EXIT_REFUSED = 255, EXIT_CONTROL_C = -1073741510 /* STATUS_CONTROL_C_EXIT */ };

struct winrm_process {
  const struct winrm_launcher *launcher;
  uv_process_t child;
  uv_pipe_t pipes[PIPE_COUNT];
  struct text received[PIPE_COUNT];
  unsigned open_handles, pending_writes;
  bool input_ends, released;
};

struct pending_write {
  uv_write_t request;
  char bytes[];
};

static void note_change(struct winrm_process *process) {
  if (process->released && process->open_handles == 0) {
    for (int i = 0; i < PIPE_COUNT; i++)
      text_free(&process->received[i]);
    free(process);
  } else if (!process->released && process->launcher->on_change != NULL) {
    process->launcher->on_change(process->launcher->context);
  }
}

static void on_closed(uv_handle_t *handle) {
  struct winrm_process *process = handle->data;
  process->open_handles--;
  note_change(process);
}

static bool is_open(const void *handle) {
  return !uv_is_closing(handle);
}

static void close_handle(void *handle) {
  if (is_open(handle))
    uv_close(handle, on_closed);
}

/* --- output --- */

static void lend_buffer(uv_handle_t *handle, size_t suggested, uv_buf_t *buffer) {
  static char bytes[1 << 16];
  (void)handle;
  (void)suggested;
  *buffer = uv_buf_init(bytes, sizeof bytes);
}

static void on_read(uv_stream_t *stream, ssize_t count, const uv_buf_t *buffer) {
  struct winrm_process *process = stream->data;
  struct text *received = &process->received[(uv_pipe_t *)stream - process->pipes];
  if (count < 0)
    close_handle(stream);
  else
    text_add_n(received, buffer->base, (size_t)count);
  if (received->failed)
    winrm_process_stop(process);
  else if (received->used >= OUTPUT_BYTES)
    (void)uv_read_stop(stream);
  note_change(process);
}

const struct text *winrm_process_output(const struct winrm_process *process, int stream) {
  return &process->received[FIRST_OUTPUT + stream];
}

void winrm_process_consume(struct winrm_process *process, int stream, size_t count) {
  uv_pipe_t *pipe = &process->pipes[FIRST_OUTPUT + stream];
  struct text *received = &process->received[FIRST_OUTPUT + stream];
  if (count > 0)
    text_skip(received, count);
  if (is_open(pipe) && received->used < OUTPUT_BYTES)
    (void)uv_read_start((uv_stream_t *)pipe, lend_buffer, on_read);
}

/* --- input --- */

static void on_written(uv_write_t *request, int status) {
  struct winrm_process *process = request->handle->data;
  free(request);
  if ((--process->pending_writes == 0 && process->input_ends) || status != 0)
    close_handle(&process->pipes[PROCESS_INPUT]);
  note_change(process);
}

bool winrm_process_send(struct winrm_process *process, const struct text *input, bool is_last) {
  uv_stream_t *pipe = (uv_stream_t *)&process->pipes[PROCESS_INPUT];
  if (!is_open(pipe) || process->input_ends)
    return true;
  if (input->used > 0) {
    struct pending_write *pending = uv_stream_get_write_queue_size(pipe) < INPUT_BYTES
                                        ? malloc(sizeof *pending + input->used)
                                        : NULL;
    if (pending == NULL)
      return false;
    memcpy(pending->bytes, input->bytes, input->used);
    uv_buf_t buffer = uv_buf_init(pending->bytes, (unsigned)input->used);
    if (uv_write(&pending->request, pipe, &buffer, 1, on_written) != 0) {
      free(pending);
      return false;
    }
    process->pending_writes++;
  }
  process->input_ends = is_last;
  if (is_last && process->pending_writes == 0)
    close_handle(pipe);
  return true;
}

/* --- beginning and end --- */

static void on_exit_of_child(uv_process_t *child, int64_t status, int number) {
  struct winrm_process *process = child->data;
  (void)status;
  (void)number;
  close_handle(child);
  close_handle(&process->pipes[PROCESS_INPUT]);
}

/* libuv's own pipes are sockets, which cannot be opened as /dev/fd/3. */
static bool connect_pipe(uv_pipe_t *pipe, bool is_input, uv_stdio_container_t *stream) {
  uv_file ends[2];
  uv_fs_t request;
  if (uv_pipe(ends, 0, 0) != 0)
    return false;
  *stream = (uv_stdio_container_t){.flags = UV_INHERIT_FD, .data.fd = ends[!is_input]};
  if (uv_pipe_open(pipe, ends[is_input]) == 0)
    return is_input || uv_read_start((uv_stream_t *)pipe, lend_buffer, on_read) == 0;
  (void)uv_fs_close(NULL, &request, ends[is_input], NULL);
  return false;
}

/* The program is `wsfcsim remote` with settings that users have no options for. */
static bool spawn_remote(struct winrm_process *process, const char *host,
                         const struct winrm_setting *setting, const char *line,
                         uv_stdio_container_t *streams) {
  const struct winrm_launcher *launcher = process->launcher;
  const char *first[] = {launcher->program,
                         "--as",
                         "winrm-command",
                         host,
                         launcher->unconfined ? "unconfined" : "confined",
                         launcher->keeps_powershell ? "kept" : "new",
                         line};
  struct string_list words = {0};
  for (size_t i = 0; i < sizeof first / sizeof first[0]; i++)
    string_list_add(&words, first[i]);
  if (setting->folder.used > 0)
    text_format(&words.items, "--folder=%s%c", text_get(&setting->folder), '\0');
  for (const char *one = NULL; (one = string_list_next(&setting->variables, one)) != NULL;)
    text_format(&words.items, "--variable=%s%c", one, '\0');
  char **arguments = string_list_vector(&words);
  const uv_process_options_t options = {.exit_cb = on_exit_of_child,
                                        .file = launcher->program,
                                        .args = arguments,
                                        .stdio_count = LIFELINE + 1,
                                        .stdio = streams};
  bool started = arguments != NULL && !setting->folder.failed && !setting->variables.items.failed;
  if (started) {
    process->child.data = process;
    process->open_handles++;
    started = uv_spawn(launcher->loop, &process->child, &options) == 0;
    if (!started)
      close_handle(&process->child);
  }
  free(arguments);
  string_list_free(&words);
  return started;
}

struct winrm_process *winrm_process_start(const struct winrm_launcher *launcher, const char *host,
                                          const struct winrm_setting *setting, const char *line) {
  uv_stdio_container_t streams[LIFELINE + 1] = {
      [LIFELINE] = {.flags = UV_INHERIT_FD, .data.fd = launcher->lifeline}};
  struct winrm_process *process = calloc(1, sizeof *process);
  if (process == NULL)
    return NULL;
  bool started = true;
  process->launcher = launcher;
  for (int i = 0; i < PIPE_COUNT; i++) {
    (void)uv_pipe_init(launcher->loop, &process->pipes[i], 0);
    process->pipes[i].data = process;
    process->open_handles++;
    started = started && connect_pipe(&process->pipes[i], i == PROCESS_INPUT, &streams[i]);
  }
  started = started && spawn_remote(process, host, setting, line, streams);
  for (int i = 0; i < PIPE_COUNT; i++) {
    uv_fs_t request;
    if (streams[i].flags == UV_INHERIT_FD)
      (void)uv_fs_close(NULL, &request, streams[i].data.fd, NULL);
  }
  if (started)
    return process;
  winrm_process_release(process);
  return NULL;
}

static bool has_status(const struct winrm_process *process, const char *word) {
  return strncmp(text_get(&process->received[STATUS]), word, strlen(word)) == 0;
}

enum winrm_state winrm_process_state(const struct winrm_process *process) {
  if (has_status(process, "off") || has_status(process, "lost"))
    return WINRM_LOST;
  if (process->open_handles > 0)
    return WINRM_RUNNING;
  return has_status(process, "refused") ? WINRM_REFUSED : WINRM_EXITED;
}

long winrm_process_exit_code(const struct winrm_process *process) {
  if (has_status(process, "exit "))
    return strtol(process->received[STATUS].bytes + strlen("exit "), NULL, 10);
  return has_status(process, "refused") ? EXIT_REFUSED : EXIT_CONTROL_C;
}

void winrm_process_stop(struct winrm_process *process) {
  if (uv_is_active((uv_handle_t *)&process->child))
    (void)uv_process_kill(&process->child, SIGTERM);
  for (int i = 0; i < PIPE_COUNT; i++)
    close_handle(&process->pipes[i]);
}

void winrm_process_release(struct winrm_process *process) {
  winrm_process_stop(process);
  process->released = true;
  note_change(process);
}
