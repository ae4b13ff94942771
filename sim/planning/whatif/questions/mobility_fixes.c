#include "sim/planning/whatif/questions/mobility_fixes.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/virtual_switch.h"
#include "model/hardware/vm_version.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/obstacle.h"
#include "sim/scenario/language/quoting.h"
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { FIX_SIZE = 8192, VOLUMES_TRIED = 256 };

struct fixer {
  const struct cluster *cluster;
  const struct blocked_vm *blocked;
  struct mobility_fixes *fixes;
  uint32_t source;
  const char *vm, *host; /* as arguments: a pattern for the VM alone, and the source */
};

enum audience { PRINTED = 1, SIMULATED = 2, BOTH = PRINTED | SIMULATED, PRINTED_IF_ALONE = 4 };

static void add(const struct fixer *fixer, enum audience audience, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static void add(const struct fixer *fixer, enum audience audience, const char *format, ...) {
  char fix[FIX_SIZE];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(fix, sizeof fix, format, arguments);
  va_end(arguments);
  if ((audience & PRINTED) != 0)
    wording_add_once(&fixer->fixes->printed, fix);
  if ((audience & PRINTED_IF_ALONE) != 0)
    wording_add_once(&fixer->fixes->separate, fix);
  if ((audience & SIMULATED) != 0)
    wording_add_once(&fixer->fixes->simulated, fix);
}

#define HOST(cluster, node) AS_NAME(cluster_name(cluster, OBJECT_NODE, node))

void mobility_write_switch(const struct cluster *cluster, uint32_t device, const char *host,
                           struct text *commands) {
  uint64_t uplinks = hardware_number(cluster, device, HW_SWITCH_UPLINKS);
  text_format(commands, "New-VMSwitch -Name %s",
              AS_NAME(hardware_text(cluster, device, HW_SWITCH_NAME)));
  if (uplinks == 0)
    text_format(commands, " -SwitchType %s", virtual_switch_type(cluster, device));
  for (uint64_t rest = uplinks; rest != 0; rest &= rest - 1)
    text_format(commands, "%s%s", rest == uplinks ? " -NetAdapterName " : ",",
                AS_PATTERN(cluster_name(cluster, OBJECT_NETWORK, node_set_first(rest))));
  text_format(commands, " -ComputerName %s\n", AS_NAME(host));
}

/* --- settings of hosts --- */

static uint32_t count_switches(const struct cluster *cluster, const char *name) {
  uint32_t count = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    count += virtual_switch_find(cluster, i, name) != CLUSTER_NONE;
  return count;
}

/* A physical adapter can carry only one switch, so a switch of another name is renamed. */
static void fix_switch(const struct fixer *fixer, uint32_t node) {
  const struct cluster *cluster = fixer->cluster;
  uint32_t wanted = virtual_switch_find(cluster, fixer->source, fixer->blocked->detail);
  struct text command = {0};
  if (wanted == CLUSTER_NONE)
    return;
  uint64_t uplinks = hardware_number(cluster, wanted, HW_SWITCH_UPLINKS);
  for (uint32_t other = CLUSTER_NONE; (other = hardware_next(cluster, hardware_of_host(node),
                                                             HW_SWITCH, other)) != CLUSTER_NONE;) {
    if ((hardware_number(cluster, other, HW_SWITCH_UPLINKS) & uplinks) == 0)
      continue;
    uint32_t ours = count_switches(cluster, fixer->blocked->detail);
    uint32_t theirs = count_switches(cluster, hardware_text(cluster, other, HW_SWITCH_NAME));
    if (ours > theirs || (ours == theirs && node > fixer->source)) /* the common name stays */
      add(fixer, BOTH, "Rename-VMSwitch -Name %s -NewName %s -ComputerName %s\n",
          AS_PATTERN(hardware_text(cluster, other, HW_SWITCH_NAME)),
          AS_NAME(fixer->blocked->detail), HOST(cluster, node));
    else
      add(fixer, BOTH, "Rename-VMSwitch -Name %s -NewName %s -ComputerName %s\n",
          AS_PATTERN(fixer->blocked->detail),
          AS_NAME(hardware_text(cluster, other, HW_SWITCH_NAME)), fixer->host);
    return;
  }
  mobility_write_switch(cluster, wanted, cluster_name(cluster, OBJECT_NODE, node), &command);
  add(fixer, BOTH, "%s", text_get(&command));
  text_free(&command);
}

static void fix_host(const struct fixer *fixer, uint32_t node) {
  const struct cluster *cluster = fixer->cluster;
  uint32_t owner = hardware_of_host(node);
  uint32_t protector =
      (uint32_t)hardware_number(cluster, hardware_of_vm(fixer->blocked->vm), HW_VM_KEY_PROTECTOR);
  const char *host = HOST(cluster, node);
  unsigned obstacle = fixer->blocked->obstacle;
  if (obstacle == LOG_ID_MIGRATION_DISABLED &&
      hardware_number(cluster, owner, HW_HOST_MIGRATION_ENABLED) == 0)
    add(fixer, BOTH, "Enable-VMMigration -ComputerName %s\n", host);
  if (obstacle == LOG_ID_MIGRATION_NO_NETWORK &&
      hardware_number(cluster, owner, HW_HOST_ANY_NETWORK) == 0)
    add(fixer, BOTH, "Set-VMHost -ComputerName %s -UseAnyNetworkForMigration $true\n", host);
  if (obstacle == LOG_ID_MIGRATION_PORT_BLOCKED &&
      hardware_is_set(cluster, owner, HW_HOST_PORT_BLOCKED)) {
    add(fixer, PRINTED, "Enable-NetFirewallRule -CimSession %s -Name VIRT-MIGL-In-TCP-NoScope\n",
        host);
    add(fixer, SIMULATED, "fault port %s open\n", host);
  }
  if (obstacle == LOG_ID_MIGRATION_NO_SWITCH && node != fixer->source)
    fix_switch(fixer, node);
  if (obstacle == LOG_ID_MIGRATION_NO_CERTIFICATES && node != fixer->source) {
    const char *from = HOST(cluster, protector - 1);
    add(fixer, PRINTED, "# Export-PfxCertificate on %s, then Import-PfxCertificate on %s\n", from,
        host);
    add(fixer, SIMULATED, "certificates %s to %s\n", from, host);
  }
}

static void fix_networks(const struct fixer *fixer) {
  const struct cluster *cluster = fixer->cluster;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (!cluster_network(cluster, i)->excluded &&
        property_configured(cluster, (struct property_holder){CONTROL_OBJECT_NETWORK, i},
                            SCHEMA_NETWORK_ROLE) == 0) {
      add(fixer, BOTH, "(Get-ClusterNetwork %s).Role = 1\n",
          AS_PATTERN(cluster_name(cluster, OBJECT_NETWORK, i)));
      return;
    }
}

/* --- settings of VMs --- */

/* Adds the VM to the pipeline, unless that has other commands than these three parts.  Returns the
 * audience of the VM's own commands. */
static enum audience share(const struct fixer *fixer, const char *before, const char *value,
                           const char *after) {
  struct mobility_fixes *fixes = fixer->fixes;
  char commands[FIX_SIZE];
  (void)snprintf(commands, sizeof commands, "%s%s%s", before, value, after);
  text_add(&fixes->shared, fixes->shared.used == 0 ? commands : "");
  if (strcmp(text_get(&fixes->shared), commands) != 0)
    return PRINTED;
  wording_add_once(&fixes->vms, cluster_name(fixer->cluster, OBJECT_VM, fixer->blocked->vm));
  fixes->hosts |= node_set_of(fixer->source);
  return PRINTED_IF_ALONE;
}

/* In a scenario, Stop-VM and Start-VM do not wait. */
static void change_while_off(const struct fixer *fixer, const char *command) {
  struct text get = {0};
  text_format(&get, "Get-VM -Name %s -ComputerName %s", fixer->vm, fixer->host);
  const char *vm = text_get(&get), *wait = "await quiet within 1h\n";
  add(fixer, share(fixer, "$_ | Stop-VM; $_ | ", command, "; $_ | Start-VM"),
      "%s | Stop-VM\n%s | %s\n%s | Start-VM\n", vm, vm, command, vm);
  add(fixer, SIMULATED, "%s | Stop-VM\n%s%s | %s\n%s | Start-VM\n%s", vm, wait, vm, command, vm,
      wait);
  text_free(&get);
}

static void fix_processor_count(const struct fixer *fixer) {
  uint64_t least = UINT64_MAX;
  char command[64];
  for (uint64_t rest = fixer->blocked->hosts; rest != 0; rest &= rest - 1) {
    uint64_t count =
        hardware_number(fixer->cluster, hardware_of_host(node_set_first(rest)), HW_HOST_PROCESSORS);
    least = count < least ? count : least;
  }
  (void)snprintf(command, sizeof command, "Set-VMProcessor -Count %" PRIu64, least);
  change_while_off(fixer, command);
}

/* Update-VMVersion helps only if the version is too old. */
static void fix_version(const struct fixer *fixer) {
  const struct cluster *cluster = fixer->cluster;
  enum functional_level os = host_os(cluster, node_set_first(fixer->blocked->hosts));
  if (vm_version(cluster, fixer->blocked->vm) < vm_version_of_level(os))
    change_while_off(fixer, "Update-VMVersion");
}

static void fix_files(const struct fixer *fixer) {
  char name[NAME_BYTES_MAX], folder[NAME_BYTES_MAX];
  (void)snprintf(name, sizeof name, "%s",
                 cluster_name(fixer->cluster, OBJECT_VM, fixer->blocked->vm));
  /* A VM's name may have characters that a folder's may not, or that are wildcards in a path. */
  for (char *p = name; (p = strpbrk(p, "\\/:\"<>|" PATTERN_CHARACTERS)) != NULL;)
    *p = '_';
  for (unsigned i = 1; i <= VOLUMES_TRIED; i++) {
    (void)snprintf(folder, sizeof folder, "C:\\ClusterStorage\\Volume%u\\%.300s", i, name);
    if (file_volume_of_path(fixer->cluster, fixer->source, folder) == CLUSTER_NONE)
      continue;
    bool is_plain = strcmp(name, cluster_name(fixer->cluster, OBJECT_VM, fixer->blocked->vm)) == 0;
    (void)snprintf(name, sizeof name, "\"C:\\ClusterStorage\\Volume%u\\$($_.Name)\"", i);
    add(fixer,
        is_plain
            ? SIMULATED | share(fixer, "$_ | Move-VMStorage -DestinationStoragePath ", name, "")
            : BOTH,
        "Move-VMStorage -Name %s -ComputerName %s -DestinationStoragePath %s\n", fixer->vm,
        fixer->host, AS_NAME(folder));
    return;
  }
}

static void fix_owners(const struct fixer *fixer) {
  const struct cluster *cluster = fixer->cluster;
  const struct group *group =
      cluster_group(cluster, cluster_vm(cluster, fixer->blocked->vm)->group);
  uint64_t nodes = capacity_nodes(cluster);
  struct text owners = {0};
  for (uint64_t rest = nodes; rest != 0; rest &= rest - 1)
    text_format(&owners, "%s%s", rest == nodes ? "" : ",", HOST(cluster, node_set_first(rest)));
  enum audience audience = share(
      fixer, "Get-ClusterGroup -VMId $_.VMId | Get-ClusterResource | Set-ClusterOwnerNode -Owners ",
      text_get(&owners), "");
  for (uint32_t i = 0; i < group->resource_count; i++)
    if ((nodes & ~cluster_resource(cluster, group->resources[i])->possible_owners) != 0)
      add(fixer, SIMULATED | audience, "Set-ClusterOwnerNode -Resource %s -Owners %s\n",
          AS_NAME(cluster_name(cluster, OBJECT_RESOURCE, group->resources[i])), text_get(&owners));
  text_free(&owners);
}

static void fix_vm(const struct fixer *fixer) {
  const char *vm = fixer->vm, *host = fixer->host;
  switch (fixer->blocked->obstacle) {
  case LOG_ID_MIGRATION_NO_NETWORK:
    fix_networks(fixer);
    break;
  case LOG_ID_MIGRATION_VERSION:
    fix_version(fixer);
    break;
  case LOG_ID_MIGRATION_PROCESSOR_FEATURES:
    change_while_off(fixer, "Set-VMProcessor -CompatibilityForMigrationEnabled $true");
    break;
  case LOG_ID_MIGRATION_PROCESSOR_COUNT:
    fix_processor_count(fixer);
    break;
  case LOG_ID_MIGRATION_SWITCH_DISCONNECTED:
    add(fixer,
        SIMULATED | share(fixer, "$_ | Set-VMNetworkAdapter -NotMonitoredInCluster $true", "", ""),
        "Set-VMNetworkAdapter -VMName %s -ComputerName %s -NotMonitoredInCluster $true\n", vm,
        host);
    break;
  case LOG_ID_MIGRATION_LOCAL_FILES:
    fix_files(fixer);
    break;
  case LOG_ID_MIGRATION_NO_ISO:
    add(fixer, share(fixer, "$_ | Get-VMDvdDrive | Set-VMDvdDrive -Path $null", "", ""),
        "Set-VMDvdDrive -VMName %s -ComputerName %s -Path $null\n", vm, host);
    add(fixer, SIMULATED, "Set-VMDvdDrive -VMName %s -Path $null\n", vm);
    break;
  case OBSTACLE_OWNERS:
    fix_owners(fixer);
    break;
  case OBSTACLE_NOT_CLUSTERED:
    add(fixer, SIMULATED | share(fixer, "Add-ClusterVirtualMachineRole -VMName $_.Name", "", ""),
        "Add-ClusterVirtualMachineRole -VMName %s\n",
        AS_NAME(cluster_name(fixer->cluster, OBJECT_VM, fixer->blocked->vm)));
    break;
  default:
    break;
  }
}

void mobility_fix(const struct cluster *cluster, const struct blocked_vm *blocked,
                  struct mobility_fixes *fixes) {
  uint32_t source = cluster_vm(cluster, blocked->vm)->host;
  const struct fixer fixer = {cluster,
                              blocked,
                              fixes,
                              source,
                              AS_PATTERN(cluster_name(cluster, OBJECT_VM, blocked->vm)),
                              HOST(cluster, source)};
  for (uint64_t rest = blocked->hosts | node_set_of(source); rest != 0; rest &= rest - 1)
    fix_host(&fixer, node_set_first(rest));
  fix_vm(&fixer);
}

/* Unlike -Name, -In takes no wildcards, and does not expect every VM on every host. */
void mobility_fixes_finish(const struct cluster *cluster, struct mobility_fixes *fixes) {
  struct text line = {.failed = fixes->vms.items.failed || fixes->shared.failed};
  if (wording_list_length(&fixes->vms) > 1) {
    for (uint64_t rest = fixes->hosts; rest != 0; rest &= rest - 1)
      text_format(&line, "%s%s", rest == fixes->hosts ? "Get-VM -ComputerName " : ",",
                  HOST(cluster, node_set_first(rest)));
    text_add(&line, " | Where-Object Name -In ");
    quoting_add_strings(&line, &fixes->vms);
    text_format(&line, " | ForEach-Object { %s }\n", text_get(&fixes->shared));
    verdict_take(&fixes->printed, &line);
  } else {
    for (const char *fix = NULL; (fix = string_list_next(&fixes->separate, fix)) != NULL;)
      string_list_add(&fixes->printed, fix);
  }
  string_list_free(&fixes->vms);
  string_list_free(&fixes->separate);
  text_free(&fixes->shared);
}

const char *mobility_fix_text(unsigned obstacle) {
  static const struct {
    unsigned obstacle;
    const char *text;
  } rows[] = {
      {LOG_ID_MIGRATION_DISABLED, "Enable live migration."},
      {LOG_ID_MIGRATION_NO_NETWORK, "Give the hosts a common network that allows live migration."},
      {LOG_ID_MIGRATION_PORT_BLOCKED, "Open TCP port 6600, also in firewalls between the hosts."},
      {LOG_ID_MIGRATION_VERSION, "Update a configuration version that is too old, which restarts "
                                 "the VM. If it is too new, upgrade the target host."},
      {LOG_ID_MIGRATION_PROCESSOR_VENDOR, "No setting allows live migration between processor "
                                          "vendors. Shut the VM down to move it."},
      {LOG_ID_MIGRATION_PROCESSOR_FEATURES,
       "Turn on processor compatibility, which restarts the VM."},
      {LOG_ID_MIGRATION_PROCESSOR_COUNT, "Reduce the virtual processors, which restarts the VM."},
      {LOG_ID_MIGRATION_NO_SWITCH, "Give every host a virtual switch of the same name."},
      {LOG_ID_MIGRATION_SWITCH_DISCONNECTED,
       "Connect the switch on the target host, or turn off the adapter's network protection."},
      {LOG_ID_MIGRATION_LOCAL_FILES, "Move the VM's files to a Cluster Shared Volume."},
      {LOG_ID_MIGRATION_NO_STORAGE, "Restore the target host's access to the shared storage."},
      {LOG_ID_MIGRATION_NO_CERTIFICATES,
       "Copy both certificates in Cert:\\LocalMachine\\Shielded VM Local Certificates."},
      {LOG_ID_MIGRATION_NO_ISO, "Eject the ISO file."},
      {LOG_ID_MIGRATION_STAGED_FOR_VM, "Remove 'fault migration' from the scenario."},
      {LOG_ID_MIGRATION_STAGED_FOR_HOST, "Remove 'fault migration-to' from the scenario."},
      {OBSTACLE_MEMORY, "Free memory on a host, by moving other VMs or by adding a host."},
      {OBSTACLE_OWNERS, "Make every node a possible owner, unless the restriction is intended."},
      {OBSTACLE_AFFINITY, "Add a node, or disable the affinity rule during maintenance."},
      {OBSTACLE_NOT_CLUSTERED,
       "Make the VM a clustered role; its files must be on shared storage."},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].obstacle == obstacle)
      return rows[i].text;
  return "Bring all nodes and their networks up.";
}
