#include "model/placement/anti_affinity_class.h"
#include "model/placement/placement.h"
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"
#include "model/state/digest.h"
#include "model/state/group_index.h"
#include <string.h>

/* A class has one set of each quarter.  That gives 65,536 combinations, so few classes share one.
 */
enum { SETS_PER_CLASS = 4, SETS_PER_QUARTER = GROUP_CLASS_SETS / SETS_PER_CLASS };

/* A MULTI_SZ: UTF-16, every text with its NUL, and an empty one at the end. */
struct classes {
  const uint8_t *bytes;
  uint32_t size;
};

static struct classes classes_of(const struct cluster *cluster, uint32_t group) {
  struct property_holder holder = {CONTROL_OBJECT_GROUP, group};
  const char *name = property_schema_at(SCHEMA_GROUP_ANTI_AFFINITY_CLASS_NAMES)->name;
  uint32_t slot = stored_property_find(cluster, holder, false, name);
  if (slot == CLUSTER_NONE)
    return (struct classes){0};
  const struct stored_property *stored = cluster_property(cluster, slot);
  return (struct classes){stored->value, stored->size};
}

/* Bytes of the text at `at`, its NUL included; 0 at the end, and for a text without a NUL. */
static uint32_t text_size(const struct classes *classes, uint32_t at) {
  uint32_t end = at;
  while (end + 1 < classes->size && (classes->bytes[end] | classes->bytes[end + 1]) != 0)
    end += 2;
  return end == at || end + 2 > classes->size ? 0 : end + 2 - at;
}

/* Microsoft's page asks for an "identical string", so case matters. */
static bool is_in_class(const struct cluster *cluster, uint32_t group, const uint8_t *text,
                        uint32_t size) {
  struct classes classes = classes_of(cluster, group);
  if (classes.bytes == NULL)
    return false;
  for (uint32_t at = 0, its = 0; (its = text_size(&classes, at)) > 0; at += its)
    if (its == size && memcmp(classes.bytes + at, text, size) == 0)
      return true;
  return false;
}

bool anti_affinity_has_class(const struct cluster *cluster, uint32_t group) {
  return classes_of(cluster, group).size > 0;
}

/* --- the index --- */

static void sets_of_class(const uint8_t *text, uint32_t size, uint32_t sets[SETS_PER_CLASS]) {
  uint64_t hash = digest_bytes(DIGEST_START, text, size);
  for (unsigned i = 0; i < SETS_PER_CLASS; i++, hash /= SETS_PER_QUARTER)
    sets[i] = GROUPS_OF_CLASS + i * SETS_PER_QUARTER + (uint32_t)(hash % SETS_PER_QUARTER);
}

/* A deleted group is in no set, because its stored values can be overwritten at any time. */
static void add_to_sets(struct cluster *cluster, uint32_t group) {
  struct classes classes = classes_of(cluster, group);
  if (classes.size == 0 || cluster_group(cluster, group)->deleted)
    return;
  for (uint32_t at = 0, size = 0; (size = text_size(&classes, at)) > 0; at += size) {
    uint32_t sets[SETS_PER_CLASS];
    sets_of_class(classes.bytes + at, size, sets);
    for (unsigned i = 0; i < SETS_PER_CLASS; i++)
      group_index_put(cluster, sets[i], group, true);
  }
}

void anti_affinity_index_group(struct cluster *cluster, uint32_t group) {
  assert(group < cluster->count[OBJECT_GROUP]);
  for (uint32_t i = 0; i < GROUP_CLASS_SETS; i++)
    group_index_put(cluster, GROUPS_OF_CLASS + i, group, false);
  add_to_sets(cluster, group);
}

void anti_affinity_derive(struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    add_to_sets(cluster, i);
}

/* --- where the others are --- */

static uint64_t nodes_of_others(const struct cluster *cluster, uint32_t group, const uint8_t *text,
                                uint32_t size) {
  uint32_t sets[SETS_PER_CLASS];
  uint64_t nodes = 0;
  sets_of_class(text, size, sets);
  for (uint32_t first = 0; first < cluster->count[OBJECT_GROUP]; first += GROUPS_PER_BLOCK) {
    const uint64_t *block = group_index_block(cluster, first);
    uint64_t candidates = UINT64_MAX;
    for (unsigned i = 0; i < SETS_PER_CLASS; i++)
      candidates &= block[sets[i]];
    for (; candidates != 0; candidates &= candidates - 1) {
      uint32_t other = first + fixed_point_lowest_bit(candidates);
      if (other != group && is_in_class(cluster, other, text, size))
        nodes |= placement_hosts(cluster, other);
    }
  }
  return nodes;
}

uint64_t anti_affinity_nodes(const struct cluster *cluster, uint32_t group) {
  assert(group < cluster->count[OBJECT_GROUP]);
  struct classes mine = classes_of(cluster, group);
  uint64_t nodes = 0;
  for (uint32_t at = 0, size = 0; (size = text_size(&mine, at)) > 0; at += size)
    nodes |= nodes_of_others(cluster, group, mine.bytes + at, size);
  return nodes;
}
