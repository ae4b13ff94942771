#ifndef SIM_REQUESTS_MISSING_VM_H
#define SIM_REQUESTS_MISSING_VM_H
#include "model/state/object_name.h"

/* The last VM or role that a call or a cmdlet did not find, for the advice of `wsfcsim rehearse`.
 */
extern char request_missing_vm[NAME_BYTES_MAX];

#endif
