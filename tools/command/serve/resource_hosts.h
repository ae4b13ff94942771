#ifndef TOOLS_COMMAND_SERVE_RESOURCE_HOSTS_H
#define TOOLS_COMMAND_SERVE_RESOURCE_HOSTS_H
/* The options --resource-dll and --resource-host, and the processes that they start. */
#include "model/state/cluster.h"
#include "sim/scenario/language/option_table.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/server/server_dlls.h"
#include <uv.h>

struct resource_hosts {
  /* Set by the options */
  struct resource_dll dlls[REGISTERED_TYPES_MAX];
  size_t count;
  const char *command; /* or NULL */
  /* Set by the owner before the server runs */
  uv_loop_t *loop;
  struct server *server;
  const char *address; /* of the server, for the hosts' ClusAPI calls */
  /* Zero at first */
  struct words words; /* of the command */
  struct server_dll_options options;
  struct host_child *children[NODES_MAX];
  char problem[512];
};

/* Its offsets are those of struct resource_hosts. */
extern const struct command_option resource_host_option_table[];

/* Checks the options, and fills `options`.  Prints an error and returns its exit code on failure.
 */
int resource_hosts_prepare(struct resource_hosts *hosts, const char *database);

/* Kills the hosts that are left.  Run the loop afterwards. */
void resource_hosts_kill(struct resource_hosts *hosts);

#endif
