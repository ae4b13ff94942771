/* What resource DLLs change for clients: control codes go to the DLL, and answers wait for it. */
#include "model/control/control_codes.h"
#include "model/state/status.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/server/dll_state.h"
#include <stdlib.h>
#include <string.h>

/* --- control codes --- */

/* The simulator has a default for every other code. */
static bool only_dll_answers(uint32_t code) {
  struct control_code_fields fields = control_code_decode(code);
  return fields.user ||
         (fields.function >=
              control_code_decode(CLUSCTL_RESOURCE_ENUM_PRIVATE_PROPERTIES).function &&
          fields.function <=
              control_code_decode(CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTY_FMTS).function);
}

/* Returns CLUSTER_NONE if the object has no DLL, or if the simulator refuses the request anyway. */
static uint32_t dll_of_request(const struct server *server, const struct request_control *request) {
  const struct cluster *cluster = clusapi_cluster();
  struct control_code_fields fields = control_code_decode(request->code);
  uint32_t index = request->object.index;
  if (server->dlls == NULL || fields.internal || (fields.modify && !clusapi_session.all_access) ||
      (request->node != CLUSTER_NONE && cluster_node(cluster, request->node)->state == NODE_DOWN))
    return CLUSTER_NONE;
  if (request->object.object == CONTROL_OBJECT_RESOURCE_TYPE)
    return dll_of_type(server->dlls, cluster, index);
  if (request->object.object != CONTROL_OBJECT_RESOURCE ||
      cluster_resource(cluster, index)->deleted)
    return CLUSTER_NONE;
  return dll_of_type(server->dlls, cluster, cluster_resource(cluster, index)->type);
}

bool dll_is_bypassed(const struct server *server, const struct request_control *request,
                     const char *line) {
  struct words words;
  return dll_of_request(server, request) != CLUSTER_NONE &&
         (only_dll_answers(request->code) || words_begin(line, "control", &words));
}

static uint32_t node_of_request(const struct server_dlls *dlls,
                                const struct request_control *request) {
  const struct cluster *cluster = clusapi_cluster();
  if (request->object.object == CONTROL_OBJECT_RESOURCE)
    return cluster_group(cluster, cluster_resource(cluster, request->object.index)->group)->owner;
  uint32_t node = request->node != CLUSTER_NONE ? request->node : clusapi_session.node;
  for (uint32_t i = 0; node == CLUSTER_NONE && i < NODES_MAX; i++)
    if (dlls->hosts[i].state == HOST_RUNS)
      node = i;
  return node != CLUSTER_NONE ? node : 0;
}

bool dll_control_divert(void *context, struct request_control *request, uint32_t *status) {
  struct dll_control *control = context;
  if (control->state == CONTROL_ANSWERED) {
    *status = control->status;
    request->returned = control->request.returned;
    return *status != WIN32_INVALID_FUNCTION;
  }
  control->dll = dll_of_request(control->server, request);
  if (control->dll == CLUSTER_NONE)
    return false;
  /* A DLL's own code cannot wait for a call of a DLL, because only one runs at a time. */
  if (control->wait->client->handles.has_node) {
    *status = WIN32_CALL_NOT_IMPLEMENTED;
    return control_code_decode(request->code).user;
  }
  control->node = node_of_request(control->server->dlls, request);
  if (request->node != CLUSTER_NONE && request->node != control->node) {
    *status = WIN32_HOST_NODE_NOT_RESOURCE_OWNER;
    return true;
  }
  struct dll_control **link = &control->server->dlls->controls;
  while (*link != NULL)
    link = &(*link)->next;
  *link = control;
  control->request = *request;
  control->state = CONTROL_QUEUED;
  return true;
}

void dll_control_forget(struct dll_control *control) {
  if (control->state != CONTROL_QUEUED)
    return;
  struct server_dlls *dlls = control->server->dlls;
  struct dll_control **link = &dlls->controls;
  while (*link != control)
    link = &(*link)->next;
  *link = control->next;
  if (dlls->control_sent == control)
    dlls->control_sent = NULL;
  control->state = CONTROL_ANSWERED;
}

void dll_control_end(struct dll_control *control, const struct dll_message *answer,
                     uint32_t status) {
  bool has_default = status == WIN32_HOST_NODE_NOT_AVAILABLE && answer == NULL &&
                     !only_dll_answers(control->request.code);
  dll_control_forget(control);
  control->status = has_default ? (uint32_t)WIN32_INVALID_FUNCTION : status;
  control->request.returned = answer != NULL ? answer->size : 0;
  if (answer != NULL && answer->data.used > 0)
    memcpy(control->request.out, answer->data.bytes, answer->data.used);
  server_end_wait(control->server, control->wait, WAIT_MET);
}

/* --- answers that wait --- */

/* If a client heard its answer at once, its next request would race with the DLL, and the digest
 * would depend on the winner. */
struct held_answer {
  struct server_wait wait;
  bool is_call;
  struct remote_answer answer;
  struct text frame;
};

void dll_note_request(struct server *server, struct server_client *client,
                      struct server_receiver *receiver) {
  receiver->client = client;
  receiver->records_if_busy =
      server_dlls_are_busy(server) ? world_record_count(server->world) : NEVER;
}

static bool is_released(struct server *server, struct server_wait *wait) {
  (void)wait;
  return !server_dlls_are_busy(server);
}

static void release(struct server *server, struct server_wait *wait, enum wait_end end) {
  struct held_answer *held = (struct held_answer *)wait;
  server->dlls->held_count--;
  if (end != WAIT_CLIENT_GONE && held->is_call)
    wait->receiver->on_call_answer(wait->receiver->context, &held->frame);
  else if (end != WAIT_CLIENT_GONE)
    wait->receiver->on_answer(wait->receiver->context, &held->answer);
  remote_answer_free(&held->answer);
  text_free(&held->frame);
  free(held);
}

bool dll_hold_answer(struct server *server, struct server_receiver *receiver,
                     const struct remote_answer *answer, const struct text *frame) {
  if (server->dlls == NULL || server_failure(server) != NULL ||
      receiver->client->handles.has_node ||
      receiver->records_if_busy == world_record_count(server->world) ||
      !server_dlls_are_busy(server))
    return false;
  struct held_answer *held = calloc(1, sizeof *held);
  if (held == NULL)
    return false;
  held->wait = (struct server_wait){.client = receiver->client,
                                    .receiver = receiver,
                                    .drive = DRIVES_NEVER,
                                    .deadline = NEVER,
                                    .is_met = is_released,
                                    .end = release};
  held->is_call = answer == NULL;
  if (answer != NULL)
    held->answer = *answer;
  else
    held->frame = *frame;
  server->dlls->held_count++;
  server_park(server, &held->wait);
  return true;
}
