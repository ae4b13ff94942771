#include <uv.h> /* on Windows it must precede the other headers of the system */

#include "sim/testing/resource_host/log_inserts.h"
#include "sim/testing/resource_host/open_resources.h"
#include "sim/testing/resource_host/server_pipe.h"
#include "sim/text/terminal_safety.h"
#include <stdarg.h>
#include <stdlib.h>

static uv_mutex_t lock;
static uv_cond_t change;
static struct open_resource *resources;
static _Thread_local bool runs_entry_points;

void open_resources_begin(void) {
  if (uv_mutex_init(&lock) != 0 || uv_cond_init(&change) != 0)
    host_give_up("out of memory");
  runs_entry_points = true;
}

struct open_resource *open_resource_add(uint32_t number, const char *name) {
  struct open_resource *resource = malloc(sizeof *resource);
  if (resource == NULL)
    host_give_up("out of memory");
  *resource = (struct open_resource){.number = number, .next = resources};
  snprintf(resource->name, sizeof resource->name, "%s", name);
  uv_mutex_lock(&lock);
  resources = resource;
  uv_mutex_unlock(&lock);
  return resource;
}

/* Other threads need the lock. */
struct open_resource *open_resource_find(uint32_t number) {
  struct open_resource *resource = resources;
  while (resource != NULL && resource->number != number)
    resource = resource->next;
  return resource;
}

void open_resource_rename(struct open_resource *resource, const char *name) {
  uv_mutex_lock(&lock);
  snprintf(resource->name, sizeof resource->name, "%s", name);
  uv_mutex_unlock(&lock);
}

void open_resource_remove(struct open_resource *resource) {
  struct open_resource **link = &resources;
  uv_mutex_lock(&lock);
  while (*link != resource)
    link = &(*link)->next;
  *link = resource->next;
  uv_mutex_unlock(&lock);
  free(resource);
}

/* --- pending states --- */

void open_resource_expect(struct open_resource *resource, CLUSTER_RESOURCE_STATE goal) {
  uv_mutex_lock(&lock);
  resource->goal = goal;
  resource->round++;
  resource->is_pending = true;
  resource->has_checkpoint = false;
  resource->report = REPORT_NONE;
  resource->reported_event = NULL;
  uv_mutex_unlock(&lock);
}

void open_resource_stop_expecting(struct open_resource *resource) {
  uv_mutex_lock(&lock);
  resource->is_pending = false;
  resource->releases++;
  uv_cond_broadcast(&change);
  uv_mutex_unlock(&lock);
}

enum dll_report open_resource_await(struct open_resource *resource, uint32_t milliseconds) {
  uint64_t now = uv_hrtime(), deadline = now + milliseconds * UINT64_C(1000000);
  uv_mutex_lock(&lock);
  if (resource->report != REPORT_CHECKPOINT) { /* else the server has yet to hear of it */
    resource->releases++;
    uv_cond_broadcast(&change);
  }
  for (; resource->report == REPORT_NONE && now < deadline; now = uv_hrtime())
    (void)uv_cond_timedwait(&change, &lock, deadline - now);
  enum dll_report report = resource->report;
  resource->report = REPORT_NONE;
  resource->is_pending = report == REPORT_CHECKPOINT;
  if (report == REPORT_DONE && resource->reported_event != NULL)
    resource->event = resource->reported_event;
  uv_mutex_unlock(&lock);
  return report;
}

static struct open_resource *find_pending(RESOURCE_HANDLE handle) {
  struct open_resource *resource = open_resource_find((uint32_t)(uintptr_t)handle);
  return resource != NULL && resource->is_pending ? resource : NULL;
}

/* Simulated time passes while the thread waits here.  Returns false if it is to end. */
static bool report_checkpoint(struct open_resource *resource, RESOURCE_HANDLE handle) {
  uint64_t round = resource->round, releases = resource->releases;
  resource->report = REPORT_CHECKPOINT;
  uv_cond_broadcast(&change);
  while (!runs_entry_points && resource != NULL && resource->releases == releases) {
    uv_cond_wait(&change, &lock);
    resource = find_pending(handle);
  }
  return resource != NULL && resource->round == round;
}

DWORD WINAPI host_set_resource_status(RESOURCE_HANDLE handle, PRESOURCE_STATUS status) {
  bool is_final = status->ResourceState != ClusterResourceOnlinePending &&
                  status->ResourceState != ClusterResourceOfflinePending;
  uv_mutex_lock(&lock);
  struct open_resource *resource = find_pending(handle);
  bool goes_on = resource != NULL;
  if (goes_on && status->EventHandle != NULL)
    resource->reported_event = status->EventHandle;
  if (goes_on && is_final) {
    resource->report = status->ResourceState == resource->goal ? REPORT_DONE : REPORT_FAILED;
    resource->is_pending = false;
    uv_cond_broadcast(&change);
  } else if (goes_on && (!resource->has_checkpoint || status->CheckPoint != resource->checkpoint)) {
    resource->has_checkpoint = true;
    resource->checkpoint = status->CheckPoint;
    goes_on = report_checkpoint(resource, handle);
  }
  uv_mutex_unlock(&lock);
  return goes_on ? ResourceExitStateContinue : ResourceExitStateTerminate;
}

/* --- the log --- */

void host_log_event(RESOURCE_HANDLE handle, LOG_LEVEL level, LPCWSTR format, ...) {
  static const char *const levels[] = {"", "warning: ", "error: ", "severe: "};
  uint64_t inserts[LOG_INSERTS_MAX] = {0};
  char message[LOG_LINE_SIZE];
  struct text line = {0};
  va_list arguments;
  va_start(arguments, format);
  for (size_t i = 0, count = log_insert_count(format); i < count; i++)
    inserts[i] = va_arg(arguments, uintptr_t);
  va_end(arguments);
  log_format(format, inserts, message);
  uv_mutex_lock(&lock);
  const struct open_resource *resource = open_resource_find((uint32_t)(uintptr_t)handle);
  text_format(&line, "%s: %s%s%s%s\n", host_node_name(), resource != NULL ? resource->name : "",
              resource != NULL ? ": " : "", (unsigned)level <= LOG_SEVERE ? levels[level] : "",
              message);
  terminal_write_safely(stderr, text_get(&line));
  (void)fflush(stderr);
  uv_mutex_unlock(&lock);
  text_free(&line);
}
