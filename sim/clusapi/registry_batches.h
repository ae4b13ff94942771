#ifndef SIM_CLUSAPI_REGISTRY_BATCHES_H
#define SIM_CLUSAPI_REGISTRY_BATCHES_H
/* The objects behind registry batch handles: pending updates, pending reads and their results. Each
 * is a list of commands relative to one key. */
#include "sim/clusapi/registry_change.h"

struct registry_command {
  CLUSTER_REG_COMMAND kind;
  DWORD type, size; /* of the data; after a failed read, `type` is the error */
  BYTE *data;       /* or NULL */
  WCHAR *key;       /* of a read: the subkey; or NULL */
  WCHAR *name;      /* or NULL */
};

struct registry_commands {
  struct registry_command *items;
  uint32_t count, room;
};

/* Adds copies of everything the command points to; false if out of memory. */
bool registry_commands_add(struct registry_commands *commands,
                           const struct registry_command *command);
void registry_commands_free(struct registry_commands *commands);

struct registry_batch {
  struct registry_key key;
  struct registry_commands commands;
  uint32_t next; /* the command that is read next */
};

/* HANDLE_BATCH, _READ_BATCH, _READ_REPLY or _BATCH_NOTIFICATION; NULL when there are too many. */
void *clusapi_open_batch(enum handle_kind kind, struct registry_batch **batch);

/* Returns NULL if the handle is invalid or of another kind. */
struct registry_batch *clusapi_batch(const void *handle, enum handle_kind kind);

/* Returns 0 or ERROR_INVALID_HANDLE. */
DWORD clusapi_close_batch(const void *handle, enum handle_kind kind);

/* Returns the next command, or NULL after the last. */
const struct registry_command *registry_batch_next(struct registry_batch *batch);

/* --- batch notification ports --- */

/* An executed command, with the full path of its key. */
struct batch_told {
  CLUSTER_REG_COMMAND kind;
  const char *path;                   /* of the key */
  LPCWSTR name;                       /* of a value, or NULL */
  const struct registry_value *value; /* that was set or deleted, or NULL */
};

/* Buffers a command in each port that watches its key. Returns false if out of memory. */
bool batch_ports_hear(const struct batch_told *told);

/* Delivers the buffered commands as one notification if `done`; otherwise discards them. */
void batch_ports_end(bool done);

#endif
