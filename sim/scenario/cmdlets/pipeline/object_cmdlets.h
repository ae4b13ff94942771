#ifndef SIM_SCENARIO_CMDLETS_PIPELINE_OBJECT_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_PIPELINE_OBJECT_CMDLETS_H
/* Where-Object, Sort-Object, Select-Object, Format-List and Format-Table.  They work on
 * scenario->pipeline.objects, which the command before them fills instead of printing. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* The name of such a cmdlet for its name or alias ("fl"); NULL for any other word. */
const char *object_cmdlet_name(const char *typed);

/* Prints the objects that reach the end of a pipeline. */
void object_cmdlets_print(struct scenario *scenario);

/* Gives the objects of Get-ClusterNode and the like their common properties. */
void cmdlet_add_common_properties(struct cmdlet *cmdlet);

#endif
