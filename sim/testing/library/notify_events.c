#include "sim/testing/library/notify_events.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/testing/library/library_cluster.h"
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <uv.h>
#ifdef __linux__
#include <sys/eventfd.h>
#elif !defined _WIN32
#include <sys/event.h>
#endif
#ifndef _WIN32
#include <unistd.h>
#endif

enum { PUMP_MS = 2 };

static struct {
  uv_thread_t thread;
  atomic_bool runs;
} pump;

/* --- events --- */

#ifdef _WIN32
static HANDLE open_event(void) {
  return CreateEventW(NULL, 1, 0, NULL);
}

static void set_event(HANDLE event, bool pending) {
  (void)(pending ? SetEvent(event) : ResetEvent(event));
}

static void close_event(HANDLE event) {
  (void)CloseHandle(event);
}

/* The thread's code stays where it is, whoever frees the library. */
static void stay_loaded(void) {
  static char here;
  HMODULE module = NULL;
  (void)GetModuleHandleExA(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_PIN,
                           &here, &module);
}
#else
#ifdef __linux__
static HANDLE open_event(void) {
  int descriptor = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
  return descriptor <= 0 ? NULL : (HANDLE)(intptr_t)descriptor;
}

/* Reading takes all there is, and fails where there is nothing: both are well. */
static void set_event(HANDLE event, bool pending) {
  int descriptor = (int)(intptr_t)event;
  uint64_t count = 1;
  ssize_t done =
      pending ? write(descriptor, &count, sizeof count) : read(descriptor, &count, sizeof count);
  (void)done;
}
#else
/* The same with a kqueue, whose descriptor is readable while an event waits in it. */
static HANDLE open_event(void) {
  struct kevent event;
  int descriptor = kqueue();
  EV_SET(&event, 0, EVFILT_USER, EV_ADD | EV_CLEAR, 0, 0, NULL);
  if (descriptor > 0 && kevent(descriptor, &event, 1, NULL, 0, NULL) == 0)
    return (HANDLE)(intptr_t)descriptor;
  if (descriptor >= 0)
    (void)close(descriptor);
  return NULL;
}

static void set_event(HANDLE handle, bool pending) {
  static const struct timespec at_once = {0, 0};
  struct kevent event;
  EV_SET(&event, 0, EVFILT_USER, 0, NOTE_TRIGGER, 0, NULL);
  int done = pending ? kevent((int)(intptr_t)handle, &event, 1, NULL, 0, NULL)
                     : kevent((int)(intptr_t)handle, NULL, 0, &event, 1, &at_once);
  (void)done;
}
#endif

static void close_event(HANDLE event) {
  (void)close((int)(intptr_t)event);
}

static void stay_loaded(void) {}
#endif

/* --- time --- */

struct event_wait {
  struct notify_port *port;
  bool for_ever;
};

static bool ends_event_wait(const struct world *world, void *context) {
  const struct event_wait *wait = context;
  struct notify_indication indication;
  return notify_port_next(wait->port, world, &indication) ||
         (wait->for_ever && world_is_idle(world));
}

void notify_events_jump(struct world *world, struct notify_port *port, uint32_t milliseconds) {
  struct event_wait wait = {port, milliseconds == INFINITE};
  uint64_t deadline = world_now(world) + UINT64_C(1000) * milliseconds;
  (void)world_run(world, wait.for_ever || deadline > WORLD_TIME_MAX ? WORLD_TIME_MAX : deadline,
                  ends_event_wait, &wait);
}

static void let_time_pass(void *nothing) {
  (void)nothing;
  while (library_idle())
    uv_sleep(PUMP_MS);
}

bool notify_events_pumps(void) {
  return pump.runs;
}

/* A process that ends has no other thread left on Windows, and joining one there could wait for
 * ever. */
void notify_events_join_pump(void) {
#ifndef _WIN32
  (void)uv_thread_join(&pump.thread);
#endif
}

/* The thread takes no signal: the program may have blocked them to read them elsewhere. */
static bool start_pump(void) {
#ifndef _WIN32
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
#endif
  bool started = uv_thread_create(&pump.thread, let_time_pass, NULL) == 0;
#ifndef _WIN32
  pthread_sigmask(SIG_SETMASK, &before, NULL);
#endif
  return started;
}

void notify_events_forked(void) {
  pump.runs = false;
}

static HANDLE open_and_pump(void) {
  HANDLE event = open_event();
  if (event == NULL || pump.runs)
    return event;
  stay_loaded();
  pump.runs = start_pump();
  if (pump.runs)
    return event;
  close_event(event);
  return NULL;
}

void notify_events_offer(void) {
  static const struct notify_events events = {open_and_pump, set_event, close_event};
  simulated_clusapi_use_events(&events);
}

static HANDLE open_unpumped(void) {
  stay_loaded();
  return open_event();
}

const struct notify_events *notify_events_unpumped(void) {
  static const struct notify_events events = {open_unpumped, set_event, close_event};
  return &events;
}
