/* The cmdlets of PSWindowsUpdate.  The CIM classes and registry keys of Windows Update use them
 * too. */
#include "model/hardware/hardware.h"
#include "model/nodes/host_shutdown.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/cmdlet_host.h"
#include "sim/scenario/cmdlets/updating/run_report.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/scenario_wait.h"
#include <stdio.h>

enum { FIRST_ARTICLE = 9000000 }; /* above the numbers of real updates */

struct updated_host {
  struct cmdlet *cmdlet;
  uint32_t node;
  uint32_t updates; /* that it had when the cmdlet began */
};

static uint64_t update_setting(const struct updated_host *host, enum hardware_item setting) {
  assert(host->node != CLUSTER_NONE);
  return hardware_number(world_cluster(host->cmdlet->scenario->world), hardware_of_host(host->node),
                         setting);
}

static const char *updated_name(const struct updated_host *host) {
  return cluster_name(world_cluster(host->cmdlet->scenario->world), OBJECT_NODE, host->node);
}

/* Returns false after an error. */
static bool find_updated_host(struct cmdlet *cmdlet, struct updated_host *host) {
  *host = (struct updated_host){.cmdlet = cmdlet, .node = cmdlet_host(cmdlet)};
  if (host->node == CLUSTER_NONE)
    return false;
  host->updates = (uint32_t)update_setting(host, HW_HOST_UPDATES);
  return true;
}

/* PSWindowsUpdate returns each update once for each stage, whose number it calls X. */
static void add_updates(const struct updated_host *host, struct table *table, unsigned stage,
                        const char *result) {
  for (uint32_t i = 1; i <= host->updates; i++) {
    struct update_texts update = run_report_update(i);
    char article[16];
    (void)snprintf(article, sizeof article, "KB%u", FIRST_ARTICLE + i);
    scenario_add_row(
        host->cmdlet->scenario, table,
        MEMBERS(member_text("ComputerName", updated_name(host)), member_text("Result", result),
                member_text("KB", article), member_text("Title", update.title),
                member_number("X", stage), member_text("UpdateID", update.id),
                member_text("Description", RUN_REPORT_UPDATE_DESCRIPTION),
                member_bool("RebootRequired", update_setting(host, HW_HOST_UPDATES_RESTART))));
  }
}

/* Without `downloads` this is the result of a scan.  `outcome` is NULL if nothing was installed. */
static void print_updates(const struct updated_host *host, bool downloads, const char *outcome) {
  struct table table = {
      .column_count = 4,
      .columns = {{"ComputerName", false}, {"Result", false}, {"KB", false}, {"Title", false}}};
  add_updates(host, &table, 1, downloads ? "Accepted" : "");
  if (downloads)
    add_updates(host, &table, 2, "Downloaded");
  if (outcome != NULL)
    add_updates(host, &table, 3, outcome);
  scenario_print_table(host->cmdlet->scenario, &table);
}

static void restart_if_wanted(const struct updated_host *host) {
  struct world *world = host->cmdlet->scenario->world;
  struct event restart = {.kind = EVENT_SHUT_DOWN_HOST, .subject = host->node, .argument = 1};
  if (cmdlet_argument(host->cmdlet, "AutoReboot") == NULL ||
      update_setting(host, HW_HOST_RESTART_PENDING) == 0 ||
      host_shutdown_phase(world_view_of_host(world, host->node), host->node) != HOST_SHUTDOWN_NONE)
    return;
  if (world_room_for_faults(world) == 0 || world_happens(world, &restart) != WIN32_SUCCESS)
    cmdlet_error(host->cmdlet, WIN32_SUCCESS,
                 "Failed to restart the computer '%s': no more faults or shutdowns can be queued.",
                 updated_name(host));
}

static bool has_gone_off(const struct world *world, void *context) {
  const struct updated_host *host = context;
  return !cluster_host(world_cluster(world), host->node)->powered ||
         world_host_booted_at(world, host->node) > host->cmdlet->scenario->started_at;
}

/* A run that was killed during the wait begins the cmdlet again, and the host may be off by then.
 */
static bool find_installing_host(struct cmdlet *cmdlet, struct updated_host *host) {
  const struct world *world = cmdlet->scenario->world;
  uint32_t node =
      cluster_find(world_cluster(world), OBJECT_NODE, cmdlet_host_name(cmdlet, "ComputerName"));
  *host = (struct updated_host){.cmdlet = cmdlet, .node = node};
  if (world_now(world) > cmdlet->scenario->started_at && node != CLUSTER_NONE &&
      has_gone_off(world, host))
    return true;
  return find_updated_host(cmdlet, host) && host->updates > 0;
}

void cmdlet_install_windows_update(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct updated_host host;
  bool went_off = false;
  if (!find_installing_host(cmdlet, &host) ||
      !scenario_wait(scenario, scenario->started_at + world_timing(scenario->world, "install"),
                     has_gone_off, &host, &went_off))
    return;
  if (went_off) {
    cmdlet_error_as(cmdlet, "HostIsOff", "ConnectionError",
                    "The host '%s' went off before its updates were installed.",
                    updated_name(&host));
    return;
  }
  struct event end = {.kind = EVENT_INSTALL_UPDATES, .subject = host.node};
  bool is_installed = world_happens(scenario->world, &end) == WIN32_SUCCESS;
  print_updates(&host, true, is_installed ? "Installed" : "Failed");
  if (is_installed)
    restart_if_wanted(&host);
}

void cmdlet_get_windows_update(struct cmdlet *cmdlet) {
  struct updated_host host;
  if (cmdlet_argument(cmdlet, "Install") != NULL)
    cmdlet_install_windows_update(cmdlet);
  else if (find_updated_host(cmdlet, &host))
    print_updates(&host, cmdlet_argument(cmdlet, "Download") != NULL, NULL);
}

void cmdlet_get_reboot_status(struct cmdlet *cmdlet) {
  struct table table = {.column_count = 2,
                        .columns = {{"ComputerName", false}, {"RebootRequired", true}}};
  struct updated_host host;
  if (!find_updated_host(cmdlet, &host))
    return;
  bool is_pending = update_setting(&host, HW_HOST_RESTART_PENDING) != 0;
  struct member pending = member_bool("RebootRequired", is_pending);
  if (cmdlet_argument(cmdlet, "Silent") != NULL) {
    scenario_name_class(cmdlet->scenario, "System.Boolean");
    scenario_return(cmdlet->scenario, MEMBERS(pending));
    text_add(&cmdlet->scenario->output, is_pending ? "True\n" : "False\n");
  } else {
    scenario_add_row(cmdlet->scenario, &table,
                     MEMBERS(member_text("ComputerName", updated_name(&host)), pending));
    scenario_print_table(cmdlet->scenario, &table);
  }
  restart_if_wanted(&host);
}
