#include "sim/testing/protocol/port_event.h"
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <uv.h>

struct port_event {
  const struct notify_events *events;
  HANDLE handle;
  HCHANGE port;
  bool (*wait)(HCHANGE port);
  uv_thread_t thread;
  uv_mutex_t lock;
  uv_cond_t changed;
  uint64_t reads;
  bool is_set, closing;
};

static void set(struct port_event *event, bool pending) {
  if (pending != event->is_set)
    event->events->set(event->handle, pending);
  event->is_set = pending;
}

/* A port that is gone sets its event, so that the program reads it and learns why. */
static void watch(void *context) {
  struct port_event *event = context;
  uv_mutex_lock(&event->lock);
  while (!event->closing) {
    if (event->is_set) {
      uv_cond_wait(&event->changed, &event->lock);
      continue;
    }
    uint64_t reads = event->reads;
    uv_mutex_unlock(&event->lock);
    bool exists = event->wait(event->port);
    uv_mutex_lock(&event->lock);
    if (!exists || reads == event->reads) /* else the program may have taken that notification */
      set(event, true);
  }
  uv_mutex_unlock(&event->lock);
}

/* The thread takes no signal: the program may have blocked them to read them elsewhere. */
static bool start(struct port_event *event) {
#ifndef _WIN32
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
#endif
  bool started = uv_thread_create(&event->thread, watch, event) == 0;
#ifndef _WIN32
  pthread_sigmask(SIG_SETMASK, &before, NULL);
#endif
  return started;
}

struct port_event *port_event_open(const struct notify_events *events, HCHANGE port,
                                   bool (*wait)(HCHANGE port)) {
  struct port_event *event = malloc(sizeof *event);
  if (event == NULL)
    return NULL;
  *event =
      (struct port_event){.events = events, .handle = events->open(), .port = port, .wait = wait};
  bool has_lock = uv_mutex_init(&event->lock) == 0,
       has_condition = uv_cond_init(&event->changed) == 0;
  if (event->handle != NULL && has_lock && has_condition && start(event))
    return event;
  if (has_lock)
    uv_mutex_destroy(&event->lock);
  if (has_condition)
    uv_cond_destroy(&event->changed);
  if (event->handle != NULL)
    events->close(event->handle);
  free(event);
  return NULL;
}

HANDLE port_event_handle(const struct port_event *event) {
  return event->handle;
}

void port_event_read(struct port_event *event, bool pending) {
  uv_mutex_lock(&event->lock);
  event->reads++;
  set(event, pending);
  uv_cond_signal(&event->changed);
  uv_mutex_unlock(&event->lock);
}

void port_event_close(struct port_event *event) {
  uv_mutex_lock(&event->lock);
  event->closing = true;
  uv_cond_signal(&event->changed);
  uv_mutex_unlock(&event->lock);
  (void)uv_thread_join(&event->thread);
  event->events->close(event->handle);
  uv_cond_destroy(&event->changed);
  uv_mutex_destroy(&event->lock);
  free(event);
}
