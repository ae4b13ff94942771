#ifndef SIM_TESTING_RESOURCE_HOST_OPEN_RESOURCES_H
#define SIM_TESTING_RESOURCE_HOST_OPEN_RESOURCES_H
/* The resources that this host has opened, and the two callbacks by which a DLL reports on them.
 * Any thread may call the callbacks; the other functions are for the thread of the entry points. */
#include "model/state/object_name.h"
#include "sim/testing/protocol/dll_message.h"
#include "sim/testing/resutils/resapi.h"

struct open_resource {
  uint32_t number; /* also its RESOURCE_HANDLE, so that a stale handle does no harm */
  RESID id;
  HKEY key;
  HANDLE event; /* signals a failure, or is NULL */
  /* Private to open_resources.c, and protected by its lock */
  struct open_resource *next;
  char name[NAME_BYTES_MAX];
  CLUSTER_RESOURCE_STATE goal;
  HANDLE reported_event;
  bool is_pending, has_checkpoint;
  DWORD checkpoint;
  enum dll_report report; /* that the server has not heard yet */
  uint64_t round;         /* counts the calls of Online and Offline */
  uint64_t releases;      /* a thread that reported a checkpoint waits until this changes */
};

void open_resources_begin(void);
struct open_resource *open_resource_add(uint32_t number, const char *name);
struct open_resource *open_resource_find(uint32_t number); /* or NULL */
void open_resource_rename(struct open_resource *resource, const char *name);
void open_resource_remove(struct open_resource *resource);

/* Call this before Online or Offline, whose worker thread may report before they return. */
void open_resource_expect(struct open_resource *resource, CLUSTER_RESOURCE_STATE goal);

/* From now on SetResourceStatus returns ResourceExitStateTerminate. */
void open_resource_stop_expecting(struct open_resource *resource);

/* Lets the worker thread go on from its last checkpoint, and waits for its next report. */
enum dll_report open_resource_await(struct open_resource *resource, uint32_t milliseconds);

DWORD WINAPI host_set_resource_status(RESOURCE_HANDLE handle, PRESOURCE_STATUS status);
void host_log_event(RESOURCE_HANDLE handle, LOG_LEVEL level, LPCWSTR format, ...);

#endif
