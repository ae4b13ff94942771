/* The cmdlets for parts that every VM has once. */
#include "sim/scenario/cmdlets/hardware_cmdlet.h"
#include "sim/scenario/language/powershell_table.h"

void cmdlet_get_vm_processor(struct cmdlet *cmdlet) {
  struct table table = {.column_count = 3,
                        .columns = {{"VMName", false},
                                    {"Count", false},
                                    {"CompatibilityForMigrationEnabled", false}}};
  const struct world *world = cmdlet->scenario->world;
  struct hardware_object object = {0};
  uint32_t vm = cmdlet_vm(cmdlet);
  if (vm == CLUSTER_NONE)
    return;
  hardware_object_add_vm(&object, world, vm);
  hardware_object_add_settings(&object, world_cluster(world), hardware_of_vm(vm), "VMProcessor");
  scenario_add_row(cmdlet->scenario, &table, object.members);
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_set_vm_processor(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, cmdlet_vm(cmdlet));
  if (edit.vm != CLUSTER_NONE &&
      cmdlet_read_settings(cmdlet, &edit, HW_VM, hardware_of_vm(edit.vm)) &&
      cmdlet_apply_edit(cmdlet, &edit, NULL) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_processor(cmdlet);
}
