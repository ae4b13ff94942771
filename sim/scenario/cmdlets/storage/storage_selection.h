#ifndef SIM_SCENARIO_CMDLETS_STORAGE_STORAGE_SELECTION_H
#define SIM_SCENARIO_CMDLETS_STORAGE_STORAGE_SELECTION_H
/* Which objects a cmdlet of the module Storage is about: those that belong to its input, and have
 * the values of its parameters.  The input comes from a pipeline, or from -StorageObject. */
#include "sim/requests/requests.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/storage/storage_object.h"

/* Looks at the cluster from the computer of -CimSession.  Returns false if no Cluster service
 * answers there.  That is an error only if `required`: such a host has no clustered storage. */
bool storage_connect(struct cmdlet *cmdlet, bool required, struct session *session);

bool storage_has_input(const struct cmdlet *cmdlet);

/* The error for an input object that no longer exists. */
void storage_report_missing(struct cmdlet *cmdlet, const char *id);

/* Visits the input objects themselves.  Reports an error for one that no longer exists. */
void storage_each_input(struct cmdlet *cmdlet, storage_visit *visit, void *context);

/* Visits the selected objects of a kind.  A parameter selects by the property whose name follows
 * `prefix`, as in -StoragePoolFriendlyName.  A name without wildcards must match something. */
void storage_select(struct cmdlet *cmdlet, enum storage_kind kind, const char *prefix,
                    storage_visit *visit, void *context);

/* Reports an error and returns false unless the cmdlet has input, -FriendlyName or -UniqueId. */
bool storage_has_selection(struct cmdlet *cmdlet);

/* For cmdlets that wait.  Other clients can delete a virtual disk meanwhile, so these are names. */
struct storage_volumes {
  size_t count;
  char names[POOL_VOLUMES_MAX][NAME_BYTES_MAX];
};

/* Connects, and selects virtual disks.  Returns false after an error that ends the cmdlet. */
bool storage_select_volumes(struct cmdlet *cmdlet, struct storage_volumes *volumes);

/* Prints an object, or hands it to the next cmdlet. */
bool storage_output(struct cmdlet *cmdlet, struct table *table,
                    const struct storage_object *object);

#endif
