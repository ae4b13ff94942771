#ifndef SIM_SCENARIO_CMDLETS_PARAMETER_TABLE_H
#define SIM_SCENARIO_CMDLETS_PARAMETER_TABLE_H
/* The parameters of the cmdlets, for completion and documentation. */
#include "model/state/cluster.h"

/* A cmdlet's parameter. The parameters of one cmdlet are consecutive. */
struct scenario_parameter {
  const char *cmdlet, *name;
  bool modelled, flag;
  enum object_kind names; /* the kind of object that its values name, or OBJECT_KIND_COUNT */
};
size_t scenario_parameter_count(void);
struct scenario_parameter scenario_parameter_at(size_t index);

/* Resolves an alias or prefix to the parameter's name, without the dash. NULL if there is none.
 * A colon ends the name, as in -Wait:30. */
const char *scenario_parameter_meant(const char *cmdlet, const char *typed);

#endif
