/* Deleting resources and groups: what is refused, what becomes of the rest. */
#include "model/groups/deletion.h"
#include "model/machines/vm_migration.h"
#include "model/properties/property_list.h"
#include "model/properties/stored_property.h"
#include "model/resources/dependency.h"
#include "model/state/digest.h"
#include "model/state/object_guid.h"
#include "tests/support/full_lab.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

/* R3 needs (R1 or R2) and R0; R1 and R2 are independent here. */
static struct cluster *four(void) {
  struct world_shape shape = {.nodes = 2, .resources = 4};
  return explore_world(&shape, 0, NULL);
}

/* DEP-010: what others depend on stays. */
Test(deletion, dependents_keep_their_providers) {
  struct cluster *c = four();
  for (uint32_t i = 0; i < 3; i++)
    check_row(i, lab_do(c, EVENT_DELETE_RESOURCE, i, 0, 0) == 5001);
  cr_assert_eq(lab_do(c, EVENT_DELETE_GROUP, 0, 0, 0), 145);
  cr_assert_eq(lab_do(c, EVENT_DELETE_RESOURCE, 3, 0, 0), 0);
  for (uint32_t i = 0; i < 3; i++)
    check_row(i, lab_do(c, EVENT_DELETE_RESOURCE, i, 0, 0) == 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_GROUP, 0, 0, 0), 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_GROUP, 0, 0, 0), 5012);
  cr_assert_eq(lab_do(c, EVENT_ONLINE_RESOURCE, 0, 0, 0), 5006);
  cr_assert_eq(cluster_node(c, 0)->groups, 0);
  free(c);
}

/* Places behind the one that is gone move up, and expressions go on to mean the same resources. */
Test(deletion, expressions_keep_their_meaning) {
  struct cluster *c = four();
  char text[256];
  lab_do(c, EVENT_REMOVE_DEPENDENCY, 3, 1, 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_RESOURCE, 1, 0, 0), 0);
  cr_assert(dependency_text(c, 3, text, sizeof text));
  cr_assert_str_eq(text, "[R2] and [R0]");
  cr_assert_eq(dependency_place(c, 3), 2);
  cr_assert_eq(lab_do(c, EVENT_ADD_DEPENDENCY, 3, 1, 0), 5006, "one that is gone");
  cr_assert_eq(lab_do(c, EVENT_REMOVE_DEPENDENCY, 3, 1, 0), 5006);
  cr_assert_eq(cluster_find(c, OBJECT_RESOURCE, "R1"), CLUSTER_NONE);
  cr_assert_str_eq(cluster_name(c, OBJECT_RESOURCE, 1), "R1");
  free(c);
}

/* sdk-api deleteclusterresource: only what is offline or failed. */
Test(deletion, states) {
  static const struct {
    enum functional_level level;
    uint32_t status;
  } rows[] = {{LEVEL_WS2008R2, 5019}, {LEVEL_WS2012, 5023}, {LEVEL_WS2022, 5023}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct world_shape shape = {.nodes = 2, .resources = 1};
    struct cluster *c = explore_world(&shape, 0, NULL);
    c->level = rows[i].level;
    lab_do(c, EVENT_ONLINE_GROUP, 0, 0, 0);
    check_row(i, lab_do(c, EVENT_DELETE_RESOURCE, 0, 0, 0) == rows[i].status);
    lab_do(c, EVENT_RESOURCE_STARTED, 0, 0, 0);
    check_row(i, lab_do(c, EVENT_DELETE_RESOURCE, 0, 0, 0) == rows[i].status);
    lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
    check_row(i, cluster_resource(c, 0)->state == RESOURCE_FAILED);
    check_row(i, lab_do(c, EVENT_DELETE_RESOURCE, 0, 0, 0) == 0);
    check_row(i, cluster_group(c, 0)->state == GROUP_OFFLINE);
    free(c);
  }
}

/* While its machine migrates the resource is offline for a moment: it stays. */
Test(deletion, a_machine_that_moves) {
  for (enum vm_migration_phase phase = MIGRATION_SETUP; phase < MIGRATION_OWNED; phase++) {
    struct cluster *c = lab();
    lab_migrate_to(c, phase);
    check_row(phase, lab_do(c, EVENT_DELETE_RESOURCE, cluster_vm(c, 0)->resource, 0, 0) ==
                         (vm_migration_active(phase) ? 5944 : 5023));
    free(c);
  }
}

/* The machine stays where it is, and is nobody's role. */
Test(deletion, a_machine_is_let_go) {
  struct cluster *c = lab();
  uint32_t resource = cluster_vm(c, 0)->resource, configuration = cluster_vm(c, 0)->configuration;
  lab_do(c, EVENT_OFFLINE_GROUP, 0, 0, 0);
  lab_do(c, EVENT_GUEST_SAVED, 0, 0, 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_RESOURCE, resource, 0, 0), 0);
  cr_assert_eq(cluster_vm(c, 0)->group, 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_RESOURCE, configuration, 0, 0), 0);
  cr_assert_eq(cluster_vm(c, 0)->group, CLUSTER_NONE);
  cr_assert_eq(lab_do(c, EVENT_DELETE_GROUP, 0, 0, 0), 0);
  cr_assert_eq(lab_do(c, EVENT_GUEST_START, 0, 0, 0), 0);
  cr_assert_eq(cluster_vm(c, 0)->host, LAB_SOURCE);
  free(c);
}

/* Creates an object at a place that had one. */
static uint32_t again(struct cluster *c, enum event_kind kind, uint32_t place, const char *name) {
  struct effects effects;
  struct event event = {.kind = kind, .argument = 1, .value = (uint64_t)place + 1, .name = name};
  if (kind == EVENT_CREATE_RESOURCE)
    event.argument = TYPE_GENERIC_SERVICE;
  cr_assert_eq(model_step(c, &event, &effects), effects.status == 0);
  return effects.status;
}

/* What is made at the place of a deleted object is new, and is counted. */
Test(deletion, places_are_used_again) {
  static const struct {
    enum event_kind create, delete;
    enum object_kind kind;
    uint32_t place;
  } rows[] = {{EVENT_CREATE_GROUP, EVENT_DELETE_GROUP, OBJECT_GROUP, 0},
              {EVENT_CREATE_RESOURCE, EVENT_DELETE_RESOURCE, OBJECT_RESOURCE, TYPE_GENERIC_SERVICE},
              {EVENT_CREATE_GROUP_SET, EVENT_DELETE_GROUP_SET, OBJECT_GROUP_SET, 0},
              {EVENT_CREATE_AFFINITY_RULE, EVENT_DELETE_AFFINITY_RULE, OBJECT_AFFINITY_RULE, 0},
              {EVENT_CREATE_FAULT_DOMAIN, EVENT_DELETE_FAULT_DOMAIN, OBJECT_FAULT_DOMAIN, 0}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct cluster *c = full_lab(LEVEL_WS2022);
    char name[NAME_BYTES_MAX], guid[GUID_TEXT];
    uint32_t place = rows[i].place;
    for (uint32_t k = MACHINE_TYPES; k < TYPE_COUNT && rows[i].kind == OBJECT_GROUP; k++)
      lab_do(c, EVENT_DELETE_RESOURCE, k, 0, 0);
    snprintf(name, sizeof name, "%s", cluster_name(c, rows[i].kind, place));
    check_row(i, again(c, rows[i].create, place, "new") == 8);
    check_row(i, again(c, rows[i].create, c->count[rows[i].kind], "new") == 8);
    uint64_t digests[4] = {digest_cluster(c)};
    for (uint32_t uses = 1; uses < 4; uses++) {
      cluster_guid(c, rows[i].kind, place, guid);
      check_row(i, cluster_of_guid(c, rows[i].kind, guid) == place);
      check_row(i, lab_do(c, rows[i].delete, place, 0, 0) == 0);
      check_row(i, again(c, rows[i].create, place, name) == 0);
      check_row(i, cluster_of_guid(c, rows[i].kind, guid) == CLUSTER_NONE);
      check_row(i, cluster_uses(c, rows[i].kind, place) == uses);
      check_row(i, cluster_find(c, rows[i].kind, name) == place && c->deleted[rows[i].kind] == 0);
      digests[uses] = digest_cluster(c);
      check_row(i, digests[uses] != digests[uses - 1]);
    }
    free(c);
  }
}

/* Members stand in the order of their numbers, as a database has them. */
Test(deletion, a_member_that_comes_before_others) {
  struct cluster *c = four();
  char text[256];
  lab_do(c, EVENT_REMOVE_DEPENDENCY, 3, 1, 0);
  cr_assert_eq(lab_do(c, EVENT_DELETE_RESOURCE, 1, 0, 0), 0);
  cr_assert_eq(again(c, EVENT_CREATE_RESOURCE, 1, "new"), 0);
  cr_assert(dependency_text(c, 3, text, sizeof text));
  cr_assert_str_eq(text, "[R2] and [R0]");
  for (uint32_t i = 0; i < 4; i++)
    check_row(i, dependency_place(c, i) == i);
  cr_assert_eq(lab_do(c, EVENT_ADD_DEPENDENCY, 3, 1, 0), 0);
  cr_assert(dependency_text(c, 3, text, sizeof text));
  cr_assert_str_eq(text, "[R2] and [R0] and [new]");
  free(c);
}

/* What the cluster still has of a deleted object would be the new one's. */
Test(deletion, what_is_left_keeps_a_place) {
  struct cluster *c = full_lab(LEVEL_WS2022);
  const uint8_t value[4] = {0};
  uint32_t resource = TYPE_GENERIC_SERVICE;
  lab_do(c, EVENT_DELETE_RESOURCE, resource, 0, 0);
  uint32_t slot =
      stored_property_keep(c, (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, true,
                           "Left", PROPERTY_SYNTAX_DWORD, value, sizeof value);
  cr_assert_eq(again(c, EVENT_CREATE_RESOURCE, resource, "new"), 8);
  stored_property_forget(c, slot);
  cr_assert_eq(again(c, EVENT_CREATE_RESOURCE, resource, "new"), 0);
  cr_assert_eq(lab_do(c, EVENT_JOIN_AFFINITY_RULE, 0, 0, 0), 0);
  lab_do(c, EVENT_DELETE_AFFINITY_RULE, 0, 0, 0);
  cr_assert_eq(again(c, EVENT_CREATE_AFFINITY_RULE, 0, "new"), 8);
  cr_assert_eq(lab_do(c, EVENT_DESTROY_GROUP, 0, 0, 0), 0);
  cr_assert_eq(again(c, EVENT_CREATE_AFFINITY_RULE, 0, "new"), 0);
  free(c);
}
