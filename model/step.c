#include "model/step.h"
#include "model/cluster_removal.h"
#include "model/control/property_setting.h"
#include "model/groups/companions.h"
#include "model/groups/core_group.h"
#include "model/groups/deletion.h"
#include "model/groups/failback.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_set.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/groups/owner_list.h"
#include "model/groups/regrouping.h"
#include "model/groups/renaming.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/hardware_edit.h"
#include "model/hardware/virtual_switch.h"
#include "model/invariant.h"
#include "model/machines/application_monitoring.h"
#include "model/machines/compatibility.h"
#include "model/machines/failed_start.h"
#include "model/machines/guest_boot.h"
#include "model/machines/guest_heartbeat.h"
#include "model/machines/staged_failure.h"
#include "model/machines/start_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/visible_move.h"
#include "model/machines/vm_hang.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/machines/vm_settings.h"
#include "model/nodes/cluster_stop.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/eviction.h"
#include "model/nodes/host_shutdown.h"
#include "model/nodes/link.h"
#include "model/nodes/membership.h"
#include "model/nodes/network.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/node_release.h"
#include "model/nodes/partition.h"
#include "model/nodes/protected_network.h"
#include "model/nodes/quarantine.h"
#include "model/nodes/quorum_loss.h"
#include "model/nodes/resumed_start.h"
#include "model/nodes/service_hang.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/balancer.h"
#include "model/placement/fault_domain.h"
#include "model/placement/preemption.h"
#include "model/placement/volume_balancer.h"
#include "model/properties/checkpoint.h"
#include "model/properties/registry.h"
#include "model/resources/dependency.h"
#include "model/resources/disk.h"
#include "model/resources/failure_policy.h"
#include "model/resources/ip_address.h"
#include "model/resources/locked_mode.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/resource.h"
#include "model/resources/resource_health.h"
#include "model/resources/resource_restart.h"
#include "model/resources/resource_types.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/resources/witness.h"
#include "model/resources/witness_access.h"
#include "model/storage/pool_drive.h"
#include "model/storage/pool_maintenance.h"
#include "model/storage/pool_repair.h"
#include "model/storage/pool_replacement.h"
#include "model/storage/pool_review.h"
#include "model/switch.h"
#include "model/updating/host_updates.h"
#include "model/updating/updating_run.h"
#include "model/updating/updating_steps.h"
#include "model/views/configuration.h"
#include "model/views/reservation.h"
#include "model/views/view.h"

typedef bool handler(struct cluster *cluster, const struct event *event, struct effects *effects);

static const struct {
  const char *name;
  enum object_kind subject;
  handler *handler;
} events[EVENT_KIND_COUNT] = {
#define EVENT(row, name, subject, handler) [row] = {#name, OBJECT_##subject, handler},
#include "model/state/event.def"
#undef EVENT
};

bool event_concerns_a_role(const struct cluster *cluster, const struct event *event) {
  enum object_kind subject = events[event->kind].subject;
  return subject == OBJECT_VM || subject == OBJECT_GROUP ||
         (subject == OBJECT_RESOURCE && event->subject != cluster->witness &&
          event->kind != EVENT_SET_WITNESS);
}

static COLD void follow_members(struct cluster *cluster, const struct event *event,
                                struct effects *effects) {
  if (event_concerns_a_role(cluster, event))
    return;
  if (cluster->forced) /* whatever it was may have been what was missing */
    quorum_loss_end_force(cluster, effects);
  if (cluster->links_cut)
    network_state_follow_links(cluster, effects);
  if (cluster->heartbeats_missed)
    partition_follow_members(cluster, effects);
}

bool model_step_unchecked(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  assert(cluster != NULL && event != NULL && effects != NULL);
  assert((unsigned)event->kind < EVENT_KIND_COUNT);
  effects->status = WIN32_SUCCESS;
  effects->limit = LIMIT_NONE;
  effects->created_kind = OBJECT_KIND_COUNT;
  effects->created = effects->tied_vm = CLUSTER_NONE;
  effects->migration_row = 0;
  effects->change_count = effects->order_count = effects->follow_up_count = effects->log_count = 0;
  enum object_kind subject = events[event->kind].subject;
  assert(subject == OBJECT_CLUSTER || event->subject < cluster->count[subject]);
  uint32_t gone = deletion_refusal(cluster, subject, event->subject);
  bool legal = gone == WIN32_SUCCESS ? events[event->kind].handler(cluster, event, effects)
                                     : effects_refuse(effects, gone);
  if (legal && (cluster->forced || cluster->links_cut || cluster->heartbeats_missed))
    follow_members(cluster, event, effects);
  if (legal && pool_exists(cluster))
    pool_review_step(cluster, event, effects);
  if (legal && cluster->groups_awaiting_storage > 0)
    start_storage_follow_step(cluster, event, effects);
  if (!legal)
    assert(effects->change_count == 0 && effects->order_count == 0 &&
           effects->follow_up_count == 0);
  return legal;
}

bool model_step(struct cluster *cluster, const struct event *event, struct effects *effects) {
  bool legal = model_step_unchecked(cluster, event, effects);
  if (legal)
    invariant_check_step(cluster, effects);
  return legal;
}

const char *event_name(enum event_kind kind) {
  assert((unsigned)kind < EVENT_KIND_COUNT);
  return events[kind].name;
}

enum object_kind event_subject(enum event_kind kind) {
  assert((unsigned)kind < EVENT_KIND_COUNT);
  return events[kind].subject;
}
