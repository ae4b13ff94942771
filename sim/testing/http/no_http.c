/* Takes the place of http_*.c in a build without their libraries. */
#include "sim/testing/http/http_listener.h"

const char *http_missing(void) {
#ifdef _WIN32
  return "this build has no HTTP; use the zip file for Windows";
#else
  return "this build has no HTTP; install libmicrohttpd-dev and libjansson-dev, and build again";
#endif
}

struct http_listener *http_open(const struct http_options *options,
                                struct sockaddr_storage *address, const char **problem) {
  (void)options;
  (void)address;
  *problem = http_missing();
  return NULL;
}

bool http_flush(struct http_listener *http) {
  (void)http;
  return false;
}

void http_close(struct http_listener *http) {
  (void)http;
}
