#include "sim/scenario/real_cluster/needed_witness.h"
#include "sim/scenario/reading/cluster_reader.h"

struct vote_count {
  uint64_t all, present;
};

/* Before Windows Server 2012 every node has a vote. One that cannot be read counts as absent. */
static bool count_votes(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct vote_count *count = context;
  int64_t state = ClusterNodeStateUnknown;
  uint64_t votes = 1;
  (void)reader_node_state(scenario, cluster, name, &state);
  (void)object_number(scenario, cluster, &(struct object_name){CONTROL_OBJECT_NODE, name}, false,
                      "DynamicWeight", &votes);
  count->all += votes;
  if (scenario->unread.used == 0 && (state == ClusterNodeUp || state == ClusterNodePaused))
    count->present += votes;
  text_clear(&scenario->unread);
  return true;
}

static uint32_t refusal_by_votes(struct scenario *scenario, HCLUSTER cluster) {
  struct vote_count count = {.all = 1};
  (void)object_number(scenario, cluster, &(struct object_name){CONTROL_OBJECT_CLUSTER, NULL}, false,
                      "WitnessDynamicWeight", &count.all);
  text_clear(&scenario->unread);
  reader_each(scenario, cluster, CLUSTER_ENUM_NODE, count_votes, &count);
  if (scenario->unread.used > 0)
    return WIN32_RPC_S_CALL_FAILED;
  return 2 * count.present > count.all ? WIN32_SUCCESS : WIN32_CLUSTER_NO_QUORUM;
}

uint32_t needed_witness_refusal(struct scenario *scenario, enum control_object kind,
                                const char *name) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS] = {0}, path[MAX_PATH];
  DWORD units = SCENARIO_NAME_UNITS, path_units = MAX_PATH, type = 0;
  char witness[NAME_BYTES_MAX];
  struct resource_reading reading = {.group = ""};
  uint32_t status = WIN32_SUCCESS;
  HCLUSTER cluster = reader_open(scenario, &status);
  if (cluster == NULL)
    return status;
  status = api->GetClusterQuorumResource(cluster, wide, &units, path, &path_units, &type);
  scenario_narrow(wide, witness);
  if (status == WIN32_SUCCESS && witness[0] != '\0')
    status = reader_resource(scenario, cluster, witness, &reading);
  if (status == WIN32_SUCCESS &&
      object_name_is(name, kind == CONTROL_OBJECT_GROUP ? reading.group : witness))
    status = type == CLUS_LEGACY_QUORUM ? (uint32_t)WIN32_CLUSTER_NO_QUORUM
                                        : refusal_by_votes(scenario, cluster);
  (void)api->CloseCluster(cluster);
  return status;
}
