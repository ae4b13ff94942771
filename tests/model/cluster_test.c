/* The state block: limits, names, copies, what is derived. */
#include "model/derived.h"
#include "model/properties/stored_property.h"
#include "model/state/digest.h"
#include "model/state/object_guid.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

/* QRM-033 CAP-001 */
Test(cluster, limits) {
  struct cluster_limits windows = cluster_limits_windows();
  cr_assert(model_size(&windows) > 0);
  cr_assert_eq(windows.nodes, 64);
  cr_assert_eq(windows.vms, 8000);
  static const struct cluster_limits wrong[] = {
      {0, 1, 1, 1, 1, 1, 0, 0},  {65, 1, 1, 1, 1, 1, 0, 0}, {1, 1, 1, 1, 8001, 1, 0, 0},
      {1, 65, 1, 1, 1, 1, 0, 0}, {1, 1, 1, 1, 1, 1, 65, 0}, {1, 1, 1, 1, 1, 1, 0, 65}};
  for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
    check_row(i, model_size(&wrong[i]) == 0);
}

Test(cluster, names_are_found_in_any_case) {
  struct cluster_settings settings = {.limits = {4, 4, 8, 300, 8, 16, 0, 0}, .level = LEVEL_WS2022};
  size_t size = model_size(&settings.limits);
  struct cluster *c = model_init(malloc(size), size, &settings);
  char name[32];
  for (uint32_t i = 0; i < 300; i++) {
    snprintf(name, sizeof name, "Resource %u", i);
    check_row(i, cluster_add(c, OBJECT_RESOURCE, name) == i);
  }
  cr_assert_eq(cluster_add(c, OBJECT_RESOURCE, "one too many"), CLUSTER_NONE);
  for (uint32_t i = 0; i < 300; i++) {
    snprintf(name, sizeof name, "rEsOuRcE %u", i);
    check_row(i, cluster_find(c, OBJECT_RESOURCE, name) == i);
  }
  cr_assert_eq(cluster_find(c, OBJECT_RESOURCE, "Resource 300"), CLUSTER_NONE);
  cr_assert_eq(cluster_find(c, OBJECT_RESOURCE, "\xFF"), CLUSTER_NONE,
               "any bytes may be asked for");
  free(c);
}

Test(cluster, a_guid_says_whose_it_is) {
  struct cluster_settings settings = {.limits = {4, 4, 8, 300, 300, 16, 0, 0},
                                      .level = LEVEL_WS2022};
  size_t size = model_size(&settings.limits);
  char name[32], guid[GUID_TEXT];
  for (settings.seed = 0; settings.seed < 3; settings.seed++) {
    struct cluster *c = model_init(malloc(size), size, &settings);
    for (uint32_t i = 0; i < 600; i++) {
      snprintf(name, sizeof name, "%u", i / 2);
      (void)cluster_add(c, i % 2 == 0 ? OBJECT_RESOURCE : OBJECT_VM, name);
    }
    for (uint32_t i = 0; i < 300; i++) {
      cluster_guid(c, OBJECT_VM, i, guid);
      check_row(i, cluster_of_guid(c, OBJECT_VM, guid) == i);
      check_row(i, cluster_of_guid(c, OBJECT_RESOURCE, guid) == CLUSTER_NONE);
      for (char *p = guid; *p != '\0'; p++)
        *p = (char)(*p >= 'a' ? *p - 'a' + 'A' : *p);
      check_row(i, cluster_of_guid(c, OBJECT_VM, guid) == i);
      guid[GUID_TEXT - 2] ^= 1;
      check_row(i, cluster_of_guid(c, OBJECT_VM, guid) == CLUSTER_NONE);
    }
    cluster_guid(c, OBJECT_VM, 7, guid);
    guid[8] = '\0';
    static const char *const others[] = {"", "-", "\xFF\xFE", "7",
                                         "------------------------------"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
      check_row(i, cluster_of_guid(c, OBJECT_VM, others[i]) == CLUSTER_NONE);
    cr_assert_eq(cluster_of_guid(c, OBJECT_VM, guid), CLUSTER_NONE, "the beginning is not enough");
    free(c);
  }
}

/* A role has the Id that it had in clusters without core groups. */
Test(cluster, core_groups_have_guids_of_their_own) {
  struct cluster_settings settings = {.limits = {4, 4, 8, 8, 8, 16, 0, 0}, .level = LEVEL_WS2022};
  size_t size = model_size(&settings.limits);
  struct cluster *without = model_init(malloc(size), size, &settings);
  struct cluster *with = model_init(malloc(size), size, &settings);
  static const char *const names[] = {"Available Storage", "Cluster Group", "A", "B", "C"};
  char guid[GUID_TEXT], other[GUID_TEXT];
  for (uint32_t i = 0; i < 5; i++) {
    (void)cluster_add(with, OBJECT_GROUP, names[i]);
    if (i >= 2)
      (void)cluster_add(without, OBJECT_GROUP, names[i]);
  }
  with->core_groups = 2;
  for (uint32_t i = 0; i < 5; i++) {
    cluster_guid(with, OBJECT_GROUP, i, guid);
    check_row(i, cluster_of_guid(with, OBJECT_GROUP, guid) == i);
    check_row(i, cluster_of_guid(without, OBJECT_GROUP, guid) == (i < 2 ? CLUSTER_NONE : i - 2));
    if (i >= 2)
      cluster_guid(without, OBJECT_GROUP, i - 2, other);
    check_row(i, i < 2 || strcmp(guid, other) == 0);
  }
  free(with);
  free(without);
}

Test(cluster, a_copy_is_the_cluster) {
  struct cluster *c = lab(), *copy = malloc(c->size);
  cluster_copy(copy, c);
  cr_assert_eq(digest_cluster(c), digest_cluster(copy));
  lab_migrate_to(c, MIGRATION_STOPPED);
  lab_migrate_to(copy, MIGRATION_STOPPED);
  cr_assert_eq(memcmp(c, copy, c->size), 0);
  free(c);
  free(copy);
}

/* Whatever was in the memory of a sparse block, and of its copy, decides nothing; every name and
 * every value is found however far the indexes have grown. */
Test(cluster, a_sparse_block_needs_no_clean_memory) {
  enum { RESOURCES = 300, VALUES = 100 };
  struct cluster_settings settings = {.limits = {4, 4, 8, RESOURCES, 8, VALUES, 0, 0},
                                      .level = LEVEL_WS2022};
  size_t size = model_size(&settings.limits);
  unsigned char *memory[3] = {malloc(size), malloc(size), malloc(size)};
  char name[32];
  for (int i = 0; i < 3; i++)
    memset(memory[i], 0xA5 + i, size);
  struct cluster *clean = model_init(memory[0], size, &settings);
  struct cluster *c = model_init_sparse(memory[1], size, &settings);
  struct cluster *copy = (struct cluster *)(void *)memory[2];
  for (uint32_t i = 0; i < RESOURCES; i++) {
    snprintf(name, sizeof name, "Resource %u", i);
    cr_assert_eq(cluster_add(c, OBJECT_RESOURCE, name), i);
    cr_assert_eq(cluster_add(clean, OBJECT_RESOURCE, name), i);
    struct property_holder holder = {CONTROL_OBJECT_RESOURCE, i};
    uint32_t slot = stored_property_keep(c, holder, true, "Size", 0, memory[0], 4);
    check_row(i, slot == (i < VALUES ? i : CLUSTER_NONE));
    (void)stored_property_keep(clean, holder, true, "Size", 0, memory[0], 4);
    for (uint32_t k = 0; k < i; k += 17) {
      snprintf(name, sizeof name, "RESOURCE %u", k);
      holder.index = k;
      check_row(i, cluster_find(c, OBJECT_RESOURCE, name) == k);
      check_row(i,
                stored_property_find(c, holder, true, "size") == (k < VALUES ? k : CLUSTER_NONE));
    }
  }
  cr_assert_eq(digest_cluster(c), digest_cluster(clean));
  cluster_copy(copy, c);
  cluster_derive(copy);
  cr_assert(cluster_equal(copy, c));
  cr_assert_eq(digest_cluster(copy), digest_cluster(c));
  cluster_resource(copy, RESOURCES - 1)->failures++;
  cr_assert(!cluster_equal(copy, c));
  cluster_copy(copy, c);
  cluster_rename(copy, OBJECT_RESOURCE, 7, "Another name");
  cr_assert(!cluster_equal(copy, c));
  for (int i = 0; i < 3; i++)
    free(memory[i]);
}

Test(cluster, derived_again_is_the_same) {
  for (int phase = 0; phase < MIGRATION_PHASE_COUNT; phase++) {
    struct cluster *c = lab(), *copy = malloc(c->size);
    lab_migrate_to(c, (enum vm_migration_phase)phase);
    cluster_copy(copy, c);
    for (uint32_t i = 0; i < 2; i++)
      cluster_host(copy, i)->memory_used = cluster_host(copy, i)->migrations =
          cluster_host(copy, i)->machines = cluster_node(copy, i)->groups = 99;
    cluster_group(copy, 0)->state = GROUP_FAILED;
    cluster_derive(copy);
    check_row(phase, memcmp(c, copy, c->size) == 0);
    free(c);
    free(copy);
  }
}

/* MIG-060 to MIG-062 and the pages the level table cites. QRM-001 */
Test(cluster, functional_levels) {
  static const struct {
    enum functional_level level;
    uint32_t rounds, slots, parallel, heartbeats;
  } rows[] = {{LEVEL_WS2008R2, 10, 1, 0, 5}, {LEVEL_WS2012R2, 5, 2, 0, 10},
              {LEVEL_WS2016, 5, 2, 0, 10},   {LEVEL_WS2019, 5, 2, 0, 20},
              {LEVEL_WS2022, 5, 2, 0, 20},   {LEVEL_WS2025, 5, 2, 1, 20}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    const struct functional_level_row *level = functional_level(rows[i].level);
    check_row(i, level->rounds == rows[i].rounds && level->host_slots == rows[i].slots &&
                     level->parallel == rows[i].parallel &&
                     level->heartbeats_missed == rows[i].heartbeats);
    check_row(i, level->moves_with_context == (rows[i].level != LEVEL_WS2008R2));
  }
}
