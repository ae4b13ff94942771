#ifndef SIM_HTTP_HTTP_REQUEST_H
#define SIM_HTTP_HTTP_REQUEST_H
/* Checks an HTTP request and reads its body.  libmicrohttpd has parsed the protocol. */
#include "sim/text/text.h"
#include <stdint.h>

enum http_action {
  HTTP_HEALTH,
  HTTP_COMMAND,
  HTTP_SCENARIO,
  HTTP_CLOCK,
  HTTP_EVENTS,
  HTTP_JOURNAL
};

struct http_route {
  const char *method, *path;
  enum http_action action;
  const char *member;
  size_t body_limit;
};

/* Headers that are absent are NULL. */
struct http_head {
  const char *method, *path;
  const char *host, *origin, *authorization, *content_type;
  const char *since; /* the query parameter, or else Last-Event-ID */
};

struct http_policy {
  const char *token;
  const char *address; /* ADDRESS:PORT if the server listens on loopback only, else NULL */
};

struct http_request {
  const struct http_route *route; /* NULL if the path is unknown */
  bool has_since;
  uint64_t since;
  unsigned status; /* of the refusal, or 0 */
  char error[256];
};

/* Sets `status` and `error` if the request is refused. */
void http_request_check(const struct http_head *head, const struct http_policy *policy,
                        struct http_request *request);

/* Appends the route's member of the body to `value`, or refuses the request. */
void http_request_read_body(struct http_request *request, const struct text *body,
                            struct text *value);
void http_request_refuse(struct http_request *request, unsigned status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
