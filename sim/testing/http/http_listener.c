/* libmicrohttpd runs without threads of its own.  A request that waits, and an event stream that
 * has nothing to send, are suspended connections. */
#include "sim/testing/http/http_listener.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/testing/http/event_stream.h"
#include "sim/testing/http/http_library.h"
#include "sim/testing/http/http_translation.h"
#include "sim/testing/protocol/remote_socket.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/dashboard.h"
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum {
  IDLE_SECONDS = 60,
  CONNECTION_MEMORY = 32768,
  EVENT_BLOCK_SIZE = 16384,
  PAGE_ERROR_SIZE = 1024,
  POLL_MS = 5 /* where there is no epoll */
};

/* Without epoll, libmicrohttpd uses select(). On Windows it is built with its own FD_SETSIZE. */
#ifdef _WIN32
enum { SELECT_CONNECTIONS = 2048 - 64 };
#else
enum { SELECT_CONNECTIONS = FD_SETSIZE - 64 };
#endif

#define NO_CONTENT_POLICY "default-src 'none'; frame-ancestors 'none'"

static struct http_library mhd;

struct http_listener {
  struct http_options options;
  struct MHD_Daemon *daemon;
  struct server_client *client; /* all requests are one client's */
  uint32_t instance;            /* random, so that a page notices a restart */
  struct text page, page_policy;
  uv_poll_t poll;
  uv_timer_t timer;
  bool has_poll, closing;
  bool resumed; /* libmicrohttpd notices a resumed connection only in its next run */
  unsigned open_handles;
  struct exchange *suspended;
};

struct exchange {
  struct http_listener *http;
  struct MHD_Connection *connection;
  struct http_request request;
  struct text body, reply;
  struct server_receiver receiver;
  bool started, gone, is_head;
  unsigned status; /* of `reply`; 0 until there is one */
  struct event_stream events;
  /* While it is suspended */
  bool is_suspended;
  struct exchange *next;
  MHD_socket socket;
  uv_poll_t *hang_up;
};

/* --- suspending --- */

static void free_handle(uv_handle_t *handle) {
  free(handle);
}

static void resume(struct exchange *exchange) {
  struct exchange **link = &exchange->http->suspended;
  if (!exchange->is_suspended)
    return;
  while (*link != exchange)
    link = &(*link)->next;
  *link = exchange->next;
  if (exchange->hang_up != NULL)
    uv_close((uv_handle_t *)exchange->hang_up, free_handle);
  exchange->hang_up = NULL;
  exchange->is_suspended = false;
  exchange->http->resumed = true;
  mhd.resume_connection(exchange->connection);
}

static void give_up(struct exchange *exchange) {
  exchange->gone = true;
  server_abandon(exchange->http->options.server, &exchange->receiver);
  resume(exchange);
}

/* Bytes instead of the end are the client's next request, which is read after the answer. */
static void on_hang_up(uv_poll_t *poll, int status, int events) {
  struct exchange *exchange = poll->data;
  char byte = 0;
  (void)events;
  ssize_t count = status == 0 ? recv(exchange->socket, &byte, 1, MSG_PEEK) : 0;
  if (count > 0)
    (void)uv_poll_stop(poll);
  else if (count == 0 || remote_socket_error() != UV_EAGAIN)
    give_up(exchange);
}

/* libmicrohttpd does not watch a suspended connection, and a client that leaves ends its wait. */
static void suspend(struct exchange *exchange) {
  struct http_listener *http = exchange->http;
  const union MHD_ConnectionInfo *info =
      mhd.get_connection_info(exchange->connection, MHD_CONNECTION_INFO_CONNECTION_FD);
  uv_poll_t *poll = malloc(sizeof *poll);
  mhd.suspend_connection(exchange->connection);
  exchange->is_suspended = true;
  exchange->next = http->suspended;
  http->suspended = exchange;
  if (poll == NULL || info == NULL ||
      uv_poll_init_socket(http->options.loop, poll, info->connect_fd) != 0) {
    free(poll);
    return;
  }
  poll->data = exchange;
  exchange->socket = info->connect_fd;
  exchange->hang_up = poll;
  (void)uv_poll_start(poll, UV_READABLE, on_hang_up);
}

/* --- replies --- */

static enum MHD_Result queue(struct exchange *exchange, unsigned status, const char *type,
                             const char *policy, struct MHD_Response *response) {
  static const char *const headers[][2] = {{"Cache-Control", "no-store"},
                                           {"X-Content-Type-Options", "nosniff"},
                                           {"Referrer-Policy", "no-referrer"},
                                           {"Cross-Origin-Resource-Policy", "same-origin"}};
  if (response == NULL)
    return MHD_NO;
  (void)mhd.add_response_header(response, "Content-Type", type);
  (void)mhd.add_response_header(response, "Content-Security-Policy", policy);
  for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++)
    (void)mhd.add_response_header(response, headers[i][0], headers[i][1]);
  if (status == MHD_HTTP_UNAUTHORIZED)
    (void)mhd.add_response_header(response, "WWW-Authenticate", "Bearer");
  if (status == MHD_HTTP_METHOD_NOT_ALLOWED)
    (void)mhd.add_response_header(response, "Allow", exchange->request.allowed);
  enum MHD_Result result = mhd.queue_response(exchange->connection, status, response);
  mhd.destroy_response(response);
  return result;
}

static void begin_reply(struct exchange *exchange, unsigned status) {
  exchange->status = status;
  json_begin_object(&exchange->reply, NULL);
}

static enum MHD_Result send_reply(struct exchange *exchange) {
  struct text *reply = &exchange->reply;
  if (exchange->request.status != 0) {
    begin_reply(exchange, exchange->request.status);
    json_put_bool(reply, "ok", false);
    json_put_string(reply, "error", exchange->request.error);
  }
  json_end_object(reply);
  text_add(reply, "\n");
  if (reply->failed)
    return MHD_NO;
  /* The journal is too large for a copy.  The reply lasts until on_completed(). */
  return queue(exchange, exchange->status, "application/json", NO_CONTENT_POLICY,
               mhd.create_response_from_buffer(reply->used, reply->bytes, MHD_RESPMEM_PERSISTENT));
}

static void on_answer(void *context, const struct remote_answer *answer) {
  struct exchange *exchange = context;
  json_begin_object(&exchange->reply, NULL);
  exchange->status = http_answer_json(&exchange->request, answer, &exchange->reply);
  resume(exchange);
}

/* It is put together when it is first asked for, since most servers never show it. */
static enum MHD_Result send_page(struct exchange *exchange) {
  struct http_listener *http = exchange->http;
  char error[PAGE_ERROR_SIZE];
  if (http->page.used > 0 ||
      http->options.make_page(&http->page, &http->page_policy, error, sizeof error))
    return queue(
        exchange, 200, "text/html; charset=utf-8", text_get(&http->page_policy),
        mhd.create_response_from_buffer(http->page.used, http->page.bytes, MHD_RESPMEM_PERSISTENT));
  text_free(&http->page);
  text_free(&http->page_policy);
  text_format(&exchange->reply, "This server has no page: %s\n", error);
  return queue(exchange, 503, "text/plain; charset=utf-8", NO_CONTENT_POLICY,
               mhd.create_response_from_buffer(exchange->reply.used, exchange->reply.bytes,
                                               MHD_RESPMEM_MUST_COPY));
}

/* The reply is the part of the stream that has not been sent yet. */
static ssize_t read_events(void *context, uint64_t position, char *buffer, size_t capacity) {
  struct exchange *exchange = context;
  struct text *unsent = &exchange->reply;
  (void)position;
  if (unsent->used == 0)
    event_stream_read(&exchange->events, exchange->http->options.server, EVENT_BLOCK_SIZE, unsent);
  event_stream_keep_alive(&exchange->events, uv_now(exchange->http->options.loop), unsent);
  if (exchange->gone || unsent->failed)
    return MHD_CONTENT_READER_END_WITH_ERROR;
  size_t size = unsent->used < capacity ? unsent->used : capacity;
  if (size == 0 && exchange->http->closing)
    return MHD_CONTENT_READER_END_OF_STREAM;
  if (size == 0) {
    suspend(exchange);
    return 0;
  }
  memcpy(buffer, unsent->bytes, size);
  text_skip(unsent, size);
  return (ssize_t)size;
}

/* --- requests --- */

static const char *parameter(struct MHD_Connection *connection, const char *name) {
  return mhd.lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, name);
}

static void ask_server(struct exchange *exchange) {
  struct http_listener *http = exchange->http;
  if (exchange->request.route->body_limit > 0)
    http_request_read_body(&exchange->request, &exchange->body);
  text_free(&exchange->body);
  exchange->receiver = (struct server_receiver){.context = exchange, .on_answer = on_answer};
  if (exchange->request.status == 0)
    http_ask_server(http->options.server, http->client, &exchange->request, &exchange->receiver);
}

static void write_state(struct exchange *exchange) {
  const struct http_options *options = &exchange->http->options;
  const struct http_request *request = &exchange->request;
  const struct dashboard_query query = {.generation = request->numbers[HTTP_GENERATION],
                                        .events = request->numbers[HTTP_EVENTS_SEEN],
                                        .marks = request->numbers[HTTP_MARKS_SEEN],
                                        .inspect_kind = parameter(exchange->connection, "kind"),
                                        .inspect_name = parameter(exchange->connection, "name"),
                                        .form = parameter(exchange->connection, "form")};
  json_put_number(&exchange->reply, "instance", exchange->http->instance);
  if (request->access == HTTP_VIEWER)
    json_put_bool(&exchange->reply, "readOnly", true);
  server_state_json(options->server, &query, &exchange->reply);
}

static void write_gaps(const struct gap_record *record, struct text *json) {
  struct gap room;
  const struct gap *gap = NULL;
  json_begin_array(json, "gaps");
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++) {
    json_begin_object(json, NULL);
    json_put_string(json, "kind", gap->kind);
    json_put_string(json, "name", gap->name);
    json_put_number(json, "count", gap->count);
    json_put_string(json, "place", gap->place);
    json_end_object(json);
  }
  json_end_array(json);
}

/* Health, state, gaps and journal. */
static void report(struct exchange *exchange) {
  const struct http_options *options = &exchange->http->options;
  const struct http_request *request = &exchange->request;
  begin_reply(exchange, 200);
  json_put_bool(&exchange->reply, "ok", true);
  if (request->route->action == HTTP_STATE) {
    write_state(exchange);
  } else if (request->route->action == HTTP_GAPS) {
    write_gaps(server_gaps(options->server), &exchange->reply);
  } else if (request->route->action == HTTP_JOURNAL) {
    journal_buffer_json(options->journal, request->has_since ? request->numbers[HTTP_SINCE] + 1 : 0,
                        &exchange->reply);
  } else {
    json_put_bool(&exchange->reply, "ready", true);
    json_put_string(&exchange->reply, "version", options->version);
  }
}

static enum MHD_Result start(struct exchange *exchange) {
  const struct http_request *request = &exchange->request;
  enum http_action action = request->route->action;
  exchange->started = true;
  if (action == HTTP_PAGE)
    return send_page(exchange);
  /* After a HEAD, libmicrohttpd 0.9.75 would still send the last chunk of a stream. */
  if (action == HTTP_EVENTS && exchange->is_head)
    return queue(exchange, 200, "text/event-stream", NO_CONTENT_POLICY,
                 mhd.create_response_from_buffer(0, NULL, MHD_RESPMEM_PERSISTENT));
  if (action == HTTP_EVENTS) {
    exchange->events = event_stream_begin(
        exchange->http->options.server, request->has_since ? &request->numbers[HTTP_SINCE] : NULL);
    text_add(&exchange->reply, ": ready\n\n");
    return queue(exchange, 200, "text/event-stream", NO_CONTENT_POLICY,
                 mhd.create_response_from_callback(MHD_SIZE_UNKNOWN, EVENT_BLOCK_SIZE, read_events,
                                                   exchange, NULL));
  }
  if (action == HTTP_HEALTH || action == HTTP_STATE || action == HTTP_GAPS ||
      action == HTTP_JOURNAL)
    report(exchange);
  else
    ask_server(exchange);
  if (exchange->receiver.wait == NULL)
    return send_reply(exchange);
  suspend(exchange);
  return MHD_YES;
}

static const char *header(struct MHD_Connection *connection, const char *name) {
  return mhd.lookup_connection_value(connection, MHD_HEADER_KIND, name);
}

/* A request that is refused here is answered before its body is read. */
static enum MHD_Result begin(struct exchange *exchange, const char *method, const char *path) {
  struct MHD_Connection *connection = exchange->connection;
  const char *last_event = header(connection, "Last-Event-ID"),
             *length = header(connection, "Content-Length");
  struct http_head head = {.method = method,
                           .path = path,
                           .host = header(connection, "Host"),
                           .origin = header(connection, "Origin"),
                           .authorization = header(connection, "Authorization"),
                           .content_type = header(connection, "Content-Type")};
  struct http_request *request = &exchange->request;
  for (enum http_number i = 0; i < HTTP_NUMBER_COUNT; i++)
    head.numbers[i] = parameter(connection, http_number_name(i));
  if (last_event != NULL)
    head.numbers[HTTP_SINCE] = last_event;
  http_request_check(&head, &exchange->http->options.policy, request);
  if (request->status == 0 && length != NULL &&
      strtoull(length, NULL, 10) > request->route->body_limit)
    http_request_refuse(request, 413, "the body of this route has at most %zu bytes",
                        request->route->body_limit);
  return request->status == 0 ? MHD_YES : send_reply(exchange);
}

static enum MHD_Result on_request(void *context, struct MHD_Connection *connection,
                                  const char *path, const char *method, const char *version,
                                  const char *data, size_t *size, void **state) {
  struct exchange *exchange = *state;
  (void)version;
  if (exchange == NULL) {
    *state = exchange = malloc(sizeof *exchange);
    if (exchange == NULL)
      return MHD_NO;
    *exchange = (struct exchange){
        .http = context, .connection = connection, .is_head = strcmp(method, "HEAD") == 0};
    return begin(exchange, method, path);
  }
  if (exchange->gone || exchange->request.status != 0)
    return MHD_NO;
  if (*size > 0) {
    text_add_n(&exchange->body, data, *size);
    *size = 0;
    return exchange->body.failed || exchange->body.used > exchange->request.route->body_limit
               ? MHD_NO
               : MHD_YES;
  }
  if (exchange->started)
    return send_reply(exchange);
  return exchange->http->closing ? MHD_NO : start(exchange);
}

static void on_completed(void *context, struct MHD_Connection *connection, void **state,
                         enum MHD_RequestTerminationCode code) {
  struct exchange *exchange = *state;
  (void)context;
  (void)connection;
  (void)code;
  if (exchange == NULL)
    return;
  text_free(&exchange->body);
  http_request_free(&exchange->request);
  text_free(&exchange->reply);
  free(exchange);
  *state = NULL;
}

/* --- the loop --- */

static void on_timer(uv_timer_t *timer);

static uint64_t idle_delay(const struct exchange *exchange) {
  return event_stream_idle_delay(&exchange->events, uv_now(exchange->http->options.loop));
}

static void plan_next_run(struct http_listener *http) {
  MHD_UNSIGNED_LONG_LONG delay = UINT32_MAX;
  (void)mhd.get_timeout(http->daemon, &delay);
  for (const struct exchange *one = http->suspended; one != NULL; one = one->next)
    if (one->request.route->action == HTTP_EVENTS && idle_delay(one) < delay)
      delay = idle_delay(one);
  if (!http->has_poll && delay > POLL_MS)
    delay = POLL_MS;
  /* libuv would repeat a timer of 0 ms without a look at the other sockets. */
  (void)uv_timer_start(&http->timer, on_timer, delay > 0 ? delay : 1, 0);
}

static void run_daemon(struct http_listener *http) {
  do {
    http->resumed = false;
    (void)mhd.run(http->daemon);
  } while (http->resumed);
  plan_next_run(http);
}

/* A request may have given the server work, so the loop must not block before its owner has run. */
static void on_timer(uv_timer_t *timer) {
  run_daemon(timer->data);
  uv_stop(timer->loop);
}

static void on_readable(uv_poll_t *poll, int status, int events) {
  (void)status;
  (void)events;
  run_daemon(poll->data);
}

bool http_flush(struct http_listener *http) {
  for (struct exchange *exchange = http->suspended, *next = NULL; exchange != NULL;
       exchange = next) {
    next = exchange->next;
    if (exchange->request.route->action == HTTP_EVENTS &&
        (http->closing || idle_delay(exchange) == 0 ||
         event_stream_has_more(&exchange->events, http->options.server)))
      resume(exchange);
  }
  if (!http->resumed)
    return false;
  run_daemon(http);
  return true;
}

const char *http_missing(void) {
  return http_library_load(&mhd);
}

static struct MHD_Daemon *start_daemon(struct http_listener *http,
                                       struct sockaddr_storage *address) {
  unsigned flags = MHD_ALLOW_SUSPEND_RESUME | (http->has_poll ? MHD_USE_EPOLL : 0) |
                   (address->ss_family == AF_INET6 ? MHD_USE_IPv6 : 0);
  /* sin_port and sin6_port have the same offset. */
  struct sockaddr_in *ip = (struct sockaddr_in *)address;
  struct MHD_Daemon *daemon = mhd.start_daemon(
      flags, ntohs(ip->sin_port), NULL, NULL, on_request, http, MHD_OPTION_SOCK_ADDR, address,
      MHD_OPTION_NOTIFY_COMPLETED, on_completed, NULL, MHD_OPTION_CONNECTION_LIMIT,
      http->has_poll ? http->options.connection_limit : (unsigned)SELECT_CONNECTIONS,
      MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)IDLE_SECONDS, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
      (size_t)CONNECTION_MEMORY, MHD_OPTION_END);
  if (daemon != NULL)
    ip->sin_port = htons(mhd.get_daemon_info(daemon, MHD_DAEMON_INFO_BIND_PORT)->port);
  return daemon;
}

struct http_listener *http_open(const struct http_options *options,
                                struct sockaddr_storage *address, const char **problem) {
  uint8_t id[REMOTE_CLIENT_ID_SIZE];
  struct http_listener *http = malloc(sizeof *http);
  *problem = "out of memory";
  if (http == NULL)
    return NULL;
  *http = (struct http_listener){.options = *options,
                                 .has_poll = mhd.is_feature_supported(MHD_FEATURE_EPOLL) == MHD_YES,
                                 .open_handles = 1};
  if (uv_random(NULL, NULL, id, sizeof id, 0, NULL) == 0 &&
      uv_random(NULL, NULL, &http->instance, sizeof http->instance, 0, NULL) == 0)
    http->client = server_client_open(options->server, id);
  if (http->client != NULL && (http->daemon = start_daemon(http, address)) == NULL) {
    *problem = http_library_start_problem(address);
    server_client_close(options->server, http->client);
  }
  if (http->daemon == NULL) {
    free(http);
    return NULL;
  }
  (void)uv_timer_init(options->loop, &http->timer);
  http->has_poll =
      http->has_poll &&
      uv_poll_init(options->loop, &http->poll,
                   mhd.get_daemon_info(http->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd) == 0;
  http->timer.data = http->poll.data = http;
  if (http->has_poll) {
    http->open_handles++;
    (void)uv_poll_start(&http->poll, UV_READABLE, on_readable);
  }
  plan_next_run(http);
  return http;
}

static void on_closed(uv_handle_t *handle) {
  struct http_listener *http = handle->data;
  if (--http->open_handles == 0)
    free(http);
}

void http_close(struct http_listener *http) {
  http->closing = true;
  (void)http_flush(http);
  while (http->suspended != NULL) /* libmicrohttpd cannot stop with one */
    give_up(http->suspended);
  if (http->has_poll)
    uv_close((uv_handle_t *)&http->poll, on_closed);
  uv_close((uv_handle_t *)&http->timer, on_closed);
  mhd.stop_daemon(http->daemon);
  text_free(&http->page);
  text_free(&http->page_policy);
  server_client_close(http->options.server, http->client);
}
