#ifndef MODEL_CONTROL_MIGRATION_CODES_H
#define MODEL_CONTROL_MIGRATION_CODES_H
#include "model/control/control.h"
#include "model/machines/vm_migration_checks.h"

/* Asks all checks about a request with the number of VM_START_MIGRATION or VM_CANCEL_MIGRATION.  On
 * a configuration resource the first is another code, whose status can differ from the verdict. */
struct migration_verdict migration_code_verdict(const struct cluster *cluster,
                                                const struct control_request *request);

#endif
