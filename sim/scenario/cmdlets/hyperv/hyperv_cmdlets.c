/* Get-VM.  It asks the hosts directly, not the cluster. */
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"

/* Whether the VM's resource was piped in. True for every VM if the input is not resources. */
static bool is_of_given(struct scenario *scenario, const struct vm *vm) {
  const struct pipeline_objects *given = scenario_given(scenario);
  if (!scenario->pipeline.fed || given->object != CONTROL_OBJECT_RESOURCE)
    return true;
  return vm->resource != CLUSTER_NONE &&
         scenario_is_on_given(
             scenario, CONTROL_OBJECT_RESOURCE,
             cluster_name(world_cluster(scenario->world), OBJECT_RESOURCE, vm->resource));
}

/* Whether a group or resource that was named is the VM's. */
static bool is_of_objects(const struct cluster *cluster, const struct vm *vm,
                          const struct cmdlet_parameter *objects) {
  return objects == NULL ||
         (vm->group != CLUSTER_NONE &&
          cmdlet_names(objects, cluster_name(cluster, OBJECT_GROUP, vm->group))) ||
         (vm->resource != CLUSTER_NONE &&
          cmdlet_names(objects, cluster_name(cluster, OBJECT_RESOURCE, vm->resource)));
}

void cmdlet_get_vm(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  const struct cmdlet_parameter *objects = cmdlet_argument(cmdlet, "ClusterObject");
  const struct cmdlet_parameter *hosts = cmdlet_computers(cmdlet);
  struct table table = vm_object_table(scenario->world);
  /* With -AsLookup, a client reads VMs for its own needs, and not because a script asked for them.
   */
  bool is_lookup = cmdlet_argument(cmdlet, "AsLookup") != NULL;
  struct matched_values matched = {0};
  /* A loop that reads each VM by its name must not visit all others each time. */
  uint32_t only = names != NULL && names->value_count == 1 && !cmdlet_is_pattern(names, 0)
                      ? cluster_find(cluster, OBJECT_VM, names->values[0])
                      : CLUSTER_NONE;
  uint32_t end = only != CLUSTER_NONE ? only + 1 : cluster->count[OBJECT_VM];
  for (uint32_t i = only != CLUSTER_NONE ? only : 0; i < end; i++) {
    const struct vm *vm = cluster_vm(world_view_of_machine(scenario->world, i), i);
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    if (vm->deleted || !cluster_host(cluster, vm->host)->powered ||
        !cmdlet_names(hosts, cluster_name(cluster, OBJECT_NODE, vm->host)) ||
        !is_of_objects(cluster, vm, objects) || !is_of_given(scenario, vm) ||
        !cmdlet_match(names, name, &matched))
      continue;
    if (!is_lookup)
      world_meet_vm(scenario->world, i);
    if (!scenario->pipeline.open)
      vm_object_add_row(scenario, &table, i);
    else if (!cmdlet_hand_on(scenario, PIPELINE_MACHINES, name))
      return;
  }
  for (const char *name; (name = cmdlet_unmatched(names, &matched)) != NULL;)
    cmdlet_no_vm(cmdlet, name);
  scenario_print_table(scenario, &table);
}
