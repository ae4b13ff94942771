#ifndef SIM_PLANNING_IMPORT_GUEST_ROWS_H
#define SIM_PLANNING_IMPORT_GUEST_ROWS_H
/* Finds VMs among the rows of hosts.  Under a header such as "Server", they would add memory to the
 * cluster, and need none.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

/* Records a fault for the first such row of each table, and returns true if there is one.  It needs
 * `is_in_use` of reading->hosts. */
bool guest_rows_refuse(struct estate_reading *reading);

#endif
