#ifndef SIM_TESTING_PROTOCOL_REMOTE_HOST_H
#define SIM_TESTING_PROTOCOL_REMOTE_HOST_H
/* A simulated host as a computer that runs commands for remote tools (docs/testing/remote.md). */
#include "model/state/object_name.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/text/file_identity.h"
#include "sim/text/string_list.h"

struct remote_host {
  char name[NAME_BYTES_MAX];   /* as the cluster spells it */
  char folder[FILE_PATH_SIZE]; /* has the drives of all hosts */
  bool answers;                /* it has power, and the name that was asked for is online */
  /* One of these changes when the host restarts, or when the cluster goes back. */
  uint64_t booted_at, generation;
};

/* The output of REQUEST_HOST. */
void remote_host_put(struct text *output, const struct remote_host *host);

/* Finds a host by a name or an address. Returns false and sets `error` if there is no such host, or
 * if the server does not answer. */
bool remote_host_find(const char *name, struct remote_host *host, char error[REMOTE_ERROR_SIZE]);

/* Appends the names of all hosts, also of those in no cluster. Returns false and sets `error` if
 * the server does not answer. */
bool remote_host_names(struct string_list *names, char error[REMOTE_ERROR_SIZE]);

/* Blocks until the host loses power, the cluster goes back, or the server ends. It returns at once
 * if that has happened since remote_host_find(), and it never drives the clock. */
void remote_host_await_stop(const struct remote_host *host);

#endif
