#include "sim/testing/protocol/remote_connection.h"
#include "model/state/status.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/dll_message.h"
#include "sim/testing/protocol/process_forks.h"
#include "sim/testing/protocol/remote_functions.h"
#include "sim/testing/protocol/remote_socket.h"
#include "sim/text/environment.h"
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

struct connection {
  struct connection *next;
  intptr_t socket;
  bool busy;
};

static struct {
  uv_once_t once;
  uv_mutex_t lock;
  int cancel_state; /* of the thread that has the lock */
  bool has_id;
  uint8_t id[REMOTE_CLIENT_ID_SIZE];
  struct connection *connections;
} client = {.once = UV_ONCE_INIT};

static const char *variable(const char *name) {
  const char *value = environment_value(name);
  return value != NULL ? value : "";
}

bool remote_is_named(void) {
  return variable("WSFCSIM_SERVER")[0] != '\0';
}

static void create_lock(void) {
  if (uv_mutex_init(&client.lock) != 0)
    abort();
}

void remote_lock(void) {
  uv_once(&client.once, create_lock);
  int cancel_state = DEFER_CANCEL();
  uv_mutex_lock(&client.lock);
  PROCESS_FORKS_PASS_GATE(FORK_LOCK_SERVER, &client.lock);
  client.cancel_state = cancel_state;
}

void remote_unlock(void) {
  int cancel_state = client.cancel_state;
  uv_mutex_unlock(&client.lock);
  RESUME_CANCEL(cancel_state);
}

static void close_connections(bool also_busy) {
  for (struct connection **link = &client.connections; *link != NULL;) {
    struct connection *connection = *link;
    if (connection->busy && !also_busy) {
      link = &connection->next;
      continue;
    }
    *link = connection->next;
    remote_socket_close(connection->socket);
    free(connection);
  }
}

void remote_connections_forked(void) {
  create_lock();
  close_connections(true);
  client.has_id = false;
}

static uint32_t fail(uint32_t status, const char *problem, char error[REMOTE_ERROR_SIZE]) {
  snprintf(error, REMOTE_ERROR_SIZE, "the server at %.200s: %.250s", variable("WSFCSIM_SERVER"),
           problem);
  return status;
}

static bool choose_id(void) {
  const char *ticket = variable(DLL_TICKET_VARIABLE);
  uint64_t number = strtoull(ticket, NULL, 10);
  if (uv_random(NULL, NULL, client.id, sizeof client.id, 0, NULL) != 0)
    return false;
  for (size_t i = 0; *ticket != '\0' && i < sizeof number; i++)
    client.id[i] = (uint8_t)(number >> 8 * i);
  return true;
}

static uint32_t greet(intptr_t socket, char error[REMOTE_ERROR_SIZE]) {
  struct text frame = {0}, message = {0};
  frame_begin(&frame);
  frame_put_u32(&frame, REQUEST_GREETING);
  frame_put_u32(&frame, REMOTE_MAGIC);
  frame_put_u32(&frame, remote_version());
  remote_lock();
  client.has_id = client.has_id || choose_id();
  bool ok = client.has_id;
  frame_put_bytes(&frame, client.id, sizeof client.id);
  remote_unlock();
  frame_put_string(&frame, variable("WSFCSIM_TOKEN"));
  frame_end(&frame);
  ok = ok && !frame.failed && remote_socket_send(socket, &frame) &&
       remote_socket_receive(socket, &frame);
  struct frame_reader reader = frame_reader_of(text_get(&frame), ok ? frame.used : 0);
  (void)frame_get_u32(&reader);
  uint32_t status = frame_get_u32(&reader);
  frame_get_string(&reader, &message);
  if (!frame_is_consumed(&reader))
    status = fail(WIN32_RPC_S_SERVER_UNAVAILABLE, "it does not answer like 'wsfcsim serve'", error);
  else if (status != WIN32_SUCCESS)
    (void)fail(status, text_get(&message), error);
  text_free(&frame);
  text_free(&message);
  return status;
}

static uint32_t open_connection(struct connection **opened, char error[REMOTE_ERROR_SIZE]) {
  static const char *const conflicting[] = {"WSFCSIM_SCENARIO", "WSFCSIM_DB"};
  const char *problem = NULL;
  for (size_t i = 0; i < sizeof conflicting / sizeof conflicting[0]; i++)
    if (variable(conflicting[i])[0] != '\0') {
      snprintf(
          error, REMOTE_ERROR_SIZE,
          "WSFCSIM_SERVER and %s are both set; a program uses either a server's cluster or its own",
          conflicting[i]);
      return WIN32_INVALID_PARAMETER;
    }
  intptr_t socket = remote_socket_open(variable("WSFCSIM_SERVER"), &problem);
  if (socket == -1)
    return fail(WIN32_RPC_S_SERVER_UNAVAILABLE, problem, error);
  uint32_t status = greet(socket, error);
  *opened = status == WIN32_SUCCESS ? malloc(sizeof **opened) : NULL;
  if (*opened == NULL) {
    remote_socket_close(socket);
    return status != WIN32_SUCCESS ? status : fail(WIN32_NOT_ENOUGH_MEMORY, "out of memory", error);
  }
  remote_lock();
  **opened = (struct connection){.next = client.connections, .socket = socket, .busy = true};
  client.connections = *opened;
  remote_unlock();
  return WIN32_SUCCESS;
}

static struct connection *take_idle(void) {
  remote_lock();
  struct connection *connection = client.connections;
  while (connection != NULL && connection->busy)
    connection = connection->next;
  if (connection != NULL)
    connection->busy = true;
  remote_unlock();
  return connection;
}

/* If one connection is lost, the idle ones are too. */
static void give_back(struct connection *connection, bool lost) {
  remote_lock();
  connection->busy = false;
  if (lost)
    close_connections(false);
  remote_unlock();
}

static bool receive_answer(intptr_t socket, const struct line_watcher *watcher,
                           struct text *frame) {
  while (remote_socket_receive(socket, frame)) {
    struct frame_reader reader =
        frame_reader_of(frame->bytes + FRAME_HEADER_SIZE, frame->used - FRAME_HEADER_SIZE);
    struct text progress = {0};
    if (watcher == NULL || frame_get_u32(&reader) != FRAME_PROGRESS)
      return true;
    frame_get_string(&reader, &progress);
    frame_begin(frame);
    frame_put_u32(frame, FRAME_PROGRESS);
    frame_put_u32(frame, watcher->goes_on(watcher->context, text_get(&progress)));
    frame_end(frame);
    text_free(&progress);
    if (frame->failed || !remote_socket_send(socket, frame))
      break;
  }
  return false;
}

struct open_exchange {
  struct connection *connection;
  struct text *request, *answer;
};

/* The server must end the thread's wait, which would otherwise take the port's next notification.
 * It forgets a client that has no connection, and all its handles, so another one is opened. */
static void abandon_exchange(void *context) {
  struct open_exchange *exchange = context;
  struct connection *spare = NULL;
  char error[REMOTE_ERROR_SIZE];
  uint32_t status = open_connection(&spare, error);
  give_back(exchange->connection, true);
  if (status == WIN32_SUCCESS)
    give_back(spare, false);
  text_free(exchange->request);
  text_free(exchange->answer);
}

/* This is the only part of an exchange in which the thread can be cancelled. */
static bool await_answer_or_cancel(struct open_exchange *exchange,
                                   const struct line_watcher *watcher, int cancel_state) {
  volatile bool answered = false; /* the next macro may use setjmp() */
  ON_CANCEL_BEGIN(abandon_exchange, exchange);
  RESUME_CANCEL(cancel_state);
  answered = receive_answer(exchange->connection->socket, watcher, exchange->answer);
  DEFER_CANCEL_AGAIN(cancel_state);
  ON_CANCEL_END();
  return answered;
}

uint32_t remote_exchange(struct text *request, bool repeatable, const struct line_watcher *watcher,
                         struct text *answer, char error[REMOTE_ERROR_SIZE]) {
  if (request->failed)
    return fail(WIN32_NOT_ENOUGH_MEMORY, "out of memory", error);
  if (request->used > FRAME_REQUEST_MAX)
    return fail(WIN32_INVALID_PARAMETER, "a request has at most 16 MiB", error);
  int cancel_state = DEFER_CANCEL();
  uint32_t status = WIN32_SUCCESS;
  for (struct connection *connection = take_idle(); status == WIN32_SUCCESS; connection = NULL) {
    bool is_old = connection != NULL;
    if (!is_old && (status = open_connection(&connection, error)) != WIN32_SUCCESS)
      break;
    bool sent = remote_socket_send(connection->socket, request);
    struct open_exchange exchange = {connection, request, answer};
    bool answered = sent && (cancel_state == CANCEL_NOT_DEFERRED
                                 ? receive_answer(connection->socket, watcher, answer)
                                 : await_answer_or_cancel(&exchange, watcher, cancel_state));
    give_back(connection, !answered);
    if (answered)
      break;
    if (!is_old || (sent && !repeatable))
      status = fail(WIN32_RPC_S_SERVER_UNAVAILABLE, "the connection was lost", error);
  }
  RESUME_CANCEL(cancel_state);
  return status;
}
