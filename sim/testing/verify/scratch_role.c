#include "sim/testing/verify/scratch_role.h"
#include "sim/scenario/real_cluster/change_undoing.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include <stdio.h>
#include <string.h>

static const char *const resource_names[KIT_RESOURCES] = {SCRATCH_ROLE "-A", SCRATCH_ROLE "-B",
                                                          SCRATCH_ROLE "-C"};

/* A program that every Windows Server has, that runs until it is stopped and touches nothing. */
#define RESOURCE_TYPE "Generic Application"
#define COMMAND_LINE  "ping.exe -t 127.0.0.1"

static uint32_t set_texts(struct kit *kit, const struct kit_object *object, const char *first_name,
                          const char *first, const char *second_name, const char *second) {
  uint8_t list[2048];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_string(&writer, first_name, first);
  property_writer_string(&writer, second_name, second);
  if (!property_writer_end(&writer))
    return WIN32_INSUFFICIENT_BUFFER;
  return kit_control(kit, object, NULL,
                     control_code_of(object->kind, CONTROL_SET_PRIVATE_PROPERTIES),
                     &(struct object_buffers){.in = list, .in_size = writer.needed});
}

uint32_t scratch_create(struct kit *kit, const char *vm, const char *node) {
  WCHAR name[SCENARIO_NAME_UNITS];
  (void)scenario_wide(SCRATCH_ROLE, name);
  kit->role = (struct kit_object){.kind = CONTROL_OBJECT_GROUP,
                                  .name = SCRATCH_ROLE,
                                  .handle = kit->api->CreateClusterGroup(kit->cluster, name)};
  if (kit->role.handle == NULL)
    return kit->api->GetLastError();
  return vm == NULL ? (uint32_t)WIN32_SUCCESS
                    : set_texts(kit, &kit->role, "TestVm", vm, "TestVmNode", node);
}

static bool add_resource(struct kit *kit, size_t index) {
  struct kit_object *resource = &kit->resources[index];
  WCHAR name[SCENARIO_NAME_UNITS], type[SCENARIO_NAME_UNITS];
  (void)scenario_wide(resource_names[index], name);
  (void)scenario_wide(RESOURCE_TYPE, type);
  *resource = (struct kit_object){
      .kind = CONTROL_OBJECT_RESOURCE,
      .handle = kit->api->CreateClusterResource(kit->role.handle, name, type, 0)};
  if (resource->handle == NULL) {
    uint32_t status = kit->api->GetLastError();
    return kit_skip(kit, "creating a " RESOURCE_TYPE " resource failed: %s (%u)",
                    win32_status_name(status), status);
  }
  snprintf(resource->name, sizeof resource->name, "%s", resource_names[index]);
  return kit_prepared(
      kit, "setting CommandLine",
      set_texts(kit, resource, "CommandLine", COMMAND_LINE, "CurrentDirectory", "C:\\"));
}

bool scratch_fill(struct kit *kit) {
  kit_choose_nodes(kit, &kit->role, NULL);
  if (kit->source == NULL) { /* its node is paused */
    (void)undo_move(kit->scenario, kit->cluster, SCRATCH_ROLE, kit->nodes[0].name);
    kit_choose_nodes(kit, &kit->role, NULL);
  }
  bool ok =
      kit->source != NULL || kit_skip(kit, "the scratch role cannot be moved to a node that is up");
  for (size_t i = 0; ok && i < KIT_RESOURCES; i++)
    ok = add_resource(kit, i);
  return ok;
}

void scratch_empty(struct kit *kit) {
  static const WCHAR nothing[] = {0};
  struct kit_object *resources = kit->resources;
  cluster_rest_of_group(kit->scenario, kit->cluster, SCRATCH_ROLE);
  for (size_t i = 0; i < KIT_RESOURCES; i++)
    if (resources[i].handle != NULL &&
        kit_state(kit, &resources[i], NULL) != ClusterResourceOffline)
      (void)undo_set_state(kit->scenario, kit->cluster, resources[i].name, false);
  for (size_t i = 0; i < KIT_RESOURCES; i++)
    if (resources[i].handle != NULL)
      (void)kit->api->SetClusterResourceDependencyExpression(resources[i].handle, nothing);
  for (size_t i = 0; i < KIT_RESOURCES; i++) {
    if (resources[i].handle != NULL)
      (void)kit->api->DeleteClusterResource(resources[i].handle);
    kit_close(kit, &resources[i]);
  }
}

bool scratch_start(struct kit *kit, int resource) {
  const struct kit_object *object = &kit->resources[resource];
  if (!kit_prepared(kit, "OnlineClusterResource", kit->api->OnlineClusterResource(object->handle)))
    return false;
  cluster_rest_of_group(kit->scenario, kit->cluster, SCRATCH_ROLE);
  return kit_await_state(kit, object, ClusterResourceOnline, 10 * KIT_SECOND) ||
         kit_skip(kit, "a " RESOURCE_TYPE " resource with '" COMMAND_LINE "' did not come online");
}

uint32_t scratch_depend(struct kit *kit, int resource, const char *expression) {
  char text[NAME_BYTES_MAX] = "";
  WCHAR wide[SCENARIO_NAME_UNITS] = {0};
  for (size_t used = 0; *expression != '\0'; expression++, used = strlen(text))
    snprintf(text + used, sizeof text - used, "%c%s", *expression,
             *expression == '[' ? SCRATCH_ROLE "-" : "");
  (void)scenario_wide(text, wide);
  return kit->api->SetClusterResourceDependencyExpression(kit->resources[resource].handle, wide);
}

/* --- after a killed run --- */

static void read_note(const struct kit *kit, const char *property, char text[NAME_BYTES_MAX]) {
  struct property_item item;
  if (kit_find_property(kit, property, &item))
    (void)object_name_from_utf16le(item.data, item.size, text, NAME_BYTES_MAX);
}

static bool is_scratch_resource(const char *name) {
  for (size_t i = 0; i < KIT_RESOURCES; i++)
    if (object_name_is(name, resource_names[i]))
      return true;
  return false;
}

static bool find_foreign(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  struct scratch_leftover *leftover = context;
  (void)scenario;
  (void)cluster;
  if (!is_scratch_resource(name))
    snprintf(leftover->foreign, sizeof leftover->foreign, "%s", name);
  return true;
}

struct scratch_leftover scratch_find_leftover(struct kit *kit) {
  struct scratch_leftover leftover = {0};
  struct kit_object role;
  leftover.found =
      kit_open(kit, CONTROL_OBJECT_GROUP, SCRATCH_ROLE, GENERIC_READ, &role) == WIN32_SUCCESS;
  if (!leftover.found)
    return leftover;
  if (kit_read(kit, &role, CLUSCTL_GROUP_GET_PRIVATE_PROPERTIES) == WIN32_SUCCESS) {
    read_note(kit, "TestVm", leftover.vm);
    read_note(kit, "TestVmNode", leftover.node);
  }
  (void)reader_group_resources(kit->scenario, kit->cluster, SCRATCH_ROLE, find_foreign, &leftover);
  kit_close(kit, &role);
  return leftover;
}

uint32_t scratch_delete(struct kit *kit) {
  uint32_t status = kit_open(kit, CONTROL_OBJECT_GROUP, SCRATCH_ROLE, GENERIC_ALL, &kit->role);
  if (status != WIN32_SUCCESS)
    return status;
  for (size_t i = 0; i < KIT_RESOURCES; i++) {
    struct resource_reading reading;
    if (reader_resource(kit->scenario, kit->cluster, resource_names[i], &reading) ==
            WIN32_SUCCESS &&
        object_name_is(reading.group, SCRATCH_ROLE))
      (void)kit_open(kit, CONTROL_OBJECT_RESOURCE, resource_names[i], GENERIC_ALL,
                     &kit->resources[i]);
  }
  scratch_empty(kit);
  status = kit->api->DeleteClusterGroup(kit->role.handle);
  kit_close(kit, &kit->role);
  return status;
}
