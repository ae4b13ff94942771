#include "sim/training/dashboard/object_status.h"
#include "model/groups/group.h"
#include "model/groups/group_set.h"
#include "model/hardware/disk_growth.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/network.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/nodes/partition.h"
#include "model/placement/preemption.h"
#include "model/properties/property_number.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/resources/witness_access.h"
#include "model/state/node_set.h"
#include "model/storage/pool_drive.h"
#include "model/updating/updating_run.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/text/json_writer.h"
#include <stdio.h>
#include <string.h>

void status_put(struct text *json, const char *key, struct status status) {
  static const char *const tones[] = {
      [TONE_GOOD] = "good", [TONE_OFF] = "off",         [TONE_PAUSED] = "paused",
      [TONE_BUSY] = "busy", [TONE_WARNING] = "warning", [TONE_BAD] = "bad"};
  json_begin_object(json, key);
  json_put_string(json, "text", status.text);
  json_put_string(json, "tone", tones[status.tone]);
  json_end_object(json);
}

void status_put_note(struct text *json, const struct status_note *note, bool hides_causes) {
  struct status shown = hides_causes ? (struct status){note->plain_text, note->plain_tone}
                                     : (struct status){note->text, note->tone};
  if (shown.text[0] != '\0')
    status_put(json, "note", shown);
}

/* --- workloads --- */

bool workload_of_group(const struct cluster *cluster, uint32_t group, struct workload *workload) {
  if (cluster_is_deleted(cluster, OBJECT_GROUP, group) || shared_volume_occupies(cluster, group) ||
      cluster_group(cluster, group)->type == GROUP_TYPE_STORAGE_POOL)
    return false;
  *workload = (struct workload){group, group_machine(cluster, group)};
  return true;
}

bool workload_of_vm(const struct cluster *cluster, uint32_t vm, struct workload *workload) {
  *workload = (struct workload){CLUSTER_NONE, vm};
  return !cluster_vm(cluster, vm)->deleted && cluster_vm(cluster, vm)->group == CLUSTER_NONE;
}

const char *workload_name(const struct cluster *cluster, struct workload workload) {
  return workload.group != CLUSTER_NONE ? cluster_name(cluster, OBJECT_GROUP, workload.group)
                                        : cluster_name(cluster, OBJECT_VM, workload.vm);
}

const struct cluster *workload_guest_side(const struct world *world, uint32_t vm) {
  for (uint32_t view = 1; view < world_view_count(world); view++) {
    const struct cluster *side = world_view(world, view);
    if (!cluster_vm(side, vm)->reserved &&
        virtual_machine_has_partition(cluster_vm(side, vm)->state) &&
        !node_set_has(side->elsewhere, cluster_vm(side, vm)->host))
      return side;
  }
  return world_view(world, 0);
}

/* --- what the cluster believes --- */

struct status status_of_node(const struct cluster *cluster, uint32_t node) {
  static const enum tone tones[] = {[NODE_UP] = TONE_GOOD,
                                    [NODE_DOWN] = TONE_BAD,
                                    [NODE_PAUSED] = TONE_PAUSED,
                                    [NODE_JOINING] = TONE_BUSY};
  enum node_state state = cluster_node(cluster, node)->state;
  return state == NODE_NONE ? (struct status){"Not a member", TONE_OFF}
                            : (struct status){describe_node_state(state), tones[state]};
}

static struct status status_of_vm(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  struct status status = {vm_object_state(cluster, index), TONE_BUSY};
  if (vm->state == VM_ENABLED)
    status.tone = TONE_GOOD;
  else if (vm->state == VM_DISABLED || vm->state == VM_SUSPENDED)
    status.tone = TONE_OFF;
  else if (vm->state == VM_UNKNOWN || vm->critical || disk_growth_has_paused(cluster, index))
    status.tone = TONE_BAD;
  else if (vm->state == VM_PAUSED)
    status.tone = TONE_PAUSED;
  return status;
}

struct status status_of_workload(const struct cluster *cluster, struct workload workload) {
  static const enum tone tones[] = {[GROUP_ONLINE] = TONE_GOOD,
                                    [GROUP_OFFLINE] = TONE_OFF,
                                    [GROUP_FAILED] = TONE_BAD,
                                    [GROUP_PARTIAL_ONLINE] = TONE_WARNING,
                                    [GROUP_PENDING] = TONE_BUSY};
  if (workload.group == CLUSTER_NONE)
    return status_of_vm(cluster, workload.vm);
  const struct group *group = cluster_group(cluster, workload.group);
  struct status status = {describe_group_state(group->state), tones[group->state]};
  if (group->unmonitored)
    return (struct status){"Unmonitored", TONE_WARNING};
  if (workload.vm == CLUSTER_NONE || group->state == GROUP_FAILED)
    return status;
  const struct vm *vm = cluster_vm(cluster, workload.vm);
  if (vm->state != VM_UNKNOWN && !vm->reserved)
    return status_of_vm(cluster, workload.vm);
  /* The cluster cannot see the VM, and goes by the last state of its resources. */
  return group->state == GROUP_ONLINE ? (struct status){"Running", TONE_GOOD} : status;
}

struct status status_of_resource(const struct cluster *cluster, uint32_t resource) {
  enum resource_state state = resource_state_shown(cluster_resource(cluster, resource));
  return (struct status){describe_resource_state(state), state == RESOURCE_ONLINE   ? TONE_GOOD
                                                         : state == RESOURCE_FAILED ? TONE_BAD
                                                         : resource_is_down(state)  ? TONE_OFF
                                                                                    : TONE_BUSY};
}

struct status status_of_network(const struct cluster *cluster, uint32_t network) {
  static const enum tone tones[] = {[NETWORK_UNAVAILABLE] = TONE_OFF,
                                    [NETWORK_DOWN] = TONE_BAD,
                                    [NETWORK_PARTITIONED] = TONE_WARNING,
                                    [NETWORK_UP] = TONE_GOOD};
  enum network_state state = network_state(cluster, network);
  return (struct status){describe_network_state(state), tones[state]};
}

struct status status_of_interface(const struct cluster *cluster, uint32_t network, uint32_t node) {
  static const enum tone tones[] = {[INTERFACE_UNAVAILABLE] = TONE_OFF,
                                    [INTERFACE_FAILED] = TONE_BAD,
                                    [INTERFACE_UNREACHABLE] = TONE_WARNING,
                                    [INTERFACE_UP] = TONE_GOOD};
  enum interface_state state = network_state_of_interface(cluster, network, node);
  return (struct status){describe_interface_state(state), tones[state]};
}

struct status status_of_disk_access(const struct cluster *cluster, uint32_t disk, uint32_t node) {
  static const struct status of_volume[] = {
      [SHARED_VOLUME_UNAVAILABLE] = {"Unavailable", TONE_BAD},
      [SHARED_VOLUME_PAUSED] = {"Paused", TONE_PAUSED},
      [SHARED_VOLUME_ACTIVE] = {"Direct", TONE_GOOD},
      [SHARED_VOLUME_FILE_SYSTEM_REDIRECTED] = {"File system redirected", TONE_WARNING},
      [SHARED_VOLUME_BLOCK_REDIRECTED] = {"Block redirected", TONE_WARNING}};
  if (shared_volume_exists(cluster, disk))
    return of_volume[shared_volume_state_at(cluster, disk, 0, node)];
  return storage_reached(cluster, node) ? (struct status){"Connected", TONE_GOOD}
                                        : (struct status){"No path", TONE_BAD};
}

const char *status_network_use(const struct cluster *cluster, uint32_t network) {
  uint64_t role = property_configured(
      cluster, (struct property_holder){CONTROL_OBJECT_NETWORK, network}, SCHEMA_NETWORK_ROLE);
  if ((role & NETWORK_ROLE_INTERNAL) == 0)
    return role == 0 ? "None" : "Client only";
  return (role & NETWORK_ROLE_CLIENTS) != 0 ? "Cluster and client" : "Cluster only";
}

const char *status_disk_use(const struct cluster *cluster, uint32_t disk) {
  if (shared_volume_exists(cluster, disk))
    return "Cluster Shared Volume";
  return disk == cluster->witness
             ? "Disk Witness in Quorum"
             : cluster_name(cluster, OBJECT_GROUP, cluster_resource(cluster, disk)->group);
}

/* --- what else is true --- */

static void append_status(char *remarks, size_t size, enum tone *worst, struct status added) {
  size_t used = strlen(remarks);
  (void)snprintf(remarks + used, size - used, "%s%s", used > 0 ? ", " : "", added.text);
  *worst = added.tone > *worst ? added.tone : *worst;
}

static void name_cause(struct status_note *note, bool applies, const char *text, enum tone tone) {
  if (applies)
    append_status(note->text, sizeof note->text, &note->tone, (struct status){text, tone});
}

static void remark(struct status_note *note, bool applies, const char *text, enum tone tone) {
  name_cause(note, applies, text, tone);
  if (applies)
    append_status(note->plain_text, sizeof note->plain_text, &note->plain_tone,
                  (struct status){text, tone});
}

/* The first reason why the host does not act as a member of the main side. */
static void remark_on_service(struct status_note *note, const struct world *world, uint32_t index) {
  const struct cluster *cluster = world_view(world, 0), *own = world_view_of_host(world, index);
  const struct host *host = cluster_host(own, index);
  const struct node *node = cluster_node(own, index);
  bool reaches = partition_reaches(own, index);
  if (!host->powered)
    remark(note, true, "No power", TONE_BAD);
  else if (node->state == NODE_NONE)
    return;
  else if (host->hung)
    name_cause(note, true, "Cluster service hangs", TONE_BAD);
  else if (node->awaits_quorum)
    remark(note, true, own->quorum_lost ? "Waiting for quorum" : "Cannot reach the cluster",
           TONE_BAD);
  else if (host->service_stopped)
    remark(note, true, "Cluster service stopped", TONE_WARNING);
  else if (own != cluster)
    remark(note, true, own->forced ? "Forced quorum on another side" : "Runs on another side",
           TONE_BAD);
  else
    remark(note, !reaches, "Missing heartbeats", TONE_WARNING);
}

static void remark_on_drives(struct status_note *note, const struct cluster *cluster,
                             uint32_t node) {
  unsigned states = 0;
  for (struct pool_drive drive = {.node = node}; pool_drive_next(cluster, &drive);)
    states |= 1U << drive.state;
  name_cause(note, (states & 1U << POOL_DRIVE_MAINTENANCE) != 0, "Storage maintenance",
             TONE_PAUSED);
  name_cause(note, (states & 1U << POOL_DRIVE_LOST) != 0, "Lost drive", TONE_WARNING);
  name_cause(note,
             (states & (1U << POOL_DRIVE_RETIRED | 1U << POOL_DRIVE_RETIRED_EMPTY |
                        1U << POOL_DRIVE_WITHDRAWN)) != 0,
             "Retired drive", TONE_WARNING);
  name_cause(note, (states & (1U << POOL_DRIVE_FAILED | 1U << POOL_DRIVE_FAILED_EMPTY)) != 0,
             "Failed drive", TONE_WARNING);
}

static const char *updating_phase_text(uint64_t phase) {
  static const char *const texts[UPDATING_ENDED + 1] = {
      [UPDATING_SUSPENDING] = "Updating: pausing",
      [UPDATING_WAITING_FOR_STORAGE] = "Updating: waiting for storage",
      [UPDATING_DRAINING] = "Updating: moving roles away",
      [UPDATING_INSTALLING] = "Updating: installing",
      [UPDATING_RESTARTING] = "Updating: restarting",
      [UPDATING_SHUTTING_DOWN] = "Updating: restarting",
      [UPDATING_BOOTING] = "Updating: restarting",
      [UPDATING_RESUMING] = "Updating: resuming",
      [UPDATING_FAILING_BACK] = "Updating: moving roles back",
      [UPDATING_WAITING_FOR_REPAIR] = "Updating: waiting for the repair",
      [UPDATING_WAITING_TO_RETRY] = "Updating: waiting to try again"};
  return phase <= UPDATING_ENDED && texts[phase] != NULL ? texts[phase] : "Updating";
}

/* Returns true if the active run is at this node. */
static bool remark_on_updating(struct status_note *note, const struct cluster *cluster,
                               uint32_t node) {
  static const struct status results[] = {
      [UPDATE_WAITING] = {"Waiting for its update", TONE_OFF},
      [UPDATE_SUCCEEDED] = {"Updated", TONE_GOOD},
      [UPDATE_PARTIALLY_FAILED] = {"Partly updated", TONE_WARNING},
      [UPDATE_FAILED] = {"Update failed", TONE_BAD},
      [UPDATE_CANCELED] = {"Update canceled", TONE_WARNING}};
  uint32_t run = updating_run_active(cluster), entry = CLUSTER_NONE;
  while (run != CLUSTER_NONE &&
         (entry = hardware_next(cluster, run, HW_RUN_NODE, entry)) != CLUSTER_NONE) {
    if (hardware_number(cluster, entry, HW_RUN_NODE_HOST) != node)
      continue;
    uint64_t status = hardware_number(cluster, entry, HW_RUN_NODE_STATUS);
    if (status != UPDATE_IN_PROGRESS)
      remark(note, true, results[status].text, results[status].tone);
    else
      remark(note, true, updating_phase_text(hardware_number(cluster, run, HW_RUN_PHASE)),
             TONE_BUSY);
    return status == UPDATE_IN_PROGRESS;
  }
  return false;
}

struct status_note status_note_of_node(const struct world *world, uint32_t index) {
  const struct cluster *cluster = world_view(world, 0);
  const struct node *node = cluster_node(cluster, index);
  const struct host *host = cluster_host(world_view_of_host(world, index), index);
  struct status_note note = {0};
  bool is_updating = remark_on_updating(&note, cluster, index);
  name_cause(&note, node->quarantined, "Quarantined", TONE_BAD);
  remark(&note, node->isolated, "Isolated", TONE_WARNING);
  remark_on_service(&note, world, index);
  if (!host->powered)
    return note;
  remark(&note, node->drain == DRAIN_IN_PROGRESS && !is_updating,
         node->stops ? "Stopping" : "Draining", TONE_BUSY);
  remark(&note, node->drain == DRAIN_COMPLETED && !is_updating, "Drain completed", TONE_PAUSED);
  remark(&note, node->drain == DRAIN_FAILED, "Drain failed", TONE_BAD);
  name_cause(&note, host->storage_lost, "No path to storage", TONE_BAD);
  name_cause(&note, !host->storage_lost && host->storage_slow > 1, "Slow storage", TONE_WARNING);
  remark_on_drives(&note, cluster, index);
  name_cause(&note, host->witness_access != WITNESS_REACHED, "No access to witness", TONE_WARNING);
  return note;
}

static void remark_on_group(struct status_note *note, const struct cluster *cluster,
                            struct workload workload) {
  static const struct {
    uint64_t flag;
    struct status remark;
  } flags[] = {{GROUP_LOCKED_MODE, {"Locked", TONE_WARNING}},
               {GROUP_PREEMPTED, {"Preempted", TONE_WARNING}},
               {GROUP_PHYSICAL_RESOURCES_LACKING, {"Not enough memory", TONE_BAD}},
               {GROUP_EMBEDDED_FAILURE, {"Application critical", TONE_WARNING}},
               {GROUP_OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT, {"Affinity conflict", TONE_WARNING}},
               {GROUP_NETWORK_FAILURE, {"Network disconnected", TONE_WARNING}},
               {GROUP_WAITING_FOR_DEPENDENCIES, {"Waiting for dependencies", TONE_BUSY}}};
  const struct group *group = cluster_group(cluster, workload.group);
  uint64_t status = group_status_information(cluster, workload.group);
  for (size_t i = 0; status != 0 && i < sizeof flags / sizeof flags[0]; i++)
    name_cause(note, (status & flags[i].flag) != 0, flags[i].remark.text, flags[i].remark.tone);
  if (workload.vm == CLUSTER_NONE || cluster_vm(cluster, workload.vm)->state != VM_ENABLED)
    return;
  remark(note, group->state == GROUP_PARTIAL_ONLINE, "Partially online", TONE_WARNING);
  remark(note, group->state == GROUP_FAILED, "VM still running", TONE_WARNING);
}

static void remark_on_vm(struct status_note *note, const struct world *world, uint32_t index) {
  const struct cluster *side = workload_guest_side(world, index);
  const struct vm *vm = cluster_vm(side, index);
  if (side != world_view(world, 0)) {
    char text[96];
    (void)snprintf(text, sizeof text, "Runs on %s, on another side",
                   cluster_name(side, OBJECT_NODE, vm->host));
    remark(note, true, text, TONE_BAD);
  }
  name_cause(note, vm->critical, "Paused: no storage", TONE_BAD);
  name_cause(note, disk_growth_has_paused(side, index), "Paused: volume full", TONE_BAD);
  name_cause(note, vm->worker_hung, "Worker process hangs", TONE_WARNING);
  remark(note, vm->booting && vm->state == VM_ENABLED, "Booting", TONE_BUSY);
  name_cause(note, vm->heartbeat_lost && vm->state == VM_ENABLED, "No heartbeat", TONE_WARNING);
  remark(note, vm->migration.phase == MIGRATION_FAILURE, "Migration failed", TONE_WARNING);
}

struct status_note status_note_of_workload(const struct world *world, struct workload workload) {
  const struct cluster *cluster = world_view(world, 0);
  struct status_note note;
  note.text[0] = note.plain_text[0] = '\0';
  note.tone = note.plain_tone = TONE_GOOD;
  if (workload.group == CLUSTER_NONE) {
    const struct vm *vm = cluster_vm(cluster, workload.vm);
    remark(&note, !cluster_host(cluster, vm->host)->powered, "Host has no power", TONE_BAD);
  } else {
    const struct group *group = cluster_group(cluster, workload.group);
    bool powered = cluster_host(cluster, group->owner)->powered;
    bool seems_up = group->state != GROUP_OFFLINE && group->state != GROUP_FAILED;
    remark(&note, seems_up && !powered, "Host has no power", TONE_BAD);
    remark(&note,
           seems_up && powered && !group->unmonitored && !node_answers(cluster, group->owner),
           "No Cluster service", TONE_WARNING);
    remark_on_group(&note, cluster, workload);
  }
  if (workload.vm != CLUSTER_NONE)
    remark_on_vm(&note, world, workload.vm);
  return note;
}
