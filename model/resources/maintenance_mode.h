#ifndef MODEL_RESOURCES_MAINTENANCE_MODE_H
#define MODEL_RESOURCES_MAINTENANCE_MODE_H
/* Maintenance mode of a disk: while it lasts, a health check that fails does not fail the resource
 * (MS-CMRP 3.1.4.3.1.42, 3.1.4.3.1.43). */
#include "model/state/effects.h"

/* MAINTENANCE_MODE_TYPE_ENUM (clusapi.h), the values of the property MaintenanceMode. */
enum maintenance_mode {
  MAINTENANCE_NONE = 0,
  MAINTENANCE_IGNORES_HEALTH = 1,
  MAINTENANCE_OFFLINE = 2,     /* shown online, offline inside */
  MAINTENANCE_UNCLUSTERED = 3, /* the cluster has let it go */
};

/* The types that have it: those of storage. */
bool maintenance_mode_exists(enum resource_type type);

/* Why maintenance_mode_set() would refuse, or 0. */
uint32_t maintenance_mode_refusal(const struct cluster *cluster, uint32_t index, uint32_t mode);

/* Whether the files of a VM are on a Cluster Shared Volume that is in maintenance. */
static inline bool maintenance_mode_covers(const struct cluster *cluster, const struct vm *vm) {
  return vm->volume != CLUSTER_NONE &&
         cluster_resource(cluster, vm->volume)->maintenance != MAINTENANCE_NONE;
}

/* The same, including the volumes of its virtual disks. */
bool maintenance_mode_covers_a_file(const struct cluster *cluster, const struct vm *vm);

/* Takes such a VM offline until somebody starts it again (STA-027).  Returns false if there was
 * nothing to do. */
bool maintenance_mode_stop_vm(struct cluster *cluster, const struct vm *vm,
                              struct effects *effects);

/* SET_MAINTENANCE_MODE: subject = resource, argument = mode. */
bool maintenance_mode_set(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

/* The resource is not online any more: the mode is over (docs/fidelity.md row "maintenance-ends").
 */
void maintenance_mode_end(struct cluster *cluster, uint32_t resource, struct effects *effects);

#endif
