#ifndef MODEL_MACHINES_VM_SETTINGS_H
#define MODEL_MACHINES_VM_SETTINGS_H
/* What the administrator of a host changes of a machine, beside the cluster: its name, its memory,
 * its host, and whether there is one (docs/fidelity.md row "machine-settings").  5005 while its
 * host is off.
 *
 * Event handlers, see event.def. */
#include "model/state/effects.h"

/* 0 where the machine can have this name. */
uint32_t vm_settings_name_refusal(const struct cluster *cluster, uint32_t vm, const char *name);

/* Its group and its resources keep their names. */
bool vm_settings_rename(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

/* 5023 unless it is off. */
bool vm_settings_set_memory(struct cluster *cluster, const struct event *event,
                            struct effects *effects);

/* 5023 for one that is clustered, or neither off nor saved. */
bool vm_settings_move(struct cluster *cluster, const struct event *event, struct effects *effects);
bool vm_settings_delete(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

/* Its memory must not change then: other VMs may have been stopped to free that much. */
bool vm_settings_is_about_to_start(const struct cluster *cluster, const struct vm *vm);

#endif
