/* mscs/clusctl-resource-vm-start-migration and mscs/clusctl-resource-vm-cancel-migration */
#include "model/control/migration_codes.h"
#include "model/control/control_handlers.h"

static struct migration_call describe_call(const struct cluster *cluster,
                                           const struct control_request *request,
                                           enum migration_route route) {
  struct migration_call call = {
      .route = route, .host_node = request->node, .has_all_access = request->all_access};
  if (request->holder.object != CONTROL_OBJECT_RESOURCE)
    return call;
  const struct resource *resource = cluster_resource(cluster, request->holder.index);
  char name[NAME_BYTES_MAX];
  call.is_sent_to_vm_resource = resource->type == TYPE_VIRTUAL_MACHINE;
  call.is_sent_away_from_owner = control_called_elsewhere(cluster, request);
  call.vm_index = resource->vm;
  call.vm = resource->vm != CLUSTER_NONE ? cluster_vm(cluster, resource->vm) : NULL;
  call.input_is_name = route == ON_START && request->in != NULL && request->in_size % 2 == 0 &&
                       object_name_from_utf16le(request->in, request->in_size, name, sizeof name) &&
                       name[0] != '\0';
  call.destination = call.input_is_name ? cluster_find(cluster, OBJECT_NODE, name) : CLUSTER_NONE;
  return call;
}

static struct control_answer answer_to(const struct cluster *cluster, struct migration_call call) {
  struct migration_verdict verdict = vm_migration_check(cluster, &call, ARGUMENT_ROWS);
  if (verdict.reason != NULL)
    return (struct control_answer){.status = verdict.status};
  bool starts = call.route == ON_START;
  const struct event event = {.kind = starts ? EVENT_START_MIGRATION : EVENT_CANCEL_MIGRATION,
                              .subject = call.vm_index,
                              .argument = starts ? call.destination : 0};
  return (struct control_answer){.acts = true, .event = event};
}

struct control_answer control_vm_start_migration(const struct cluster *cluster,
                                                 const struct control_request *request) {
  return answer_to(cluster, describe_call(cluster, request, ON_START));
}

struct control_answer control_vm_cancel_migration(const struct cluster *cluster,
                                                  const struct control_request *request) {
  return answer_to(cluster, describe_call(cluster, request, ON_CANCEL));
}

struct migration_verdict migration_code_verdict(const struct cluster *cluster,
                                                const struct control_request *request) {
  bool starts = request->code == CLUSCTL_RESOURCE_VM_START_MIGRATION;
  const struct migration_call call = describe_call(cluster, request, starts ? ON_START : ON_CANCEL);
  return vm_migration_check(cluster, &call, ARGUMENT_ROWS | STATE_ROWS | CAUSE_ROWS);
}
