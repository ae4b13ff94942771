/* What a database says before it is believed: a file may be damaged or edited, and nothing of it
 * may make the simulator stumble later. */
#include "sim/store/store_check.h"
#include "model/hardware/hardware_rows.h"
#include "model/machines/migration_cause.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/link.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/fault_domain.h"
#include "model/placement/placement.h"
#include "model/properties/property_field.h"
#include "model/resources/dependency.h"
#include "model/resources/disk.h"
#include "model/resources/resource_types.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/resources/witness.h"
#include "sim/store/store_rows.h"

static bool is_one_of(uint32_t value, const uint32_t *values, size_t count) {
  for (size_t i = 0; i < count; i++)
    if (values[i] == value)
      return true;
  return false;
}

#define IS_ONE_OF(value, ...)                                                                      \
  is_one_of((uint32_t)(value), (const uint32_t[]){__VA_ARGS__},                                    \
            sizeof((const uint32_t[]){__VA_ARGS__}) / sizeof(uint32_t))

static bool index_or_none(uint32_t index, uint32_t count) {
  return index < count || index == CLUSTER_NONE;
}

static bool node_is_sound(const struct cluster *c, uint32_t index) {
  const struct host *host = cluster_host(c, index);
  const struct node *node = cluster_node(c, index);
  return IS_ONE_OF(node->state, NODE_UP, NODE_DOWN, NODE_PAUSED, NODE_JOINING, NODE_NONE) &&
         host->memory < AMOUNT_MAX && host->memory_taken <= host->memory &&
         host->storage_slow <= STORAGE_SLOW_MAX && (unsigned)node->drain <= DRAIN_FAILED &&
         node->start_options <= START_OPTIONS && (!node->quarantined || node->exits == 0);
}

static bool group_waits_soundly(const struct cluster *c, const struct group *group) {
  return index_or_none(group->drained_from, c->count[OBJECT_NODE]) &&
         index_or_none(group->moving_to, c->count[OBJECT_NODE]) &&
         (group->move_order == 0 ? group->move_destination == CLUSTER_NONE
                                 : index_or_none(group->move_destination, c->count[OBJECT_NODE]));
}

/* What is deleted has no row, and so no properties. */
static bool fields_are_sound(const struct cluster *c, enum object_kind kind,
                             enum control_object object) {
  for (uint32_t i = 0; i < c->count[kind]; i++)
    if (!cluster_is_deleted(c, kind, i) &&
        !property_fields_are_sound(c, (struct property_holder){object, i}))
      return false;
  return true;
}

static bool holder_is_sound(const struct cluster *c, const struct stored_property *stored) {
  uint32_t index = stored->holder;
  struct disk disk;
  switch (stored->object) {
  case CONTROL_OBJECT_RESOURCE:
    return index < c->count[OBJECT_RESOURCE];
  case CONTROL_OBJECT_RESOURCE_TYPE:
    return resource_type_is_number(index);
  case CONTROL_OBJECT_GROUP:
    return index < c->count[OBJECT_GROUP];
  case CONTROL_OBJECT_NODE:
    return index < c->count[OBJECT_NODE];
  case CONTROL_OBJECT_NETWORK:
    return index < c->count[OBJECT_NETWORK];
  case CONTROL_OBJECT_NETINTERFACE:
    return index / NODES_MAX < c->count[OBJECT_NETWORK] &&
           index % NODES_MAX < c->count[OBJECT_NODE];
  case CONTROL_OBJECT_GROUPSET:
    return index < c->count[OBJECT_GROUP_SET];
  case CONTROL_OBJECT_AFFINITYRULE:
    return index < c->count[OBJECT_AFFINITY_RULE];
  case CONTROL_OBJECT_CLUSTER:
    return index == 0;
  case CONTROL_OBJECT_USER: /* the registry, then registered resource types, disks, cut links */
    if (index >= LINK_HOLDERS)
      return index - LINK_HOLDERS < c->count[OBJECT_NETWORK] && stored->size == LINK_RECORD_BYTES;
    return index <= REGISTERED_TYPES_MAX ||
           (index == DISK_HOLDER.index && disk_read(stored->value, stored->size, &disk));
  default:
    return false;
  }
}

static bool stored_properties_are_sound(const struct cluster *c) {
  for (uint32_t i = 0; i < c->count[OBJECT_PROPERTY]; i++) {
    const struct stored_property *stored = cluster_property(c, i);
    if (stored->used ? stored->size > PROPERTY_VALUE_MAX ||
                           stored->checkpoint > CHECKPOINT_CRYPTO || !holder_is_sound(c, stored)
                     : stored->size != 0)
      return false;
  }
  return true;
}

/* A parent is there, and of an outer level. */
static bool fault_domains_are_sound(const struct cluster *c) {
  for (uint32_t i = 0; i < c->count[OBJECT_FAULT_DOMAIN]; i++) {
    const struct fault_domain *domain = cluster_fault_domain(c, i);
    if (domain->type > FAULT_DOMAIN_SITE ||
        !index_or_none(domain->parent, c->count[OBJECT_FAULT_DOMAIN]) ||
        (domain->parent != CLUSTER_NONE &&
         cluster_fault_domain(c, domain->parent)->type <= domain->type))
      return false;
  }
  for (uint32_t i = 0; i < c->count[OBJECT_NODE]; i++)
    if (!index_or_none(cluster_node(c, i)->fault_domain, c->count[OBJECT_FAULT_DOMAIN]))
      return false;
  return true;
}

static bool affinity_rules_are_sound(const struct cluster *c) {
  uint64_t known = 0;
  for (uint32_t i = 0; i < c->count[OBJECT_AFFINITY_RULE]; i++) {
    known |= UINT64_C(1) << i;
    if (cluster_affinity_rule(c, i)->type >= AFFINITY_RULE_TYPE_COUNT)
      return false;
  }
  for (uint32_t i = 0; i < c->count[OBJECT_GROUP]; i++)
    if ((cluster_group(c, i)->rules & ~known) != 0)
      return false;
  return true;
}

static bool group_is_sound(const struct cluster *c, const struct group *group) {
  for (uint32_t n = 0; placement_preferred(group, n) != CLUSTER_NONE; n++)
    if (placement_preferred(group, n) >= c->count[OBJECT_NODE])
      return false;
  return group->owner < c->count[OBJECT_NODE] &&
         index_or_none(group->preemptor, c->count[OBJECT_GROUP]) &&
         (group->set == CLUSTER_NONE || group->set < c->count[OBJECT_GROUP_SET]) &&
         group->offline_asked <= 1 + OFFLINE_SHUT_DOWN_FORCED &&
         (!group->deleted ||
          (group->resource_count == 0 && group->move_order == 0 &&
           group->moving_to == CLUSTER_NONE && !group->draining && !group->unmonitored));
}

/* Terms name members of the same group, the first terms first. */
static bool depends_soundly(const struct cluster *c, uint32_t index) {
  const struct resource *resource = cluster_resource(c, index);
  uint32_t count = cluster_group(c, resource->group)->resource_count;
  for (uint32_t i = 0; i < DEPENDENCY_SETS; i++) {
    struct member_set set = dependency_set_at(resource, i);
    if (!member_set_is_empty(member_set_without(set, member_set_below(count))) ||
        (i > 0 && !member_set_is_empty(set) &&
         member_set_is_empty(dependency_set_at(resource, i - 1))))
      return false;
  }
  return true;
}

const char *store_dependencies_check(const struct cluster *c) {
  for (uint32_t i = 0; i < c->count[OBJECT_RESOURCE]; i++)
    if (!cluster_resource(c, i)->deleted && !depends_soundly(c, i))
      return "a resource depends on something outside its group";
  for (uint32_t i = 0; i < c->count[OBJECT_RESOURCE]; i++)
    if (!cluster_resource(c, i)->deleted &&
        member_set_has(dependency_all_providers(c, i), dependency_place(c, i)))
      return "a resource depends on itself";
  return NULL;
}

static bool provider_is_sound(const struct world_provider *provider) {
  return provider->online <= WORLD_HANGS && provider->offline <= WORLD_HANGS;
}

static bool policy_is_sound(const struct resource *resource) {
  return (unsigned)resource->goal <= GOAL_OFFLINE && (unsigned)resource->wait <= WAIT_RETRY;
}

static bool volume_is_sound(const struct resource *resource) {
  return resource->shared_volume == 0
             ? !resource->redirected && resource->volume_state == SHARED_VOLUME_UNAVAILABLE
             : resource->type == TYPE_PHYSICAL_DISK &&
                   resource->volume_state <= SHARED_VOLUME_ACTIVE;
}

static bool resource_is_sound(const struct cluster *c, const struct resource *resource) {
  return policy_is_sound(resource) && volume_is_sound(resource) &&
         resource->reservation <= RESERVATION_HELD && resource_type_is_number(resource->type) &&
         resource->group < c->count[OBJECT_GROUP] &&
         index_or_none(resource->vm, c->count[OBJECT_VM]) &&
         (!resource->deleted || (resource->vm == CLUSTER_NONE && resource->goal == GOAL_NONE &&
                                 resource->wait == WAIT_NONE && resource->depends[0] == 0)) &&
         IS_ONE_OF(resource->state, RESOURCE_INITIALIZING, RESOURCE_ONLINE, RESOURCE_OFFLINE,
                   RESOURCE_FAILED, RESOURCE_ONLINE_PENDING, RESOURCE_OFFLINE_PENDING);
}

static bool migration_is_sound(const struct cluster *c, const struct vm *vm) {
  const struct vm_migration *m = &vm->migration;
  bool active = (unsigned)m->phase < MIGRATION_PHASE_COUNT && vm_migration_active(m->phase);
  return (unsigned)m->phase < MIGRATION_PHASE_COUNT &&
         index_or_none(m->source, c->count[OBJECT_NODE]) &&
         index_or_none(m->destination, c->count[OBJECT_NODE]) &&
         index_or_none(m->network, c->count[OBJECT_NETWORK]) &&
         (m->source == CLUSTER_NONE) == (m->destination == CLUSTER_NONE) &&
         (!m->shows_queued || (active && m->by_group_move)) &&
         (!active ||
          (m->source != m->destination &&
           (vm->resource != CLUSTER_NONE || (vm->group == CLUSTER_NONE && !m->by_group_move))));
}

/* Resources may be deleted ones, and so may the group: databases of format 1 were not told when a
 * machine lost its resources (store_open.c takes it out). */
static bool is_tied_soundly(const struct cluster *c, const struct vm *vm, uint32_t index) {
  const uint32_t resources[] = {vm->resource, vm->configuration};
  bool any = false, any_left = false;
  for (size_t i = 0; i < sizeof resources / sizeof resources[0]; i++) {
    if (resources[i] == CLUSTER_NONE)
      continue;
    if (resources[i] >= c->count[OBJECT_RESOURCE])
      return false;
    const struct resource *resource = cluster_resource(c, resources[i]);
    if (!resource->deleted && resource->vm != index)
      return false;
    any = true;
    any_left = any_left || !resource->deleted;
  }
  return index_or_none(vm->group, c->count[OBJECT_GROUP]) && any == (vm->group != CLUSTER_NONE) &&
         (!any_left || !cluster_group(c, vm->group)->deleted);
}

static bool vm_is_sound(const struct cluster *c, const struct vm *vm, uint32_t index) {
  return vm->host < c->count[OBJECT_NODE] && vm->memory < AMOUNT_MAX &&
         IS_ONE_OF(vm->state, VM_UNKNOWN, VM_ENABLED, VM_DISABLED, VM_PAUSED, VM_SUSPENDED,
                   VM_STARTING, VM_SAVING, VM_STOPPING, VM_PAUSING, VM_RESUMING) &&
         (unsigned)vm->offline_action <= OFFLINE_SHUT_DOWN_FORCED &&
         (unsigned)vm->next_offline_action <= OFFLINE_SHUT_DOWN_FORCED &&
         index_or_none(vm->volume, c->count[OBJECT_RESOURCE]) &&
         index_or_none(vm->adapter, c->count[OBJECT_NETWORK]) &&
         (!vm->deleted || (vm->group == CLUSTER_NONE && vm->adapter == CLUSTER_NONE &&
                           IS_ONE_OF(vm->state, VM_UNKNOWN, VM_DISABLED, VM_SUSPENDED))) &&
         (vm->volume == CLUSTER_NONE || shared_volume_exists(c, vm->volume)) &&
         is_tied_soundly(c, vm, index) && migration_is_sound(c, vm);
}

static bool uptime_is_sound(const struct guest_uptime *uptime, uint64_t now) {
  return uptime->since <= now && uptime->before <= now;
}

static bool guest_is_sound(const struct guest_memory *guest) {
  if (guest->point_count > DIRTY_CURVE_POINTS_MAX || guest->used >= AMOUNT_MAX ||
      guest->zero >= AMOUNT_MAX || guest->page_header > 4096 || guest->noise < 0 ||
      guest->noise > INT64_C(1) << 32)
    return false;
  uint64_t window = 0, bytes = 0;
  for (uint32_t i = 0; i < guest->point_count; i++) {
    if (guest->points[i].window <= window || guest->points[i].bytes < bytes ||
        guest->points[i].window >= AMOUNT_MAX || guest->points[i].bytes >= AMOUNT_MAX)
      return false;
    window = guest->points[i].window;
    bytes = guest->points[i].bytes;
  }
  return true;
}

/* The copy stands where the machine's phase says it stands. */
static bool stage_fits(const struct transfer *transfer, const struct vm_migration *migration) {
  enum transfer_stage stage = migration->phase == MIGRATION_DATA_TRANSFER ? TRANSFER_COPIES
                              : migration->phase == MIGRATION_STOPPED     ? TRANSFER_ENDS
                                                                          : TRANSFER_IDLE;
  bool same = transfer->source == migration->source &&
              transfer->destination == migration->destination &&
              transfer->attempt == migration->attempt;
  return transfer->stage == stage &&
         (stage == TRANSFER_IDLE ||
          (same && transfer->network == migration->network && transfer->network != CLUSTER_NONE));
}

static bool transfer_is_sound(const struct engine *engine, uint32_t vm) {
  const struct transfer *t = &engine->transfers[vm];
  const struct cluster *c = engine->cluster;
  const struct vm_migration *migration = &cluster_vm(c, vm)->migration;
  if (migration->cause != MIGRATION_CAUSE_NONE && migration_cause_code(migration->cause) == 0)
    return false;
  if (t->attempt == 0)
    return !vm_migration_active(migration->phase) && !engine->sharing.flows[vm].running;
  if (t->source >= c->count[OBJECT_NODE] || t->destination >= c->count[OBJECT_NODE] ||
      t->source == t->destination || !index_or_none(t->network, c->count[OBJECT_NETWORK]) ||
      t->phase >= MIGRATION_PHASE_COUNT || !stage_fits(t, migration))
    return false;
  if (t->round_cap == 0 || t->round_cap > TRANSFER_ROUNDS_MAX ||
      t->round_count > TRANSFER_ROUNDS_MAX || t->segment_round > t->round_count)
    return false;
  for (uint32_t i = 0; i <= t->round_count; i++)
    if (t->rounds[i].bytes >= AMOUNT_MAX)
      return false;
  bool flows = engine->sharing.flows[vm].running;
  return t->segment_at <= engine->now && t->segment_done <= t->rounds[t->segment_round].bytes &&
         t->requested_at <= engine->now && t->stopped_at <= engine->now &&
         t->resumed_at <= engine->now && t->ended_at <= engine->now && t->rate < AMOUNT_MAX &&
         t->blackout_goal < AMOUNT_MAX && (!flows || t->stage != TRANSFER_IDLE);
}

/* The last lines, each in its place. */
static bool log_line_is_sound(const struct engine *engine, uint64_t number) {
  const struct world_log_line *line = &engine->log[number % ENGINE_LOG_MAX];
  const struct cluster *c = engine->cluster;
  return line->number == number && line->at <= engine->now &&
         (unsigned)line->logged.id < LOG_ID_COUNT &&
         line->logged.subject < c->count[event_log_subject(line->logged.id)];
}

static bool notice_is_sound(const struct engine *engine, uint64_t number) {
  const struct world_notice *notice = &engine->notices[number % ENGINE_NOTIFICATIONS_MAX];
  const struct notification *notification = &notice->notification;
  const struct cluster *c = engine->cluster;
  return notice->number == number && notice->at <= engine->now &&
         (unsigned)notification->id < NOTIFICATION_COUNT &&
         notification->object < c->count[notification_subject(notification->id)] &&
         (unsigned)notification->property <= PROPERTY_COUNT &&
         notification_is_sound(c, notification);
}

static bool engine_is_sound(const struct engine *engine) {
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    if (engine->timings[i] >= AMOUNT_MAX / 1024)
      return false;
  for (uint32_t i = 0; i < engine->cluster->count[OBJECT_NETWORK]; i++)
    if (engine->bandwidth[i] == 0 || engine->bandwidth[i] >= AMOUNT_MAX ||
        cluster_network(engine->cluster, i)->link_state > NETWORK_UP)
      return false;
  return engine->now < AMOUNT_MAX && engine->round_cap <= TRANSFER_ROUNDS_MAX &&
         engine->cluster->preferred_wait <= PREFERRED_WAIT_OVER &&
         engine->sender_limit < AMOUNT_MAX &&
         engine->fault_count <= cluster_fault_limit(&engine->cluster->limits);
}

/* What was deleted may have the name of another object. */
static bool names_are_unique(const struct cluster *c) {
  for (int kind = OBJECT_NODE; kind < OBJECT_HARDWARE; kind++)
    for (uint32_t i = 0; i < c->count[kind] && kind != OBJECT_PROPERTY; i++)
      if (!cluster_is_deleted(c, (enum object_kind)kind, i) &&
          cluster_find(c, (enum object_kind)kind, cluster_name(c, (enum object_kind)kind, i)) != i)
        return false;
  return true;
}

/* They are there as long as the cluster. */
static bool core_groups_are_sound(const struct cluster *c) {
  static const enum object_kind kinds[] = {OBJECT_GROUP, OBJECT_RESOURCE};
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
    uint32_t cores = cluster_core_count(c, kinds[i]);
    if (cores > c->count[kinds[i]])
      return false;
    for (uint32_t index = 0; index < cores; index++)
      if (cluster_is_deleted(c, kinds[i], index))
        return false;
  }
  return true;
}

static bool witness_is_sound(const struct cluster *c) {
  return c->witness == CLUSTER_NONE || (c->witness < c->count[OBJECT_RESOURCE] &&
                                        !cluster_is_deleted(c, OBJECT_RESOURCE, c->witness) &&
                                        witness_is_capable(cluster_resource(c, c->witness)->type));
}

const char *store_cluster_check(const struct cluster *c) {
  if (!names_are_unique(c))
    return "two objects have the same name";
  if (!hardware_rows_are_valid(c))
    return "a device or hardware setting is invalid";
  if (!core_groups_are_sound(c))
    return "a core group or resource is missing";
  if (!witness_is_sound(c))
    return "the witness is not a disk, file share or storage account";
  for (uint32_t i = 0; i < c->count[OBJECT_NODE]; i++)
    if (!node_is_sound(c, i))
      return "a node is invalid";
  for (uint32_t i = 0; i < c->count[OBJECT_GROUP]; i++)
    if (!group_is_sound(c, cluster_group(c, i)) || !group_waits_soundly(c, cluster_group(c, i)))
      return "the owner or destination of a group is not a node";
  for (uint32_t i = 0; i < c->count[OBJECT_RESOURCE]; i++)
    if (!resource_is_sound(c, cluster_resource(c, i)))
      return "a resource is invalid";
  if (!fields_are_sound(c, OBJECT_GROUP, CONTROL_OBJECT_GROUP) ||
      !fields_are_sound(c, OBJECT_RESOURCE, CONTROL_OBJECT_RESOURCE) ||
      !property_fields_are_sound(c, (struct property_holder){CONTROL_OBJECT_CLUSTER, 0}) ||
      !stored_properties_are_sound(c))
    return "a common property is out of its range";
  if (!fault_domains_are_sound(c))
    return "a fault domain is invalid";
  if (!affinity_rules_are_sound(c))
    return "an affinity rule is invalid";
  for (uint32_t i = 0; i < c->count[OBJECT_VM]; i++)
    if (!vm_is_sound(c, cluster_vm(c, i), i))
      return "a virtual machine is invalid";
  return NULL;
}

const char *store_rows_check(const struct engine *engine) {
  const struct cluster *c = engine->cluster;
  if (!engine_is_sound(engine))
    return "the clock, a duration or a network's speed is out of range";
  const char *problem = store_cluster_check(c);
  if (problem != NULL)
    return problem;
  for (uint32_t i = 0; i < c->count[OBJECT_RESOURCE]; i++)
    if (!provider_is_sound(&engine->providers[i]))
      return "a resource is invalid";
  for (uint32_t i = 0; i < c->count[OBJECT_VM]; i++)
    if (!guest_is_sound(&engine->guests[i]) || !uptime_is_sound(&engine->uptimes[i], engine->now))
      return "a virtual machine is invalid";
  if (engine->logged >= AMOUNT_MAX)
    return "the event log is invalid";
  for (uint32_t i = 0; i < ENGINE_LOG_MAX && i < engine->logged; i++)
    if (!log_line_is_sound(engine, engine->logged - 1 - i))
      return "the event log is invalid";
  if (engine->notified >= AMOUNT_MAX)
    return "a notification is invalid";
  for (uint32_t i = 0; i < ENGINE_NOTIFICATIONS_MAX && i < engine->notified; i++)
    if (!notice_is_sound(engine, engine->notified - 1 - i))
      return "a notification is invalid";
  for (uint32_t i = 0; i < c->count[OBJECT_VM]; i++)
    if (!cluster_vm(c, i)->reserved && !transfer_is_sound(engine, i))
      return "a migration is invalid";
  return store_timers_check(engine);
}
