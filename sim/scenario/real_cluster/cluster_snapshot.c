#include "sim/scenario/real_cluster/cluster_snapshot.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/cluster/redirected_access.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct snapshot_reading {
  struct scenario *scenario;
  HCLUSTER cluster;
  struct cluster_snapshot *snapshot;
  struct object_answer answer; /* reused for every control code */
  enum control_object kind;    /* of the objects that are being listed */
};

/* --- looking things up --- */

const struct snapshot_object *snapshot_find(const struct cluster_snapshot *snapshot,
                                            enum control_object kind, const char *name) {
  uint32_t hash = object_name_hash(name);
  for (size_t i = 0; i < snapshot->count; i++) {
    const struct snapshot_object *object = &snapshot->objects[i];
    if (object->kind == kind && object->hash == hash && object_name_equal(object->name, name))
      return object;
  }
  return NULL;
}

const struct snapshot_object *snapshot_find_by_id(const struct cluster_snapshot *snapshot,
                                                  const struct snapshot_object *object) {
  for (size_t i = 0; object->id[0] != '\0' && i < snapshot->count; i++)
    if (snapshot->objects[i].kind == object->kind &&
        object_name_is(object->id, snapshot->objects[i].id))
      return &snapshot->objects[i];
  return NULL;
}

const char *snapshot_group(const struct snapshot_object *object) {
  return object->kind == CONTROL_OBJECT_GROUP ? object->name : snapshot_fact(object, FACT_GROUP);
}

bool snapshot_is_group_of_volume(const struct snapshot_object *object) {
  return object->kind == CONTROL_OBJECT_GROUP &&
         strtoul(snapshot_fact(object, FACT_TYPE), NULL, 10) == ClusGroupTypeSharedVolume;
}

const char *snapshot_fact(const struct snapshot_object *object, enum object_fact fact) {
  return text_get(&object->facts[fact].items);
}

bool snapshot_fact_has(const struct snapshot_object *object, enum object_fact fact,
                       const char *text) {
  for (const char *item = NULL; (item = string_list_next(&object->facts[fact], item)) != NULL;)
    if (strcmp(item, text) == 0 || object_name_is(text, item))
      return true;
  return false;
}

bool snapshot_property(const struct snapshot_object *object, bool is_private, const char *name,
                       struct property_item *item) {
  const struct object_answer *list = &object->properties[is_private];
  struct property_cursor cursor;
  if (list->size == 0 || property_cursor_begin(list->bytes, list->size, &cursor) != WIN32_SUCCESS)
    return false;
  while (cursor.left > 0 && property_cursor_next(&cursor, item) == WIN32_SUCCESS)
    if (object_name_equal(item->name, name))
      return true;
  return false;
}

bool snapshot_number_is(const struct snapshot_object *object, bool is_private, const char *name,
                        uint32_t number) {
  struct property_item item;
  uint32_t value = 0;
  return snapshot_property(object, is_private, name, &item) && property_item_dword(&item, &value) &&
         value == number;
}

bool snapshot_kind_is_renamable(enum control_object kind) {
  return kind == CONTROL_OBJECT_GROUP || kind == CONTROL_OBJECT_RESOURCE ||
         kind == CONTROL_OBJECT_NETWORK;
}

void snapshot_describe(enum control_object kind, const char *name, struct text *text) {
  if (kind == CONTROL_OBJECT_CLUSTER)
    text_add(text, "the cluster");
  else
    text_format(text, "%s '%s'", object_kind_word(kind), name);
}

/* --- facts --- */

static void set_fact(struct snapshot_object *object, enum object_fact fact, const char *text) {
  object->has_fact[fact] = true;
  string_list_add(&object->facts[fact], text);
}

static bool add_to_list(struct scenario *scenario, HCLUSTER cluster, const char *name, void *list) {
  (void)scenario;
  (void)cluster;
  string_list_add(list, name);
  return true;
}

/* A resource DLL that is missing or hangs must not prevent a run that leaves its objects alone. */
static uint32_t read_optional(struct snapshot_reading *reading, struct snapshot_object *object,
                              uint32_t code) {
  struct scenario *scenario = reading->scenario;
  struct text earlier = scenario->unread;
  uint32_t status = WIN32_SUCCESS;
  int tries = 0;
  scenario->unread = (struct text){0};
  do {
    text_clear(&scenario->unread);
    status = object_read(scenario, reading->cluster,
                         &(struct object_name){object->kind, object->name}, code, &reading->answer);
  } while (scenario->unread.used > 0 && ++tries < UNREAD_TRIES);
  object->incomplete = object->incomplete || tries == UNREAD_TRIES;
  text_free(&scenario->unread);
  scenario->unread = earlier;
  return status;
}

static void read_texts(struct snapshot_reading *reading, struct snapshot_object *object,
                       enum object_fact fact, uint32_t code) {
  object->has_fact[fact] = read_optional(reading, object, code) == WIN32_SUCCESS;
  if (object->has_fact[fact])
    object_list_texts(&(struct property_item){.syntax = PROPERTY_SYNTAX_MULTI_SZ,
                                              .data = reading->answer.bytes,
                                              .size = (uint32_t)reading->answer.size},
                      &object->facts[fact]);
}

static bool read_number(struct snapshot_reading *reading, const struct snapshot_object *object,
                        bool is_private, const char *property, uint64_t *number) {
  return object_number(reading->scenario, reading->cluster,
                       &(struct object_name){object->kind, object->name}, is_private, property,
                       number) == WIN32_SUCCESS;
}

static void read_number_fact(struct snapshot_reading *reading, struct snapshot_object *object,
                             enum object_fact fact, const char *property) {
  char text[24];
  uint64_t number = 0;
  if (!read_number(reading, object, false, property, &number))
    return;
  snprintf(text, sizeof text, "%llu", (unsigned long long)number);
  set_fact(object, fact, text);
}

static void read_cluster(struct snapshot_reading *reading, struct snapshot_object *object) {
  const struct clusapi_table *api = reading->scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS] = {0}, path[MAX_PATH];
  DWORD units = SCENARIO_NAME_UNITS, path_units = MAX_PATH, type = 0;
  char name[NAME_BYTES_MAX];
  uint32_t status = api->GetClusterInformation(reading->cluster, wide, &units, NULL);
  if (unread_status(reading->scenario, status, "name of the cluster", NULL) == WIN32_SUCCESS) {
    scenario_narrow(wide, name);
    set_fact(object, FACT_NAME, name);
  }
  units = SCENARIO_NAME_UNITS;
  status = api->GetClusterQuorumResource(reading->cluster, wide, &units, path, &path_units, &type);
  if (unread_status(reading->scenario, status, "witness", NULL) == WIN32_SUCCESS) {
    scenario_narrow(wide, name);
    set_fact(object, FACT_WITNESS, name);
    set_fact(object, FACT_QUORUM_TYPE, type == CLUS_LEGACY_QUORUM ? "disk only" : "majority");
  }
  read_number_fact(reading, object, FACT_LEVEL, "ClusterFunctionalLevel");
}

static void read_node(struct snapshot_reading *reading, struct snapshot_object *object) {
  int64_t state = 0;
  if (reader_node_state(reading->scenario, reading->cluster, object->name, &state) == WIN32_SUCCESS)
    set_fact(object, FACT_NODE_STATE, describe_node_state(state));
}

static void read_group(struct snapshot_reading *reading, struct snapshot_object *object) {
  struct role role;
  if (reader_group(reading->scenario, reading->cluster, object->name, &role) == WIN32_SUCCESS)
    set_fact(object, FACT_OWNER, role.owner);
  read_number_fact(reading, object, FACT_TYPE, "GroupType");
  object->has_fact[FACT_PREFERRED_OWNERS] =
      reader_preferred_owners(reading->scenario, reading->cluster, object->name, add_to_list,
                              &object->facts[FACT_PREFERRED_OWNERS]) == WIN32_SUCCESS;
}

/* Returns false if the disk has not answered. One that is not online need not know of redirection.
 */
static bool read_disk(struct snapshot_reading *reading, struct snapshot_object *object,
                      bool is_online) {
  struct object_buffers none = {0};
  bool redirected = false;
  uint32_t status = object_control(reading->scenario, reading->cluster,
                                   &(struct object_name){object->kind, object->name}, NULL,
                                   CLUSCTL_RESOURCE_STORAGE_IS_SHARED_VOLUME, &none);
  bool shared = status == WIN32_SUCCESS;
  if (!shared && status != WIN32_CLUSTER_NOT_SHARED_VOLUME &&
      !unread_is_answer(reading->scenario, status))
    return false;
  if (!object->has_fact[FACT_SHARED_VOLUME])
    set_fact(object, FACT_SHARED_VOLUME, shared ? "yes" : "no");
  if (!shared)
    return true;
  status = redirected_access_read(reading->scenario, reading->cluster, object->name, &redirected);
  if (status == WIN32_SUCCESS)
    set_fact(object, FACT_REDIRECTED, redirected ? "yes" : "no");
  return !is_online || unread_is_answer(reading->scenario, status);
}

static void read_resource(struct snapshot_reading *reading, struct snapshot_object *object) {
  static char dependency[DEPENDENCY_TEXT_MAX];
  struct scenario *scenario = reading->scenario;
  struct resource_reading resource;
  uint64_t vm_state = 0;
  if (reader_resource(scenario, reading->cluster, object->name, &resource) != WIN32_SUCCESS)
    return;
  set_fact(object, FACT_TYPE, resource.type);
  set_fact(object, FACT_GROUP, resource.group);
  set_fact(object, FACT_STATE, describe_resource_state(resource.state));
  if (reader_dependency(scenario, reading->cluster, object->name, dependency) == WIN32_SUCCESS)
    set_fact(object, FACT_DEPENDENCY, dependency);
  object->has_fact[FACT_POSSIBLE_OWNERS] =
      reader_possible_owners(scenario, reading->cluster, object->name, add_to_list,
                             &object->facts[FACT_POSSIBLE_OWNERS]) == WIN32_SUCCESS;
  read_texts(reading, object, FACT_REGISTRY_CHECKPOINTS, CLUSCTL_RESOURCE_GET_REGISTRY_CHECKPOINTS);
  read_texts(reading, object, FACT_CRYPTO_CHECKPOINTS, CLUSCTL_RESOURCE_GET_CRYPTO_CHECKPOINTS);
  int tries = 0;
  while (strcmp(resource.type, "Physical Disk") == 0 && tries < UNREAD_TRIES &&
         !read_disk(reading, object, resource.state == ClusterResourceOnline))
    tries++;
  object->incomplete = object->incomplete || tries == UNREAD_TRIES;
  if (strcmp(resource.type, "Virtual Machine") == 0 && object->properties[true].size > 0 &&
      read_number(reading, object, true, "VmState", &vm_state))
    set_fact(object, FACT_VM_STATE, describe_vm_state(vm_state));
}

static void read_properties(struct snapshot_reading *reading, struct snapshot_object *object,
                            bool is_private) {
  uint32_t code = control_code_of(object->kind, is_private ? CONTROL_GET_PRIVATE_PROPERTIES
                                                           : CONTROL_GET_COMMON_PROPERTIES);
  /* A node that is down may not answer for itself or its interfaces. */
  bool optional = is_private || object->kind == CONTROL_OBJECT_RESOURCE_TYPE ||
                  object->kind == CONTROL_OBJECT_NODE ||
                  object->kind == CONTROL_OBJECT_NETINTERFACE;
  uint32_t status = optional ? read_optional(reading, object, code)
                             : object_read(reading->scenario, reading->cluster,
                                           &(struct object_name){object->kind, object->name}, code,
                                           &reading->answer);
  size_t size = reading->answer.size;
  if (status != WIN32_SUCCESS || size == 0)
    return;
  uint8_t *bytes = malloc(size);
  if (bytes == NULL)
    reading->snapshot->failed = true;
  else
    object->properties[is_private] =
        (struct object_answer){memcpy(bytes, reading->answer.bytes, size), size, size, NULL};
}

static void read_object(struct snapshot_reading *reading, struct snapshot_object *object) {
  read_properties(reading, object, false);
  read_properties(reading, object, true);
  if (snapshot_kind_is_renamable(object->kind) &&
      read_optional(reading, object, control_code_of(object->kind, CONTROL_GET_ID)) ==
          WIN32_SUCCESS)
    (void)object_name_from_utf16le(reading->answer.bytes, reading->answer.size, object->id,
                                   sizeof object->id);
  switch (object->kind) {
  case CONTROL_OBJECT_CLUSTER:
    read_cluster(reading, object);
    break;
  case CONTROL_OBJECT_NODE:
    read_node(reading, object);
    break;
  case CONTROL_OBJECT_GROUP:
    read_group(reading, object);
    break;
  case CONTROL_OBJECT_RESOURCE:
    read_resource(reading, object);
    break;
  case CONTROL_OBJECT_GROUPSET:
    read_texts(reading, object, FACT_MEMBERS, CLUSCTL_GROUPSET_GET_GROUPS);
    read_texts(reading, object, FACT_PROVIDERS, CLUSCTL_GROUPSET_GET_PROVIDER_GROUPSETS);
    break;
  case CONTROL_OBJECT_AFFINITYRULE:
    read_number_fact(reading, object, FACT_TYPE, "RuleType");
    read_texts(reading, object, FACT_MEMBERS, CLUSCTL_AFFINITYRULE_GET_GROUPNAMES);
    break;
  default:
    break;
  }
  for (int fact = 0; fact < FACT_COUNT; fact++)
    reading->snapshot->failed = reading->snapshot->failed || object->facts[fact].items.failed;
}

/* --- objects --- */

struct snapshot_object *snapshot_append(struct cluster_snapshot *snapshot, enum control_object kind,
                                        const char *name) {
  struct snapshot_object *grown =
      array_with_one_more(snapshot->objects, snapshot->count, sizeof *grown);
  if (grown == NULL) {
    snapshot->failed = true;
    return NULL;
  }
  snapshot->objects = grown;
  struct snapshot_object *object = &snapshot->objects[snapshot->count++];
  *object = (struct snapshot_object){.kind = kind, .hash = object_name_hash(name)};
  snprintf(object->name, sizeof object->name, "%s", name);
  return object;
}

static void add_object(const char *name, void *context) {
  struct snapshot_reading *reading = context;
  struct snapshot_object *object = snapshot_append(reading->snapshot, reading->kind, name);
  if (object != NULL)
    read_object(reading, object);
}

static bool add_listed(struct scenario *scenario, HCLUSTER cluster, const char *name,
                       void *reading) {
  (void)cluster;
  add_object(name, reading);
  return scenario->unread.used == 0;
}

static void add_if_missing(struct snapshot_reading *reading, enum control_object kind,
                           const char *name) {
  reading->kind = kind;
  if (snapshot_find(reading->snapshot, kind, name) == NULL)
    add_object(name, reading);
}

void cluster_snapshot_add(struct scenario *scenario, HCLUSTER cluster,
                          struct cluster_snapshot *snapshot, enum control_object kind,
                          const char *name) {
  struct snapshot_reading reading = {scenario, cluster, snapshot, {0}, kind};
  add_if_missing(&reading, kind, name);
  free(reading.answer.bytes);
}

/* Windows may leave Cluster Shared Volumes out of the lists of resources and groups. */
static bool add_volume(struct scenario *scenario, HCLUSTER cluster, const char *name,
                       void *reading) {
  struct resource_reading volume;
  add_if_missing(reading, CONTROL_OBJECT_RESOURCE, name);
  if (reader_resource(scenario, cluster, name, &volume) == WIN32_SUCCESS)
    add_if_missing(reading, CONTROL_OBJECT_GROUP, volume.group);
  return true;
}

static void add_rules(struct snapshot_reading *reading) {
  struct object_answer list = {0};
  struct property_item names;
  reading->kind = CONTROL_OBJECT_AFFINITYRULE;
  if (object_texts(reading->scenario, reading->cluster,
                   &(struct object_name){CONTROL_OBJECT_CLUSTER, NULL},
                   CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES, &list, &names) == WIN32_SUCCESS)
    object_each_text(&names, add_object, reading);
  free(list.bytes);
}

bool cluster_snapshot_read(struct scenario *scenario, HCLUSTER cluster,
                           struct cluster_snapshot *snapshot) {
  static const struct {
    enum control_object kind;
    DWORD list;
  } lists[] = {{CONTROL_OBJECT_NODE, CLUSTER_ENUM_NODE},
               {CONTROL_OBJECT_NETWORK, CLUSTER_ENUM_NETWORK},
               {CONTROL_OBJECT_NETINTERFACE, CLUSTER_ENUM_NETINTERFACE},
               {CONTROL_OBJECT_RESOURCE_TYPE, CLUSTER_ENUM_RESTYPE},
               {CONTROL_OBJECT_GROUP, CLUSTER_ENUM_GROUP},
               {CONTROL_OBJECT_RESOURCE, CLUSTER_ENUM_RESOURCE}};
  struct snapshot_reading reading = {scenario, cluster, snapshot, {0}, CONTROL_OBJECT_CLUSTER};
  *snapshot = (struct cluster_snapshot){0};
  text_clear(&scenario->unread);
  add_object("", &reading);
  for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
    reading.kind = lists[i].kind;
    reader_each(scenario, cluster, lists[i].list, add_listed, &reading);
  }
  reader_each(scenario, cluster, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE, add_volume, &reading);
  reading.kind = CONTROL_OBJECT_GROUPSET;
  if (!real_cluster_is_before(scenario, cluster, LEVEL_WS2016))
    reader_group_sets(scenario, cluster, add_listed, &reading);
  if (!real_cluster_is_before(scenario, cluster, LEVEL_WS2022))
    add_rules(&reading);
  free(reading.answer.bytes);
  const char *unread = text_get(&scenario->unread);
  if (snapshot->failed || scenario->unread.failed)
    return scenario_bad(scenario, 1, "out of memory");
  return unread[0] == '\0' || scenario_bad(scenario, 1, "the cluster cannot be read: %.*s",
                                           (int)strcspn(unread, "\n"), unread);
}

void cluster_snapshot_free(struct cluster_snapshot *snapshot) {
  for (size_t i = 0; i < snapshot->count; i++) {
    for (int fact = 0; fact < FACT_COUNT; fact++)
      string_list_free(&snapshot->objects[i].facts[fact]);
    free(snapshot->objects[i].properties[false].bytes);
    free(snapshot->objects[i].properties[true].bytes);
  }
  free(snapshot->objects);
  *snapshot = (struct cluster_snapshot){0};
}
