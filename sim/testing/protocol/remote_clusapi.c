#include "sim/testing/protocol/remote_clusapi.h"
#include "model/quorum/quorum.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/testing/protocol/caller_side.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/port_event.h"
#include "sim/testing/protocol/remote_answer.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/protocol/remote_handles.h"
#include "sim/testing/protocol/remote_lines.h"
#include <stdatomic.h>
#include <string.h>

/* Stands for a handle that the program never had; no server gives it out. */
#define UNKNOWN_HANDLE (UINT32_MAX - 1)

/* The lease of a call whose handles have different ones, of which some must be over. */
#define MIXED_LEASES UINT64_MAX

static const struct remote_listener *listener;
static _Thread_local bool thread_drives;
static atomic_bool all_threads_drive;

struct call {
  struct remote_function function;
  const union remote_value *values;
  uint64_t lease;        /* of its handles; 0 if it has none */
  uint32_t milliseconds; /* for REQUEST_JUMPS_TO_EVENT */
  struct remote_outcome outcome;
  struct text gaps;
};

/* --- handles --- */

static struct remote_handle *first_handle(const struct call *call) {
  return call->function.shapes[0] == SHAPE_HANDLE ? remote_handle_find(call->values[0].pointer)
                                                  : NULL;
}

static uint32_t to_server(void *context, const void *handle) {
  struct call *call = context;
  if (handle == NULL || handle == INVALID_HANDLE_VALUE)
    return remote_handle_number(handle);
  const struct remote_handle *own = remote_handle_find(handle);
  if (own == NULL)
    return UNKNOWN_HANDLE;
  call->lease = call->lease == 0 || call->lease == own->lease ? own->lease : MIXED_LEASES;
  return own->number;
}

/* CreateClusterNotifyPort returns the port that it was given. */
static void *from_server(void *context, uint32_t number) {
  struct call *call = context;
  const struct remote_handle *first = first_handle(call);
  if (number == 0)
    return NULL;
  if (first != NULL && first->number == number)
    return call->values[0].pointer;
  void *handle = remote_handle_open(number, call->outcome.lease);
  if (handle == NULL)
    call->outcome.status = WIN32_NOT_ENOUGH_MEMORY;
  return handle;
}

static void *allocate(void *context, size_t size) {
  struct remote_handle *first = first_handle(context);
  return first == NULL ? NULL : remote_handle_allocate(first, size);
}

/* --- one call --- */

static bool closes(const struct call *call) {
  return remote_result_closes(call->function.result);
}

static bool put_request(struct call *call, uint32_t flags, struct text *request) {
  const struct caller_handles handles = {call, to_server, from_server, allocate};
  frame_begin(request);
  frame_put_u32(request, REQUEST_CALL);
  frame_put_u32(request, flags);
  frame_put_u32(request, call->function.id);
  remote_lock();
  bool fits = caller_put_arguments(request, &call->function, call->values, &handles);
  remote_unlock();
  frame_put_u64(request, call->lease);
  if ((flags & REQUEST_JUMPS_TO_EVENT) == REQUEST_JUMPS_TO_EVENT)
    frame_put_u32(request, call->milliseconds);
  frame_end(request);
  return fits;
}

static void get_answer(struct call *call, const struct text *answer) {
  const struct caller_handles handles = {call, to_server, from_server, allocate};
  struct frame_reader reader =
      frame_reader_of(answer->bytes + FRAME_HEADER_SIZE, answer->used - FRAME_HEADER_SIZE);
  call->outcome = remote_outcome_get(&reader);
  if ((call->outcome.flags & ANSWER_GAPS) != 0)
    frame_get_text(&reader, &call->gaps);
  remote_lock();
  caller_get_outputs(&reader, &call->function, call->values, &handles);
  if (call->function.result == RESULT_HANDLE && !reader.failed)
    call->outcome.result = (uintptr_t)from_server(call, (uint32_t)call->outcome.result);
  remote_unlock();
  if (reader.failed)
    call->outcome.status = WIN32_INVALID_DATA;
}

static void exchange(struct call *call, uint32_t flags) {
  struct text request = {0}, answer = {0};
  char error[REMOTE_ERROR_SIZE];
  if (!put_request(call, flags, &request)) {
    call->outcome.status = WIN32_INVALID_PARAMETER;
  } else {
    call->outcome.status = remote_exchange(&request, !call->function.changes && call->lease == 0,
                                           NULL, &answer, error);
    if (call->outcome.status == WIN32_SUCCESS)
      get_answer(call, &answer);
    else if (!closes(call) && (flags & REQUEST_PEEKS) == 0)
      listener->say(error);
  }
  text_free(&request);
  text_free(&answer);
}

/* A handle can be closed even if its server is gone. */
static void update_first_handle(struct call *call) {
  struct remote_outcome *outcome = &call->outcome;
  struct port_event *closed_event = NULL;
  remote_lock();
  struct remote_handle *first = first_handle(call);
  if (first != NULL && closes(call) && outcome->status != WIN32_SUCCESS)
    *outcome = (struct remote_outcome){.flags = ANSWER_HANDLE_CLOSED,
                                       .last_error = REMOTE_ERROR_UNCHANGED,
                                       .result = call->function.result == RESULT_CLOSE};
  if (first != NULL && (outcome->flags & ANSWER_HANDLE_CLOSED) != 0) {
    closed_event = first->event;
    remote_handle_close(first);
  } else if (first != NULL && first->event != NULL && outcome->status == WIN32_SUCCESS) {
    port_event_read(first->event, (outcome->flags & ANSWER_PORT_PENDING) != 0);
  }
  remote_unlock();
  if (closed_event != NULL)
    port_event_close(closed_event);
}

static uint64_t failure_of(enum remote_result result, uint32_t status) {
  return result <= RESULT_END ? status : result == RESULT_STATE ? UINT32_MAX : 0;
}

static bool has_several_callers(void) {
  static _Atomic(const bool *) first_caller; /* the address of its own thread_drives */
  static atomic_bool has_several;
  const bool *first = NULL;
  if (!atomic_compare_exchange_strong(&first_caller, &first, &thread_drives) &&
      first != &thread_drives)
    has_several = true;
  return has_several;
}

/* Reporting a migration code costs a further request, and once is enough. */
static bool is_repeated_note(const char *lines) {
  static _Thread_local uint64_t notes;
  return strcmp(lines, GAP_LINE_MIGRATION_CODE) == 0 && notes++ > 0;
}

static uint64_t forward(enum remote_function_id id, const union remote_value *values) {
  struct call call = {.function = remote_function(id), .values = values};
  exchange(&call,
           remote_clusapi_thread_flags() |
               (closes(&call) ? remote_clusapi_modules_flag() : remote_clusapi_user_flags()) |
               (has_several_callers() ? REQUEST_BESIDE_THREADS : 0));
  update_first_handle(&call);
  if ((call.outcome.flags & ANSWER_MIXED_HANDLES) != 0 && listener->warn_of_mixed_handles != NULL)
    listener->warn_of_mixed_handles(call.function.name);
  if ((call.outcome.flags & ANSWER_NO_WITNESS) != 0)
    listener->say(QUORUM_WITHOUT_WITNESS);
  if (call.gaps.used > 0 && !is_repeated_note(text_get(&call.gaps)))
    (listener->note_gaps != NULL ? listener->note_gaps : remote_add_gaps)(text_get(&call.gaps));
  text_free(&call.gaps);
  if (call.outcome.status != WIN32_SUCCESS)
    return failure_of(call.function.result, clusapi_fail(call.outcome.status));
  if (call.outcome.last_error != REMOTE_ERROR_UNCHANGED)
    (void)clusapi_fail(call.outcome.last_error);
  return call.outcome.result;
}

/* --- the table --- */

/* NOLINTBEGIN(bugprone-sizeof-expression): the size of a pointer is what is meant */
#define STORE(argument) memcpy(next++, &(argument), sizeof(argument));
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  static result WINAPI forward_##name parameters {                                                 \
    union remote_value values[REMOTE_ARGUMENTS_MAX], *next = values;                               \
    REMOTE_EACH(STORE, arguments)                                                                  \
    uint64_t bits = forward(REMOTE_##name, values);                                                \
    result answer;                                                                                 \
    memcpy(&answer, &bits, sizeof answer);                                                         \
    return answer;                                                                                 \
  }
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
/* NOLINTEND(bugprone-sizeof-expression) */

static bool wait_for_notification(HCHANGE port) {
  const union remote_value values[] = {{.pointer = port}, {.pointer = NULL}};
  struct call call = {.function = remote_function(REMOTE_GetNotifyEventHandle), .values = values};
  exchange(&call, REQUEST_PEEKS);
  return call.outcome.status == WIN32_SUCCESS && call.outcome.result == WIN32_SUCCESS;
}

bool remote_clusapi_jump_to_event(HANDLE event, DWORD milliseconds) {
  remote_lock();
  const union remote_value values[] = {{.pointer = remote_handle_of_event(event)},
                                       {.pointer = NULL}};
  remote_unlock();
  if (values[0].pointer == NULL)
    return false;
  struct call call = {.function = remote_function(REMOTE_GetNotifyEventHandle),
                      .values = values,
                      .milliseconds = milliseconds};
  exchange(&call, REQUEST_JUMPS_TO_EVENT | remote_clusapi_thread_flags());
  if (call.outcome.status == WIN32_SUCCESS && call.outcome.result == WIN32_SUCCESS) {
    call.outcome.flags = ANSWER_PORT_PENDING; /* the event's own thread may not have heard yet */
    update_first_handle(&call);
  }
  if (call.gaps.used > 0 && listener->note_gaps != NULL)
    listener->note_gaps(text_get(&call.gaps));
  text_free(&call.gaps);
  return true;
}

/* The server only checks the port; the event belongs to this process. */
static DWORD WINAPI get_notify_event(HCHANGE port, HANDLE *target) {
  DWORD status = forward_GetNotifyEventHandle(port, NULL);
  if (status != WIN32_SUCCESS)
    return status;
  if (target == NULL || listener->events == NULL)
    return clusapi_fail(target == NULL ? WIN32_INVALID_PARAMETER : WIN32_CALL_NOT_IMPLEMENTED);
  remote_lock();
  struct remote_handle *own = remote_handle_find(port);
  if (own != NULL && own->event == NULL)
    own->event = port_event_open(listener->events, port, wait_for_notification);
  *target = own != NULL && own->event != NULL ? port_event_handle(own->event) : NULL;
  remote_unlock();
  return clusapi_fail(*target == NULL ? WIN32_NOT_ENOUGH_MEMORY : WIN32_SUCCESS);
}

const struct clusapi_table *remote_clusapi_table(const struct remote_listener *given) {
  static struct clusapi_table table = {
#define FUNCTION(failure, result, name, parameters, arguments) .name = forward_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  };
  table.GetLastError = simulated_clusapi_table()->GetLastError;
  table.GetNotifyEventHandle = get_notify_event;
  listener = given;
  return &table;
}

void remote_clusapi_drive(bool drives) {
  thread_drives = drives;
  all_threads_drive = drives;
}

bool remote_clusapi_drives(void) {
  return thread_drives || all_threads_drive;
}

uint32_t remote_clusapi_thread_flags(void) {
  return calling_thread_number() << REQUEST_THREAD_SHIFT | (thread_drives ? REQUEST_DRIVES : 0U) |
         (all_threads_drive ? REQUEST_ALL_THREADS_DRIVE : 0U);
}

static _Thread_local bool acts_for_modules;

bool remote_clusapi_act_for_modules(bool acts) {
  bool before = acts_for_modules;
  acts_for_modules = acts;
  return before;
}

uint32_t remote_clusapi_modules_flag(void) {
  return acts_for_modules ? REQUEST_OF_MODULES : 0;
}

uint32_t remote_clusapi_user_flags(void) {
  if (acts_for_modules)
    return REQUEST_OF_MODULES;
  return calling_thread_has_changed() ? REQUEST_OTHER_THREAD : 0;
}

void remote_clusapi_forked(void) {
  remote_connections_forked();
  remote_handles_forget_events();
}
