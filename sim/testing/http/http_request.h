#ifndef SIM_TESTING_HTTP_HTTP_REQUEST_H
#define SIM_TESTING_HTTP_HTTP_REQUEST_H
/* Checks an HTTP request and reads its body.  libmicrohttpd has parsed the protocol. */
#include "sim/text/text.h"
#include <stdint.h>

enum http_action {
#define ROUTE(method, path, action, ...) HTTP_##action,
#include "sim/testing/http/http_routes.def"
#undef ROUTE
};

enum http_access { HTTP_ANYBODY, HTTP_VIEWER, HTTP_ADMINISTRATOR };

enum { HTTP_MEMBERS_MAX = 2 };

struct http_route {
  const char *method, *path;
  enum http_action action;
  enum http_access access;
  size_t body_limit; /* 0: it has no body */
  const char *members[HTTP_MEMBERS_MAX];
};

/* The query parameters that are whole numbers. */
enum http_number {
  HTTP_SINCE,
  HTTP_GENERATION,
  HTTP_EVENTS_SEEN,
  HTTP_MARKS_SEEN,
  HTTP_NUMBER_COUNT
};
const char *http_number_name(enum http_number number);

/* Headers and parameters that are absent are NULL. */
struct http_head {
  const char *method, *path;
  const char *host, *origin, *authorization, *content_type;
  const char *numbers[HTTP_NUMBER_COUNT];
};

struct http_policy {
  const char *token, *view_token;
  const char *address; /* ADDRESS:PORT if the server listens on loopback only, else NULL */
};

struct http_request {
  const struct http_route *route; /* NULL if the path or the method is unknown */
  char allowed[32];               /* the methods of its path */
  enum http_access access;
  bool has_since;
  uint64_t numbers[HTTP_NUMBER_COUNT];
  struct text members[HTTP_MEMBERS_MAX];
  bool wants_files, wants_jump; /* optional members of a command */
  unsigned status;              /* of the refusal, or 0 */
  char error[256];
};

/* These two set `status` and `error` if the request is refused. */
void http_request_check(const struct http_head *head, const struct http_policy *policy,
                        struct http_request *request);
void http_request_read_body(struct http_request *request, const struct text *body);

void http_request_refuse(struct http_request *request, unsigned status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void http_request_free(struct http_request *request);

#endif
