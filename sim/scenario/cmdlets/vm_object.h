#ifndef SIM_SCENARIO_CMDLETS_VM_OBJECT_H
#define SIM_SCENARIO_CMDLETS_VM_OBJECT_H
/* A VM as Get-VM prints and returns it. */
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/scenario_state.h"

struct table vm_object_table(const struct world *world);
void vm_object_add_row(struct scenario *scenario, struct table *table, uint32_t index);

#endif
