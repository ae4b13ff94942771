#ifndef SIM_CLUSAPI_CLUSAPI_SESSION_H
#define SIM_CLUSAPI_CLUSAPI_SESSION_H
/* What the functions of the simulated ClusAPI have in common: the session behind them, the last
 * error, UTF-16 names, handles. */
#include "sim/clusapi/clusapi_table.h"
#include "sim/clusapi/cluster_handles.h"
#include "sim/clusapi/kept_members.h"
#include "sim/requests/requests.h"

/* The longest text a function gives: a dependency expression. */
enum { CLUSAPI_TEXT_UNITS_MAX = 16384 };

extern struct session clusapi_session;
extern _Thread_local DWORD clusapi_last_error;

/* OpenCluster(NULL) returns a local (LPC) handle, and OpenCluster(name) a remote (RPC) one. */
struct clusapi_transport {
  bool local;                 /* the kind of the handles that this call opens */
  bool got_local, got_remote; /* the kinds that it was given */
};
extern struct clusapi_transport clusapi_transport;

/* For a call without a handle: it names no node. */
void clusapi_begin_session(bool all_access);

/* The cluster behind the session. */
const struct cluster *clusapi_cluster(void);

/* Functions that return a handle or a state fail through the last error; errno has it too. */
DWORD clusapi_fail(DWORD status);

/* A NUL-terminated UTF-16 string as UTF-8; false when it is missing, malformed or too long. */
bool clusapi_utf8(LPCWSTR wide, char name[NAME_BYTES_MAX]);

/* The same for a text of at most this many units, with the NUL. */
bool clusapi_utf8_text(LPCWSTR wide, size_t units_most, char *text, size_t room);

/* Copies a text out as ClusAPI does: *units is the room, then the length without the NUL. */
DWORD clusapi_utf16(const char *name, LPWSTR out, LPDWORD units);

/* The object of a handle; false when the handle is wrong, or its object was deleted and the place
 * is another one's now. */
bool clusapi_target(const void *handle, enum handle_kind kind, uint32_t *object);

/* The same for the handle a call is about, which decides what the call may do and which side
 * answers. False, too, where nobody does. */
bool clusapi_resolve(const void *handle, enum handle_kind kind, uint32_t *object);

/* Fails with the reason for which a handle was not taken: 6, 5006 or 5012 for a deleted object,
 * 1722 or 1753 where nobody answers. */
DWORD clusapi_bad_handle(void);

/* As clusapi_resolve(), of an object that is read: 0, 6, or 5006 or 5012 when it has been deleted.
 */
DWORD clusapi_resolve_existing(const void *handle, enum handle_kind kind, uint32_t *object);

void *clusapi_open_handle(enum handle_kind kind, uint32_t object);
BOOL clusapi_close_handle(const void *handle, enum handle_kind kind);
void *clusapi_open_object(HCLUSTER cluster, enum object_kind kind, enum handle_kind handle,
                          LPCWSTR wide, DWORD unknown);

/* The name of anything that has properties: the cluster's own, or in `room`. */
const char *clusapi_name_of(struct property_holder object, char room[NAME_BYTES_MAX]);

/* A request about one object that needs nothing else. */
typedef uint32_t clusapi_request_on(const struct session *session, uint32_t index);
DWORD clusapi_on_object(const void *handle, enum handle_kind kind, clusapi_request_on *request);

/* The same with flags, as the Ex functions have them. */
typedef uint32_t clusapi_flagged_request_on(const struct session *session, uint32_t index,
                                            uint32_t flags);
DWORD clusapi_on_object_with_flags(const void *handle, enum handle_kind kind, DWORD flags,
                                   clusapi_flagged_request_on *request);

/* What the control functions do, and the buffers they all take. */
struct clusapi_buffers {
  LPVOID in;
  DWORD in_size;
  LPVOID out;
  DWORD out_size;
  LPDWORD returned;
};
DWORD clusapi_control(struct property_holder object, HNODE node, DWORD code,
                      const struct clusapi_buffers *buffers);

/* What an object has (simulated_enumerations.c): opens an enumeration of some of the known kinds;
 * the list it holds, with 259 behind its last member; how many there are, 0 for a wrong handle;
 * type and name of one. */
void *clusapi_open_members(const void *handle, enum handle_kind kind, enum handle_kind enumeration,
                           DWORD types, DWORD known);
DWORD clusapi_member(const void *handle, enum handle_kind kind, DWORD index,
                     const struct kept_members **members);
DWORD clusapi_member_count(const void *handle, enum handle_kind kind);
DWORD clusapi_enumerate(const void *handle, enum handle_kind kind, DWORD index, LPDWORD type,
                        LPWSTR name, LPDWORD units);
DWORD clusapi_close_enum(const void *handle, enum handle_kind kind);

/* Opens an enumeration of the kinds of CLUSTER_ENUM, for ClusterOpenEnum and ClusterOpenEnumEx. */
void *clusapi_open_cluster_members(HCLUSTER cluster, enum handle_kind enumeration, DWORD types);

/* The functions themselves: simulated_OpenCluster and so on, each in the file of its kind. */
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  result WINAPI simulated_##name parameters;
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION

/* Notification ports, keys and batches end with the handles that stood for them. */
void clusapi_close_notify_ports(void);

/* Ports that were registered with a handle can tell that it is closed. */
void clusapi_tell_ports_of_closing(const void *handle);

/* For simulated_clusapi_begin_call() and simulated_clusapi_take_back(). */
void clusapi_begin_call_on_ports(void);
void clusapi_take_back_on_ports(void);
void clusapi_begin_call_on_batch_ports(void);
void clusapi_take_back_on_batch_ports(void);
void clusapi_close_keys(void);
void clusapi_close_batches(void);
void clusapi_close_batch_ports(void);

#endif
