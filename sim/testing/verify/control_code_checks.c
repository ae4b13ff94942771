/* Control codes that only read. */
#include "sim/testing/verify/kit.h"
#include <string.h>

void check_name(struct kit *kit, uint32_t kind) {
  const struct kit_object *object = kit_sample(kit, (enum control_object)kind);
  char name[NAME_BYTES_MAX];
  if (object != NULL &&
      kit_read_text(kit, object, control_code_of(object->kind, CONTROL_GET_NAME), name))
    (void)kit_expect_name(kit, "the name", name, object->name);
}

static void expect_id(struct kit *kit, const struct kit_object *object, const WCHAR *wide) {
  char id[NAME_BYTES_MAX], wanted[NAME_BYTES_MAX];
  scenario_narrow(wide, wanted);
  if (kit_read_text(kit, object, control_code_of(object->kind, CONTROL_GET_ID), id))
    (void)kit_expect_name(kit, "the ID", id, wanted);
}

void check_node_id(struct kit *kit, uint32_t unused) {
  WCHAR id[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  (void)unused;
  if (kit_expect_status(kit, "GetClusterNodeId",
                        kit->api->GetClusterNodeId(kit->nodes[0].handle, id, &units),
                        WIN32_SUCCESS))
    expect_id(kit, &kit->nodes[0], id);
}

void check_network_id(struct kit *kit, uint32_t unused) {
  const struct kit_object *network = kit_sample(kit, CONTROL_OBJECT_NETWORK);
  WCHAR id[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  (void)unused;
  if (network != NULL &&
      kit_expect_status(kit, "GetClusterNetworkId",
                        kit->api->GetClusterNetworkId(network->handle, id, &units), WIN32_SUCCESS))
    expect_id(kit, network, id);
}

void check_guid(struct kit *kit, uint32_t kind) {
  static const char form[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  const struct kit_object *object = kit_sample(kit, (enum control_object)kind);
  char id[NAME_BYTES_MAX];
  if (object == NULL ||
      !kit_read_text(kit, object, control_code_of(object->kind, CONTROL_GET_ID), id))
    return;
  bool is_guid = strlen(id) == strlen(form);
  for (size_t i = 0; is_guid && form[i] != '\0'; i++)
    is_guid = strchr(form[i] == '-' ? "-" : "0123456789abcdefABCDEF", id[i]) != NULL;
  (void)kit_expect(kit, is_guid, "the ID is '%s'", id);
}

void check_resource_type(struct kit *kit, uint32_t unused) {
  const struct kit_object *resource = kit_sample(kit, CONTROL_OBJECT_RESOURCE);
  char type[NAME_BYTES_MAX];
  (void)unused;
  if (resource == NULL || !kit_read_text(kit, resource, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE, type))
    return;
  struct string_list types = kit_list(kit, CLUSTER_ENUM_RESTYPE);
  (void)kit_expect(kit, kit_list_has(&types, type), "the cluster does not list the type '%s'",
                   type);
  string_list_free(&types);
}

static bool expect_size(struct kit *kit, const struct kit_object *object, uint32_t code,
                        size_t size) {
  return object != NULL &&
         kit_expect_status(kit, "the control code", kit_read(kit, object, code), WIN32_SUCCESS) &&
         kit_expect_number(kit, "the size of the output", kit->answer_size, size);
}

void check_core_flag(struct kit *kit, uint32_t unused) {
  WCHAR wide[SCENARIO_NAME_UNITS] = {0}, path[MAX_PATH];
  DWORD units = SCENARIO_NAME_UNITS, path_units = MAX_PATH, type = 0;
  char name[NAME_BYTES_MAX];
  struct kit_object witness;
  (void)unused;
  if (!kit_prepared(
          kit, "GetClusterQuorumResource",
          kit->api->GetClusterQuorumResource(kit->cluster, wide, &units, path, &path_units, &type)))
    return;
  scenario_narrow(wide, name);
  if (name[0] == '\0') {
    (void)kit_skip(kit, "the cluster has no witness");
    return;
  }
  if (kit_prepared(kit, "opening the witness",
                   kit_open(kit, CONTROL_OBJECT_RESOURCE, name, GENERIC_READ, &witness)) &&
      expect_size(kit, &witness, CLUSCTL_RESOURCE_GET_FLAGS, sizeof(DWORD)))
    (void)kit_expect(kit, (kit->answer[0] & CLUS_FLAG_CORE) != 0, "'%s' lacks the flag", name);
  kit_close(kit, &witness);
}

void check_characteristics(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)expect_size(kit, kit_sample(kit, CONTROL_OBJECT_RESOURCE),
                    CLUSCTL_RESOURCE_GET_CHARACTERISTICS, sizeof(DWORD));
}

void check_class_info(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)expect_size(kit, kit_sample(kit, CONTROL_OBJECT_RESOURCE), CLUSCTL_RESOURCE_GET_CLASS_INFO,
                    sizeof(CLUS_RESOURCE_CLASS_INFO));
}

void check_group_unknown(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)expect_size(kit, kit_sample(kit, CONTROL_OBJECT_GROUP), CLUSCTL_GROUP_UNKNOWN, 0);
}

void check_fqdn(struct kit *kit, uint32_t unused) {
  char name[NAME_BYTES_MAX];
  (void)unused;
  if (!kit_read_text(kit, &kit->samples[CONTROL_OBJECT_CLUSTER], CLUSCTL_CLUSTER_GET_FQDN, name))
    return;
  name[strcspn(name, ".")] = '\0';
  (void)kit_expect_name(kit, "the first label", name, kit->result->cluster);
}

void check_interface(struct kit *kit, uint32_t unused) {
  const struct kit_object *adapter = kit_sample(kit, CONTROL_OBJECT_NETINTERFACE);
  char node[NAME_BYTES_MAX], network[NAME_BYTES_MAX], found[NAME_BYTES_MAX];
  WCHAR wide_node[SCENARIO_NAME_UNITS] = {0}, wide_network[SCENARIO_NAME_UNITS] = {0},
        wide[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  (void)unused;
  if (adapter == NULL || !kit_read_text(kit, adapter, CLUSCTL_NETINTERFACE_GET_NODE, node) ||
      !kit_read_text(kit, adapter, CLUSCTL_NETINTERFACE_GET_NETWORK, network))
    return;
  (void)scenario_wide(node, wide_node);
  (void)scenario_wide(network, wide_network);
  if (!kit_expect_status(
          kit, "GetClusterNetInterface",
          kit->api->GetClusterNetInterface(kit->cluster, wide_node, wide_network, wide, &units),
          WIN32_SUCCESS))
    return;
  scenario_narrow(wide, found);
  (void)kit_expect_name(kit, "the interface", found, adapter->name);
}

void check_host_node(struct kit *kit, uint32_t unused) {
  const struct kit_object *group = kit_sample(kit, CONTROL_OBJECT_GROUP);
  const struct object_buffers buffers = {.out = kit->answer, .out_room = sizeof kit->answer};
  (void)unused;
  for (size_t i = 0; group != NULL && i < kit->node_count; i++)
    (void)kit_expect_status(
        kit, kit->nodes[i].name,
        kit_control(kit, group, kit->nodes[i].handle, CLUSCTL_GROUP_GET_NAME, &buffers),
        WIN32_SUCCESS);
}

void check_other_object(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_status(kit, "ClusterNodeControl",
                          kit_read(kit, &kit->nodes[0], CLUSCTL_GROUP_GET_NAME),
                          WIN32_INVALID_FUNCTION);
}
