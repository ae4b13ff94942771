#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/scenario/cmdlets/cmdlet_waiting.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/scenario_wait.h"

#define REST_WITHIN   UINT64_C(600000000)
#define BEGINS_WITHIN UINT64_C(3000000)

/* MigrationState 1 to 3. A migration that a control code began leaves the group Online. */
static bool is_migrating(const struct cmdlet_waiting *waiting) {
  char vm[NAME_BYTES_MAX];
  uint64_t state = 0;
  return reader_vm_resource(waiting->scenario, waiting->cluster, waiting->name, vm) &&
         object_number(waiting->scenario, waiting->cluster,
                       &(struct object_name){CONTROL_OBJECT_RESOURCE, vm}, true, "MigrationState",
                       &state) == WIN32_SUCCESS &&
         state >= 1 && state <= 3;
}

static bool group_rests(const struct world *world, void *waiting) {
  return cmdlet_group_settled(world, waiting) && !is_migrating(waiting);
}

void cluster_rest_of_group(struct scenario *scenario, HCLUSTER cluster, const char *group) {
  struct cmdlet_waiting waiting = {.scenario = scenario, .cluster = cluster, .name = group};
  if (!group_rests(NULL, &waiting))
    (void)scenario_wait_elsewhere(scenario, REST_WITHIN, SCENARIO_LOOK_MS, group_rests, &waiting);
}

struct move_waiting {
  struct cmdlet_waiting group;
  const char *node;
};

static bool move_shows(const struct world *world, void *context) {
  struct move_waiting *waiting = context;
  struct role role;
  return !group_rests(world, &waiting->group) ||
         reader_group(waiting->group.scenario, waiting->group.cluster, waiting->group.name,
                      &role) != WIN32_SUCCESS ||
         object_name_equal(role.owner, waiting->node);
}

void cluster_rest_after_move(struct scenario *scenario, HCLUSTER cluster, const char *group,
                             const char *node) {
  struct move_waiting waiting = {{.scenario = scenario, .cluster = cluster, .name = group}, node};
  (void)scenario_wait_elsewhere(scenario, BEGINS_WITHIN, SCENARIO_LOOK_MS, move_shows, &waiting);
  cluster_rest_of_group(scenario, cluster, group);
}

static bool drain_has_ended(const struct world *world, void *context) {
  const struct cmdlet_waiting *waiting = context;
  uint64_t status = 0;
  (void)world;
  return object_number(waiting->scenario, waiting->cluster,
                       &(struct object_name){CONTROL_OBJECT_NODE, waiting->name}, false,
                       "NodeDrainStatus", &status) != WIN32_SUCCESS ||
         status != NodeDrainStatusInProgress;
}

static bool await_group(struct scenario *scenario, HCLUSTER cluster, const char *group,
                        void *context) {
  (void)context;
  cluster_rest_of_group(scenario, cluster, group);
  return true;
}

void cluster_rest_of_journal(struct scenario *scenario, HCLUSTER cluster,
                             const struct change_journal *journal, bool of_all_groups) {
  for (size_t i = 0; i < journal->count; i++) {
    /* A copy, because the journal grows if a role is preempted during the wait. */
    const struct journal_entry entry = journal->entries[i];
    struct cmdlet_waiting node = {.scenario = scenario, .cluster = cluster, .name = entry.name};
    if (entry.kind == CONTROL_OBJECT_NODE && !entry.deleted)
      (void)scenario_wait_elsewhere(scenario, REST_WITHIN, SCENARIO_LOOK_MS, drain_has_ended,
                                    &node);
    if (entry.kind == CONTROL_OBJECT_GROUP && !entry.deleted)
      cluster_rest_of_group(scenario, cluster, entry.name);
  }
  if (of_all_groups)
    reader_each(scenario, cluster, CLUSTER_ENUM_GROUP, await_group, NULL);
}
