/* The codes of virtual machines. */
#include "model/control/control_handlers.h"
#include "model/groups/vm_disks.h"

static struct control_answer act(enum event_kind kind, uint32_t subject, uint32_t argument) {
  return (struct control_answer){.acts = true,
                                 .event = {.kind = kind, .subject = subject, .argument = argument}};
}

struct control_answer control_vm_set_next_offline_action(const struct cluster *cluster,
                                                         const struct control_request *request) {
  const struct resource *resource = cluster_resource(cluster, request->holder.index);
  if (request->in == NULL || request->in_size != 4)
    return control_refused(WIN32_INVALID_PARAMETER);
  if (control_called_elsewhere(cluster, request))
    return control_refused(WIN32_HOST_NODE_NOT_RESOURCE_OWNER);
  if (resource->vm == CLUSTER_NONE)
    return control_refused(WIN32_INVALID_STATE);
  uint32_t action = (uint32_t)request->in[0] | ((uint32_t)request->in[1] << 8) |
                    ((uint32_t)request->in[2] << 16) | ((uint32_t)request->in[3] << 24);
  return act(EVENT_SET_NEXT_OFFLINE_ACTION, resource->vm, action);
}

/* mscs/clusctl-resource-vm-config-update: refreshes what the cluster stores of the configuration.
 * Of that, only the disks of the role are modelled. */
struct control_answer control_vm_config_update(const struct cluster *cluster,
                                               const struct control_request *request) {
  if (control_called_elsewhere(cluster, request))
    return control_refused(WIN32_HOST_NODE_NOT_RESOURCE_OWNER);
  uint32_t vm = cluster_resource(cluster, request->holder.index)->vm;
  if (vm != CLUSTER_NONE && vm_disks_next(cluster, vm, 0) != CLUSTER_NONE)
    return act(EVENT_UPDATE_VM_DISKS, vm, 0);
  return (struct control_answer){.status = WIN32_SUCCESS};
}
