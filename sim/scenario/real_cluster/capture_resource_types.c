/* Captures registered resource types, and unmodelled Windows types that a resource uses. */
#include "sim/scenario/real_cluster/capture_state.h"

/* ClusApi.h: the types that Windows brings along, without those that are modelled. */
static bool is_of_windows(const char *name) {
  static const WCHAR *const types[] = {
      CLUS_RESTYPE_NAME_DNN,
      CLUS_RESTYPE_NAME_FILESHR,
      CLUS_RESTYPE_NAME_PRTSPLR,
      CLUS_RESTYPE_NAME_IPV6_NATIVE,
      CLUS_RESTYPE_NAME_IPV6_TUNNEL,
      CLUS_RESTYPE_NAME_VSSTASK,
      CLUS_RESTYPE_NAME_WINS,
      CLUS_RESTYPE_NAME_DHCP,
      CLUS_RESTYPE_NAME_MSMQ,
      CLUS_RESTYPE_NAME_NEW_MSMQ,
      CLUS_RESTYPE_NAME_MSMQ_TRIGGER,
      CLUS_RESTYPE_NAME_MSDTC,
      CLUS_RESTYPE_NAME_NFS,
      CLUS_RESTYPE_NAME_NETWORK_FILE_SYSTEM,
      CLUS_RESTYPE_NAME_NFS_MSNS,
      CLUS_RESTYPE_NAME_ISNS,
      CLUS_RESTYPE_NAME_FILESERVER,
      CLUS_RESTYPE_NAME_SODAFILESERVER,
      CLUS_RESTYPE_NAME_DFS,
      CLUS_RESTYPE_NAME_DFSR,
      CLUS_RESTYPE_NAME_ISCSITARGET,
      CLUS_RESTYPE_NAME_STORAGE_POOL,
      CLUS_RESTYPE_NAME_TASKSCHEDULER,
      CLUS_RESTYPE_NAME_VMREPLICA_BROKER,
      CLUS_RESTYPE_NAME_VMREPLICA_COORDINATOR,
      CLUS_RESTYPE_NAME_CAU,
      CLUS_RESTYPE_NAME_NV_PROVIDER_ADDRESS,
      CLUS_RESTYPE_NAME_NAT,
      CLUS_RESTYPE_NAME_STORAGE_POLICIES,
      CLUS_RESTYPE_NAME_STORQOS,
      CLUS_RESTYPE_NAME_HEALTH_SERVICE,
      CLUS_RESTYPE_NAME_VM_WMI,
      CLUS_RESTYPE_NAME_SDDC_MANAGEMENT,
      CLUS_RESTYPE_NAME_HCSVM,
      CLUS_RESTYPE_NAME_VIRTUAL_IPV4,
      CLUS_RESTYPE_NAME_VIRTUAL_IPV6,
      CLUS_RESTYPE_NAME_CLOUD_WITNESS,
      CLUS_RESTYPE_NAME_STORAGE_REPLICA,
      CLUS_RESTYPE_NAME_CROSS_CLUSTER,
      CLUS_RESTYPE_NAME_SCALEOUT_MASTER,
      CLUS_RESTYPE_NAME_SCALEOUT_WORKER,
      CLUS_RESTYPE_NAME_CONTAINER,
      CLUS_RESTYPE_NAME_KEY_VALUE_STORE,
  };
  char type[NAME_BYTES_MAX];
  for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
    scenario_narrow(types[i], type);
    if (object_name_equal(name, type))
      return true;
  }
  return false;
}

static bool twin_has(struct capture *capture, const char *name) {
  const struct object_name type = {CONTROL_OBJECT_RESOURCE_TYPE, name};
  struct text display = {0};
  uint32_t status = object_text(&capture->twin, capture->twin_cluster, &type, "Name", &display);
  text_free(&display);
  return status == WIN32_SUCCESS;
}

/* Only the names of vendors' types can identify somebody. */
const char *capture_type_name(struct capture *capture, const char *name) {
  bool kept = !capture->aliases.wanted || is_of_windows(name) || twin_has(capture, name);
  return kept ? name : TWIN_NAME(capture, RESOURCE_TYPE, name);
}

bool capture_has_resource_type(struct capture *capture, const char *name) {
  return twin_has(capture, capture_type_name(capture, name));
}

void capture_resource_type(struct capture *capture, const char *name) {
  const struct object_name type = {CONTROL_OBJECT_RESOURCE_TYPE, name};
  struct text dll = {0}, display = {0};
  const char *alias = capture_type_name(capture, name);
  bool hidden = capture->aliases.wanted;
  if (!twin_has(capture, alias) &&
      object_text(&capture->real, capture->cluster, &type, "DllName", &dll) == WIN32_SUCCESS &&
      object_text(&capture->real, capture->cluster, &type, "Name", &display) == WIN32_SUCCESS)
    capture_line(capture, "Add-ClusterResourceType -Name %s -Dll %s -DisplayName %s",
                 AS_NAME(alias), AS_NAME(hidden ? "unknown.dll" : text_get(&dll)),
                 AS_NAME(hidden ? alias : text_get(&display)));
  text_free(&dll);
  text_free(&display);
}

static bool put_type(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct capture *capture = context;
  (void)scenario;
  (void)cluster;
  if (!is_of_windows(name))
    capture_resource_type(capture, name);
  return !capture->failed;
}

void capture_resource_types(struct capture *capture) {
  capture_each(capture, CLUSTER_ENUM_RESTYPE, put_type);
}
