/* Gives the twin's core groups and core resources the names that they have on the real cluster. */
#include "sim/scenario/reading/core_objects.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include <string.h>

void capture_keep_name(struct capture *capture, enum control_object kind, const char *real,
                       const char *twin) {
  if (capture->aliases.wanted)
    capture_alias_set(&capture->aliases, kind, real, twin);
  else if (strcmp(real, twin) != 0)
    capture_line(capture, "(Get-Cluster%s %s).Name = %s",
                 kind == CONTROL_OBJECT_GROUP ? "Group" : "Resource", AS_PATTERN(twin),
                 AS_STRING(real));
}

static bool has_resource(struct capture *capture, const char *name) {
  struct handles handles = handles_to_read(&capture->real, capture->cluster);
  (void)handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  return handles_close(&handles) != WIN32_RESOURCE_NOT_FOUND;
}

static bool find_cluster_name(struct capture *capture, char name[NAME_BYTES_MAX]) {
  const char *group = capture->core_group;
  if (group[0] == '\0')
    return false;
  return core_objects_resource(&capture->real, capture->cluster, group, "Network Name", name) ||
         core_objects_resource(&capture->real, capture->cluster, group, "Distributed Network Name",
                               name);
}

/* A simulated cluster of an early release has no core objects, but may have this resource. */
bool capture_has_access_point(struct capture *capture) {
  char name[NAME_BYTES_MAX];
  return find_cluster_name(capture, name) || has_resource(capture, "Cluster Name");
}

/* Only for the cluster's name is it certain that Windows sets the core flag. */
static bool find_core_resource(struct capture *capture, const char *type,
                               char name[NAME_BYTES_MAX]) {
  if (strcmp(type, "Network Name") == 0)
    return find_cluster_name(capture, name);
  return reader_resource_of_type(&capture->real, capture->cluster, capture->core_group, type, name);
}

static bool name_core_resource(struct scenario *twin, HCLUSTER cluster, const char *name,
                               void *context) {
  struct capture *capture = context;
  struct resource_reading reading;
  char real[NAME_BYTES_MAX];
  if (!has_resource(capture, name) &&
      reader_resource(twin, cluster, name, &reading) == WIN32_SUCCESS &&
      find_core_resource(capture, reading.type, real))
    capture_keep_name(capture, CONTROL_OBJECT_RESOURCE, real, name);
  return true;
}

void capture_core_names(struct capture *capture) {
  const char *core = core_objects_english_name(GROUP_TYPE_CORE_CLUSTER);
  char storage[NAME_BYTES_MAX];
  if (capture->core_group[0] == '\0')
    return;
  (void)reader_group_resources(&capture->twin, capture->twin_cluster, core, name_core_resource,
                               capture);
  capture_keep_name(capture, CONTROL_OBJECT_GROUP, capture->core_group, core);
  capture_keep_name(
      capture, CONTROL_OBJECT_GROUP,
      core_objects_group(&capture->real, capture->cluster, GROUP_TYPE_AVAILABLE_STORAGE, storage),
      core_objects_english_name(GROUP_TYPE_AVAILABLE_STORAGE));
}
