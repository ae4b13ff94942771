#ifndef SIM_SCENARIO_READING_MIGRATION_REASON_H
#define SIM_SCENARIO_READING_MIGRATION_REASON_H
/* Why a live migration copied for as long as it did, in words for the lab page and for studies. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

/* Adds whole sentences on the VM's latest attempt, which may still be running. */
void migration_reason_add(const struct world *world, uint32_t vm, struct text *text);

#endif
