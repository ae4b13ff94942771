#include "sim/scenario/reading/migration_failure.h"
#include "model/groups/group.h"
#include "model/reports/event_log.h"

const char *migration_failure_text(const struct scenario *scenario, const char *role,
                                   char text[MIGRATION_FAILURE_SIZE]) {
  if (scenario->world == NULL)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t group = cluster_find(cluster, OBJECT_GROUP, role);
  uint32_t vm = group == CLUSTER_NONE ? CLUSTER_NONE : group_machine(cluster, group);
  if (vm == CLUSTER_NONE || cluster_vm(cluster, vm)->migration.phase != MIGRATION_FAILURE)
    return "";
  struct logged entry = event_log_migration_failure(cluster, vm);
  (void)event_log_text(cluster, &entry, text, MIGRATION_FAILURE_SIZE);
  return text;
}
