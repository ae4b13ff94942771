#ifndef SIM_SCENARIO_CMDLETS_PIPELINE_OBJECT_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_PIPELINE_OBJECT_CMDLETS_H
/* Where-Object, Sort-Object, Select-Object, Format-List and Format-Table.  They work on
 * scenario->pipeline.objects, which the command before them fills instead of printing. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* The name of such a cmdlet for its name or alias ("fl"); NULL for any other word. */
const char *object_cmdlet_name(const char *typed);

/* Prints the objects that reach the end of a pipeline. */
void object_cmdlets_print(struct scenario *scenario);

/* Prints one property of each collected object.  Returns false with an error if they lack it. */
bool object_cmdlets_print_property(struct scenario *scenario, const char *name, size_t column);

/* Splits "(COMMAND).PROPERTY".  The results are valid until the next call.  NULL with an error. */
const struct words *cmdlet_property_command(struct scenario *scenario, const struct words *words,
                                            const char **property);

/* Gives the objects of Get-ClusterNode and the like their common properties. */
void cmdlet_add_common_properties(struct cmdlet *cmdlet);

#endif
