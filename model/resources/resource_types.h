#ifndef MODEL_RESOURCES_RESOURCE_TYPES_H
#define MODEL_RESOURCES_RESOURCE_TYPES_H
/* A cluster's resource types: the built-in ones (resource_type.def) and those registered for a
 * resource DLL (MS-CMRP 3.1.4.2.27). A simulated DLL handles Online and Offline for registered
 * types. */
#include "model/state/effects.h"

/* Look a type up by enumeration index, or by name ignoring case. CLUSTER_NONE if not found. */
uint32_t cluster_type_at(const struct cluster *cluster, uint32_t place);
uint32_t cluster_type_named(const struct cluster *cluster, const char *name);
bool cluster_type_exists(const struct cluster *cluster, uint32_t type);

/* "" for a type that is gone: a deleted resource may still have it. */
const char *cluster_type_name(const struct cluster *cluster, uint32_t type);

/* The display name and DLL of a type. `room` is the buffer used for registered types. */
const char *cluster_type_display_name(const struct cluster *cluster, uint32_t type,
                                      char room[NAME_BYTES_MAX]);
const char *cluster_type_dll(const struct cluster *cluster, uint32_t type,
                             char room[NAME_BYTES_MAX]);

/* Whether the number is in the range of built-in or registered types. */
static inline bool resource_type_is_number(uint32_t type) {
  return type < TYPE_COUNT || type - TYPE_REGISTERED < REGISTERED_TYPES_MAX;
}

/* Event handlers, see event.def. */
bool resource_type_register(struct cluster *cluster, const struct event *event,
                            struct effects *effects);
bool resource_type_delete(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
