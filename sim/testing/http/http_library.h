#ifndef SIM_TESTING_HTTP_HTTP_LIBRARY_H
#define SIM_TESTING_HTTP_HTTP_LIBRARY_H
/* libmicrohttpd, loaded only for --http.  Linking it would load and initialise GnuTLS in every run
 * of the program. */
#include <microhttpd.h>

#define HTTP_LIBRARY_FUNCTIONS(FUNCTION)                                                           \
  FUNCTION(add_response_header)                                                                    \
  FUNCTION(create_response_from_buffer)                                                            \
  FUNCTION(create_response_from_callback)                                                          \
  FUNCTION(destroy_response)                                                                       \
  FUNCTION(get_connection_info)                                                                    \
  FUNCTION(get_daemon_info)                                                                        \
  FUNCTION(get_timeout)                                                                            \
  FUNCTION(is_feature_supported)                                                                   \
  FUNCTION(lookup_connection_value)                                                                \
  FUNCTION(queue_response)                                                                         \
  FUNCTION(resume_connection)                                                                      \
  FUNCTION(run)                                                                                    \
  FUNCTION(start_daemon)                                                                           \
  FUNCTION(stop_daemon)                                                                            \
  FUNCTION(suspend_connection)

struct http_library {
#define HTTP_LIBRARY_MEMBER(name) __typeof__(MHD_##name) *name;
  HTTP_LIBRARY_FUNCTIONS(HTTP_LIBRARY_MEMBER)
#undef HTTP_LIBRARY_MEMBER
};

/* Returns NULL, or a sentence if the library is not installed.  It stays loaded. */
const char *http_library_load(struct http_library *library);

/* Why start_daemon() has failed for this address. */
const char *http_library_start_problem(const struct sockaddr_storage *address);

#endif
