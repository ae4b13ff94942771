#ifndef SIM_DASHBOARD_MIGRATION_PANEL_H
#define SIM_DASHBOARD_MIGRATION_PANEL_H
/* The panel of a VM's present or last live migration: WatchedMigration in snapshot.ts. */
#include "sim/dashboard/inspection_sheet.h"

/* Writes sheet->migration. */
void migration_panel_add(struct inspection *sheet, uint32_t vm);

/* Appends the member "controls": the menus with which the user experiments. */
void migration_panel_put_controls(struct inspection *sheet, uint32_t vm, struct text *json);

/* The passes that have begun while the guest ran.  The rest is no pass. */
uint32_t migration_panel_passes(const struct migration_report *report);

/* The present values, as in "2 (Enabled)". */
struct action_label migration_panel_vm_state(const struct inspection *sheet, uint32_t vm);
struct action_label migration_panel_state(const struct inspection *sheet, uint32_t vm);

#endif
