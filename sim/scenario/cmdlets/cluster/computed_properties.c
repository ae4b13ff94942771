#include "sim/scenario/cmdlets/cluster/computed_properties.h"
#include "model/hardware/hardware.h"
#include "model/state/object_guid.h"
#include "sim/scenario/reading/cluster_reader.h"

struct question {
  struct scenario *scenario;
  HCLUSTER cluster;
  const struct object_name *object;
  struct text *value;
};

/* The first DWORD of the answer to a control code that every kind of object has. */
static uint32_t ask_object(const struct question *question, uint32_t control, uint32_t *number) {
  uint8_t bytes[2 * sizeof *number] = {0};
  struct object_buffers buffers = {.out = bytes, .out_room = sizeof bytes};
  uint32_t status = object_control(
      question->scenario, question->cluster, question->object, NULL,
      (uint32_t)question->object->object << CLUSCTL_OBJECT_SHIFT | control, &buffers);
  *number = 0;
  for (size_t i = 0; i < sizeof *number; i++)
    *number |= (uint32_t)bytes[i] << (8 * i);
  return status;
}

static uint32_t put(const struct question *question, uint32_t status, const char *text) {
  if (status == WIN32_SUCCESS)
    text_add(question->value, text);
  return status;
}

static uint32_t put_truth(const struct question *question, uint32_t status, bool truth) {
  return put(question, status, truth ? "True" : "False");
}

static uint32_t check_existence(const struct question *question) {
  uint32_t ignored = 0;
  return ask_object(question, CLCTL_GET_CHARACTERISTICS, &ignored);
}

static uint32_t characteristics(const struct question *question) {
  uint32_t number = 0, status = ask_object(question, CLCTL_GET_CHARACTERISTICS, &number);
  if (status == WIN32_SUCCESS)
    text_format(question->value, "%u", (unsigned)number);
  return status;
}

static uint32_t is_core(const struct question *question) {
  uint32_t flags = 0, status = ask_object(question, CLCTL_GET_FLAGS, &flags);
  return put_truth(question, status, (flags & CLUS_FLAG_CORE) != 0);
}

static uint32_t has_class(const struct question *question, uint32_t wanted) {
  uint32_t found = 0, status = ask_object(question, CLCTL_GET_CLASS_INFO, &found);
  return put_truth(question, status, found == wanted);
}

static uint32_t is_storage(const struct question *question) {
  return has_class(question, CLUS_RESCLASS_STORAGE);
}

static uint32_t is_network(const struct question *question) {
  return has_class(question, CLUS_RESCLASS_NETWORK);
}

static uint32_t is_in_maintenance(const struct question *question) {
  uint32_t found = 0, status = ask_object(question, CLCTL_GET_CLASS_INFO, &found);
  uint64_t mode = 0;
  if (status == WIN32_SUCCESS && found == CLUS_RESCLASS_STORAGE) /* a pool has no such property */
    (void)object_number(question->scenario, question->cluster, question->object, true,
                        "MaintenanceMode", &mode);
  return put_truth(question, status, mode != 0);
}

static uint32_t node_type(const struct question *question) {
  return put(question, check_existence(question), "Node");
}

static uint32_t type_name(const struct question *question) {
  char name[NAME_BYTES_MAX];
  reader_stored_name(question->scenario, question->cluster, CLUSTER_ENUM_RESTYPE,
                     question->object->name, name);
  return put(question, check_existence(question), name);
}

static uint32_t asked_cluster(const struct question *question) {
  char name[NAME_BYTES_MAX] = "";
  uint32_t status = check_existence(question);
  if (status == WIN32_SUCCESS)
    status = reader_cluster_name(question->scenario, question->cluster, name);
  return put(question, status, name);
}

/* ClusAPI has no function for these two. */
static uint32_t cluster_id(const struct question *question) {
  char id[GUID_TEXT];
  if (question->scenario->world == NULL)
    return WIN32_INVALID_PARAMETER;
  cluster_guid(world_cluster(question->scenario->world), OBJECT_CLUSTER, 0, id);
  return put(question, WIN32_SUCCESS, id);
}

static uint32_t domain(const struct question *question) {
  const struct world *world = question->scenario->world;
  return world == NULL ? (uint32_t)WIN32_INVALID_PARAMETER
                       : put(question, WIN32_SUCCESS,
                             hardware_text(world_cluster(world), HARDWARE_CLUSTER, HW_DOMAIN));
}

bool computed_property_read(struct scenario *scenario, HCLUSTER cluster,
                            const struct object_name *object, const char *property,
                            uint32_t *status, struct text *value) {
  static const struct {
    enum control_object object;
    const char *property;
    uint32_t (*read)(const struct question *question);
  } rows[] = {{CONTROL_OBJECT_CLUSTER, "Id", cluster_id},
              {CONTROL_OBJECT_CLUSTER, "Domain", domain},
              {CONTROL_OBJECT_NODE, "Cluster", asked_cluster},
              {CONTROL_OBJECT_NODE, "Type", node_type},
              {CONTROL_OBJECT_NETWORK, "Cluster", asked_cluster},
              {CONTROL_OBJECT_NETINTERFACE, "Cluster", asked_cluster},
              {CONTROL_OBJECT_GROUP, "Cluster", asked_cluster},
              {CONTROL_OBJECT_GROUP, "IsCoreGroup", is_core},
              {CONTROL_OBJECT_RESOURCE, "Cluster", asked_cluster},
              {CONTROL_OBJECT_RESOURCE, "Characteristics", characteristics},
              {CONTROL_OBJECT_RESOURCE, "IsCoreResource", is_core},
              {CONTROL_OBJECT_RESOURCE, "IsNetworkClassResource", is_network},
              {CONTROL_OBJECT_RESOURCE, "IsStorageClassResource", is_storage},
              {CONTROL_OBJECT_RESOURCE, "MaintenanceMode", is_in_maintenance},
              {CONTROL_OBJECT_RESOURCE_TYPE, "Cluster", asked_cluster},
              {CONTROL_OBJECT_RESOURCE_TYPE, "Characteristics", characteristics},
              {CONTROL_OBJECT_RESOURCE_TYPE, "Id", type_name},
              {CONTROL_OBJECT_RESOURCE_TYPE, "Name", type_name}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].object == object->object && object_name_is(property, rows[i].property)) {
      *status = rows[i].read(&(struct question){scenario, cluster, object, value});
      return true;
    }
  return false;
}

const char *computed_property_source(enum control_object object, const char *property) {
  static const struct {
    enum control_object object;
    const char *property, *source;
  } rows[] = {{CONTROL_OBJECT_CLUSTER, "AdministrativeAccessPoint", "AdminAccessPoint"},
              {CONTROL_OBJECT_NODE, "DrainTarget", "NodeDrainTarget"},
              {CONTROL_OBJECT_RESOURCE_TYPE, "DisplayName", "Name"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].object == object && object_name_is(property, rows[i].property))
      return rows[i].source;
  return property;
}
