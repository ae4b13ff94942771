#include "model/nodes/network.h"
#include "model/hardware/hardware_rows.h"
#include "model/hardware/migration_network.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/link.h"
#include "model/nodes/network_exclusion.h"
#include "model/nodes/network_metric.h"
#include "model/nodes/node.h"
#include "model/nodes/partition.h"
#include "model/nodes/protected_network.h"
#include "model/properties/property_list.h"
#include "model/properties/property_number.h"
#include "model/properties/stored_property.h"
#include "model/resources/ip_address.h"
#include "model/resources/shared_volume.h"
#include "model/state/object_guid.h"
#include "model/state/sweep.h"
#include <string.h>

bool network_connects(const struct cluster *cluster, uint32_t index, uint32_t a, uint32_t b) {
  const struct network *network = cluster_network(cluster, index);
  assert(a < NODES_MAX && b < NODES_MAX);
  return network->up && ((network->interfaces >> a) & 1) != 0 &&
         ((network->interfaces >> b) & 1) != 0 &&
         ((link_cut_from(cluster, index, a) >> b) & 1) == 0;
}

/* --- which network a migration takes --- */

enum { LIST_ROOM = PROPERTY_VALUE_MAX / 2 * 3 }; /* bytes of UTF-8 */

/* A list of network ids of the type "Virtual Machine", in small letters; "" where there is none. */
static void id_list(const struct cluster *cluster, const char *name, char room[LIST_ROOM]) {
  struct property_holder holder = {CONTROL_OBJECT_RESOURCE_TYPE, TYPE_VIRTUAL_MACHINE};
  uint32_t slot = stored_property_find(cluster, holder, true, name);
  room[0] = '\0';
  if (slot == CLUSTER_NONE)
    return;
  const struct stored_property *stored = cluster_property(cluster, slot);
  if (stored->syntax != PROPERTY_SYNTAX_SZ ||
      !object_name_from_utf16le(stored->value, stored->size, room, LIST_ROOM))
    room[0] = '\0';
  for (char *p = room; *p != '\0'; p++)
    if (*p >= 'A' && *p <= 'Z')
      *p = (char)(*p - 'A' + 'a');
}

/* Its place in a list, 0 for the first; UINT32_MAX where it is not in it. */
static uint32_t place_in(const struct cluster *cluster, const char *list, uint32_t network) {
  char id[GUID_TEXT];
  if (list[0] == '\0') /* as nearly always */
    return UINT32_MAX;
  cluster_guid(cluster, OBJECT_NETWORK, network, id);
  const char *found = strstr(list, id);
  return found == NULL ? UINT32_MAX : (uint32_t)(found - list);
}

/* "Troubleshoot live migration issues": the network must allow cluster communication. */
static bool is_allowed(const struct cluster *cluster, uint32_t network, uint32_t destination) {
  struct property_holder holder = {CONTROL_OBJECT_NETWORK, network};
  if (hardware_is_used(cluster) && migration_network_excludes(cluster, destination, network))
    return false;
  return cluster->count[OBJECT_PROPERTY] == 0 ||
         (property_configured(cluster, holder, SCHEMA_NETWORK_ROLE) & NETWORK_ROLE_INTERNAL) != 0;
}

static bool is_listed_as_excluded(const struct cluster *cluster, const char *excluded,
                                  uint32_t network) {
  return cluster_network(cluster, network)->excluded ||
         place_in(cluster, excluded, network) != UINT32_MAX;
}

static bool comes_before(const struct cluster *cluster, const char *order, uint32_t a, uint32_t b) {
  uint32_t place_a = place_in(cluster, order, a), place_b = place_in(cluster, order, b);
  return place_a != place_b
             ? place_a < place_b
             : cluster_network(cluster, a)->metric < cluster_network(cluster, b)->metric;
}

bool network_is_excluded(const struct cluster *cluster, uint32_t network) {
  char excluded[LIST_ROOM];
  id_list(cluster, "MigrationExcludeNetworks", excluded);
  return is_listed_as_excluded(cluster, excluded, network);
}

bool network_is_preferred(const struct cluster *cluster, uint32_t a, uint32_t b) {
  char order[LIST_ROOM];
  id_list(cluster, "MigrationNetworkOrder", order);
  return comes_before(cluster, order, a, b);
}

/* MIG-067: those of MigrationNetworkOrder in its order, then the others by metric (MIG-068); never
 * those of MigrationExcludeNetworks. */
uint32_t network_for_migration(const struct cluster *cluster, uint32_t source,
                               uint32_t destination) {
  char order[LIST_ROOM], excluded[LIST_ROOM];
  uint32_t best = CLUSTER_NONE;
  id_list(cluster, "MigrationNetworkOrder", order);
  id_list(cluster, "MigrationExcludeNetworks", excluded);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    if (is_listed_as_excluded(cluster, excluded, i) ||
        !network_connects(cluster, i, source, destination) || !is_allowed(cluster, i, destination))
      continue;
    if (best == CLUSTER_NONE || comes_before(cluster, order, i, best))
      best = i;
  }
  assert(best == CLUSTER_NONE || best < cluster->count[OBJECT_NETWORK]);
  return best;
}

/* --- the option `excluded` as part of MigrationExcludeNetworks --- */

bool network_exclusion_list(const struct cluster *cluster, char *list, size_t size) {
  char stored[LIST_ROOM];
  size_t used = 0;
  bool differs = false;
  id_list(cluster, "MigrationExcludeNetworks", stored);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    bool is_stored = place_in(cluster, stored, i) != UINT32_MAX;
    if ((!is_stored && !cluster_network(cluster, i)->excluded) || used + 1 + GUID_TEXT > size)
      continue;
    differs = differs || !is_stored;
    if (used > 0)
      list[used++] = ';';
    cluster_guid(cluster, OBJECT_NETWORK, i, list + used);
    used += GUID_TEXT - 1;
  }
  return differs;
}

void network_exclusion_follow_property(struct cluster *cluster) {
  char stored[LIST_ROOM];
  id_list(cluster, "MigrationExcludeNetworks", stored);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    cluster_network(cluster, i)->excluded = place_in(cluster, stored, i) != UINT32_MAX;
}

bool network_define(struct cluster *cluster, const struct event *event, struct effects *effects) {
  assert(event->name != NULL);
  if (object_name_check(event->name, GROUP_NAME_UNITS_MAX) != NULL)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (cluster_find(cluster, OBJECT_NETWORK, event->name) != CLUSTER_NONE)
    return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  uint32_t index = cluster_add(cluster, OBJECT_NETWORK, event->name);
  if (index == CLUSTER_NONE)
    return effects_refuse_beyond(effects, LIMIT_NETWORKS);
  struct network *network = cluster_network(cluster, index);
  network->excluded = event->argument != 0;
  network->metric = (uint32_t)event->value;
  network->link_speed = (uint32_t)(event->value >> 32);
  network->auto_metric = network->link_speed != 0 && network->metric == 0;
  network_metric_of_new_network(cluster);
  effects->created_kind = OBJECT_NETWORK;
  effects->created = index;
  return true;
}

static bool set_interface(struct cluster *cluster, const struct event *event, bool works,
                          struct effects *effects) {
  struct network *network = cluster_network(cluster, event->subject);
  if (event->argument >= cluster->count[OBJECT_NODE])
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  uint64_t bit = (uint64_t)1 << event->argument;
  uint64_t after = works ? network->interfaces | bit : network->interfaces & ~bit;
  effects_change(effects, PROPERTY_NETWORK_INTERFACES, event->subject, network->interfaces, after);
  ip_address_follow_network(cluster, event->subject, network->interfaces ^ after, effects);
  network->interfaces = after;
  if (!works)
    effects_follow_up(effects, EVENT_SWEEP_NETWORK, event->subject, 0);
  protected_network_look_at_all(cluster, effects);
  shared_volume_look_at_all(cluster, effects);
  partition_look(cluster, effects);
  return true;
}

static bool set_up(struct cluster *cluster, const struct event *event, bool up,
                   struct effects *effects) {
  struct network *network = cluster_network(cluster, event->subject);
  effects_change(effects, PROPERTY_NETWORK_STATE, event->subject, network->up, up);
  if (network->up != up)
    ip_address_follow_network(cluster, event->subject, network->interfaces, effects);
  network->up = up;
  if (!up)
    effects_follow_up(effects, EVENT_SWEEP_NETWORK, event->subject, 0);
  protected_network_look_at_all(cluster, effects);
  shared_volume_look_at_all(cluster, effects);
  partition_look(cluster, effects);
  return true;
}

bool network_interface_down(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  return set_interface(cluster, event, false, effects);
}

bool network_interface_up(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  return set_interface(cluster, event, true, effects);
}

bool network_down(struct cluster *cluster, const struct event *event, struct effects *effects) {
  return set_up(cluster, event, false, effects);
}

bool network_up(struct cluster *cluster, const struct event *event, struct effects *effects) {
  return set_up(cluster, event, true, effects);
}

static bool lose(struct cluster *cluster, const struct event *event, uint32_t vm,
                 struct effects *effects) {
  const struct vm_migration *migration = &cluster_vm(cluster, vm)->migration;
  bool concerned = event->kind == EVENT_SWEEP_LINKS ? migration->network != CLUSTER_NONE
                                                    : migration->network == event->subject;
  if (!vm_migration_active(migration->phase) || !concerned ||
      network_connects(cluster, migration->network, migration->source, migration->destination))
    return false;
  vm_migration_lose_network(cluster, vm, effects);
  return true;
}

bool network_sweep(struct cluster *cluster, const struct event *event, struct effects *effects) {
  (void)sweep(cluster, OBJECT_VM, event, lose, effects);
  return true;
}
