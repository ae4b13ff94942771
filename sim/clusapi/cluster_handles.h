#ifndef SIM_CLUSAPI_CLUSTER_HANDLES_H
#define SIM_CLUSAPI_CLUSTER_HANDLES_H
/* Handles of ClusAPI: a 20-bit slot and an 11-bit generation, never 0 and never -1.  A handle that
 * was closed, that is of another kind or that nobody gave out is recognised as such. */
#include <stdbool.h>
#include <stdint.h>

enum handle_kind {
  HANDLE_FREE,
  HANDLE_CLUSTER,
  HANDLE_NODE,
  HANDLE_GROUP,
  HANDLE_RESOURCE,
  HANDLE_NETWORK,
  HANDLE_GROUP_SET,
  HANDLE_GROUP_SET_ENUM,
  HANDLE_NETINTERFACE,
  HANDLE_ENUM,
  HANDLE_GROUP_ENUM,
  HANDLE_RESOURCE_ENUM,
  HANDLE_NODE_ENUM,
  HANDLE_NETWORK_ENUM,
  HANDLE_TYPE_ENUM,
  HANDLE_ENUM_EX,
  HANDLE_NODE_ENUM_EX,
  HANDLE_GROUP_ENUM_EX,
  HANDLE_RESOURCE_ENUM_EX,
  HANDLE_CHANGE,
  HANDLE_KEY,
  HANDLE_BATCH,
  HANDLE_READ_BATCH,
  HANDLE_READ_REPLY,
  HANDLE_BATCH_PORT,
  HANDLE_BATCH_NOTIFICATION,
};

/* What a handle is for.  A deleted object's place is used again: `uses` says whose it was. */
struct handle_target {
  uint32_t object, uses;
  uint32_t node; /* of the session that opened it, like `inspects` (sim/requests/requests.h) */
  bool inspects;
  bool local; /* it comes from OpenCluster(NULL) */
};

struct request_control;

/* A program that shares the cluster with others.  Its handles are invalid for all of them. */
struct clusapi_client {
  uint32_t handle_count;
  bool has_node; /* it runs on `node`, as a resource host does; OpenCluster(NULL) connects there */
  uint32_t node;
  /* Optional.  Sees each control code first, and returns true if it has answered it. */
  bool (*on_control)(void *context, struct request_control *request, uint32_t *status);
  void *context;
};

/* Chooses the client for which handles are opened and resolved.  NULL, as at first, is this
 * process. */
void cluster_handles_serve(struct clusapi_client *client);
struct clusapi_client *cluster_handles_client(void);

/* Returns the current client's next open handle, or NULL.  *position starts at 0. */
void *cluster_handles_next(uint32_t *position);

/* Returns HANDLE_FREE unless the current client has this handle open. */
enum handle_kind cluster_handle_kind(const void *handle);

/* Whether the next cluster_handle_open() will succeed.  Ask before creating the handle's object. */
bool cluster_handles_have_room(void);

/* NULL when memory, a client's share or the 20 bits are used up.  What is opened through a
 * read-only handle is read-only too. */
void *cluster_handle_open(enum handle_kind kind, struct handle_target target, bool read_only);

/* Of an open handle. */
bool cluster_handle_read_only(const void *handle, enum handle_kind kind);

/* What an enumeration found: the handle's own from now on, freed when it closes.  The second one is
 * NULL for a handle that was given none. */
struct kept_members;
void cluster_handle_keep(const void *handle, enum handle_kind kind, struct kept_members *members);
const struct kept_members *cluster_handle_kept(const void *handle, enum handle_kind kind);

/* From now on it is for reading. */
void cluster_handle_restrict(const void *handle, enum handle_kind kind);

/* False for a handle that is not open or not of this kind. */
bool cluster_handle_resolve(const void *handle, enum handle_kind kind,
                            struct handle_target *target);
bool cluster_handle_close(const void *handle, enum handle_kind kind);

/* What was opened since cluster_handles_begin() and is still open: one handle at the most. */
struct cluster_handles_call {
  void *opened; /* or NULL */
  enum handle_kind kind;
};
void cluster_handles_begin(void);
struct cluster_handles_call cluster_handles_of_call(void);

/* Closes everything; open handles become stale. */
void cluster_handle_close_all(void);

#endif
