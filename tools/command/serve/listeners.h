#ifndef TOOLS_COMMAND_SERVE_LISTENERS_H
#define TOOLS_COMMAND_SERVE_LISTENERS_H
/* The sockets on which `wsfcsim serve` takes frames: a local one, and TCP with a token. */
#include "sim/testing/server/server.h"
#include <uv.h>

enum { LISTENER_NAME_SIZE = 4096, LISTENER_ERROR_SIZE = 512 };

struct listeners {
  /* Set by the owner */
  uv_loop_t *loop;
  struct server *server;
  const char *token;
  size_t connection_limit;
  /* Zero at first */
  uv_pipe_t local;
  uv_tcp_t tcp;
  bool has_local, has_tcp;
  char path[LISTENER_NAME_SIZE];   /* of the local socket */
  char folder[LISTENER_NAME_SIZE]; /* that was made for it, or "" */
  struct connection *connections;  /* the newest first */
  size_t connection_count;
};

/* With a NULL path, the socket is made in a new temporary folder. */
bool listeners_open_local(struct listeners *listeners, const char *path,
                          char error[LISTENER_ERROR_SIZE]);

/* Sets the port of `address` if it was 0. */
bool listeners_open_tcp(struct listeners *listeners, struct sockaddr_storage *address,
                        char error[LISTENER_ERROR_SIZE]);

/* Closes all connections and removes the socket.  Run the loop afterwards. */
void listeners_close(struct listeners *listeners);

#endif
