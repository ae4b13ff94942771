#ifndef MODEL_NODES_HOST_SERVICE_H
#define MODEL_NODES_HOST_SERVICE_H
/* The Cluster service as a service of Windows (docs/fidelity/hosts.md, services). */
#include "model/state/effects.h"

enum service_start { SERVICE_START_AUTOMATIC, SERVICE_START_MANUAL, SERVICE_START_DISABLED };

/* Unless it was set: automatic on a node, and disabled on a host that is in no cluster. */
enum service_start host_service_start_type(const struct cluster *cluster, uint32_t node);

/* Joining or leaving a cluster replaces a start type that was set. */
void host_service_reset_start_type(struct cluster *cluster, uint32_t node, struct effects *effects);

/* Whether Windows shows the service as running.  It does so for one that hangs or has no quorum. */
bool host_service_runs(const struct cluster *cluster, uint32_t node);

/* Whether the service runs or will start again by itself, and has not been told to stop. */
bool host_service_can_stop(const struct cluster *cluster, uint32_t node);

#endif
