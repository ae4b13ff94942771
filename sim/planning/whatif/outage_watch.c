#include "sim/planning/whatif/outage_watch.h"
#include "model/groups/group.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/guest_boot.h"
#include "model/nodes/node_drain.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/state/node_set.h"
#include "model/storage/pool_repair.h"
#include "sim/engine/engine.h"
#include "sim/planning/whatif/questions/obstacle.h"
#include "sim/requests/migration_outcome.h"
#include <stdlib.h>
#include <string.h>

#define NEVER UINT64_MAX

/* `over` means that the trial ended during the outage. */
static void end_outage(struct outage_watch *watch, uint32_t vm, uint64_t now, bool over) {
  struct watched_machine *machine = &watch->machines[vm];
  struct outcome *outcome = &watch->outcome;
  uint64_t lasted = now - machine->since;
  machine->down = false;
  watch->down--;
  if (machine->is_orderly || machine->cause == OUTAGE_BLACKOUT ||
      machine->cause == OUTAGE_PLANNED) {
    outcome->down_orderly += lasted;
    outcome->unplaced_orderly += over;
  }
  if (lasted == 0)
    return;
  outcome->outages++;
  outcome->outages_above += lasted > watch->above;
  outcome->down += lasted;
  switch (machine->cause) {
  case OUTAGE_FAILOVER:
    outcome->down_failover += lasted;
    break;
  case OUTAGE_NO_ROOM:
    outcome->down_no_room += lasted;
    break;
  case OUTAGE_BLACKOUT:
    outcome->down_blackout += lasted;
    if (lasted > outcome->worst_blackout)
      outcome->worst_blackout = lasted;
    if (lasted > machine->worst_blackout)
      machine->worst_blackout = lasted;
    break;
  case OUTAGE_PLANNED:
    outcome->down_planned += lasted;
    break;
  }
  if (lasted > outcome->longest)
    outcome->longest = lasted;
  if (watch->on_outage != NULL)
    watch->on_outage(watch->context, &(struct outage){.index = vm,
                                                      .cause = machine->cause,
                                                      .since = machine->since,
                                                      .until = now,
                                                      .lasting = over});
}

static void count_setback(struct outage_watch *watch, enum move_setback setback,
                          enum object_kind kind, uint32_t index) {
  move_count_setback(&watch->outcome, watch->moves, setback,
                     cluster_name(world_cluster(watch->world), kind, index));
}

/* A VM that was stopped for a move has arrived only if it runs again on the destination. */
static void end_stopped_move(struct outage_watch *watch, uint32_t index, bool runs) {
  const struct vm *vm = cluster_vm(world_cluster(watch->world), index);
  uint32_t destination = watch->machines[index].destination;
  bool is_starting = vm->state == VM_STARTING || vm->state == VM_ENABLED;
  if (destination != CLUSTER_NONE && (vm->host != destination || !runs))
    count_setback(watch,
                  vm->host == destination && is_starting ? SETBACK_UNFINISHED_MIGRATION
                                                         : SETBACK_FAILED_MOVE,
                  OBJECT_VM, index);
}

/* Whether an administrator saved, shut down, turned off or paused the guest. */
static bool is_planned(const struct cluster *cluster, const struct event *event) {
  return event->kind == EVENT_GUEST_SAVE || event->kind == EVENT_GUEST_SHUT_DOWN ||
         event->kind == EVENT_GUEST_TURN_OFF ||
         (event->kind == EVENT_GUEST_PAUSE && !guest_is_wanted(cluster, event->subject));
}

static void begin_outage(struct outage_watch *watch, const struct cluster *cluster, uint32_t vm,
                         bool is_requested) {
  struct watched_machine *machine = &watch->machines[vm];
  uint32_t state = cluster_vm(cluster, vm)->state, group = cluster_vm(cluster, vm)->group;
  watch->outcome.saves += state == VM_SAVING;
  uint32_t moving_to =
      group != CLUSTER_NONE ? cluster_group(cluster, group)->moving_to : CLUSTER_NONE;
  machine->is_orderly = state == VM_SAVING || state == VM_STOPPING || moving_to != CLUSTER_NONE;
  machine->destination = state != VM_ENABLED ? moving_to : CLUSTER_NONE;
  machine->down = true;
  machine->since = world_now(watch->world);
  machine->cause = state == VM_ENABLED ? OUTAGE_BLACKOUT
                   : is_requested      ? OUTAGE_PLANNED
                                       : OUTAGE_FAILOVER;
  watch->down++;
}

static void look_at_machine(struct outage_watch *watch, uint32_t vm, const struct record *record) {
  const struct cluster *cluster = world_cluster(watch->world);
  struct watched_machine *machine = &watch->machines[vm];
  bool counted = machine->standing.counts;
  if (cluster_vm(cluster, vm)->reserved) /* reported by the side that runs the VM */
    return;
  if (!counted && !watch->counts_wanted_vms)
    return;
  bool down = guest_has_outage(cluster, vm, &machine->standing);
  watch->outcome.machines += machine->standing.counts && !counted;
  if (down == machine->down) {
    /* A migration that ends in a failure goes on as an outage of another kind. */
    if (machine->down && machine->cause == OUTAGE_BLACKOUT &&
        cluster_vm(cluster, vm)->state != VM_ENABLED)
      machine->cause = OUTAGE_FAILOVER;
  } else if (down) {
    begin_outage(watch, cluster, vm, is_planned(cluster, record->event));
  } else {
    end_stopped_move(watch, vm, true);
    end_outage(watch, vm, record->at, false);
  }
}

/* The VM's entry may be that of a VM of an earlier trial. */
static void look_at_new_machine(struct outage_watch *watch, const struct record *record) {
  uint32_t vm = record->effects->created;
  if (!watch->machines[vm].down)
    watch->machines[vm] = (struct watched_machine){0};
  look_at_machine(watch, vm, record);
}

/* A start that is going to fail changes only the VM's resources. */
static void look_at_first_start(struct outage_watch *watch, uint32_t resource,
                                const struct record *record) {
  uint32_t vm = cluster_resource(world_cluster(watch->world), resource)->vm;
  if (vm != CLUSTER_NONE && !watch->machines[vm].standing.counts)
    look_at_machine(watch, vm, record);
}

static bool is_lost_volume(const struct cluster *cluster, uint32_t resource) {
  return resource != CLUSTER_NONE &&
         cluster_resource(cluster, resource)->type == TYPE_PHYSICAL_DISK &&
         !pool_allows(cluster, resource);
}

/* Whether something other than memory has kept the VM from running on its host. */
static bool fails_despite_memory(const struct cluster *cluster, uint32_t vm) {
  uint32_t host = cluster_vm(cluster, vm)->host;
  return cluster_node(cluster, host)->state == NODE_UP &&
         (!storage_reached_by(cluster, cluster_vm(cluster, vm), host) ||
          obstacle_at_node(cluster, vm, host, MOVE_KIND_COLD) != OBSTACLE_MEMORY);
}

/* Detects that no host has enough memory for a VM: its group has failed or is waiting for
 * memory. */
static void look_at_group(struct outage_watch *watch, uint32_t group, bool has_failed) {
  const struct cluster *cluster = world_cluster(watch->world);
  uint32_t vm = group_machine(cluster, group);
  if (vm != CLUSTER_NONE && watch->machines[vm].down &&
      watch->machines[vm].cause == OUTAGE_FAILOVER &&
      !(pool_exists(cluster) && is_lost_volume(cluster, pool_repair_volume_of(cluster, vm))) &&
      !(has_failed && fails_despite_memory(cluster, vm)))
    watch->machines[vm].cause = OUTAGE_NO_ROOM;
}

/* A drain with nothing to move ends immediately and is not counted. */
static void end_drain(struct outage_watch *watch, uint32_t node, uint64_t now) {
  uint64_t since = watch->drains[node];
  watch->drains[node] = NEVER;
  if (since == NEVER || since == now)
    return;
  watch->outcome.drains++;
  watch->outcome.drained += now - since;
}

/* A drain that is broken off gets no final status.  Nor does that of a node which stops in order.
 */
static void look_at_drain(struct outage_watch *watch, const struct change *change,
                          const struct record *record) {
  uint64_t now = record->at;
  bool stops = record->event->kind == EVENT_NODE_LEFT || record->event->kind == EVENT_CLUSTER_LEFT;
  uint32_t node = change->subject;
  if (change->after == DRAIN_IN_PROGRESS) {
    watch->drains[node] = now;
    watch->drained_nodes |= node_set_of(node);
    return;
  }
  if (change->after == DRAIN_FAILED ||
      (change->before == DRAIN_IN_PROGRESS && !stops &&
       cluster_node(world_cluster(watch->world), node)->groups > 0))
    count_setback(watch, SETBACK_FAILED_DRAIN, OBJECT_NODE, node);
  else if (watch->drains[node] != NEVER && now - watch->drains[node] > watch->outcome.longest_drain)
    watch->outcome.longest_drain = now - watch->drains[node];
  end_drain(watch, node, now);
}

/* A role that is locked, or has no room, stays away without any event. */
static void look_at_return(struct outage_watch *watch, const struct change *change,
                           const struct event *event) {
  const struct cluster *cluster = world_cluster(watch->world);
  const struct group *group = cluster_group(cluster, change->subject);
  if (event->kind == EVENT_SWEEP_RETURN && node_drain_asks_back(event->value, group) &&
      change->after == CLUSTER_NONE && group->owner != event->subject && group->move_order == 0 &&
      group->moving_to == CLUSTER_NONE && group_machine(cluster, change->subject) != CLUSTER_NONE)
    count_setback(watch, SETBACK_FAILED_MOVE, OBJECT_GROUP, change->subject);
}

static void end_host_outage(struct outage_watch *watch, uint32_t node, uint64_t now, bool over) {
  struct outage *outage = &watch->hosts[node];
  if (outage->since == NEVER)
    return;
  outage->until = now;
  outage->lasting = over;
  if (watch->on_outage != NULL)
    watch->on_outage(watch->context, outage);
  outage->since = NEVER;
}

/* A host that is restarted in order has left the cluster before it loses its power. */
static void look_at_power(struct outage_watch *watch, const struct change *change, uint64_t now) {
  const struct cluster *cluster = world_cluster(watch->world);
  bool in_order = cluster_node(cluster, change->subject)->state == NODE_DOWN;
  if (change->after != 0)
    end_host_outage(watch, change->subject, now, false);
  else
    watch->hosts[change->subject] =
        (struct outage){.of_host = true,
                        .index = change->subject,
                        .cause = in_order ? OUTAGE_PLANNED : OUTAGE_FAILOVER,
                        .since = now};
}

static bool is_on_csv(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                      uint32_t unused) {
  (void)cluster;
  (void)vm;
  (void)unused;
  return csv != CLUSTER_NONE;
}

/* A VM on a Cluster Shared Volume could lose its storage now: on this node, or with CLUSTER_NONE on
 * any.  Notes if a VM runs on because nobody has said where its files are. */
static void look_for_vms_on_no_volume(struct outage_watch *watch, uint32_t node) {
  const struct cluster *cluster = world_cluster(watch->world);
  if (node != CLUSTER_NONE &&
      (!cluster_host(cluster, node)->powered || !functional_level(cluster->level)->resilient))
    return;
  for (uint32_t i = 0; watch->outcome.storage_assumed == 0 && i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    watch->outcome.storage_assumed = (node == CLUSTER_NONE || vm->host == node) &&
                                     vm->state == VM_ENABLED && vm->group != CLUSTER_NONE &&
                                     !hardware_is_set(cluster, hardware_of_vm(i), HW_VM_VOLUME) &&
                                     !vm_storage_any(cluster, vm, is_on_csv, 0);
  }
}

static void look_at_change(struct outage_watch *watch, const struct change *change,
                           const struct record *record) {
  switch (change->property) {
  case PROPERTY_MIGRATION_PHASE:
  case PROPERTY_VM_STATE:
  case PROPERTY_VM_BOOTING:
  case PROPERTY_VM_WORKER_HUNG:
    look_at_machine(watch, change->subject, record);
    break;
  case PROPERTY_GROUP_STATE:
    if (change->after == GROUP_FAILED)
      look_at_group(watch, change->subject, true);
    break;
  case PROPERTY_GROUP_WAITS_FOR_MEMORY:
    if (change->after != 0)
      look_at_group(watch, change->subject, false);
    break;
  case PROPERTY_GROUP_DRAINED_FROM:
    look_at_return(watch, change, record->event);
    break;
  case PROPERTY_RESOURCE_STATE:
    if (change->after == RESOURCE_ONLINE_PENDING || change->after == RESOURCE_FAILED)
      look_at_first_start(watch, change->subject, record);
    watch->lost_volumes += pool_exists(world_cluster(watch->world)) &&
                           change->before == RESOURCE_ONLINE &&
                           is_lost_volume(world_cluster(watch->world), change->subject);
    break;
  case PROPERTY_RESOURCE_VOLUME_STATE:
    if (change->after == SHARED_VOLUME_UNAVAILABLE)
      look_for_vms_on_no_volume(watch, CLUSTER_NONE);
    break;
  case PROPERTY_NODE_ISOLATED:
  case PROPERTY_NODE_AWAITS_QUORUM:
    if (change->after != 0)
      look_for_vms_on_no_volume(watch, change->subject);
    break;
  case PROPERTY_NETWORK_STATE:
  case PROPERTY_NETWORK_INTERFACES:
  case PROPERTY_NODE_CUT_FROM:
    watch->outcome.pool_network_faults +=
        pool_exists(world_cluster(watch->world)) &&
        (change->property == PROPERTY_NODE_CUT_FROM) == (change->after > change->before);
    break;
  case PROPERTY_NODE_POWER:
    look_at_power(watch, change, record->at);
    break;
  case PROPERTY_NODE_DRAIN_STATUS:
    look_at_drain(watch, change, record);
    break;
  default:
    break;
  }
}

static OUT_OF_LINE void look_at_step(struct outage_watch *watch, const struct record *record) {
  const struct cluster *cluster = world_cluster(watch->world);
  /* A host that is restarted in order has left the cluster before it loses its power. */
  if (record->event->kind == EVENT_HOST_CRASHED)
    watch->outcome.crashes += cluster_node(cluster, record->event->subject)->state != NODE_DOWN;
  if (record->event->kind == EVENT_DEFINE_VM)
    look_at_new_machine(watch, record);
  for (uint32_t i = 0; i < record->effects->change_count; i++)
    look_at_change(watch, &record->effects->changes[i], record);
  for (uint32_t i = 0; i < record->effects->order_count; i++)
    if (record->effects->orders[i].kind == ORDER_END_MIGRATION)
      move_count_migration(&watch->outcome, watch->moves, watch->world,
                           record->effects->orders[i].subject);
}

/* In a large cluster, nine of ten steps change nothing.  Nor does a migration that fails at once
 * for the second time. */
static void on_record(void *context, const struct record *record) {
  struct outage_watch *watch = context;
  watch->outcome.events++;
  if (record->legal &&
      (record->effects->change_count > 0 || record->event->kind == EVENT_HOST_CRASHED ||
       record->event->kind == EVENT_START_MIGRATION || record->event->kind == EVENT_DEFINE_VM))
    look_at_step(watch, record);
}

bool outage_watch_open(struct outage_watch *watch, struct world *world, uint64_t above) {
  const struct cluster_limits *limits = &world_cluster(world)->limits;
  *watch = (struct outage_watch){.world = world, .above = above};
  watch->machines = calloc(limits->vms, sizeof *watch->machines);
  watch->drains = calloc(limits->nodes, sizeof *watch->drains);
  watch->hosts = calloc(limits->nodes, sizeof *watch->hosts);
  if (watch->machines == NULL || watch->drains == NULL || watch->hosts == NULL) {
    outage_watch_close(watch);
    return false;
  }
  world_watch(world, &(struct world_watcher){.context = watch, .on_record = on_record});
  return true;
}

void outage_watch_close(struct outage_watch *watch) {
  free(watch->machines);
  free(watch->drains);
  free(watch->hosts);
  watch->machines = NULL;
  watch->drains = NULL;
  watch->hosts = NULL;
}

static void begin_machine(struct outage_watch *watch, uint32_t index) {
  const struct cluster *side = world_view_of_machine(watch->world, index);
  const struct vm *vm = cluster_vm(side, index);
  struct watched_machine *machine = &watch->machines[index];
  *machine = (struct watched_machine){0};
  if (!watch->counts_wanted_vms && !guest_counts_as_up(vm, &(bool){false}))
    return;
  machine->standing = guest_standing_at_beginning(side, index);
  watch->outcome.machines += machine->standing.counts;
  if (!guest_has_outage(side, index, &machine->standing))
    return;
  begin_outage(watch, side, index, false);
  if (vm->group == CLUSTER_NONE || side != world_cluster(watch->world))
    return;
  const struct group *group = cluster_group(side, vm->group);
  if (group->state == GROUP_FAILED || group->waits_for_memory)
    look_at_group(watch, vm->group, group->state == GROUP_FAILED);
}

void outage_watch_begin(struct outage_watch *watch) {
  const struct cluster *cluster = world_cluster(watch->world);
  watch->outcome = (struct outcome){0};
  watch->down = watch->lost_volumes = 0;
  watch->drained_nodes = 0;
  watch->began = world_now(watch->world);
  for (uint32_t i = 0; i < cluster->limits.nodes; i++)
    watch->drains[i] = watch->hosts[i].since = NEVER;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    begin_machine(watch, i);
}

void outage_watch_restart(struct outage_watch *watch) {
  const struct cluster *cluster = world_cluster(watch->world);
  watch->outcome = (struct outcome){.machines = watch->outcome.machines};
  watch->began = world_now(watch->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    watch->machines[i].since = watch->began;
}

void outage_watch_end(struct outage_watch *watch) {
  const struct cluster *cluster = world_cluster(watch->world);
  uint64_t now = world_now(watch->world);
  watch->outcome.unplaced = watch->down;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    uint32_t group = cluster_vm(cluster, i)->group;
    if (world_migration_outcome(watch->world, i) == MIGRATION_OUTCOME_RUNNING)
      move_count_migration(&watch->outcome, watch->moves, watch->world, i);
    else if (group != CLUSTER_NONE && (cluster_group(cluster, group)->move_order != 0 ||
                                       cluster_group(cluster, group)->moving_to != CLUSTER_NONE))
      count_setback(watch, SETBACK_UNFINISHED_MIGRATION, OBJECT_VM, i);
    else if (watch->machines[i].down)
      end_stopped_move(watch, i, false);
    if (watch->machines[i].down) {
      end_outage(watch, i, now, true);
      watch->machines[i].unplaced = true;
    }
  }
  for (uint32_t i = 0; i < cluster->limits.nodes; i++) {
    if (watch->drains[i] != NEVER)
      count_setback(watch, SETBACK_UNFINISHED_DRAIN, OBJECT_NODE, i);
    end_drain(watch, i, now);
    end_host_outage(watch, i, now, true);
  }
  watch->outcome.lasted = now - watch->began;
}
