#include "sim/scenario/reading/core_objects.h"
#include "sim/scenario/reading/object_access.h"
#include <stdio.h>

/* --- groups --- */

const char *core_objects_english_name(enum group_type type) {
  assert(type == GROUP_TYPE_CORE_CLUSTER || type == GROUP_TYPE_AVAILABLE_STORAGE);
  return type == GROUP_TYPE_CORE_CLUSTER ? "Cluster Group" : "Available Storage";
}

/* Windows Server 2008 R2 has no GroupType, but its cluster always has a network name. */
static bool is_group_of_type(struct scenario *scenario, HCLUSTER cluster, const char *group,
                             enum group_type wanted) {
  char resource[NAME_BYTES_MAX];
  uint64_t type = 0;
  if (object_number(scenario, cluster, &(struct object_name){CONTROL_OBJECT_GROUP, group}, false,
                    "GroupType", &type) == WIN32_SUCCESS)
    return type == wanted;
  return reader_is_core_group(scenario, cluster, group) &&
         reader_resource_of_type(scenario, cluster, group, "Network Name", resource) ==
             (wanted == GROUP_TYPE_CORE_CLUSTER);
}

struct core_group_search {
  enum group_type type;
  char *name;
};

static bool take_core_group(struct scenario *scenario, HCLUSTER cluster, const char *name,
                            void *context) {
  const struct core_group_search *search = context;
  if (!is_group_of_type(scenario, cluster, name, search->type))
    return true;
  (void)snprintf(search->name, NAME_BYTES_MAX, "%s", name);
  return false;
}

const char *core_objects_group(struct scenario *scenario, HCLUSTER cluster, enum group_type type,
                               char name[NAME_BYTES_MAX]) {
  (void)snprintf(name, NAME_BYTES_MAX, "%s", core_objects_english_name(type));
  reader_each(scenario, cluster, CLUSTER_ENUM_GROUP, take_core_group,
              &(struct core_group_search){type, name});
  return name;
}

/* --- resources --- */

struct core_resource_search {
  const char *type;
  char *name;
};

static bool take_core_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                               void *context) {
  const struct core_resource_search *search = context;
  struct resource_reading reading;
  DWORD flags = 0;
  struct object_buffers buffers = {.out = (uint8_t *)&flags, .out_room = sizeof flags};
  if (reader_resource(scenario, cluster, name, &reading) != WIN32_SUCCESS ||
      !object_name_equal(reading.type, search->type) ||
      object_control(scenario, cluster, &(struct object_name){CONTROL_OBJECT_RESOURCE, name}, NULL,
                     CLUSCTL_RESOURCE_GET_FLAGS, &buffers) != WIN32_SUCCESS ||
      (flags & CLUS_FLAG_CORE) == 0)
    return true;
  (void)snprintf(search->name, NAME_BYTES_MAX, "%s", name);
  return false;
}

bool core_objects_resource(struct scenario *scenario, HCLUSTER cluster, const char *group,
                           const char *type, char name[NAME_BYTES_MAX]) {
  name[0] = '\0';
  (void)reader_group_resources(scenario, cluster, group, take_core_resource,
                               &(struct core_resource_search){type, name});
  return name[0] != '\0';
}
