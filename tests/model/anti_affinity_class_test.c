/* The index of classes finds the groups that share a text, and no others. */
#include "model/derived.h"
#include "model/placement/anti_affinity_class.h"
#include "model/properties/property_list.h"
#include "model/properties/stored_property.h"
#include "model/state/group_index.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"

enum { NODES = 4, GROUPS = 2 * GROUPS_PER_BLOCK + 2, LAST = GROUPS - 1 };

/* Each class is one UTF-16 unit, from `first` on. */
static void set_classes(struct cluster *c, uint32_t group, uint8_t first, uint32_t count) {
  uint8_t value[PROPERTY_VALUE_MAX] = {0};
  for (size_t i = 0; i < count; i++)
    value[4 * i] = (uint8_t)(first + i);
  uint32_t slot = stored_property_keep(c, (struct property_holder){CONTROL_OBJECT_GROUP, group},
                                       false, "AntiAffinityClassNames", PROPERTY_SYNTAX_MULTI_SZ,
                                       value, 4 * count + 2);
  cr_assert_neq(slot, CLUSTER_NONE);
  anti_affinity_index_group(c, group);
}

static uint64_t node_of(const struct cluster *c, uint32_t group) {
  return node_set_of(cluster_group(c, group)->owner);
}

/* The groups 63, 64 and LAST are in three blocks of the index, and on three nodes. */
static struct cluster *spread_lab(void) {
  struct cluster *without_values = lab_of(NODES, GROUPS, 0);
  struct cluster_settings settings = {.level = without_values->level,
                                      .limits = without_values->limits};
  settings.limits.properties = 3;
  size_t size = model_size(&settings.limits);
  struct cluster *c = model_init(malloc(size), size, &settings);
  cluster_fill(c, without_values);
  free(without_values);
  cluster_group(c, 63)->owner = 1;
  cluster_group(c, 64)->owner = 2;
  cluster_group(c, LAST)->owner = 3;
  cluster_derive(c);
  return c;
}

Test(anti_affinity_class, finds_each_class_of_a_group_in_every_block) {
  struct cluster *c = spread_lab();
  set_classes(c, 63, 'a', 1);
  set_classes(c, 64, 'a', 2);
  set_classes(c, LAST, 'b', 1);
  for (int derived = 0; derived < 2; derived++) {
    cr_assert_eq(anti_affinity_nodes(c, 63), node_of(c, 64));
    cr_assert_eq(anti_affinity_nodes(c, 64), node_of(c, 63) | node_of(c, LAST));
    cr_assert_eq(anti_affinity_nodes(c, LAST), node_of(c, 64));
    cr_assert_eq(anti_affinity_nodes(c, 0), 0);
    cluster_derive(c);
  }
  free(c);
}

Test(anti_affinity_class, the_text_decides_for_a_group_that_is_in_every_set) {
  struct cluster *c = spread_lab();
  set_classes(c, 63, 1, 1);
  set_classes(c, 64, 2, 250);
  for (uint32_t i = 0; i < GROUP_CLASS_SETS; i++)
    cr_assert_eq(group_index_block(c, 64)[GROUPS_OF_CLASS + i], 1);
  cr_assert_eq(anti_affinity_nodes(c, 63), 0);
  free(c);
}
