#ifndef SIM_SCENARIO_READING_MIGRATION_FIGURES_H
#define SIM_SCENARIO_READING_MIGRATION_FIGURES_H
/* The passes and rates of a VM's latest live migration.  Rates are bytes a second. */
#include "sim/requests/world_load.h"

struct watched_migration {
  struct migration_report report;
  struct copy_report copy;
  uint32_t passes;
  uint64_t until; /* now, or when it ended */
};

void migration_watch(const struct world *world, uint32_t vm, struct watched_migration *watched);

/* The rounds that began while the guest ran. */
uint32_t migration_passes(const struct migration_report *report);

uint64_t migration_round_end(const struct watched_migration *watched, uint32_t round);
uint64_t migration_round_length(const struct watched_migration *watched, uint32_t round);

/* While memory flows this is the present rate, and afterwards that of the last pass that has ended.
 * It needs a round. */
uint64_t migration_send_rate(const struct watched_migration *watched);

/* What the guest changed during the last pass that has ended.  A guest changes some pages again
 * and again, so this is less than its load, which holds for one second and is given until then. */
uint64_t migration_change_rate(const struct watched_migration *watched);

#endif
