#ifndef SIM_SCENARIO_CMDLETS_CMDLET_HOST_H
#define SIM_SCENARIO_CMDLETS_CMDLET_HOST_H
/* Finds the host that a cmdlet runs on.  A function that fails has reported the error. */
#include "sim/scenario/cmdlets/cmdlet.h"

void cmdlet_no_host(struct cmdlet *cmdlet, const char *name);

/* The value of the parameter, or else the name of the first host.  That host may not exist. */
const char *cmdlet_host_name(struct cmdlet *cmdlet, const char *parameter);

/* The host of -ComputerName, or else the first host.  CLUSTER_NONE if it is unknown or down. */
uint32_t cmdlet_host(struct cmdlet *cmdlet);

/* The same for another parameter. */
uint32_t cmdlet_host_of(struct cmdlet *cmdlet, const char *parameter);

#endif
