#include "sim/testing/explore/state_identity.h"
#include "model/derived.h"
#include "model/hardware/hardware_reserve.h"
#include "model/machines/vm_migration.h"
#include <stdlib.h>

static uint32_t at_least_one(uint32_t count) {
  return count > 0 ? count : 1;
}

/* The limits of hardware follow from it.  Rules may add as many rows as there are already. */
static uint32_t property_limit(const struct cluster *cluster) {
  const uint32_t *count = cluster->count;
  if (count[OBJECT_HARDWARE] == 0)
    return count[OBJECT_PROPERTY];
  uint32_t limit =
      count[OBJECT_PROPERTY] + HARDWARE_PROPERTIES_MIN +
      (2 * count[OBJECT_HARDWARE] + hardware_reserve_rows(cluster)) / HARDWARE_PER_PROPERTY +
      count[OBJECT_TEXT] / TEXTS_PER_PROPERTY;
  uint32_t most =
      cluster->limits.properties > PROPERTIES_MAX ? cluster->limits.properties : PROPERTIES_MAX;
  return limit < most ? limit : most;
}

struct cluster *state_identity_small(const struct cluster *cluster) {
  const uint32_t *count = cluster->count;
  struct cluster_settings settings = {.limits = {.nodes = at_least_one(count[OBJECT_NODE]),
                                                 .networks = at_least_one(count[OBJECT_NETWORK]),
                                                 .groups = at_least_one(count[OBJECT_GROUP]),
                                                 .resources = at_least_one(count[OBJECT_RESOURCE]),
                                                 .vms = at_least_one(count[OBJECT_VM]),
                                                 .properties = property_limit(cluster),
                                                 .group_sets = count[OBJECT_GROUP_SET],
                                                 .affinity_rules = count[OBJECT_AFFINITY_RULE]},
                                      .level = cluster->level,
                                      .seed = cluster->seed};
  while (cluster_limit(&settings.limits, OBJECT_FAULT_DOMAIN) < count[OBJECT_FAULT_DOMAIN])
    settings.limits.nodes++;
  size_t size = model_size(&settings.limits);
  void *memory = malloc(size);
  if (memory == NULL)
    return NULL;
  struct cluster *small = model_init(memory, size, &settings);
  cluster_fill(small, cluster);
  cluster_derive(small);
  return small;
}

size_t state_identity_size(const struct cluster *cluster) {
  return cluster->name_offset[OBJECT_CLUSTER];
}

/* Renumbers the move queue. Only the order and priority class of its entries matter. */
static void number_places_anew(struct cluster *cluster) {
  uint64_t number = 0, last = 0;
  cluster->moves_queued = cluster->groups_waiting;
  /* Each new number must be below the old one, or the search would find its group again. */
  for (uint32_t i = 0; cluster->groups_waiting > 0 && i < cluster->count[OBJECT_GROUP]; i++)
    if (cluster_group(cluster, i)->move_order != 0)
      cluster_group(cluster, i)->move_order += cluster->groups_waiting;
  for (uint32_t left = cluster->groups_waiting; left > 0; left--) {
    struct group *next = NULL;
    for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
      struct group *group = cluster_group(cluster, i);
      if (group->move_order > last && (next == NULL || group->move_order < next->move_order))
        next = group;
    }
    assert(next != NULL);
    last = next->move_order;
    next->move_order = (last & UINT64_C(0x7F) << 56) + ++number;
  }
}

void state_identity_forget_past(struct cluster *cluster) {
  number_places_anew(cluster);
  /* The reasons for failed drains and migrations are only reported. */
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    cluster_node(cluster, i)->drain_error = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    struct vm_migration *migration = &cluster_vm(cluster, i)->migration;
    migration->attempt = 0;
    migration->staged_code = 0;
    if (vm_migration_active(migration->phase))
      continue;
    migration->source = migration->destination = migration->network = CLUSTER_NONE;
    migration->by_group_move = false;
    migration->progress = 0;
    migration->cause = 0;
  }
}

static uint64_t mixed(uint64_t digest, uint64_t word) {
  digest = (digest ^ word) * 0xD6E8FEB86659FD93u;
  return digest ^ digest >> 32;
}

/* Four words at a time: a multiplication need not wait for the one before. */
uint64_t state_identity_digest(const struct cluster *cluster) {
  enum { LANES = 4 };
  uint64_t lanes[LANES] = {1, 2, 3, 4}, digest = 0x9E3779B97F4A7C15u;
  const uint64_t *words = (const uint64_t *)(const void *)cluster;
  size_t count = state_identity_size(cluster) / sizeof(uint64_t), i = 0;
  for (; i + LANES <= count; i += LANES)
    for (size_t lane = 0; lane < LANES; lane++)
      lanes[lane] = mixed(lanes[lane], words[i + lane]);
  for (; i < count; i++)
    digest = mixed(digest, words[i]);
  for (size_t lane = 0; lane < LANES; lane++)
    digest = mixed(digest, lanes[lane]);
  return digest == 0 ? 1 : digest;
}
