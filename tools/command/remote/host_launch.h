#ifndef TOOLS_COMMAND_REMOTE_HOST_LAUNCH_H
#define TOOLS_COMMAND_REMOTE_HOST_LAUNCH_H
/* The command and the environment that start the first process on a simulated host. */
#include "sim/testing/protocol/remote_host.h"
#include "sim/text/string_list.h"

struct host_launch {
  struct string_list arguments;   /* the caller appends a request (host_session.h) */
  struct string_list environment; /* NAME=VALUE */
  char program[FILE_PATH_SIZE];   /* wsfcsim */
  /* Descriptors, or -1. The process takes over the channel, and is ended when nobody can write to
   * the lifeline any more. */
  int channel, lifeline;
};

/* Prints an error and returns false on failure. Call host_launch_free() in either case. */
bool host_launch_prepare(const struct remote_host *host, bool is_confined,
                         struct host_launch *launch);

void host_launch_free(struct host_launch *launch);

#endif
