#include "tools/command/serve/listeners.h"
#include "sim/testing/protocol/remote_socket.h"
#include "sim/testing/server/server_link.h"
#include "tools/command/common/temporary_folder.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* sun_path has 104 bytes on macOS, and libuv cuts a longer name silently. */
enum { SOCKET_PATH_MAX = 103, BACKLOG = 4096 };

struct connection {
  union uv_any_handle socket;
  struct listeners *listeners;
  struct connection *next;
  struct server_link link;
};

struct pending_write {
  uv_write_t request;
  char bytes[];
};

/* --- a connection --- */

/* libuv calls this from the loop, so a connection can be dropped while the server is answering. */
static void on_closed(uv_handle_t *socket) {
  struct connection *connection = socket->data, **link = &connection->listeners->connections;
  while (*link != connection)
    link = &(*link)->next;
  *link = connection->next;
  server_link_close(&connection->link);
  free(connection);
}

static void drop(struct connection *connection) {
  if (uv_is_closing(&connection->socket.handle))
    return;
  connection->listeners->connection_count--;
  uv_close(&connection->socket.handle, on_closed);
}

static void on_written(uv_write_t *request, int status) {
  if (status != 0)
    drop(request->handle->data);
  free(request);
}

static void send_frame(void *context, const struct text *frame) {
  struct connection *connection = context;
  uv_stream_t *stream = &connection->socket.stream;
  if (uv_is_closing(&connection->socket.handle))
    return;
  uv_buf_t buffer = uv_buf_init(frame->bytes, (unsigned)frame->used);
  int written = frame->failed ? UV_ENOMEM : uv_try_write(stream, &buffer, 1);
  size_t sent = written > 0 ? (size_t)written : 0, rest = frame->used - sent;
  if (written >= 0 && rest == 0)
    return;
  struct pending_write *pending =
      written >= 0 || written == UV_EAGAIN ? malloc(sizeof *pending + rest) : NULL;
  if (pending != NULL) {
    buffer = uv_buf_init(memcpy(pending->bytes, frame->bytes + sent, rest), (unsigned)rest);
    if (uv_write(&pending->request, stream, &buffer, 1, on_written) == 0)
      return;
  }
  free(pending);
  drop(connection);
}

static void lend_buffer(uv_handle_t *socket, size_t suggested, uv_buf_t *buffer) {
  static char bytes[65536];
  (void)socket;
  (void)suggested;
  *buffer = uv_buf_init(bytes, sizeof bytes);
}

/* A client that sends before it has read its last answer would make answers pile up. */
static void on_read(uv_stream_t *stream, ssize_t count, const uv_buf_t *buffer) {
  struct connection *connection = stream->data;
  if (count != 0 && (count < 0 || uv_stream_get_write_queue_size(stream) > 0 ||
                     !server_link_receive(&connection->link, buffer->base, (size_t)count)))
    drop(connection);
}

/* Connections that never greet must not keep a client out, so the oldest of them gives way. */
static void enforce_limit(struct listeners *listeners) {
  struct connection *oldest = NULL;
  if (listeners->connection_count <= listeners->connection_limit)
    return;
  for (struct connection *one = listeners->connections; one != NULL; one = one->next)
    if (one->link.client == NULL && !uv_is_closing(&one->socket.handle))
      oldest = one;
  if (oldest != NULL)
    drop(oldest);
}

static void on_connection(uv_stream_t *listener, int status) {
  struct listeners *listeners = listener->data;
  bool is_tcp = listener->type == UV_TCP;
  struct connection *connection = status == 0 ? calloc(1, sizeof *connection) : NULL;
  if (connection == NULL)
    return;
  if ((is_tcp ? uv_tcp_init(listeners->loop, &connection->socket.tcp)
              : uv_pipe_init(listeners->loop, &connection->socket.pipe, 0)) != 0) {
    free(connection);
    return;
  }
  connection->socket.handle.data = connection;
  connection->listeners = listeners;
  connection->link = (struct server_link){.server = listeners->server,
                                          .token = is_tcp ? listeners->token : NULL,
                                          .context = connection,
                                          .send = send_frame};
  connection->next = listeners->connections;
  listeners->connections = connection;
  listeners->connection_count++;
  if (uv_accept(listener, &connection->socket.stream) != 0 ||
      (is_tcp && uv_tcp_nodelay(&connection->socket.tcp, 1) != 0) ||
      uv_read_start(&connection->socket.stream, lend_buffer, on_read) != 0)
    drop(connection);
  enforce_limit(listeners);
}

/* --- listening --- */

static bool report(int result, const char *name, char error[LISTENER_ERROR_SIZE]) {
  if (result != 0)
    snprintf(error, LISTENER_ERROR_SIZE, "%.300s: %s", name, uv_strerror(result));
  return result == 0;
}

static int make_folder(struct listeners *listeners) {
  char parent[LISTENER_NAME_SIZE], folder[FILE_PATH_SIZE];
  size_t size = sizeof parent;
  bool fits = uv_os_tmpdir(parent, &size) == 0 && parent[0] == '/' &&
              size + sizeof "/wsfcsim-XXXXXX/socket" <= SOCKET_PATH_MAX;
  int result = temporary_folder_make(fits ? parent : "/tmp", "wsfcsim", folder);
  snprintf(listeners->path, sizeof listeners->path, "%.200s/socket", folder);
  if (result == 0)
    snprintf(listeners->folder, sizeof listeners->folder, "%s", folder);
  return result;
}

/* Clients may change their working directory, so the path is made absolute if that fits. */
static void name_socket(struct listeners *listeners, const char *path) {
  char folder[LISTENER_NAME_SIZE];
  size_t size = sizeof folder;
  bool completes =
      path[0] != '/' && uv_cwd(folder, &size) == 0 && size + 1 + strlen(path) <= SOCKET_PATH_MAX;
  snprintf(listeners->path, sizeof listeners->path, "%.200s%s%.2000s", completes ? folder : "",
           completes                   ? "/"
           : strchr(path, '/') == NULL ? "./"
                                       : "",
           path);
}

/* A server that was killed leaves its socket behind.  No other kind of file is removed. */
static void remove_dead_socket(const char *path) {
  const char *problem = "";
  uv_fs_t request;
  bool is_socket = uv_fs_lstat(NULL, &request, path, NULL) == 0 &&
                   (request.statbuf.st_mode & 0170000) == 0140000;
  uv_fs_req_cleanup(&request);
  intptr_t socket = is_socket ? remote_socket_open(path, &problem) : -1;
  if (socket != -1) {
    remote_socket_close(socket);
  } else if (strcmp(problem, uv_strerror(UV_ECONNREFUSED)) == 0) {
    (void)uv_fs_unlink(NULL, &request, path, NULL);
    uv_fs_req_cleanup(&request);
  }
}

bool listeners_open_local(struct listeners *listeners, const char *path,
                          char error[LISTENER_ERROR_SIZE]) {
  uv_fs_t request;
  int result = 0;
  if (path == NULL)
    result = make_folder(listeners);
  else
    name_socket(listeners, path);
  if (result == 0)
    result = strlen(listeners->path) > SOCKET_PATH_MAX
                 ? UV_ENAMETOOLONG
                 : uv_pipe_init(listeners->loop, &listeners->local, 0);
  if (result != 0)
    return report(result, listeners->path, error);
  listeners->has_local = true;
  listeners->local.data = listeners;
  remove_dead_socket(listeners->path);
  result = uv_pipe_bind(&listeners->local, listeners->path);
  if (result == 0) { /* nobody can connect before uv_listen() */
    result = uv_fs_chmod(NULL, &request, listeners->path, 0600, NULL);
    uv_fs_req_cleanup(&request);
  }
  if (result == 0)
    result = uv_listen((uv_stream_t *)&listeners->local, BACKLOG, on_connection);
  return report(result, listeners->path, error);
}

bool listeners_open_tcp(struct listeners *listeners, struct sockaddr_storage *address,
                        char error[LISTENER_ERROR_SIZE]) {
  int size = sizeof *address, result = uv_tcp_init(listeners->loop, &listeners->tcp);
  listeners->has_tcp = result == 0;
  listeners->tcp.data = listeners;
  if (result == 0)
    result = uv_tcp_bind(&listeners->tcp, (const struct sockaddr *)address, 0);
  if (result == 0)
    result = uv_listen((uv_stream_t *)&listeners->tcp, BACKLOG, on_connection);
  if (result == 0)
    result = uv_tcp_getsockname(&listeners->tcp, (struct sockaddr *)address, &size);
  return report(result, "--listen", error);
}

void listeners_close(struct listeners *listeners) {
  uv_fs_t request;
  for (struct connection *one = listeners->connections; one != NULL; one = one->next)
    drop(one);
  if (listeners->has_local)
    uv_close((uv_handle_t *)&listeners->local, NULL); /* which removes the socket */
  if (listeners->has_tcp)
    uv_close((uv_handle_t *)&listeners->tcp, NULL);
  if (listeners->folder[0] != '\0') {
    (void)uv_fs_rmdir(NULL, &request, listeners->folder, NULL);
    uv_fs_req_cleanup(&request);
  }
}
