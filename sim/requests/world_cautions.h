#ifndef SIM_REQUESTS_WORLD_CAUTIONS_H
#define SIM_REQUESTS_WORLD_CAUTIONS_H
/* The lines `omitted`, `doubt` and `processor-load` of a world.  Only whatif reads them, from the
 * world's database. */
#include "sim/requests/world.h"

/* Returns false if memory runs out. */
bool world_add_caution(struct world *world, const char *line);

/* Reads the lines of a database without loading its cluster.  Each line in `*lines` ends with a
 * NUL, and the caller frees them together.  On failure, returns false and sets `error`. */
bool world_read_cautions(const char *path, char **lines, size_t *size, char *error, size_t room);

#endif
