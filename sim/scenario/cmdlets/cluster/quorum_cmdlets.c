/* Get-ClusterQuorum and Set-ClusterQuorum. */
#include "model/state/cluster.h"
#include "sim/scenario/cmdlets/cluster/group_moving.h"
#include "sim/scenario/cmdlets/cmdlet_waiting.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/core_objects.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/property_value.h"
#include <stdio.h>
#include <string.h>

/* Witnesses that are no disk of the cluster: the parameter that names one, its resource type and
 * the property with the name. */
struct witness_place {
  const char *parameter, *type, *property;
};

static const struct witness_place places[] = {
    {"FileShareWitness", "File Share Witness", "SharePath"},
    {"AccountName", "Cloud Witness", "AccountName"},
};

enum { PLACE_COUNT = sizeof places / sizeof places[0] };

/* --- Get-ClusterQuorum --- */

/* The name of the witness, "" where there is none, and the type of quorum. */
static uint32_t read_witness(const struct cmdlet *cmdlet, char name[NAME_BYTES_MAX], DWORD *type) {
  WCHAR wide[SCENARIO_NAME_UNITS], path[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS, path_units = SCENARIO_NAME_UNITS;
  uint32_t status =
      cmdlet->api->GetClusterQuorumResource(cmdlet->cluster, wide, &units, path, &path_units, type);
  name[0] = '\0';
  if (status == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  return status;
}

static bool is_elsewhere(const struct cmdlet *cmdlet, const char *resource) {
  struct resource_reading reading;
  if (reader_resource(cmdlet->scenario, cmdlet->cluster, resource, &reading) != WIN32_SUCCESS)
    return false;
  for (size_t i = 0; i < PLACE_COUNT; i++)
    if (strcmp(reading.type, places[i].type) == 0)
      return true;
  return false;
}

/* Since Windows Server 2016 the module has only two words. */
static const char *quorum_type(const struct cmdlet *cmdlet, const char *witness, DWORD type) {
  if (cmdlet->scenario->level >= LEVEL_WS2016)
    return witness[0] != '\0' && type == CLUS_LEGACY_QUORUM ? "DiskOnly" : "Majority";
  return witness[0] == '\0'              ? "NodeMajority"
         : type == CLUS_LEGACY_QUORUM    ? "DiskOnly"
         : is_elsewhere(cmdlet, witness) ? "NodeAndFileShareMajority"
                                         : "NodeAndDiskMajority";
}

void cmdlet_get_quorum(struct cmdlet *cmdlet) {
  struct table table = {
      .column_count = 3,
      .unprinted = cmdlet->scenario->level < LEVEL_WS2016 ? 0 : 1,
      .columns = {{"Cluster", false}, {"QuorumResource", false}, {"QuorumType", true}}};
  DWORD type = 0;
  char cluster[NAME_BYTES_MAX], witness[NAME_BYTES_MAX];
  uint32_t status = read_witness(cmdlet, witness, &type);
  if (status == WIN32_SUCCESS)
    status = reader_cluster_name(cmdlet->scenario, cmdlet->cluster, cluster);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The quorum configuration could not be read.");
    return;
  }
  table_add_row(&table,
                (const char *const[]){cluster, witness, quorum_type(cmdlet, witness, type)});
  scenario_print_table(cmdlet->scenario, &table);
}

/* --- the groups of a witness --- */

static bool find_group(const struct cmdlet *cmdlet, enum group_type type,
                       char name[NAME_BYTES_MAX]) {
  struct role role;
  (void)core_objects_group(cmdlet->scenario, cmdlet->cluster, type, name);
  return reader_group(cmdlet->scenario, cmdlet->cluster, name, &role) == WIN32_SUCCESS;
}

/* Disks that were just added are still coming online, and until then neither they nor their group
 * can move.  Returns false if the run was stopped. */
static bool await_witness_disks(struct cmdlet *cmdlet) {
  char storage[NAME_BYTES_MAX];
  return !find_group(cmdlet, GROUP_TYPE_AVAILABLE_STORAGE, storage) ||
         cmdlet_wait(cmdlet, cmdlet_group_settled, storage);
}

/* Brings Available Storage to the node of Cluster Group: disks change between the two.  False if
 * the run was stopped. */
static bool bring_together(struct cmdlet *cmdlet) {
  char storage[NAME_BYTES_MAX], core[NAME_BYTES_MAX];
  struct role from, to;
  if (!find_group(cmdlet, GROUP_TYPE_AVAILABLE_STORAGE, storage) ||
      !find_group(cmdlet, GROUP_TYPE_CORE_CLUSTER, core) ||
      reader_group(cmdlet->scenario, cmdlet->cluster, storage, &from) != WIN32_SUCCESS ||
      reader_group(cmdlet->scenario, cmdlet->cluster, core, &to) != WIN32_SUCCESS ||
      strcmp(from.owner, to.owner) == 0)
    return true;
  (void)group_moving_ask(cmdlet->scenario, cmdlet->cluster, storage, to.owner, 0,
                         MOVE_CONTEXT_NONE);
  return cmdlet_wait(cmdlet, cmdlet_group_settled, storage);
}

/* Moves a disk between the core groups. A disk that belongs to a role is not moved. */
static uint32_t put_disk(const struct cmdlet *cmdlet, const char *disk, enum group_type from,
                         enum group_type to) {
  char old[NAME_BYTES_MAX], new[NAME_BYTES_MAX];
  struct resource_reading reading;
  uint32_t status = reader_resource(cmdlet->scenario, cmdlet->cluster, disk, &reading);
  if (status != WIN32_SUCCESS)
    return status;
  if (strcmp(reading.type, "Physical Disk") != 0)
    return WIN32_NOT_QUORUM_CAPABLE;
  if (!find_group(cmdlet, from, old) || !find_group(cmdlet, to, new))
    return WIN32_GROUP_NOT_FOUND;
  return strcmp(reading.group, new) == 0 ? (uint32_t)WIN32_SUCCESS
         : strcmp(reading.group, old) == 0
             ? handles_move_resource(cmdlet->scenario, cmdlet->cluster, disk, new)
             : (uint32_t)WIN32_INVALID_STATE;
}

/* --- file share and cloud witnesses --- */

struct remote {
  const struct witness_place *place;
  const char *value; /* "\\\\server\\share", or the name of a storage account */
  bool found;
  char name[NAME_BYTES_MAX]; /* of the resource that has it */
};

static void compare_value(const struct property_item *item, void *context) {
  struct remote *remote = context;
  struct text value = {0};
  if (!object_name_is(item->name, remote->place->property))
    return;
  object_value_text(item, &value);
  remote->found = object_name_is(text_get(&value), remote->value);
  text_free(&value);
}

static bool has_value(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct remote *remote = context;
  struct resource_reading reading;
  if (reader_resource(scenario, cluster, name, &reading) == WIN32_SUCCESS &&
      strcmp(reading.type, remote->place->type) == 0)
    (void)object_properties(scenario, cluster, &(struct object_name){CONTROL_OBJECT_RESOURCE, name},
                            true, compare_value, remote);
  if (remote->found)
    memcpy(remote->name, name, strlen(name) + 1);
  return !remote->found;
}

/* "File Share Witness", or "File Share Witness (2)" beside the one that it takes the place of. */
static void next_witness_name(const struct cmdlet *cmdlet, const char *type,
                              char name[NAME_BYTES_MAX]) {
  struct resource_reading reading;
  (void)snprintf(name, NAME_BYTES_MAX, "%s", type);
  for (unsigned number = 2;
       reader_resource(cmdlet->scenario, cmdlet->cluster, name, &reading) == WIN32_SUCCESS;
       number++)
    (void)snprintf(name, NAME_BYTES_MAX, "%s (%u)", type, number);
}

static uint32_t set_properties(const struct cmdlet *cmdlet, const struct remote *remote) {
  static const char *const others[][2] = {
      {"Endpoint", "EndPointInfo"}, {"AccessKey", "PrimaryKey"}, {"SASToken", "PrimaryToken"}};
  uint8_t list[2 * WORDS_TEXT_MAX];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_value_typed(&writer, remote->place->property, remote->value);
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    if (cmdlet_value(cmdlet, others[i][0]) != NULL)
      property_value_typed(&writer, others[i][1], cmdlet_value(cmdlet, others[i][0]));
  return object_set(cmdlet->scenario, cmdlet->cluster,
                    &(struct object_name){CONTROL_OBJECT_RESOURCE, remote->name}, true, &writer);
}

/* Creates the witness resource, and deletes it again if its properties cannot be set. */
static uint32_t create_remote(const struct cmdlet *cmdlet, struct remote *remote) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  char core[NAME_BYTES_MAX];
  next_witness_name(cmdlet, remote->place->type, remote->name);
  if (!find_group(cmdlet, GROUP_TYPE_CORE_CLUSTER, core))
    return WIN32_GROUP_NOT_FOUND;
  HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, core);
  HRESOURCE resource = handles_new_resource(&handles, group, remote->name, remote->place->type, 0);
  if (resource != NULL && (handles.status = set_properties(cmdlet, remote)) != WIN32_SUCCESS)
    (void)cmdlet->api->DeleteClusterResource(resource);
  return handles_close(&handles);
}

/* --- Set-ClusterQuorum --- */

static uint32_t set_witness(const struct cmdlet *cmdlet, const char *name, DWORD type) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  HANDLES_CALL(handles, SetClusterQuorumResource(resource, NULL, type));
  return handles_close(&handles);
}

/* Returns a disk witness to Available Storage, or deletes a share or cloud witness. False if the
 * run was stopped. */
static bool retire(struct cmdlet *cmdlet, const char *name, uint32_t *status) {
  if (!is_elsewhere(cmdlet, name)) {
    *status = put_disk(cmdlet, name, GROUP_TYPE_CORE_CLUSTER, GROUP_TYPE_AVAILABLE_STORAGE);
    return true;
  }
  *status = handles_ask_resource(cmdlet->scenario, cmdlet->cluster, name,
                                 cmdlet->api->OfflineClusterResource);
  if (*status == WIN32_SUCCESS && !cmdlet_wait(cmdlet, cmdlet_resource_settled, name))
    return false;
  if (*status == WIN32_SUCCESS)
    *status = handles_ask_resource(cmdlet->scenario, cmdlet->cluster, name,
                                   cmdlet->api->DeleteClusterResource);
  return true;
}

/* Brings the resource online and makes it the witness; retires it on failure. False if the run was
 * stopped. */
static bool appoint(struct cmdlet *cmdlet, const char *name, DWORD type, uint32_t *status) {
  uint32_t ignored = WIN32_SUCCESS;
  *status = handles_ask_resource(cmdlet->scenario, cmdlet->cluster, name,
                                 cmdlet->api->OnlineClusterResource);
  if (*status == WIN32_SUCCESS && !cmdlet_wait(cmdlet, cmdlet_resource_settled, name))
    return false;
  if (*status == WIN32_SUCCESS)
    *status = set_witness(cmdlet, name, type);
  return *status == WIN32_SUCCESS || retire(cmdlet, name, &ignored);
}

static const char *disk_of(const struct cmdlet *cmdlet) {
  const char *alone = cmdlet_value(cmdlet, "DiskOnly");
  return alone != NULL ? alone : cmdlet_value(cmdlet, "DiskWitness");
}

/* The resource of the new witness, "" for none. */
static uint32_t find_witness(const struct cmdlet *cmdlet, char name[NAME_BYTES_MAX]) {
  const char *disk = disk_of(cmdlet);
  struct remote remote = {0};
  uint32_t status = WIN32_SUCCESS;
  name[0] = '\0';
  if (disk != NULL) {
    reader_stored_name(cmdlet->scenario, cmdlet->cluster, CLUSTER_ENUM_RESOURCE, disk, name);
    return put_disk(cmdlet, name, GROUP_TYPE_AVAILABLE_STORAGE, GROUP_TYPE_CORE_CLUSTER);
  }
  for (size_t i = 0; i < PLACE_COUNT; i++)
    if (cmdlet_value(cmdlet, places[i].parameter) != NULL)
      remote =
          (struct remote){.place = &places[i], .value = cmdlet_value(cmdlet, places[i].parameter)};
  if (remote.place == NULL)
    return WIN32_SUCCESS;
  reader_each(cmdlet->scenario, cmdlet->cluster, CLUSTER_ENUM_RESOURCE, has_value, &remote);
  if (!remote.found)
    status = create_remote(cmdlet, &remote);
  else if (cmdlet_argument(cmdlet, "CloudWitness") != NULL) /* it gets the new key */
    status = set_properties(cmdlet, &remote);
  if (status == WIN32_RESOURCE_PROPERTIES_STORED)
    status = WIN32_SUCCESS;
  memcpy(name, remote.name, sizeof remote.name);
  return status;
}

/* "\\\\server\\share" */
static bool is_share(const char *path) {
  const char *share = strncmp(path, "\\\\", 2) == 0 ? strchr(path + 2, '\\') : NULL;
  return share != NULL && share > path + 2 && share[1] != '\0' && share[1] != '\\';
}

/* -CloudWitness needs an account and a key to it, which no other witness takes. */
static bool has_account(struct cmdlet *cmdlet) {
  static const char *const parameters[] = {"AccountName", "AccessKey", "SASToken", "Endpoint"};
  bool cloud = cmdlet_argument(cmdlet, "CloudWitness") != NULL;
  bool key =
      cmdlet_argument(cmdlet, "AccessKey") != NULL || cmdlet_argument(cmdlet, "SASToken") != NULL;
  for (size_t i = 0; i < sizeof parameters / sizeof parameters[0]; i++) {
    const struct cmdlet_parameter *given = cmdlet_argument(cmdlet, parameters[i]);
    if (given != NULL && !cloud)
      return scenario_bad(cmdlet->scenario, given->column, "-%s requires -CloudWitness",
                          parameters[i]);
  }
  return !cloud || (key && cmdlet_argument(cmdlet, "AccountName") != NULL) ||
         scenario_bad(cmdlet->scenario, cmdlet->column,
                      "-CloudWitness: expected -AccountName NAME -AccessKey KEY");
}

static bool is_complete(struct cmdlet *cmdlet) {
  static const char *const choices[] = {"NoWitness", "DiskWitness", "FileShareWitness",
                                        "CloudWitness", "DiskOnly"};
  const struct cmdlet_parameter *share = cmdlet_argument(cmdlet, "FileShareWitness");
  size_t given = 0;
  for (size_t i = 0; i < sizeof choices / sizeof choices[0]; i++)
    given += cmdlet_argument(cmdlet, choices[i]) != NULL;
  if (given != 1)
    return scenario_bad(cmdlet->scenario, cmdlet->column,
                        "expected one of -FileShareWitness, -DiskWitness, -CloudWitness, -DiskOnly"
                        " and -NoWitness");
  if (share != NULL && !is_share(share->values[0]))
    return scenario_bad(cmdlet->scenario, share->column,
                        "-FileShareWitness '%s': expected a share such as \\\\SERVER\\SHARE",
                        share->values[0]);
  return has_account(cmdlet);
}

void cmdlet_set_quorum(struct cmdlet *cmdlet) {
  char before[NAME_BYTES_MAX], witness[NAME_BYTES_MAX];
  DWORD type =
      cmdlet_argument(cmdlet, "DiskOnly") != NULL ? CLUS_LEGACY_QUORUM : CLUS_HYBRID_QUORUM;
  DWORD type_before = 0;
  if (!is_complete(cmdlet))
    return;
  uint32_t status = read_witness(cmdlet, before, &type_before);
  bool has_disk = disk_of(cmdlet) != NULL || (before[0] != '\0' && !is_elsewhere(cmdlet, before));
  if (status == WIN32_SUCCESS && has_disk &&
      (!await_witness_disks(cmdlet) || !bring_together(cmdlet)))
    return;
  if (status == WIN32_SUCCESS)
    status = find_witness(cmdlet, witness);
  bool changes = status == WIN32_SUCCESS && strcmp(before, witness) != 0;
  if (changes && witness[0] != '\0' && !appoint(cmdlet, witness, type, &status))
    return;
  if (status == WIN32_SUCCESS && !changes && witness[0] != '\0' && type != type_before)
    status = set_witness(cmdlet, witness, type);
  if (changes && witness[0] == '\0')
    status = set_witness(cmdlet, before, CLUS_NODE_MAJORITY_QUORUM);
  if (changes && status == WIN32_SUCCESS && before[0] != '\0' && !retire(cmdlet, before, &status))
    return;
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The quorum configuration could not be changed.");
  else
    cmdlet_get_quorum(cmdlet);
}
