#ifndef SIM_TRAINING_DASHBOARD_POOL_SUMMARY_H
#define SIM_TRAINING_DASHBOARD_POOL_SUMMARY_H
/* Storage Spaces Direct on the lab page.  Without a pool, these functions add nothing. */
#include "sim/training/dashboard/inspection_sheet.h"

struct status pool_summary_status(const struct cluster *cluster); /* there must be a pool */

/* Adds "pool": {name, health, size, allocated, quorumLost, criticalNodes}. */
void pool_summary_put(const struct cluster *cluster, bool hides_causes, struct text *json);

/* Adds "health", "resiliency" and, during a job, "repair": {running, percent} to a volume. */
void pool_summary_put_volume(const struct world *world, uint32_t resource, bool hides_causes,
                             struct text *json);

/* Each adds a section: for the cluster or the pool, for a volume, and for a node. */
void inspect_pool_health(struct inspection *sheet);
void inspect_pool_volume(struct inspection *sheet, uint32_t resource);
void inspect_pool_drives(struct inspection *sheet, uint32_t node);

#endif
