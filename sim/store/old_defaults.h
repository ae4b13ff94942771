#ifndef SIM_STORE_OLD_DEFAULTS_H
#define SIM_STORE_OLD_DEFAULTS_H
/* Gives the unset properties of an older database the values of old_defaults.def. */
#include "model/properties/property_schema.h"
#include "sim/store/store_state.h"

/* Counts the most values that old_defaults_store() adds to a view of this database.  Returns false
 * if a query fails; sqlite3_errmsg() then says why. */
bool old_defaults_room(sqlite3 *db, int64_t format, int64_t *room);

/* For one view or copy of the configuration, which must have that room. */
void old_defaults_store(struct cluster *cluster, int64_t format);

/* The same for one property of the cluster itself. */
void old_defaults_store_number(struct cluster *cluster, enum property_row row, uint64_t number);

#endif
