#include "sim/scenario/commands/show_moves.h"
#include "sim/requests/world_moves.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/language/powershell_table.h"

void show_moves(struct scenario *scenario) {
  const struct cluster *cluster = world_cluster(scenario->world);
  struct table table = {.column_count = 6,
                        .unprinted = 1,
                        .columns = {{"Name", false},
                                    {"Phase", false},
                                    {"Bytes", true},
                                    {"Copied", true},
                                    {"BytesPerSecond", true},
                                    {"Error", false}}};
  struct text errors = {0};
  bool any = false;
  for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++) {
    struct move_report report = world_report_move(scenario->world, vm);
    bool ended = report.move.phase == VM_MOVE_ENDED;
    if (ended && report.error[0] == '\0')
      continue;
    struct hardware_object object = {0};
    hardware_object_add(&object,
                        MEMBERS(member_text("Name", cluster_name(cluster, OBJECT_VM, vm))));
    if (ended)
      hardware_object_add(&object, MEMBERS(member_text("Phase", "Failed")));
    else
      hardware_object_add_choice(&object, "Phase", HW_MOVE_PHASE, report.move.phase);
    hardware_object_add(&object, MEMBERS(member_number("Bytes", report.move.bytes),
                                         member_number("Copied", report.copied),
                                         member_number("BytesPerSecond", report.rate),
                                         member_text("Error", report.error)));
    scenario_add_row(scenario, &table, object.members);
    any = true;
    if (ended)
      text_format(&errors, "%s\n", report.error);
  }
  if (!any)
    text_add(&scenario->output, "no move is in progress or has failed\n");
  table.failed = table.failed || errors.failed;
  scenario_print_table(scenario, &table);
  text_add(&scenario->output, text_get(&errors)); /* a column would cut them off */
  text_free(&errors);
}
