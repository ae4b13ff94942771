#ifndef SIM_TESTING_PROTOCOL_REMOTE_SOCKET_H
#define SIM_TESTING_PROTOCOL_REMOTE_SOCKET_H
/* Blocking sockets.  A library that is called from any thread of any program cannot rely on an
 * event loop, nor on SIGPIPE being ignored. */
#include "sim/text/text.h"
#include <stdint.h>

enum { REMOTE_HOST_SIZE = 256 };

/* Splits HOST:PORT or [IPV6]:PORT.  Returns false for anything else. */
bool remote_address_split(const char *address, char host[REMOTE_HOST_SIZE], unsigned *port);

/* `address` is HOST:PORT, or else the path of a local socket.  Returns -1 and sets `problem` on
 * failure. */
intptr_t remote_socket_open(const char *address, const char **problem);
bool remote_socket_send(intptr_t socket, const struct text *frame);

/* Replaces `frame` with the next one, including its header. */
bool remote_socket_receive(intptr_t socket, struct text *frame);
void remote_socket_close(intptr_t socket);

/* Why the last socket function of this thread failed, as an error of libuv. */
int remote_socket_error(void);

#endif
