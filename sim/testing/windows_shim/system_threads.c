/* Win32 time, thread and event functions. Each waitable object has a descriptor that becomes
 * readable when it is signalled. A thread or event handle points to a struct object; the handle
 * from GetNotifyEventHandle() is the descriptor itself. */
#include "sim/testing/windows_shim/windows.h"
#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

/* Of libclusapi.so. */
ULONGLONG WINAPI WsfcsimClockLead(void);
BOOL WINAPI WsfcsimJumpToEvent(HANDLE event, DWORD milliseconds);

enum { DESCRIPTORS_MAX = 1 << 20 };

struct object {
  int signalled;       /* a descriptor */
  unsigned users;      /* its handle, and the thread itself while it runs */
  bool resets;         /* an auto-reset event, or a semaphore */
  LONG count, maximum; /* of a semaphore; else the maximum is 0 */
  LPTHREAD_START_ROUTINE start;
  LPVOID parameter;
  DWORD code;
};

/* --- time --- */

void WINAPI Sleep(DWORD milliseconds) {
  struct timespec left = {milliseconds / 1000, milliseconds % 1000 * 1000000L};
  if (milliseconds == INFINITE)
    for (;;)
      pause();
  while (nanosleep(&left, &left) != 0)
    continue;
}

/* Nothing here queues an asynchronous procedure call. */
DWORD WINAPI SleepEx(DWORD milliseconds, BOOL alertable) {
  (void)alertable;
  Sleep(milliseconds);
  return 0;
}

static ULONGLONG real_ticks_plus(ULONGLONG microseconds) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return (ULONGLONG)now.tv_sec * 1000 + ((ULONGLONG)now.tv_nsec / 1000 + microseconds) / 1000;
}

/* WsfcsimTickCount() may be that of wsfcsim-real, which does not jump with a server. */
ULONGLONG WINAPI GetTickCount64(void) {
  return real_ticks_plus(WsfcsimClockLead());
}

DWORD WINAPI GetTickCount(void) {
  return (DWORD)GetTickCount64();
}

/* --- events --- */

static struct object *create(LONG count, LONG maximum, bool resets) {
  int flags = EFD_CLOEXEC | EFD_NONBLOCK | (maximum > 0 ? EFD_SEMAPHORE : 0);
  struct object *object = calloc(1, sizeof *object);
  int descriptor = object != NULL ? eventfd((unsigned)count, flags) : -1;
  if (descriptor < 0) {
    free(object);
    SetLastError(ERROR_NOT_ENOUGH_MEMORY);
    return NULL;
  }
  *object = (struct object){
      .signalled = descriptor, .users = 1, .resets = resets, .count = count, .maximum = maximum};
  return object;
}

static void let_go(struct object *object) {
  if (__atomic_sub_fetch(&object->users, 1, __ATOMIC_ACQ_REL) > 0)
    return;
  close(object->signalled);
  free(object);
}

HANDLE WINAPI CreateEventW(LPSECURITY_ATTRIBUTES attributes, BOOL manual_reset, BOOL signalled,
                           LPCWSTR name) {
  (void)attributes;
  if (name != NULL) { /* other processes would have to see it */
    SetLastError(ERROR_CALL_NOT_IMPLEMENTED);
    return NULL;
  }
  return create(signalled != FALSE, 0, manual_reset == FALSE);
}

static struct object *object_of(HANDLE handle) {
  if ((uintptr_t)handle >= DESCRIPTORS_MAX && handle != INVALID_HANDLE_VALUE)
    return handle;
  SetLastError(ERROR_INVALID_HANDLE);
  return NULL;
}

BOOL WINAPI SetEvent(HANDLE handle) {
  struct object *object = object_of(handle);
  return object != NULL && eventfd_write(object->signalled, 1) == 0;
}

static bool take_signal(struct object *object) {
  eventfd_t count;
  if (eventfd_read(object->signalled, &count) != 0)
    return false;
  if (object->maximum > 0)
    (void)__atomic_sub_fetch(&object->count, 1, __ATOMIC_SEQ_CST);
  return true;
}

BOOL WINAPI ResetEvent(HANDLE handle) {
  struct object *object = object_of(handle);
  if (object != NULL)
    (void)take_signal(object);
  return object != NULL;
}

BOOL WINAPI CloseHandle(HANDLE handle) {
  if ((uintptr_t)handle >= DESCRIPTORS_MAX && handle != INVALID_HANDLE_VALUE)
    let_go(handle);
  return TRUE;
}

/* --- semaphores --- */

HANDLE WINAPI CreateSemaphoreW(LPSECURITY_ATTRIBUTES attributes, LONG count, LONG maximum,
                               LPCWSTR name) {
  (void)attributes;
  if (name == NULL && maximum > 0 && count >= 0 && count <= maximum)
    return create(count, maximum, true);
  SetLastError(name != NULL ? ERROR_CALL_NOT_IMPLEMENTED : ERROR_INVALID_PARAMETER);
  return NULL;
}

BOOL WINAPI ReleaseSemaphore(HANDLE handle, LONG count, LPLONG previous) {
  struct object *object = object_of(handle);
  if (object == NULL)
    return FALSE;
  LONG before = __atomic_load_n(&object->count, __ATOMIC_SEQ_CST);
  do {
    if (count <= 0 || count > object->maximum - before) {
      SetLastError(count <= 0 ? ERROR_INVALID_PARAMETER : ERROR_TOO_MANY_POSTS);
      return FALSE;
    }
  } while (!__atomic_compare_exchange_n(&object->count, &before, before + count, 0,
                                        __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST));
  if (previous != NULL)
    *previous = before;
  return eventfd_write(object->signalled, (eventfd_t)count) == 0;
}

/* --- threads --- */

static void *run(void *context) {
  struct object *thread = context;
  thread->code = thread->start(thread->parameter);
  (void)eventfd_write(thread->signalled, 1);
  let_go(thread);
  return NULL;
}

HANDLE WINAPI CreateThread(LPSECURITY_ATTRIBUTES attributes, SIZE_T stack,
                           LPTHREAD_START_ROUTINE start, LPVOID parameter, DWORD flags,
                           LPDWORD id) {
  static DWORD count;
  pthread_t started;
  (void)attributes;
  (void)stack;
  if (flags != 0) { /* none is suspended */
    SetLastError(ERROR_CALL_NOT_IMPLEMENTED);
    return NULL;
  }
  struct object *thread = create(0, 0, false);
  if (thread == NULL)
    return NULL;
  thread->start = start;
  thread->parameter = parameter;
  thread->code = STILL_ACTIVE;
  thread->users = 2;
  if (pthread_create(&started, NULL, run, thread) != 0) {
    thread->users = 1;
    let_go(thread);
    SetLastError(ERROR_NOT_ENOUGH_MEMORY);
    return NULL;
  }
  pthread_detach(started);
  Sleep(5); /* on Windows it would run before the next answer of a cluster comes, and programs rely
               on it */
  if (id != NULL)
    *id = __atomic_add_fetch(&count, 1, __ATOMIC_RELAXED);
  return thread;
}

BOOL WINAPI GetExitCodeThread(HANDLE handle, LPDWORD code) {
  struct object *thread = object_of(handle);
  if (thread == NULL)
    return FALSE;
  struct pollfd ended = {.fd = thread->signalled, .events = POLLIN};
  *code = poll(&ended, 1, 0) > 0 ? thread->code : STILL_ACTIVE;
  return TRUE;
}

DWORD WINAPI GetCurrentThreadId(void) {
  return (DWORD)gettid();
}

DWORD WINAPI GetCurrentProcessId(void) {
  return (DWORD)getpid();
}

void WINAPI ExitProcess(UINT code) {
  exit((int)code);
}

/* --- waiting --- */

/* Real milliseconds in which other threads can signal a handle, between two jumps of the clock. */
enum { PAUSE_BETWEEN_JUMPS = 5 };

/* The clock jumps for one port at a time, so it can pass another's notification by this much. */
enum { JUMP_FOR_SEVERAL_PORTS = 100 };

/* A wait for the event of a port times out by the hosts' clock.  Any other wait is for the
 * program's own threads, which need real time. */
struct time_limit {
  DWORD milliseconds;
  DWORD port_count;
  HANDLE ports[MAXIMUM_WAIT_OBJECTS];
  ULONGLONG began;
};

static ULONGLONG read_clock_of(const struct time_limit *limit) {
  return limit->port_count > 0 ? GetTickCount64() : real_ticks_plus(0);
}

static struct time_limit begin_limit(DWORD count, const HANDLE *handles, DWORD milliseconds) {
  struct time_limit limit = {.milliseconds = milliseconds};
  for (DWORD i = 0; milliseconds > 0 && i < count; i++)
    if ((uintptr_t)handles[i] < DESCRIPTORS_MAX && WsfcsimJumpToEvent(handles[i], 0))
      limit.ports[limit.port_count++] = handles[i];
  limit.began = read_clock_of(&limit);
  return limit;
}

/* Returns -1 for ever, as poll() takes it. */
static int milliseconds_left(const struct time_limit *limit) {
  DWORD milliseconds = limit->milliseconds;
  ULONGLONG passed = read_clock_of(limit) - limit->began;
  if (milliseconds == INFINITE)
    return -1;
  ULONGLONG left = passed < milliseconds ? milliseconds - passed : 0;
  return left > INT32_MAX ? INT32_MAX : (int)left;
}

/* Like poll().  If the ports' events are the only handles, no thread needs a pause to set one. */
static int poll_and_jump(struct pollfd *signals, DWORD count, const struct time_limit *limit) {
  if (limit->port_count == 0)
    return poll(signals, count, milliseconds_left(limit));
  for (DWORD round = 0;; round++) {
    bool pauses = round >= limit->port_count || count > limit->port_count;
    int left = milliseconds_left(limit);
    int ready = poll(signals, count, left != 0 && pauses ? PAUSE_BETWEEN_JUMPS : 0);
    if (ready != 0 || left == 0)
      return ready;
    DWORD jump = (DWORD)milliseconds_left(limit);
    if (limit->port_count > 1 && jump > JUMP_FOR_SEVERAL_PORTS)
      jump = JUMP_FOR_SEVERAL_PORTS;
    (void)WsfcsimJumpToEvent(limit->ports[round % limit->port_count], jump);
  }
}

/* False if another thread was faster. */
static bool take(HANDLE handle) {
  struct object *object = handle;
  return (uintptr_t)handle < DESCRIPTORS_MAX || !object->resets || take_signal(object);
}

static void give_back(HANDLE handle) {
  const struct object *object = handle;
  if ((uintptr_t)handle >= DESCRIPTORS_MAX && object->resets)
    (void)(object->maximum > 0 ? ReleaseSemaphore(handle, 1, NULL) : SetEvent(handle));
}

static DWORD wait_for_any(DWORD count, const HANDLE *handles, DWORD milliseconds) {
  struct pollfd signals[MAXIMUM_WAIT_OBJECTS];
  const struct time_limit limit = begin_limit(count, handles, milliseconds);
  for (DWORD i = 0; i < count; i++) {
    const struct object *object = handles[i];
    bool is_descriptor = (uintptr_t)object < DESCRIPTORS_MAX;
    signals[i] = (struct pollfd){.fd = is_descriptor ? (int)(uintptr_t)object : object->signalled,
                                 .events = POLLIN};
  }
  for (;;) {
    int ready = poll_and_jump(signals, count, &limit);
    if (ready == 0)
      return WAIT_TIMEOUT;
    if (ready < 0 && errno != EINTR)
      return WAIT_FAILED;
    for (DWORD i = 0; ready > 0 && i < count; i++)
      if (signals[i].revents != 0 && take(handles[i]))
        return (signals[i].revents & POLLNVAL) != 0 ? WAIT_FAILED : WAIT_OBJECT_0 + i;
  }
}

DWORD WINAPI WaitForMultipleObjects(DWORD count, const HANDLE *handles, BOOL all,
                                    DWORD milliseconds) {
  if (count == 0 || count > MAXIMUM_WAIT_OBJECTS) {
    SetLastError(ERROR_INVALID_PARAMETER);
    return WAIT_FAILED;
  }
  if (all == FALSE)
    return wait_for_any(count, handles, milliseconds);
  const struct time_limit limit = begin_limit(count, handles, milliseconds);
  for (DWORD i = 0; i < count; i++) { /* one after the other: it takes as long as the last */
    int left = milliseconds_left(&limit);
    DWORD status = wait_for_any(1, &handles[i], left < 0 ? INFINITE : (DWORD)left);
    if (status != WAIT_OBJECT_0) {
      while (i-- > 0)
        give_back(handles[i]);
      return status;
    }
  }
  return WAIT_OBJECT_0;
}

DWORD WINAPI WaitForSingleObject(HANDLE handle, DWORD milliseconds) {
  return wait_for_any(1, &handle, milliseconds);
}

/* --- critical sections --- */

void WINAPI InitializeCriticalSection(LPCRITICAL_SECTION section) {
  pthread_mutexattr_t attributes;
  pthread_mutexattr_init(&attributes);
  pthread_mutexattr_settype(&attributes, PTHREAD_MUTEX_RECURSIVE);
  pthread_mutex_init(section, &attributes);
  pthread_mutexattr_destroy(&attributes);
}

void WINAPI EnterCriticalSection(LPCRITICAL_SECTION section) {
  pthread_mutex_lock(section);
}

void WINAPI LeaveCriticalSection(LPCRITICAL_SECTION section) {
  pthread_mutex_unlock(section);
}

void WINAPI DeleteCriticalSection(LPCRITICAL_SECTION section) {
  pthread_mutex_destroy(section);
}
