#include "sim/testing/verify/test_vm.h"
#include "sim/scenario/real_cluster/change_undoing.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include <stdio.h>

bool test_vm_open(struct kit *kit, const char *role) {
  char resource[NAME_BYTES_MAX];
  struct verify_result *result = kit->result;
  uint32_t status = kit_open(kit, CONTROL_OBJECT_GROUP, role, GENERIC_ALL, &kit->vm_role);
  if (status == WIN32_SUCCESS)
    status = reader_vm_resource(kit->scenario, kit->cluster, role, resource)
                 ? kit_open(kit, CONTROL_OBJECT_RESOURCE, resource, GENERIC_ALL, &kit->vm)
                 : (uint32_t)WIN32_RESOURCE_NOT_FOUND;
  if (status != WIN32_SUCCESS)
    snprintf(result->error, sizeof result->error,
             "--vm '%.200s': expected the name of a clustered VM's role, as Get-ClusterGroup shows "
             "it: %s (%u)",
             role, win32_status_name(status), status);
  return status == WIN32_SUCCESS;
}

void test_vm_close(struct kit *kit) {
  kit_close(kit, &kit->vm);
  kit_close(kit, &kit->vm_role);
}

static bool start(struct kit *kit) {
  if (kit_state(kit, &kit->vm, NULL) != ClusterResourceOnline)
    (void)undo_set_state(kit->scenario, kit->cluster, kit->vm.name, true);
  return kit_state(kit, &kit->vm, NULL) == ClusterResourceOnline;
}

bool test_vm_prepare(struct kit *kit) {
  struct string_list owners = {0};
  cluster_rest_of_group(kit->scenario, kit->cluster, kit->vm_role.name);
  if (!start(kit))
    return kit_skip(kit, "the test VM does not start");
  (void)reader_possible_owners(kit->scenario, kit->cluster, kit->vm.name, kit_add_name, &owners);
  kit_choose_nodes(kit, &kit->vm_role, &owners);
  string_list_free(&owners);
  return kit->source != NULL || kit_skip(kit, "the node of the test VM is not Up");
}

bool test_vm_put_back(struct kit *kit, const char *node) {
  char owner[NAME_BYTES_MAX];
  cluster_rest_of_group(kit->scenario, kit->cluster, kit->vm_role.name);
  (void)kit_state(kit, &kit->vm_role, owner);
  if (!object_name_is(owner, node))
    (void)undo_move(kit->scenario, kit->cluster, kit->vm_role.name, node);
  (void)kit_state(kit, &kit->vm_role, owner);
  return start(kit) && object_name_is(owner, node);
}
