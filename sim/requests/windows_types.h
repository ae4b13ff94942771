#ifndef SIM_REQUESTS_WINDOWS_TYPES_H
#define SIM_REQUESTS_WINDOWS_TYPES_H
/* Tells a resource type that only Windows has from a misspelt one. */
#include "sim/requests/world.h"

/* Like cluster_type_named(), for a name that the user has given.  It may record a gap. */
uint32_t world_meet_type(struct world *world, const char *name);

#endif
