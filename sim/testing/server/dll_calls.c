/* Sends the call of a task to a host, and turns its result into an answer for the cluster. */
#include "model/state/status.h"
#include "sim/testing/server/dll_state.h"
#include <stdio.h>
#include <string.h>

/* In microseconds.  A call without a resource has the default of DeadlockTimeout. */
enum { CHECKPOINT_TIME = 1000000, TYPE_TIMEOUT = 300000000 };

static uint64_t least_of(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

static void send_call(struct server *server, const struct dll_task *task,
                      struct dll_message *message) {
  struct server_dlls *dlls = server->dlls;
  const struct dll_instance *instance = task->instance;
  struct text frame = {0};
  if (instance != NULL) {
    message->dll = instance->dll;
    message->resource = instance->number;
  }
  dlls->call = *task;
  dlls->entry_point = dll_entry_point(message->kind);
  dlls->call_timeout = instance != NULL ? instance->times.deadlock : TYPE_TIMEOUT;
  if (dlls->is_ending)
    dlls->call_timeout = least_of(dlls->call_timeout, DLL_ENDING_TIMEOUT);
  dlls->wall_deadline = server_wall_time(server) + dlls->call_timeout +
                        (message->kind == DLL_REPORT ? message->size * UINT64_C(1000) : 0);
  dll_message_put(&frame, message);
  if (frame.failed)
    server_fail(server, "out of memory");
  else
    dlls->options.send(dlls->options.context, task->node, &frame);
  text_free(&frame);
  dll_message_free(message);
}

/* --- the results of Online and Offline --- */

/* Another client may have changed the resource while the DLL worked. */
static bool is_awaited(const struct dll_instance *instance) {
  if (instance->deleted || !instance->owned)
    return false;
  return instance->unordered ? instance->state == RESOURCE_ONLINE
                             : instance->timer == instance->answered_timer;
}

static void conclude(struct server *server, const struct dll_task *task, bool succeeded) {
  struct dll_instance *instance = task->instance;
  uint64_t delay = instance->starts ? instance->times.online : instance->times.offline;
  if (!is_awaited(instance) || (succeeded && instance->unordered))
    return;
  dll_answer(server, task,
             !succeeded         ? DLL_IS_FAILED
             : instance->starts ? DLL_IS_ONLINE
                                : DLL_IS_OFFLINE,
             instance->unordered ? 0 : delay);
}

static void take_result(struct server *server, const struct dll_task *task, bool succeeded) {
  struct dll_instance *instance = task->instance;
  instance->phase = !succeeded ? INSTANCE_FAILED : instance->starts ? INSTANCE_UP : INSTANCE_DOWN;
  conclude(server, task, succeeded);
}

static void take_status(struct server *server, const struct dll_task *task, uint32_t status) {
  if (status == WIN32_IO_PENDING) {
    task->instance->phase = INSTANCE_PENDING;
    task->instance->resume_at = 0;
    return;
  }
  if (status != WIN32_SUCCESS)
    dll_say(server, task, "%s returned %u", server->dlls->entry_point, (unsigned)status);
  take_result(server, task, status == WIN32_SUCCESS);
}

static void take_report(struct server *server, const struct dll_task *task, uint32_t report) {
  struct dll_instance *instance = task->instance;
  uint64_t timeout = instance->times.pending;
  if (report == REPORT_NONE)
    dll_say(server, task, "SetResourceStatus reported no progress within PendingTimeout");
  if (report < REPORT_CHECKPOINT || (report == REPORT_NONE && instance->unordered)) {
    take_result(server, task, report == REPORT_DONE);
  } else if (!instance->unordered && is_awaited(instance)) {
    instance->resume_at = report == REPORT_NONE
                              ? NEVER
                              : world_now(server->world) + least_of(CHECKPOINT_TIME, timeout / 2);
    dll_answer(server, task, DLL_IS_PENDING, timeout);
  }
}

/* --- beginning a call --- */

static void begin_transition(struct server *server, const struct dll_task *task) {
  struct dll_instance *instance = task->instance;
  instance->unordered = task->kind != TASK_ORDER;
  instance->starts = task->kind == TASK_CATCH_UP || instance->state == RESOURCE_ONLINE_PENDING;
  instance->answered_timer = instance->unordered ? 0 : instance->timer;
  instance->suspect = false;
  if (instance->phase == (instance->starts ? INSTANCE_DOWN : INSTANCE_UP))
    send_call(server, task,
              &(struct dll_message){.kind = instance->starts ? DLL_ONLINE : DLL_OFFLINE});
  else /* Open has failed, or there is nothing to stop */
    conclude(server, task, !instance->starts);
}

static void begin_startup_call(struct server *server, const struct dll_task *task) {
  struct server_dlls *dlls = server->dlls;
  size_t dll = dlls->hosts[task->node].startup_calls++ % dlls->options.count;
  struct dll_message message = {.kind = DLL_TYPE_CONTROL,
                                .dll = (uint32_t)dll,
                                .code = task->kind == TASK_PHASE1
                                            ? CLUSCTL_RESOURCE_TYPE_STARTING_PHASE1
                                            : CLUSCTL_RESOURCE_TYPE_STARTING_PHASE2};
  if (task->kind == TASK_STARTUP) {
    message.kind = DLL_STARTUP;
    text_add(&message.text, dlls->options.dlls[dll].type);
    text_add(&message.data, dlls->options.dlls[dll].library);
  }
  send_call(server, task, &message);
}

static void begin_rename(struct server *server, const struct dll_task *task) {
  struct dll_instance *instance = task->instance;
  struct dll_message message = {.kind = DLL_CONTROL, .code = CLUSCTL_RESOURCE_SET_NAME};
  uint8_t wide[2 * (RESOURCE_NAME_UNITS_MAX + 1)];
  snprintf(instance->name, sizeof instance->name, "%s",
           cluster_name(world_view_of_host(server->world, task->node), OBJECT_RESOURCE,
                        instance->index));
  text_add_n(&message.data, (const char *)wide,
             object_name_to_utf16le(instance->name, wide, sizeof wide));
  send_call(server, task, &message);
}

static void begin_control(struct server *server, struct dll_task task) {
  struct server_dlls *dlls = server->dlls;
  struct dll_control *control = dlls->controls;
  const struct request_control *request = &control->request;
  const struct dll_host *host = &dlls->hosts[task.node];
  bool of_resource = request->object.object == CONTROL_OBJECT_RESOURCE;
  for (struct dll_instance *one = host->instances; of_resource && one != NULL; one = one->next)
    if (one->index == request->object.index && one->phase >= INSTANCE_DOWN)
      task.instance = one;
  if (host->state != HOST_RUNS || (of_resource && task.instance == NULL)) {
    dll_control_end(control, NULL, WIN32_HOST_NODE_NOT_AVAILABLE);
    return;
  }
  struct dll_message message = {.kind = of_resource ? DLL_CONTROL : DLL_TYPE_CONTROL,
                                .dll = control->dll,
                                .code = request->code,
                                .size = (uint32_t)request->out_room};
  if (request->in_size > 0)
    text_add_n(&message.data, (const char *)request->in, request->in_size);
  dlls->control_sent = control;
  send_call(server, &task, &message);
}

static void begin_call_on_instance(struct server *server, const struct dll_task *task) {
  struct dll_instance *instance = task->instance;
  struct dll_message message = {0};
  switch (task->kind) {
  case TASK_OPEN:
    message.kind = DLL_OPEN;
    text_add(&message.text, instance->name);
    break;
  case TASK_REPORT:
    message.kind = DLL_REPORT;
    message.size = (uint32_t)(instance->times.pending / 1000);
    break;
  case TASK_DELETE:
    message.kind = DLL_CONTROL;
    message.code = CLUSCTL_RESOURCE_DELETE;
    instance->told_of_deletion = true;
    break;
  case TASK_IS_ALIVE:
  case TASK_LOOKS_ALIVE:
    message.kind = task->kind == TASK_IS_ALIVE ? DLL_IS_ALIVE : DLL_LOOKS_ALIVE;
    instance->polled_at = world_now(server->world);
    instance->suspect = false;
    break;
  default:
    message.kind = task->kind == TASK_CLOSE ? DLL_CLOSE : DLL_TERMINATE;
  }
  send_call(server, task, &message);
}

void dll_begin(struct server *server, const struct dll_task *task) {
  enum dll_task_kind kind = task->kind;
  if (kind <= TASK_DELAY || kind == TASK_START)
    dll_manage_host(server, task);
  else if (kind == TASK_STARTUP || kind == TASK_PHASE1 || kind == TASK_PHASE2)
    begin_startup_call(server, task);
  else if (kind == TASK_ORDER || kind == TASK_CATCH_UP || kind == TASK_LEAVE)
    begin_transition(server, task);
  else if (kind == TASK_RENAME)
    begin_rename(server, task);
  else if (kind == TASK_CONTROL)
    begin_control(server, *task);
  else if (kind == TASK_EXIT)
    send_call(server, task, &(struct dll_message){.kind = DLL_EXIT});
  else if (kind == TASK_CLOSE && task->instance->phase < INSTANCE_DOWN)
    dll_remove_instance(&server->dlls->hosts[task->node], task->instance);
  else
    begin_call_on_instance(server, task);
}

/* --- finishing a call --- */

static void fail_startup(struct server *server, const struct dll_task *task, const char *cause) {
  const struct server_dlls *dlls = server->dlls;
  size_t dll = (dlls->hosts[task->node].startup_calls - 1) % dlls->options.count;
  char message[sizeof server->failure];
  snprintf(message, sizeof message, "--resource-dll: %.200s: %.280s",
           dlls->options.dlls[dll].library, cause);
  server_fail(server, message);
}

static void take_open(struct server *server, const struct dll_task *task, uint32_t status) {
  task->instance->phase = status == WIN32_SUCCESS ? INSTANCE_DOWN : INSTANCE_UNUSABLE;
  if (status != WIN32_SUCCESS)
    dll_say(server, task, "Open failed with error %u, so the resource cannot come online here",
            (unsigned)status);
}

static void fail_health_check(struct server *server, const struct dll_task *task) {
  struct dll_instance *instance = task->instance;
  instance->phase = INSTANCE_FAILED;
  if (!instance->deleted && instance->owned && instance->state == RESOURCE_ONLINE)
    dll_answer(server, task, DLL_IS_FAILED, 0);
}

bool dll_finish(struct server *server, const struct dll_message *answer) {
  struct server_dlls *dlls = server->dlls;
  const struct dll_task task = dlls->call;
  struct dll_control *control = dlls->control_sent;
  if (task.kind == TASK_EXIT || (task.kind == TASK_REPORT && answer->code > REPORT_NONE) ||
      (control != NULL && answer->data.used > control->request.out_room))
    return false;
  (void)dll_look(server);
  dlls->call.kind = TASK_NONE;
  if (task.kind == TASK_STARTUP && answer->code != WIN32_SUCCESS)
    fail_startup(server, &task, text_get(&answer->text));
  else if (task.kind == TASK_OPEN)
    take_open(server, &task, answer->code);
  else if (task.kind == TASK_ORDER || task.kind == TASK_CATCH_UP || task.kind == TASK_LEAVE)
    take_status(server, &task, answer->code);
  else if (task.kind == TASK_REPORT)
    take_report(server, &task, answer->code);
  else if (task.kind == TASK_LOOKS_ALIVE)
    task.instance->suspect = answer->code != WIN32_SUCCESS;
  else if (task.kind == TASK_IS_ALIVE && answer->code != WIN32_SUCCESS)
    fail_health_check(server, &task);
  else if (task.kind == TASK_TERMINATE)
    task.instance->phase = INSTANCE_DOWN;
  else if (task.kind == TASK_CLOSE)
    dll_remove_instance(&dlls->hosts[task.node], task.instance);
  else if (control != NULL)
    dll_control_end(control, answer, answer->code);
  return true;
}
