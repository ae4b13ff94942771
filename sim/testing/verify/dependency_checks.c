/* Dependencies among the resources of the scratch role. */
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/testing/verify/scratch_role.h"
#include <string.h>

static uint32_t add(struct kit *kit, int resource, int provider) {
  return kit->api->AddClusterResourceDependency(kit->resources[resource].handle,
                                                kit->resources[provider].handle);
}

static uint32_t take_away(struct kit *kit, int resource, int provider) {
  return kit->api->RemoveClusterResourceDependency(kit->resources[resource].handle,
                                                   kit->resources[provider].handle);
}

static bool given(struct kit *kit, int resource, int provider) {
  return kit_prepared(kit, "AddClusterResourceDependency", add(kit, resource, provider));
}

/* The brackets and blanks of an expression are not compared. */
static bool expect_provider(struct kit *kit, int resource, int provider, bool wanted) {
  static char expression[DEPENDENCY_TEXT_MAX];
  const char *name = kit->resources[provider].name;
  return kit_expect_status(kit, "GetClusterResourceDependencyExpression",
                           reader_dependency(kit->scenario, kit->cluster,
                                             kit->resources[resource].name, expression),
                           WIN32_SUCCESS) &&
         kit_expect(kit, (strstr(expression, name) != NULL) == wanted,
                    "the expression '%.200s' %s %s", expression, wanted ? "lacks" : "still has",
                    name);
}

static bool stop(struct kit *kit, int resource) {
  const struct kit_object *object = &kit->resources[resource];
  if (!kit_prepared(kit, "OfflineClusterResource",
                    kit->api->OfflineClusterResource(object->handle)))
    return false;
  (void)kit_await_state(kit, object, ClusterResourceOffline, SCRATCH_WITHIN);
  cluster_rest_of_group(kit->scenario, kit->cluster, SCRATCH_ROLE);
  return kit_expect_state(kit, object, ClusterResourceOffline);
}

void check_dependency_added(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit_expect_status(kit, "AddClusterResourceDependency", add(kit, KIT_B, KIT_A),
                        WIN32_SUCCESS) &&
      expect_provider(kit, KIT_B, KIT_A, true) &&
      kit_expect_status(kit, "RemoveClusterResourceDependency", take_away(kit, KIT_B, KIT_A),
                        WIN32_SUCCESS))
    (void)expect_provider(kit, KIT_B, KIT_A, false);
}

void check_dependency_twice(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_B, KIT_A))
    (void)kit_expect_status(kit, "the second AddClusterResourceDependency", add(kit, KIT_B, KIT_A),
                            WIN32_DEPENDENCY_ALREADY_EXISTS);
}

void check_dependency_missing(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_status(kit, "RemoveClusterResourceDependency", take_away(kit, KIT_B, KIT_A),
                          WIN32_DEPENDENCY_NOT_FOUND);
}

void check_dependency_circle(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_B, KIT_A) && given(kit, KIT_C, KIT_B))
    (void)kit_expect_status(kit, "AddClusterResourceDependency", add(kit, KIT_A, KIT_C),
                            WIN32_CIRCULAR_DEPENDENCY);
}

void check_delete_provider(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_B, KIT_A))
    (void)kit_expect_status(kit, "DeleteClusterResource",
                            kit->api->DeleteClusterResource(kit->resources[KIT_A].handle),
                            WIN32_DEPENDENT_RESOURCE_EXISTS);
}

void check_expression_replaces(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_C, KIT_A) &&
      kit_expect_status(kit, "SetClusterResourceDependencyExpression",
                        scratch_depend(kit, KIT_C, "[B]"), WIN32_SUCCESS) &&
      expect_provider(kit, KIT_C, KIT_B, true))
    (void)expect_provider(kit, KIT_C, KIT_A, false);
}

void check_providers_come_online(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_B, KIT_A) && scratch_start(kit, KIT_B) &&
      kit_expect_state(kit, &kit->resources[KIT_A], ClusterResourceOnline))
    (void)kit_expect_state(kit, &kit->resources[KIT_C], ClusterResourceOffline);
}

void check_dependents_go_offline(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (given(kit, KIT_B, KIT_A) && scratch_start(kit, KIT_A) && scratch_start(kit, KIT_B) &&
      stop(kit, KIT_A))
    (void)kit_expect_state(kit, &kit->resources[KIT_B], ClusterResourceOffline);
}

void check_or_dependency(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit_prepared(kit, "setting a dependency", scratch_depend(kit, KIT_C, "[A] or [B]")) &&
      scratch_start(kit, KIT_A) && scratch_start(kit, KIT_B) && scratch_start(kit, KIT_C) &&
      stop(kit, KIT_A))
    (void)kit_expect_state(kit, &kit->resources[KIT_C], ClusterResourceOnline);
}
