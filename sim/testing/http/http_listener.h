#ifndef SIM_TESTING_HTTP_HTTP_LISTENER_H
#define SIM_TESTING_HTTP_HTTP_LISTENER_H
/* HTTP and JSON in front of a server (docs/testing/serve.md), on its libuv loop. */
#include "sim/testing/http/http_request.h"
#include "sim/testing/http/journal_buffer.h"

struct http_listener;
struct sockaddr_storage;
struct uv_loop_s;

struct http_options {
  struct uv_loop_s *loop;
  struct server *server;
  const struct journal_buffer *journal;
  struct http_policy policy;
  const char *version;
  unsigned connection_limit;
  /* Writes the page and its Content-Security-Policy.  Returns false and sets `error` if there is
   * none. */
  bool (*make_page)(struct text *html, struct text *policy, char *error, size_t room);
};

/* Returns NULL, or what this build or this computer lacks.  Call it before http_open(). */
const char *http_missing(void);

/* Sets the port of `address` if it was 0.  Returns NULL and sets `problem` on failure. */
struct http_listener *http_open(const struct http_options *options,
                                struct sockaddr_storage *address, const char **problem);

/* Sends the answers and events that are ready.  Call it after server_run().  Returns true if the
 * server may have got new requests meanwhile. */
bool http_flush(struct http_listener *http);

/* Call it after server_finish(), and run the loop afterwards. */
void http_close(struct http_listener *http);

#endif
