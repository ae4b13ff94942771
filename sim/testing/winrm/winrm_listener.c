/* Each port is a daemon of libmicrohttpd without threads. A request that must wait is a suspended
 * connection, and is tried again whenever a process changes, and at every tick. */
#include "sim/testing/winrm/winrm_listener.h"
#include "sim/testing/http/http_library.h"
#include "sim/testing/winrm/winrm_shells.h"
#include "sim/testing/winrm/wsman_reply.h"
#include "sim/text/characters.h"
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { TICK_MILLISECONDS = 200, IDLE_SECONDS = 120, CONNECTIONS_MAX = 512 /* for each port */ };

#define SOAP_TYPE "application/soap+xml"
#define ONLY_BASIC                                                                                 \
  "wsfcsim has only Basic authentication, and no NTLM, Negotiate, Kerberos or CredSSP; set the "   \
  "client's transport to basic"

static struct http_library mhd;

struct port {
  struct port *next;
  struct winrm_listener *listener;
  const char *host;
  struct MHD_Daemon *daemon;
  uv_poll_t poll;
  uint64_t due_at; /* when the daemon must run even without traffic */
};

struct winrm_listener {
  struct winrm_options options;
  struct winrm_shells *shells;
  struct port *ports;
  struct exchange *waiting; /* the oldest first */
  uv_timer_t timer;
  bool has_warned;
};

struct refusal {
  unsigned status; /* 0: the request is not refused */
  const char *message;
};

struct exchange {
  struct exchange *next;
  struct port *port;
  struct MHD_Connection *connection;
  struct refusal refusal;
  size_t body_size;
  struct text body, reply;
  struct remote_host host;
  struct wsman_request request;
  bool started;
  enum winrm_outcome outcome;
  uint64_t deadline;
};

static uint64_t listener_now(const struct winrm_listener *listener) {
  return uv_now(listener->options.launcher.loop);
}

static bool host_answers(const struct port *port, struct remote_host *host) {
  char error[REMOTE_ERROR_SIZE];
  return remote_host_find(port->host, host, error) && host->answers;
}

/* --- requests --- */

static enum MHD_Result respond(const struct exchange *exchange, unsigned status, const char *type,
                               const char *body) {
  struct MHD_Response *response =
      mhd.create_response_from_buffer(strlen(body), (void *)body, MHD_RESPMEM_MUST_COPY);
  if (response == NULL)
    return MHD_NO;
  (void)mhd.add_response_header(response, "Content-Type", type);
  if (status == MHD_HTTP_UNAUTHORIZED)
    (void)mhd.add_response_header(response, "WWW-Authenticate", "Basic realm=\"WSMAN\"");
  if (status == MHD_HTTP_METHOD_NOT_ALLOWED)
    (void)mhd.add_response_header(response, "Allow", "POST");
  enum MHD_Result queued = mhd.queue_response(exchange->connection, status, response);
  mhd.destroy_response(response);
  return queued;
}

static const char *header(const struct exchange *exchange, const char *name) {
  return mhd.lookup_connection_value(exchange->connection, MHD_HEADER_KIND, name);
}

static bool begins_with(const char *value, const char *prefix) {
  return value != NULL && utf8_after_prefix(value, prefix, false) != NULL;
}

static struct refusal check_head(const struct exchange *exchange, const char *method,
                                 const char *path) {
  struct winrm_listener *listener = exchange->port->listener;
  const char *authorization = header(exchange, "Authorization");
  if (header(exchange, "Origin") != NULL)
    return (struct refusal){MHD_HTTP_FORBIDDEN, "web pages may not use WinRM"};
  if (!begins_with(authorization, "Basic ")) {
    /* Clients hide the body of this answer, and would only say that the password is wrong. */
    if (!listener->has_warned)
      listener->options.warn("a client sent no Basic credentials. " ONLY_BASIC);
    listener->has_warned = true;
    return (struct refusal){MHD_HTTP_UNAUTHORIZED, ONLY_BASIC};
  }
  if (!winrm_secrets_admit(listener->options.secrets, authorization + strlen("Basic ")))
    return (struct refusal){MHD_HTTP_UNAUTHORIZED, "the user or the password is wrong"};
  if (strcasecmp(path, "/wsman") != 0)
    return (struct refusal){MHD_HTTP_NOT_FOUND, "expected the path /wsman"};
  if (strcmp(method, "POST") != 0)
    return (struct refusal){MHD_HTTP_METHOD_NOT_ALLOWED, "expected the method POST"};
  if (!begins_with(header(exchange, "Content-Type"), SOAP_TYPE))
    return (struct refusal){MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "expected the type " SOAP_TYPE};
  return (struct refusal){0, NULL};
}

static enum MHD_Result refuse(const struct exchange *exchange) {
  return respond(exchange, exchange->refusal.status, "text/plain", exchange->refusal.message);
}

/* A body within the limit is read even if the request is refused. Closing the connection on unread
 * bytes would reset it, and the client might never see the refusal. */
static enum MHD_Result begin(struct exchange *exchange, const char *method, const char *path) {
  const char *length = header(exchange, "Content-Length");
  if (!host_answers(exchange->port, &exchange->host))
    return MHD_NO;
  exchange->refusal = check_head(exchange, method, path);
  if (length == NULL || strtoull(length, NULL, 10) <= WSMAN_BODY_MAX)
    return MHD_YES;
  if (exchange->refusal.status == 0)
    exchange->refusal = (struct refusal){413, "a request has at most 512,000 bytes"};
  return refuse(exchange);
}

static void try_answer(struct exchange *exchange) {
  struct winrm_listener *listener = exchange->port->listener;
  exchange->outcome =
      winrm_shells_answer(listener->shells, &exchange->host, &exchange->request, &exchange->reply);
  if (exchange->outcome != WINRM_WAIT || listener_now(listener) < exchange->deadline)
    return;
  /* Go's client looks for the word OperationTimeout. */
  wsman_reply_fault(&exchange->reply, &exchange->request, WSMAN_TIMED_OUT,
                    "The operation did not complete within its OperationTimeout.");
  exchange->outcome = WINRM_FAULT;
}

static void start(struct exchange *exchange) {
  struct wsman_request *request = &exchange->request;
  exchange->started = true;
  if (wsman_request_read(text_get(&exchange->body), exchange->body.used, request)) {
    exchange->deadline = listener_now(exchange->port->listener) + request->timeout;
    try_answer(exchange);
  } else {
    wsman_reply_fault(&exchange->reply, request, WSMAN_MALFORMED, request->error);
    exchange->outcome = WINRM_FAULT;
  }
  text_free(&exchange->body);
}

static enum MHD_Result finish(struct exchange *exchange) {
  struct exchange **link = &exchange->port->listener->waiting;
  if (exchange->outcome == WINRM_SILENCE || exchange->reply.failed)
    return MHD_NO;
  if (exchange->outcome != WINRM_WAIT)
    return respond(exchange, exchange->outcome == WINRM_REPLY ? 200 : 500,
                   SOAP_TYPE ";charset=UTF-8", text_get(&exchange->reply));
  while (*link != NULL)
    link = &(*link)->next;
  *link = exchange;
  mhd.suspend_connection(exchange->connection);
  return MHD_YES;
}

static enum MHD_Result on_request(void *port, struct MHD_Connection *connection, const char *path,
                                  const char *method, const char *version, const char *data,
                                  size_t *size, void **state) {
  struct exchange *exchange = *state;
  (void)version;
  if (exchange == NULL) {
    *state = exchange = calloc(1, sizeof *exchange);
    if (exchange == NULL)
      return MHD_NO;
    exchange->port = port;
    exchange->connection = connection;
    return begin(exchange, method, path);
  }
  if (*size > 0) {
    exchange->body_size += *size;
    if (exchange->refusal.status == 0)
      text_add_n(&exchange->body, data, *size);
    *size = 0;
    return exchange->body.failed || exchange->body_size > WSMAN_BODY_MAX ? MHD_NO : MHD_YES;
  }
  if (exchange->refusal.status != 0)
    return refuse(exchange);
  if (!exchange->started)
    start(exchange);
  return finish(exchange);
}

static void on_completed(void *context, struct MHD_Connection *connection, void **state,
                         enum MHD_RequestTerminationCode code) {
  struct exchange *exchange = *state;
  (void)context;
  (void)connection;
  (void)code;
  if (exchange != NULL) {
    wsman_request_free(&exchange->request);
    text_free(&exchange->body);
    text_free(&exchange->reply);
  }
  free(exchange);
  *state = NULL;
}

static enum MHD_Result on_connection(void *port, const struct sockaddr *peer, socklen_t size) {
  struct remote_host host;
  (void)peer;
  (void)size;
  return host_answers(port, &host) ? MHD_YES : MHD_NO;
}

/* --- the loop --- */

static void on_tick(uv_timer_t *timer);

/* libuv would repeat a timer of 0 ms without a look at the sockets. */
static void tick_soon(void *context) {
  struct winrm_listener *listener = context;
  if (uv_timer_get_due_in(&listener->timer) > 1)
    (void)uv_timer_start(&listener->timer, on_tick, 1, TICK_MILLISECONDS);
}

static void run_port(struct port *port) {
  MHD_UNSIGNED_LONG_LONG delay = UINT32_MAX;
  (void)mhd.run(port->daemon);
  (void)mhd.get_timeout(port->daemon, &delay);
  port->due_at = listener_now(port->listener) + delay;
  if (delay == 0)
    tick_soon(port->listener);
}

static void on_traffic(uv_poll_t *poll, int status, int events) {
  (void)status;
  (void)events;
  run_port(poll->data);
}

/* libmicrohttpd does not watch a suspended connection. */
static bool has_left(const struct exchange *exchange) {
  const union MHD_ConnectionInfo *info =
      mhd.get_connection_info(exchange->connection, MHD_CONNECTION_INFO_CONNECTION_FD);
  return poll(&(struct pollfd){.fd = info->connect_fd, .events = POLLRDHUP}, 1, 0) > 0;
}

static void resume(struct exchange **link) {
  struct exchange *exchange = *link;
  *link = exchange->next;
  exchange->next = NULL;
  exchange->port->due_at = 0;
  mhd.resume_connection(exchange->connection);
}

static void on_tick(uv_timer_t *timer) {
  struct winrm_listener *listener = timer->data;
  for (struct exchange **link = &listener->waiting; *link != NULL;) {
    struct exchange *exchange = *link;
    if (has_left(exchange)) {
      winrm_shells_abandon(listener->shells, &exchange->request);
      exchange->outcome = WINRM_SILENCE;
    } else {
      try_answer(exchange);
    }
    if (exchange->outcome == WINRM_WAIT)
      link = &exchange->next;
    else
      resume(link);
  }
  winrm_shells_expire(listener->shells);
  for (struct port *port = listener->ports; port != NULL; port = port->next)
    if (port->due_at <= listener_now(listener))
      run_port(port);
}

/* --- beginning and end --- */

struct winrm_listener *winrm_listener_open(const struct winrm_options *options,
                                           const char **problem) {
  *problem = http_library_load(&mhd);
  if (*problem == NULL && (mhd.is_feature_supported(MHD_FEATURE_TLS) != MHD_YES ||
                           mhd.is_feature_supported(MHD_FEATURE_EPOLL) != MHD_YES))
    *problem = "this computer's libmicrohttpd was built without TLS or epoll";
  if (*problem != NULL)
    return NULL;
  struct winrm_listener *listener = calloc(1, sizeof *listener);
  if (listener == NULL ||
      (listener->shells = winrm_shells_open(&listener->options.launcher)) == NULL) {
    free(listener);
    *problem = "out of memory";
    return NULL;
  }
  listener->options = *options;
  listener->options.launcher.on_change = tick_soon;
  listener->options.launcher.context = listener->timer.data = listener;
  (void)uv_timer_init(options->launcher.loop, &listener->timer);
  (void)uv_timer_start(&listener->timer, on_tick, TICK_MILLISECONDS, TICK_MILLISECONDS);
  return listener;
}

const char *winrm_listener_add(struct winrm_listener *listener, const char *host, bool has_tls,
                               struct sockaddr_storage *address) {
  const struct winrm_secrets *secrets = listener->options.secrets;
  struct MHD_OptionItem tls[] = {{MHD_OPTION_HTTPS_MEM_KEY, 0, secrets->key.bytes},
                                 {MHD_OPTION_HTTPS_MEM_CERT, 0, secrets->certificate.bytes},
                                 {MHD_OPTION_HTTPS_PRIORITIES, 0,
                                  "NORMAL:-VERS-TLS1.0:-VERS-TLS1.1"},
                                 {MHD_OPTION_END, 0, NULL}},
                        plain[] = {{MHD_OPTION_END, 0, NULL}};
  unsigned flags = MHD_ALLOW_SUSPEND_RESUME | MHD_USE_EPOLL | (has_tls ? MHD_USE_TLS : 0) |
                   (address->ss_family == AF_INET6 ? MHD_USE_IPv6 : 0);
  in_port_t *number = &((struct sockaddr_in *)address)->sin_port; /* sin6_port is there too */
  struct port *port = malloc(sizeof *port);
  if (port == NULL)
    return "out of memory";
  *port = (struct port){.next = listener->ports, .listener = listener, .host = host};
  port->daemon = mhd.start_daemon(
      flags, ntohs(*number), on_connection, port, on_request, port, MHD_OPTION_SOCK_ADDR, address,
      MHD_OPTION_NOTIFY_COMPLETED, on_completed, NULL, MHD_OPTION_CONNECTION_LIMIT,
      (unsigned)CONNECTIONS_MAX, MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)IDLE_SECONDS,
      MHD_OPTION_ARRAY, has_tls ? tls : plain, MHD_OPTION_END);
  if (port->daemon == NULL) {
    free(port);
    return http_library_start_problem(address);
  }
  int result = uv_poll_init(listener->options.launcher.loop, &port->poll,
                            mhd.get_daemon_info(port->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd);
  if (result != 0) {
    mhd.stop_daemon(port->daemon);
    free(port);
    return uv_strerror(result);
  }
  *number = htons(mhd.get_daemon_info(port->daemon, MHD_DAEMON_INFO_BIND_PORT)->port);
  port->poll.data = listener->ports = port;
  (void)uv_poll_start(&port->poll, UV_READABLE, on_traffic);
  return NULL;
}

static void free_owner(uv_handle_t *handle) {
  free(handle->data);
}

void winrm_listener_close(struct winrm_listener *listener) {
  while (listener->waiting != NULL) { /* libmicrohttpd cannot stop with a suspended connection */
    listener->waiting->outcome = WINRM_SILENCE;
    resume(&listener->waiting);
  }
  for (struct port *port = listener->ports; port != NULL; port = port->next) {
    uv_close((uv_handle_t *)&port->poll, free_owner);
    mhd.stop_daemon(port->daemon);
  }
  winrm_shells_close(listener->shells);
  uv_close((uv_handle_t *)&listener->timer, free_owner);
}
