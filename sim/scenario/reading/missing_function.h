#ifndef SIM_SCENARIO_READING_MISSING_FUNCTION_H
#define SIM_SCENARIO_READING_MISSING_FUNCTION_H
/* Recognizes the statuses of a ClusAPI function that an older Windows lacks. */
#include "model/state/status.h"
#include "sim/backends/backend.h"

/* The first status means that the library lacks the function, and the second that the server does
 * (MS-CMRP 3.1.4.2.116 and the following methods; inferred for group sets). */
static inline bool is_missing_function(uint32_t status) {
  return status == WIN32_CALL_NOT_IMPLEMENTED || status == RPC_S_PROCNUM_OUT_OF_RANGE;
}

#endif
