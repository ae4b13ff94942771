#ifndef MODEL_MACHINES_MIGRATION_CAUSE_H
#define MODEL_MACHINES_MIGRATION_CAUSE_H
/* Why a live migration fails.  A cause is the log_id of a LOG_CAUSE row of
 * model/state/event_log.def, which has its error code and its text. */
#include "model/machines/vm_migration_table.h"

enum { MIGRATION_CAUSE_NONE = 0 };

/* The checks at the end of the set-up: the first cause that they find, or MIGRATION_CAUSE_NONE. */
uint8_t migration_cause_in_setup(const struct cluster *cluster, const struct vm *vm);

/* The cause of a running attempt that fails on this trigger. */
uint8_t migration_cause_of(const struct cluster *cluster, const struct vm *vm,
                           enum migration_trigger trigger);

/* The error code of a cause, such as 0x8007000E; 0 for any other number. */
uint32_t migration_cause_code(uint8_t cause);

#endif
