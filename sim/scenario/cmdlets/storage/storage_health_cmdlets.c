/* What the Health Service reports.  The types of faults are Windows' (health-service-faults); the
 * sentences are ours. */
#include "model/nodes/node.h"
#include "model/storage/pool_replacement.h"
#include "sim/scenario/cmdlets/storage/storage_selection.h"
#include <stdio.h>

struct health_fault {
  const char *type, *severity, *reason, *action;
};

static const struct health_fault server_down = {
    "Server.Down", "Critical", "The server does not answer.", "Start or replace the server."};
static const struct health_fault drive_lost = {"PhysicalDisk.LostCommunication", "Minor",
                                               "The physical disk cannot be reached.",
                                               "Reconnect or replace the drive."};
static const struct health_fault drive_failed = {
    "PhysicalDisk.FailedMedia", "Minor", "The physical disk has failed.", "Replace the drive."};
static const struct health_fault needs_repair = {
    "VirtualDisks.NeedsRepair", "Informational", "The volume is accessible, but lacks copies.",
    "Bring all drives back into use, and wait for the repair."};
static const struct health_fault detached = {"VirtualDisks.Detached", "Critical",
                                             "The volume is not accessible.",
                                             "Bring the missing servers and drives back."};
static const struct health_fault no_reserve = {
    "StoragePool.InsufficientReserveCapacityFault", "Minor",
    "The pool has less unallocated space than is recommended for repairs.",
    "Add drives or servers, or remove a volume."};

static void print_fault(struct cmdlet *cmdlet, const struct health_fault *fault, const char *kind,
                        const char *name, const char *location) {
  char type[80], object[NAME_BYTES_MAX + 16];
  snprintf(type, sizeof type, "Microsoft.Health.FaultType.%s", fault->type);
  snprintf(object, sizeof object, "%s %s", kind, name);
  scenario_print_list(cmdlet->scenario, MEMBERS(member_text("FaultType", type),
                                                member_text("PerceivedSeverity", fault->severity),
                                                member_text("FaultingObjectDescription", object),
                                                member_text("FaultingObjectLocation", location),
                                                member_text("Reason", fault->reason),
                                                member_text("RecommendedActions", fault->action)));
}

static const struct health_fault *fault_of_drive(enum pool_drive_state state) {
  static const struct health_fault *const faults[POOL_DRIVE_STATE_COUNT] = {
      [POOL_DRIVE_LOST] = &drive_lost,
      [POOL_DRIVE_RETIRED] = &drive_lost,
      [POOL_DRIVE_RETIRED_EMPTY] = &drive_lost,
      [POOL_DRIVE_FAILED] = &drive_failed,
      [POOL_DRIVE_FAILED_EMPTY] = &drive_failed};
  return faults[state];
}

/* A server that is down is one fault, not one for each of its drives. */
static void print_faults_of_host(struct cmdlet *cmdlet, uint32_t node) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *host = cluster_name(cluster, OBJECT_NODE, node);
  if (cluster_node(cluster, node)->state != NODE_NONE && !node_takes_part(cluster, node)) {
    print_fault(cmdlet, &server_down, "Server", host, host);
    return;
  }
  for (struct pool_drive drive = {.node = node}; pool_drive_next(cluster, &drive);) {
    const struct health_fault *fault = fault_of_drive(pool_drive_shown(cluster, &drive));
    char serial[NAME_BYTES_MAX], location[NAME_BYTES_MAX];
    if (fault == NULL)
      continue;
    snprintf(serial, sizeof serial, "%s-%u", host, (unsigned)drive.number);
    snprintf(location, sizeof location, "%s, Slot %u", host, (unsigned)drive.number);
    print_fault(cmdlet, fault, "Physical Disk", serial, location);
  }
}

static bool print_faults(const struct storage_object *subsystem, void *context) {
  struct cmdlet *cmdlet = context;
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct pool_survey survey = pool_survey(cluster);
  (void)subsystem;
  for (uint32_t node = 0; pool_exists(cluster) && node < cluster->count[OBJECT_NODE]; node++)
    print_faults_of_host(cmdlet, node);
  for (struct pool_volume volume = POOL_FIRST_VOLUME; pool_volume_next(cluster, &volume);) {
    enum pool_volume_state state = pool_volume_state(cluster, &volume, &survey);
    if (state != POOL_VOLUME_OK)
      print_fault(cmdlet,
                  pool_volume_is_attached(cluster, &volume, &survey) ? &needs_repair : &detached,
                  "Volume", hardware_text(cluster, volume.device, HW_POOL_VOLUME_NAME), NULL);
  }
  if (pool_lacks_reserve(cluster, &survey))
    print_fault(cmdlet, &no_reserve, "Storage Pool",
                hardware_text(cluster, pool_device(cluster), HW_POOL_NAME), NULL);
  return true;
}

void cmdlet_debug_storage_subsystem(struct cmdlet *cmdlet) {
  struct session session;
  if (storage_connect(cmdlet, true, &session))
    storage_select(cmdlet, STORAGE_SUBSYSTEM, "StorageSubSystem", print_faults, cmdlet);
}

void cmdlet_get_health_fault(struct cmdlet *cmdlet) {
  if (world_cluster(cmdlet->scenario->world)->level < LEVEL_WS2019)
    cmdlet_error(cmdlet, WIN32_NOT_SUPPORTED,
                 "Get-HealthFault needs Windows Server 2019. Use Debug-StorageSubSystem.");
  else
    cmdlet_debug_storage_subsystem(cmdlet);
}

/* The Health Service retires drives that have a fault.  Its actions disappear soon after they have
 * ended (health-service-actions); here when the drive's data has been rebuilt. */
static void add_retirements(struct cmdlet *cmdlet, uint32_t node, struct table *table) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  for (struct pool_drive drive = {.node = node}; pool_drive_next(cluster, &drive);) {
    char reason[NAME_BYTES_MAX + 48];
    if (!pool_drive_is_retired(drive.state) || fault_of_drive(drive.state) == NULL ||
        !pool_replacement_needs_drive(cluster, &drive))
      continue;
    snprintf(reason, sizeof reason, "Retiring physical disk %s-%u.",
             cluster_name(cluster, OBJECT_NODE, node), (unsigned)drive.number);
    scenario_add_row(cmdlet->scenario, table,
                     MEMBERS(member_number("PercentComplete", 100),
                             member_text("State", "Succeeded"), member_text("Reason", reason)));
  }
}

void cmdlet_get_storage_health_action(struct cmdlet *cmdlet) {
  struct table table = {
      .column_count = 3,
      .columns = {{"PercentComplete", true}, {"State", false}, {"Reason", false}}};
  struct session session;
  if (!storage_connect(cmdlet, true, &session))
    return;
  const struct cluster *cluster = world_cluster(session.world);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_NONE)
      add_retirements(cmdlet, node, &table);
  scenario_print_table(cmdlet->scenario, &table);
}
