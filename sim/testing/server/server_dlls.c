/* The life of the resource hosts: their start, their end, and what follows a crash or a hang. */
#include "model/state/status.h"
#include "sim/requests/world_hardware.h"
#include "sim/testing/server/dll_state.h"
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Hosts that end again and again would keep simulated time standing for ever. */
enum { STARTS_AT_ONCE_MAX = 4 * NODES_MAX };

enum { ERROR_OF_CRASH = 5038, ERROR_OF_HANG = 5910 }; /* as in failure_cause.def */

static const char *node_name(struct server *server, uint32_t node) {
  const struct cluster *cluster = world_cluster(server_world(server));
  return node < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, node) : "?";
}

void dll_say(struct server *server, const struct dll_task *task, const char *format, ...) {
  char event[1024], message[sizeof event + 2 * (size_t)NAME_BYTES_MAX];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(event, sizeof event, format, arguments);
  va_end(arguments);
  snprintf(message, sizeof message, "%.100s: %s%s%s", node_name(server, task->node),
           task->instance != NULL ? task->instance->name : "", task->instance != NULL ? ": " : "",
           event);
  server->dlls->options.say(server->dlls->options.context, message);
}

/* Adds the item, and returns false if the list has it already. */
static bool is_new(struct string_list *list, const char *item) {
  for (const char *one = NULL; (one = string_list_next(list, one)) != NULL;)
    if (strcmp(one, item) == 0)
      return false;
  string_list_add(list, item);
  return true;
}

/* --- starting and ending hosts --- */

void dll_remove_instance(struct dll_host *host, struct dll_instance *instance) {
  struct dll_instance **link = &host->instances;
  while (*link != instance)
    link = &(*link)->next;
  *link = instance->next;
  free(instance);
}

static void start_host(struct server *server, uint32_t node) {
  struct server_dlls *dlls = server->dlls;
  struct dll_host *host = &dlls->hosts[node];
  host->state = HOST_RUNS;
  host->ticket = ~server->options.first_lease + ++dlls->start_count;
  host->booted_at = world_host_booted_at(server->world, node);
  host->generation = server->generation;
  host->startup_calls = 0;
  const char *problem =
      ++dlls->starts_at_once > STARTS_AT_ONCE_MAX
          ? "the resource hosts end as soon as they have started"
          : dlls->options.start(dlls->options.context, node, node_name(server, node), host->ticket);
  if (problem != NULL)
    server_fail(server, problem);
}

/* Returns the client's control code that the host was working on, or NULL. */
static struct dll_control *kill_host(struct server_dlls *dlls, uint32_t node) {
  bool was_called = dlls->call.kind != TASK_NONE && dlls->call.node == node;
  dlls->options.kill(dlls->options.context, node);
  text_free(&dlls->hosts[node].received);
  if (was_called)
    dlls->call.kind = TASK_NONE;
  return was_called ? dlls->control_sent : NULL;
}

static void forget_host(struct server_dlls *dlls, uint32_t node) {
  struct dll_host *host = &dlls->hosts[node];
  struct dll_control *control = kill_host(dlls, node);
  while (host->instances != NULL)
    dll_remove_instance(host, host->instances);
  *host = (struct dll_host){.state = HOST_OFF};
  if (control != NULL)
    dll_control_end(control, NULL, WIN32_HOST_NODE_NOT_AVAILABLE);
}

static void restart_host(struct server *server, uint32_t node) {
  struct dll_host *host = &server->dlls->hosts[node];
  for (struct dll_instance *one = host->instances; one != NULL; one = one->next) {
    one->phase = one->ends_host_in_open ? INSTANCE_UNUSABLE : INSTANCE_NEW;
    one->told_of_loss = false;
    one->answered_timer = 0;
  }
  host->is_restarted = true;
  start_host(server, node);
}

void dll_manage_host(struct server *server, const struct dll_task *task) {
  const struct dll_host *host = &server->dlls->hosts[task->node];
  if (task->kind == TASK_KILL) {
    forget_host(server->dlls, task->node);
  } else if (task->kind == TASK_START) {
    start_host(server, task->node);
  } else if (task->kind == TASK_RECOVER) {
    restart_host(server, task->node);
  } else if (task->kind == TASK_DELAY) { /* its timer must not come before the host is given up */
    dll_answer(server, task, DLL_IS_PENDING, host->lost_until - world_now(server->world) + 1);
  } else {
    bool hung = host->hung && task->instance->number == host->culprit;
    task->instance->told_of_loss = true;
    dll_answer(server, task, hung ? DLL_HUNG : DLL_HOST_ENDED, 0);
  }
}

/* The process is killed at once.  After a hang, the cluster notices that only when DeadlockTimeout
 * has also passed in simulated time. */
static void lose_host(struct server *server, uint32_t node, bool hung, const char *how) {
  struct server_dlls *dlls = server->dlls;
  struct dll_host *host = &dlls->hosts[node];
  bool was_called = dlls->call.kind != TASK_NONE && dlls->call.node == node;
  const struct dll_task task =
      was_called ? dlls->call : (struct dll_task){.kind = TASK_NONE, .node = node};
  char message[sizeof server->failure];
  snprintf(message, sizeof message, "the resource host %s%s%s", how, was_called ? " in " : "",
           was_called ? dlls->entry_point : "");
  if (host->startup_calls == 0 || task.kind == TASK_STARTUP)
    server_fail(server, message);
  else
    dll_say(server, &task, "%s", message);
  struct dll_control *control = kill_host(dlls, node);
  dlls->has_faults = dlls->has_faults || dlls->is_ending;
  host->state = HOST_LOST;
  host->hung = hung;
  host->lost_until = world_now(server->world) + (hung ? dlls->call_timeout : 0);
  host->culprit = task.instance != NULL ? task.instance->number : 0;
  if (task.instance != NULL) {
    task.instance->answered_timer = 0;
    task.instance->ends_host_in_open = task.kind == TASK_OPEN;
  }
  server_anchor_clock(server);
  if (control != NULL)
    dll_control_end(control, NULL, hung ? ERROR_OF_HANG : ERROR_OF_CRASH);
}

void server_dll_host_ended(struct server *server, uint32_t node, int64_t code, int signal_number) {
  struct server_dlls *dlls = server->dlls;
  char how[64];
  if (signal_number != 0)
    snprintf(how, sizeof how, "ended by signal %d", signal_number);
  else
    snprintf(how, sizeof how, "ended with exit code %" PRId64, code);
  if (dlls->call.kind != TASK_EXIT || dlls->call.node != node) {
    lose_host(server, node, false, how);
    return;
  }
  if (code != 0 || signal_number != 0) { /* valgrind and the sanitizers report in this way */
    dll_say(server, &dlls->call, "the resource host %s", how);
    dlls->has_faults = true;
  }
  forget_host(dlls, node);
  server_anchor_clock(server);
}

/* --- messages of the hosts --- */

/* Polls would repeat a violation every few seconds. */
static void report_violation(struct server_dlls *dlls, const char *message) {
  dlls->has_faults = true;
  if (is_new(&dlls->violations, message))
    dlls->options.say(dlls->options.context, message);
}

static bool take_message(struct server *server, uint32_t node, const struct dll_message *message) {
  struct server_dlls *dlls = server->dlls;
  if (message->kind == DLL_VIOLATION) {
    report_violation(dlls, text_get(&message->text));
    return true;
  }
  if (message->kind != DLL_ANSWER || dlls->call.kind == TASK_NONE || dlls->call.node != node)
    return false;
  server_anchor_clock(server); /* the time that the DLL took does not count */
  return dll_finish(server, message);
}

void server_dll_receive(struct server *server, uint32_t node, const void *bytes, size_t size) {
  struct dll_host *host = &server->dlls->hosts[node];
  enum dll_reception reception = DLL_RECEIVED;
  if (host->generation != server->generation)
    return; /* it is about to be killed */
  text_add_n(&host->received, bytes, size);
  while (reception == DLL_RECEIVED) {
    struct dll_message message;
    reception = dll_message_take(&host->received, &message);
    if (reception == DLL_RECEIVED && !take_message(server, node, &message))
      reception = DLL_MALFORMED;
    dll_message_free(&message);
  }
  if (reception == DLL_MALFORMED)
    lose_host(server, node, false, "sent a malformed message");
}

/* --- for the rest of the server --- */

bool server_dlls_are_busy(struct server *server) {
  return server->dlls != NULL &&
         (server->dlls->call.kind != TASK_NONE || dll_look(server).kind != TASK_NONE);
}

bool server_dlls_run(struct server *server) {
  struct server_dlls *dlls = server->dlls;
  bool has_worked = false;
  if (dlls == NULL)
    return false;
  if (dlls->call.kind != TASK_NONE && server_wall_time(server) >= dlls->wall_deadline)
    lose_host(server, dlls->call.node, true, "exceeded DeadlockTimeout");
  while (server_failure(server) == NULL) {
    struct dll_task task = dll_look(server);
    if (dlls->call.kind != TASK_NONE && task.kind != TASK_KILL)
      return false;
    if (task.kind == TASK_NONE)
      break;
    if (task.kind == TASK_OPEN)
      (void)is_new(&dlls->opened_types, dlls->options.dlls[task.instance->dll].type);
    dll_begin(server, &task);
    has_worked = true;
  }
  dlls->starts_at_once = 0;
  if (has_worked)
    server_anchor_clock(server);
  if (dlls->held_count > 0)
    server_retry_calls(server, NULL);
  return has_worked;
}

uint64_t server_dlls_next_stop(const struct server *server) {
  return server->dlls != NULL ? server->dlls->next_stop : NEVER;
}

uint32_t server_dll_node_of(const struct server *server, const uint8_t id[REMOTE_CLIENT_ID_SIZE]) {
  struct frame_reader reader = frame_reader_of(id, REMOTE_CLIENT_ID_SIZE);
  uint64_t ticket = frame_get_u64(&reader);
  for (uint32_t node = 0; server->dlls != NULL && node < NODES_MAX; node++)
    if (server->dlls->hosts[node].state == HOST_RUNS && server->dlls->hosts[node].ticket == ticket)
      return node;
  return CLUSTER_NONE;
}

bool server_dlls_refuse(const struct server *server, const char *what, const char *reason,
                        struct remote_answer *answer) {
  if (server->options.dlls != NULL)
    remote_answer_fail(answer, WIN32_SUCCESS, "%s is not available with --resource-dll: %s", what,
                       reason);
  return server->options.dlls != NULL;
}

bool server_dlls_open(struct server *server) {
  if (server->options.dlls == NULL)
    return true;
  server->dlls = calloc(1, sizeof *server->dlls);
  if (server->dlls == NULL)
    return false;
  server->dlls->options = *server->options.dlls;
  server->dlls->call.kind = TASK_NONE;
  server->dlls->next_stop = NEVER;
  return true;
}

/* A misspelt type would otherwise let every test pass on the simulated DLL. */
static void warn_of_unused_types(struct server *server) {
  struct server_dlls *dlls = server->dlls;
  char message[NAME_BYTES_MAX + 128];
  for (size_t i = 0; i < dlls->options.count; i++) {
    snprintf(message, sizeof message,
             "warning: --resource-dll: the cluster never had a resource of the type '%s'",
             dlls->options.dlls[i].type);
    if (!is_new(&dlls->opened_types, dlls->options.dlls[i].type))
      continue;
    dlls->options.say(dlls->options.context, message);
    snprintf(message, sizeof message, "the unused DLL of the type %s", dlls->options.dlls[i].type);
    gap_record_add(&server->gaps, "feature", message, NULL, 1);
  }
}

void server_dlls_end(struct server *server) {
  struct server_dlls *dlls = server->dlls;
  if (dlls == NULL)
    return;
  uint64_t deadline = server_wall_time(server) + DLL_ENDING_TIMEOUT;
  server_end_all_waits(server);
  warn_of_unused_types(server);
  dlls->is_ending = true;
  if (dlls->wall_deadline > deadline)
    dlls->wall_deadline = deadline;
}

bool server_dlls_have_faults(const struct server *server) {
  return server->dlls != NULL && server->dlls->has_faults;
}

void server_dlls_close(struct server *server) {
  struct server_dlls *dlls = server->dlls;
  if (dlls == NULL)
    return;
  for (uint32_t node = 0; node < NODES_MAX; node++)
    forget_host(dlls, node);
  string_list_free(&dlls->violations);
  string_list_free(&dlls->opened_types);
  free(dlls);
  server->dlls = NULL;
}
