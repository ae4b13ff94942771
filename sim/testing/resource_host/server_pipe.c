#include "sim/testing/resource_host/server_pipe.h"
#include "model/state/object_name.h"
#include "sim/text/environment.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>
#ifdef _WIN32
#include <io.h>
#else
#include <fcntl.h>
#include <unistd.h>
#endif

static struct {
  uv_file input, output;
  uv_mutex_t lock, output_lock;
  uv_cond_t arrival;
  struct text received;
} pipes;

const char *host_node_name(void) {
  const char *name = environment_value("WSFCSIM_NODE");
  return name != NULL ? name : "";
}

void host_give_up(const char *reason) {
  fprintf(stderr, "wsfcsim-resource-host: %s\n", reason);
  _Exit(2);
}

/* Returns the number of bytes, or at most 0 if the server has gone. */
static int transfer(bool writes, char *bytes, size_t size) {
  uv_fs_t request;
  uv_buf_t buffer = uv_buf_init(bytes, (unsigned)size);
  int count = UV_EINTR;
  while (count == UV_EINTR) {
    count = writes ? uv_fs_write(NULL, &request, pipes.output, &buffer, 1, -1, NULL)
                   : uv_fs_read(NULL, &request, pipes.input, &buffer, 1, -1, NULL);
    uv_fs_req_cleanup(&request);
  }
  return count;
}

static void read_requests(void *unused) {
  char bytes[4096];
  (void)unused;
  for (int count = 0; (count = transfer(false, bytes, sizeof bytes)) > 0;) {
    uv_mutex_lock(&pipes.lock);
    text_add_n(&pipes.received, bytes, (size_t)count);
    uv_cond_signal(&pipes.arrival);
    uv_mutex_unlock(&pipes.lock);
  }
#ifdef _WIN32 /* _Exit() would call the DllMain of a DLL that may hang */
  (void)TerminateProcess(GetCurrentProcess(), 0);
#endif
  _Exit(0);
}

static bool take_streams(void) {
#ifdef _WIN32
  pipes.input = _dup(0);
  pipes.output = _dup(1);
  (void)signal(SIGINT, SIG_IGN); /* the server shares the console, and ends its hosts itself */
  return _dup2(2, 1) == 0 && freopen("NUL", "r", stdin) != NULL;
#else
  pipes.input = fcntl(0, F_DUPFD_CLOEXEC, 3);
  pipes.output = fcntl(1, F_DUPFD_CLOEXEC, 3);
  return dup2(2, 1) == 1 && freopen("/dev/null", "r", stdin) != NULL;
#endif
}

void server_pipe_open(void) {
  uv_thread_t reader;
  if (!take_streams() || pipes.input < 0 || pipes.output < 0 ||
      setvbuf(stdout, NULL, _IONBF, 0) != 0)
    host_give_up("the standard streams cannot be redirected");
  if (uv_mutex_init(&pipes.lock) != 0 || uv_mutex_init(&pipes.output_lock) != 0 ||
      uv_cond_init(&pipes.arrival) != 0 || uv_thread_create(&reader, read_requests, NULL) != 0)
    host_give_up("a thread cannot be started");
}

void server_pipe_receive(struct dll_message *request) {
  enum dll_reception reception = DLL_INCOMPLETE;
  uv_mutex_lock(&pipes.lock);
  while ((reception = dll_message_take(&pipes.received, request)) == DLL_INCOMPLETE)
    uv_cond_wait(&pipes.arrival, &pipes.lock);
  uv_mutex_unlock(&pipes.lock);
  if (reception == DLL_MALFORMED)
    host_give_up("the server's request is malformed");
}

/* A path, a variable or a message of the system may have another encoding. */
static void make_well_formed(struct text *text) {
  if (object_text_is_utf8(text_get(text)))
    return;
  for (size_t i = 0; i < text->used; i++)
    if ((unsigned char)text->bytes[i] >= 0x80)
      text->bytes[i] = '?';
}

void server_pipe_send(struct dll_message *message) {
  struct text frame = {0};
  make_well_formed(&message->text);
  dll_message_put(&frame, message);
  dll_message_free(message);
  if (frame.failed)
    host_give_up("out of memory");
  uv_mutex_lock(&pipes.output_lock);
  for (size_t sent = 0; sent < frame.used;) {
    int count = transfer(true, frame.bytes + sent, frame.used - sent);
    if (count <= 0)
      _Exit(0);
    sent += (size_t)count;
  }
  uv_mutex_unlock(&pipes.output_lock);
  text_free(&frame);
}
