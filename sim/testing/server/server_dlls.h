#ifndef SIM_TESTING_SERVER_SERVER_DLLS_H
#define SIM_TESTING_SERVER_SERVER_DLLS_H
/* Resource DLLs in a server (docs/testing/resource-dlls.md).  The server decides which entry point
 * is called on which node.  Its owner runs the host processes, at most one for each node, and
 * carries the frames of dll_message.h. */
#include "model/state/object_name.h"
#include "sim/testing/server/server.h"

struct resource_dll {
  char type[NAME_BYTES_MAX];
  const char *library;
};

/* The callbacks must not call the server. */
struct server_dll_options {
  const struct resource_dll *dlls;
  size_t count;
  void *context;
  /* Returns NULL, or why the process cannot be started. */
  const char *(*start)(void *context, uint32_t node, const char *node_name, uint64_t ticket);
  void (*send)(void *context, uint32_t node, const struct text *frame);
  /* Kills the process, if there is one.  The server must hear no more of it. */
  void (*kill)(void *context, uint32_t node);
  void (*say)(void *context, const char *message);
};

/* Takes bytes that the host of a node has written. */
void server_dll_receive(struct server *server, uint32_t node, const void *bytes, size_t size);

/* The host of a node has ended, with an exit code or by a signal (else 0). */
void server_dll_host_ended(struct server *server, uint32_t node, int64_t code, int signal_number);

/* True while a DLL works or has a call due.  Simulated time then stands. */
bool server_dlls_are_busy(struct server *server);

/* From now on server_run() terminates and closes all resources, and ends the hosts. */
void server_dlls_end(struct server *server);

/* True if a DLL broke a rule, or a host that was told to end did so with an error. */
bool server_dlls_have_faults(const struct server *server);

#endif
