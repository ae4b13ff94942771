#ifndef SIM_STORE_STORE_REPAIR_H
#define SIM_STORE_STORE_REPAIR_H
/* Repairs states that earlier versions stored and that today's rules could not continue
 * (docs/database.md). Any other state stays as it is. The next commit stores the result. */
#include "sim/engine/engine.h"

/* For a view whose references are checked and whose groups know their members, before its
 * invariants are checked. */
void store_repair_objects(struct cluster *cluster);

/* Starts the groups that wait without a reason.  For a loaded engine, before its invariants are
 * checked. */
void store_repair_waits(struct engine *engine);

/* Arms the timers that resources wait for and do not have. For a completely loaded engine. */
void store_repair_timers(struct engine *engine);

#endif
