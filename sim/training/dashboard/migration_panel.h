#ifndef SIM_TRAINING_DASHBOARD_MIGRATION_PANEL_H
#define SIM_TRAINING_DASHBOARD_MIGRATION_PANEL_H
/* The panel of a VM's present or last live migration: WatchedMigration in snapshot.ts. */
#include "sim/training/dashboard/inspection_sheet.h"
#include "sim/training/dashboard/object_status.h"

/* Writes sheet->migration. */
void migration_panel_add(struct inspection *sheet, uint32_t vm);

/* Appends the member "controls": the menus with which the user experiments. */
void migration_panel_put_controls(struct inspection *sheet, uint32_t vm, struct text *json);

/* The word for an outcome.  A lost migration has failed. */
struct status migration_panel_result(enum migration_outcome outcome);

/* The present values, as in "2 (Enabled)". */
struct action_label migration_panel_vm_state(const struct inspection *sheet, uint32_t vm);
struct action_label migration_panel_state(const struct inspection *sheet, uint32_t vm);

#endif
