#ifndef SIM_STORE_STORE_COPY_H
#define SIM_STORE_STORE_COPY_H
/* Copies a database into memory, for a reader that is not its owner. */
#include "sim/store/store_state.h"

/* Sets store->db to a copy of the file store->path.  Returns NULL, or a constant that says why the
 * file cannot be read. */
const char *store_copy_to_memory(struct store *store);

#endif
