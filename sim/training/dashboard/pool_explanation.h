#ifndef SIM_TRAINING_DASHBOARD_POOL_EXPLANATION_H
#define SIM_TRAINING_DASHBOARD_POOL_EXPLANATION_H
/* Says in sentences why Storage Spaces Direct is not healthy, and what follows from it.  The model
 * decides; these functions only describe.  They add nothing while all is well. */
#include "model/storage/pool_volume.h"
#include "sim/training/dashboard/inspection_sheet.h"

/* Why the pool, or a virtual disk, is offline or lacks copies. */
void explain_pool(struct inspection *sheet);
void explain_pool_volume(struct inspection *sheet, const struct pool_volume *volume);

/* Why a drain of this node would be refused with ERROR_CLUSTER_SPACE_DEGRADED. */
void explain_refused_drain(struct inspection *sheet, uint32_t node);

#endif
