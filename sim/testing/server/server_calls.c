/* Calls of the ClusAPI table.  One that would wait is tried without a time-out, parked, and tried
 * again when there may be something new for it. */
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/notify_ports.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/requests/pending_work.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/testing/server/dll_state.h"
#include "sim/testing/server/recorded_call.h"
#include "sim/testing/server/server_undo.h"
#include <stdlib.h>
#include <string.h>

/* With a standing clock, microseconds that a call of a client costs while its work is under way.
 * A program that polls would otherwise never see the end. */
enum { CALL_COST = 1000 };

struct server_call {
  struct server_wait wait;
  struct callee_call arguments;
  uint32_t flags;
  uint32_t milliseconds; /* of REQUEST_JUMPS_TO_EVENT */
  union remote_value result;
  struct remote_outcome outcome;
  struct dll_control control;
  struct text request; /* the arguments as they arrived, while a DLL has the control code */
  struct text gaps;    /* the client records them, with the place in its script */
};

static bool peeks(const struct server_call *call) {
  return call->arguments.function.id == REMOTE_GetNotifyEventHandle &&
         (call->flags & REQUEST_PEEKS) != 0;
}

static bool jumps_to_event(const struct server_call *call) {
  return peeks(call) && (call->flags & REQUEST_JUMPS) != 0;
}

static bool can_wait(const struct server_call *call) {
  return remote_result_waits(call->arguments.function.result) || peeks(call);
}

static bool has_notification(HCHANGE handle) {
  struct notify_indication indication;
  struct notify_port *port = clusapi_notify_port(handle, false);
  port = port != NULL ? port : clusapi_notify_port(handle, true);
  return notify_port_next(port, clusapi_session.world, &indication);
}

/* Returns false if the call would wait. */
static bool attempt(struct server *server, struct server_wait *wait) {
  struct server_call *call = (struct server_call *)wait;
  const struct remote_function *function = &call->arguments.function;
  void *first = function->shapes[0] == SHAPE_HANDLE ? call->arguments.values[0].pointer : NULL;
  struct clusapi_client *handles = &wait->client->handles;
  server_enter(handles);
  clusapi_last_error = REMOTE_ERROR_UNCHANGED;
  handles->on_control = server->dlls != NULL ? dll_control_divert : NULL;
  handles->context = &call->control;
  bool is_told = !can_wait(call) && (call->flags & REQUEST_OF_MODULES) == 0;
  struct live_story *story = is_told ? server->story : NULL;
  live_story_before_call(story, function, call->arguments.values);
  if (function->id != REMOTE_GetNotifyEventHandle)
    call->result = function->invoke(simulated_clusapi_table(), call->arguments.values);
  else if (cluster_handle_kind(first) != HANDLE_CHANGE)
    call->result.number = clusapi_fail(WIN32_INVALID_HANDLE);
  else
    call->result.number = peeks(call) && !has_notification(first) ? WAIT_TIMEOUT : WIN32_SUCCESS;
  live_story_after_call(story, call->control.state == CONTROL_QUEUED ? NULL : &call->result);
  call->outcome = (struct remote_outcome){
      .last_error = clusapi_last_error,
      .result = call->result.wide,
      .flags = simulated_clusapi_mixed_handles() ? ANSWER_MIXED_HANDLES : 0};
  handles->on_control = NULL;
  gap_lines_of_differences(server->world, &call->gaps);
  /* In a rehearsal, the event's own thread drives. */
  if (jumps_to_event(call) &&
      (!server->clock.jumps || server_is_rehearsal(server) || !server_wait_drives(server, wait)))
    return true;
  if ((can_wait(call) && call->result.number == WAIT_TIMEOUT) ||
      call->control.state == CONTROL_QUEUED)
    return false;
  if (peeks(call))
    return true;
  if (cluster_handle_kind(first) == HANDLE_FREE)
    call->outcome.flags |= ANSWER_HANDLE_CLOSED;
  else if (cluster_handle_kind(first) == HANDLE_CHANGE && has_notification(first))
    call->outcome.flags |= ANSWER_PORT_PENDING;
  return true;
}

static void discard(struct server_call *call) {
  dll_control_forget(&call->control);
  text_free(&call->request);
  text_free(&call->gaps);
  callee_free(&call->arguments);
  free(call);
}

/* A call that waits is tried many times, and told once. */
static void tell_end_of_wait(struct server *server, struct server_call *call) {
  struct clusapi_client *served = cluster_handles_client();
  cluster_handles_serve(&call->wait.client->handles);
  live_story_before_call(server->story, &call->arguments.function, call->arguments.values);
  live_story_after_call(server->story, &call->result);
  cluster_handles_serve(served);
}

/* `status` is 0 if the function has answered. */
static void answer(struct server *server, struct server_call *call, uint32_t status) {
  struct text frame = {0};
  if (server->story != NULL && status == WIN32_SUCCESS && can_wait(call) && !peeks(call))
    tell_end_of_wait(server, call);
  if (status == WIN32_SUCCESS)
    status = server_keep(server);
  if (status != WIN32_SUCCESS)
    call->outcome = (struct remote_outcome){.status = status};
  call->outcome.lease = call->wait.client->lease;
  call->outcome.flags |= server_warnings(server);
  if (status == WIN32_SUCCESS && call->gaps.used > 0)
    call->outcome.flags |= ANSWER_GAPS;
  frame_begin(&frame);
  remote_outcome_put(&frame, &call->outcome);
  if ((call->outcome.flags & ANSWER_GAPS) != 0)
    frame_put_bytes(&frame, call->gaps.bytes, call->gaps.used);
  if (status == WIN32_SUCCESS)
    callee_put_outputs(&frame, &call->arguments, call->result);
  frame_end(&frame);
  if (!dll_hold_answer(server, call->wait.receiver, NULL, &frame)) {
    call->wait.receiver->on_call_answer(call->wait.receiver->context, &frame);
    text_free(&frame);
  }
  discard(call);
}

static void end_wait(struct server *server, struct server_wait *wait, enum wait_end end) {
  if (end == WAIT_CLIENT_GONE)
    discard((struct server_call *)wait);
  else
    answer(server, (struct server_call *)wait,
           end == WAIT_CLUSTER_GONE ? WIN32_RPC_S_SERVER_UNAVAILABLE : WIN32_SUCCESS);
}

static uint64_t deadline_after(const struct server *server, uint64_t milliseconds) {
  uint64_t deadline = world_now(server->world) + 1000 * milliseconds;
  return milliseconds == INFINITE ? NEVER : deadline < WORLD_TIME_MAX ? deadline : WORLD_TIME_MAX;
}

/* Takes the time-out from the arguments, where it is the last, and returns the deadline. */
static uint64_t take_deadline(const struct server *server, struct server_call *call) {
  if (jumps_to_event(call))
    return deadline_after(server, call->milliseconds);
  if (call->arguments.function.result != RESULT_WAIT)
    return NEVER;
  union remote_value *last = &call->arguments.values[strlen(call->arguments.function.shapes) - 1];
  uint64_t milliseconds = last->number;
  last->number = 0;
  return deadline_after(server, milliseconds);
}

/* Whether a control code changes something is known only afterwards, from the world's records. */
static bool attempt_and_record(struct server *server, struct server_call *call,
                               const void *arguments, size_t size) {
  const struct remote_function *function = &call->arguments.function;
  struct server_client *client = call->wait.client;
  struct text record = {0};
  uint64_t records = world_record_count(server->world);
  if (function->changes) {
    server_mark(server, server->entry_count);
    server_enter(&client->handles);
    recorded_call_write(&call->arguments, arguments, size, &record);
  }
  bool answered = attempt(server, &call->wait);
  bool changed = world_record_count(server->world) != records;
  assert(function->changes || !changed);
  if (changed) {
    uint32_t status = function->result != RESULT_HANDLE ? call->result.number
                      : call->result.pointer != NULL    ? (uint32_t)WIN32_SUCCESS
                                                        : call->outcome.last_error;
    if (record.failed)
      server_fail(server, "out of memory for the journal");
    else
      (void)server_record(server, client,
                          (struct journal_entry){.kind = ENTRY_CALL,
                                                 .function = function->id,
                                                 .text = record.bytes,
                                                 .size = record.used,
                                                 .value = status});
    server_note_change(server, &call->wait);
    server_settle(server, true);
  } else if (function->id == REMOTE_ClusterRegCloseBatch ||
             function->id == REMOTE_ClusterRegCloseBatchEx) {
    server_retry_calls(server, NULL); /* batch ports hear of a batch that changed nothing, too */
  } else if (remote_result_closes(function->result)) {
    server_retry_calls(server, client); /* another of its threads may wait on the handle */
  }
  text_free(&record);
  return answered;
}

static void run_call(struct server *server, struct server_call *call, const void *arguments,
                     size_t size);

static bool is_never_met(struct server *server, struct server_wait *wait) {
  (void)server;
  (void)wait;
  return false;
}

/* The call is made again.  It then gets the DLL's answer, or the simulator's if there is none. */
static void end_wait_for_dll(struct server *server, struct server_wait *wait, enum wait_end end) {
  struct server_call *call = (struct server_call *)wait;
  if (end == WAIT_MET)
    run_call(server, call, text_get(&call->request), call->request.used);
  else
    end_wait(server, wait, end);
}

static void wait_for_dll(struct server *server, struct server_call *call, const void *arguments,
                         size_t size) {
  text_add_n(&call->request, arguments, size);
  if (call->request.failed)
    server_fail(server, "out of memory");
  call->wait.drive = DRIVES_NEVER;
  call->wait.is_met = is_never_met;
  call->wait.end = end_wait_for_dll;
}

/* A cluster that waits for a restart, or has not yet detected a fault, counts as quiet. */
static bool may_be_polling(const struct server *server, const struct server_client *client) {
  return server_has_own_change(server, client) ||
         (client->changed_in != 0 && pending_work_next(server->world, PENDING_WORK, NULL));
}

static void run_call(struct server *server, struct server_call *call, const void *arguments,
                     size_t size) {
  struct server_client *client = call->wait.client;
  call->wait.deadline = take_deadline(server, call);
  bool answered = attempt_and_record(server, call, arguments, size);
  if (call->control.state == CONTROL_QUEUED)
    wait_for_dll(server, call, arguments, size);
  if (!answered && call->wait.deadline > world_now(server->world)) {
    server_park(server, &call->wait);
    return;
  }
  /* A watcher that works through queued notifications keeps the clock waiting for it. */
  if (answered && can_wait(call) && !jumps_to_event(call) &&
      client->held_until > server_wall_time(server))
    server_hold_clock(server, client);
  if (server->clock.speed == 0 && server->clock.jumps && !client->handles.has_node &&
      server->required_waits <= 1 && !jumps_to_event(call) && may_be_polling(server, client))
    server_let_pass(server, CALL_COST);
  answer(server, call, WIN32_SUCCESS);
}

bool server_call(struct server *server, struct server_client *client, struct frame_reader *request,
                 struct server_receiver *receiver) {
  uint32_t flags = frame_get_u32(request), id = frame_get_u32(request);
  struct server_call *call = id < REMOTE_FUNCTION_COUNT ? calloc(1, sizeof *call) : NULL;
  assert(receiver->wait == NULL);
  if (call == NULL)
    return false;
  const uint8_t *arguments = request->at;
  (void)callee_get_arguments(request, (enum remote_function_id)id, &call->arguments);
  size_t size = (size_t)(request->at - arguments);
  uint64_t lease = frame_get_u64(request);
  call->flags = flags;
  if (jumps_to_event(call))
    call->milliseconds = frame_get_u32(request);
  if (!frame_is_consumed(request)) {
    discard(call);
    return false;
  }
  call->wait = (struct server_wait){
      .client = client,
      .receiver = receiver,
      .blocks_client = (flags & (REQUEST_BESIDE_THREADS | REQUEST_PEEKS)) == 0,
      .drive = (flags & REQUEST_DRIVES) != 0 ? DRIVES_ALWAYS : DRIVES_AFTER_OWN_CHANGE,
      .thread = flags >> REQUEST_THREAD_SHIFT,
      .follows_steps = jumps_to_event(call),
      .is_met = attempt,
      .end = end_wait};
  call->control = (struct dll_control){.server = server, .wait = &call->wait};
  if (!jumps_to_event(call))
    server_tell_owner(server, client, "");
  if (!remote_result_closes(call->arguments.function.result))
    server_note_user(server, client, flags);
  if ((flags & REQUEST_OF_MODULES) == 0)
    world_history_set_unwatched(server->world, false);
  server_follow_wall_clock(server);
  dll_note_request(server, client, receiver);
  if (server_failure(server) != NULL || (lease != 0 && lease != client->lease))
    answer(server, call, WIN32_RPC_S_SERVER_UNAVAILABLE);
  else
    run_call(server, call, arguments, size);
  return true;
}

bool server_replay_call(struct server *server, const struct journal_entry *entry) {
  struct callee_call call;
  server_enter(&server->own.handles);
  bool ok =
      recorded_call_open(entry->function, entry->text, entry->size, &call) && call.function.changes;
  if (ok) {
    server_enter(&server->own.handles);
    (void)call.function.invoke(simulated_clusapi_table(), call.values);
    while (world_take_difference(server->world) != DIFFERENCE_COUNT)
      ; /* a replay counts no gaps */
  }
  callee_free(&call);
  server_close_handles(server, &server->own.handles);
  server_settle(server, true);
  return ok;
}
