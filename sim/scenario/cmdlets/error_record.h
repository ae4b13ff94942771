#ifndef SIM_SCENARIO_CMDLETS_ERROR_RECORD_H
#define SIM_SCENARIO_CMDLETS_ERROR_RECORD_H
/* Reads error_record.def.  The PowerShell modules ask for its rows with `show error`. */
#include "sim/scenario/language/scenario_state.h"

struct error_record {
  const char *id, *category; /* NULL if no row matches */
  const char *exception;
};

struct error_record error_record_of(const char *cmdlet, uint32_t status);

/* show error CMDLET STATUS */
bool error_record_show(struct scenario *scenario, const struct words *words);

#endif
