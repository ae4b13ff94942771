#ifndef SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_STRANDED_H
#define SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_STRANDED_H
/* Finds the VMs of an inventory that the cluster should run, and does not while a node is down.
 * Hyper-V shows them as Off, like the VMs that somebody has turned off. */
#include "sim/planning/tables/inventory_file.h"

/* Whether an item of the list "nodes" gives neither memory nor a vote. */
bool inventory_node_is_down(const struct inventory *node);

/* `resource` is that of the VM.  Both it and `role` are NULL for a VM that is not clustered. */
bool inventory_is_stranded(const struct inventory *file, const struct inventory *role,
                           const struct inventory *resource);

/* The same for an item of the list "vms". */
bool inventory_vm_is_stranded(const struct inventory *file, const struct inventory *vm);

#endif
