#ifndef SIM_SCENARIO_CMDLETS_HYPERV_ADAPTER_SELECTION_H
#define SIM_SCENARIO_CMDLETS_HYPERV_ADAPTER_SELECTION_H
/* The network adapters that a cmdlet acts on: those of one VM, or of one host's management OS.  A
 * function that fails has reported the error. */
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"

enum { ADAPTERS_MAX = 64, ADAPTER_ID_SIZE = 96 };

struct adapter_selection {
  uint32_t vm; /* CLUSTER_NONE for the management OS */
  uint32_t host;
  size_t count;
  uint32_t devices[ADAPTERS_MAX]; /* CLUSTER_NONE for a default adapter */
  struct hardware_edit edit;
};

/* Selects all adapters of -VMName or -ManagementOS, and begins the edit. */
bool adapters_select_all(struct cmdlet *cmdlet, struct adapter_selection *selection);

/* The same, narrowed by the cmdlet's name, ID and switch parameters. */
bool adapters_select(struct cmdlet *cmdlet, struct adapter_selection *selection);

/* The owner for an adapter's settings in the edit.  Call it once per adapter: it adds the rows of a
 * default adapter. */
uint32_t adapters_edit(struct adapter_selection *selection, size_t position);

bool adapters_apply(struct cmdlet *cmdlet, struct adapter_selection *selection);

void adapters_print(struct cmdlet *cmdlet, const struct adapter_selection *selection);

const char *adapter_id(const struct cluster *cluster, uint32_t vm, uint32_t device,
                       char id[ADAPTER_ID_SIZE]);

/* Adds the first adapter, connected to -SwitchName, to the edit of New-VM. */
bool new_vm_add_adapter(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host);

#endif
