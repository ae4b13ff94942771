#ifndef SIM_SCENARIO_READING_VALUE_NAMES_H
#define SIM_SCENARIO_READING_VALUE_NAMES_H
/* The names that `check` and `await` accept for the values of enumerated properties.  They are
 * those that wsfcsim prints anywhere: VmState 2 is both Enabled and Running. */
#include "model/state/cluster.h"

/* Returns false to end the enumeration. */
typedef bool value_name_visit(void *context, const char *name, uint64_t number);

/* Visits each name of a property's values.  Returns false if `visit` has ended that. */
bool value_names_each(enum object_kind kind, const char *property, value_name_visit *visit,
                      void *context);

/* Whether the values of a property are the names of nodes. */
bool value_names_are_nodes(const char *property);

/* VmState has the names of WMI, such as Enabled.  Returns that of Get-VM, such as Running. */
const char *value_name_in_hyper_v(const char *state);

#endif
